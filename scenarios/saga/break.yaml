- id: stranded-stock
  title: 'Saga: leave a step uncompensated'
  level: 3
  brief: >-
    An orchestrator reserves stock, charges a card, and books shipping. If a step fails, it compensates the
    completed steps and reports the order as compensated.
  hint: >-
    A service that times out may still process the request.
  lesson: >-
    A timeout means that the outcome is unknown, not that the step failed. Compensate the step that timed out
    too, and have the compensation block the original request if it arrives late.
  mutant: timeout-means-failed
  faultKinds: [pause, resume, reboot]
  par: { moves: 2, failsAtUs: 58125, answer: 'pause.stock@10000 resume.stock@51391' }
