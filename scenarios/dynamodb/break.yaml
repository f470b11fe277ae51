- id: paid-twice
  title: 'DynamoDB: apply a transfer twice'
  level: 2
  brief: >-
    An application transfers money between items A, B and C using transactions that tc1 or tc2 coordinates.
    If it gets no response, it retries.
  hint: >-
    Let the transfer commit, but keep the response from reaching the application.
  lesson: >-
    A client that times out cannot tell a lost request from a lost response. Retrying is safe only with an
    idempotency key that the service remembers. For TransactWriteItems, that key is the ClientRequestToken.
  mutant: ignores-tokens
  faultKinds: [crash, restart, reboot, isolate, heal]
  par: { moves: 1, failsAtUs: 32411, answer: 'reboot.tc1@17737' }
