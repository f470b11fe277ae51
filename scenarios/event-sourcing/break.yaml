- id: wrong-balance
  title: 'Event sourcing: show the wrong balance'
  level: 2
  brief: >-
    Handlers h1 and h2 append events to the store. The `balances` projection reads the events, adds them up,
    and periodically saves a checkpoint.
  hint: >-
    Applying an event and saving the checkpoint are separate steps. What if only the first one happens?
  lesson: >-
    A projection receives events at least once, so it must be idempotent. Store the last applied version in
    the same write as the data, and skip any event that is not newer.
  mutant: double-applies
  faultKinds: [crash, restart, reboot, pause, resume]
  par: { moves: 1, failsAtUs: 98925, answer: 'reboot.balances@74085' }
