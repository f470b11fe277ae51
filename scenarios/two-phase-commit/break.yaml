- id: half-committed
  title: 'Two-phase commit: break atomicity'
  level: 3
  brief: >-
    The coordinator asks p1, p2 and p3 to prepare, and then sends them its decision. All three must reach the
    same outcome.
  hint: >-
    Keep the decision from reaching a participant that voted yes. What does it assume, and how could that be
    wrong?
  lesson: >-
    A participant that voted yes cannot commit or abort on its own. It has to wait while holding its locks,
    which is why two-phase commit is a blocking protocol.
  mutant: commits-on-timeout
  faultKinds: [crash, restart, reboot, pause, resume, isolate, heal]
  par: { moves: 1, failsAtUs: 129592, answer: 'isolate.p1@55831' }

- id: false-receipt
  title: 'Two-phase commit: report a false commit'
  level: 4
  brief: >-
    The coordinator asks p1, p2 and p3 to prepare, makes a decision and responds to client c1. The response must
    match the actual outcome.
  hint: >-
    The coordinator has to write its decision to disk. Which message is sent before that write finishes?
  lesson: >-
    A transaction commits when the decision reaches the coordinator’s disk, not when the last vote arrives. The
    coordinator must not announce it any earlier.
  mutant: responds-too-soon
  faultKinds: [crash, restart, reboot, pause, resume, isolate, heal]
  par: { moves: 1, failsAtUs: 143947, answer: 'reboot.coordinator@78064' }
