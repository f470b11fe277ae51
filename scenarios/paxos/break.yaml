- id: two-values
  title: 'Paxos: choose two values'
  level: 5
  brief: >-
    Acceptors a1, a2 and a3 choose value A from proposer p1. Later, p2 wants to propose B, but it should
    discover A and propose that instead.
  hint: >-
    p2 proceeds as soon as two acceptors respond. Which two respond first, and how can you keep both from
    reporting A?
  lesson: >-
    A chosen value exists only in the state of a majority of acceptors. An acceptor must write promises and
    accepted values to disk before responding. If it loses its disk, it must not rejoin under the same identity.
  mutant: no-durable-state
  faultKinds: [reboot]
  par: { moves: 2, failsAtUs: 226176, answer: 'reboot.a3@33328 reboot.a1@52341' }
