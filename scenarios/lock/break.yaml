- id: same-token
  title: 'Distributed lock: issue a token twice'
  level: 1
  brief: >-
    Lock server l1 grants the lock to clients c1 and c2 in turn. Each grant has a higher fencing token, which
    storage uses to tell the current holder from an old one.
  hint: >-
    Which node generates the tokens, and where does it store the counter?
  lesson: >-
    A fencing token is only as reliable as the counter behind it. The counter must be durable before a token is
    issued, which is why lock services derive it from a replicated log.
  mutant: token-forgotten
  faultKinds: [crash, restart, reboot, pause, resume, isolate, heal]
  par: { moves: 1, failsAtUs: 45914, answer: 'reboot.l1@31838' }

- id: late-write
  title: 'Distributed lock: write without the lock'
  level: 3
  brief: >-
    Clients c1 and c2 take turns holding a lock with a lease. The holder reads from storage, checks that its
    lease is still valid, and writes shortly afterward.
  hint: >-
    A process can pause between any two lines of code, for longer than any lease.
  lesson: >-
    Checking the lease is not enough, because the process can pause right after the check. Only storage can stop
    a stale holder, by tracking the highest fencing token it has seen and rejecting lower ones.
  mutant: token-not-checked
  settings: { gap: 'uniform:25:35', compute: 'uniform:4:8', duration: 420 }
  faultKinds: [pause, resume]
  par: { moves: 2, failsAtUs: 251241, answer: 'pause.c1@67015 resume.c1@243748' }
