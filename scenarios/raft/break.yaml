- id: split-brain
  title: 'Raft: two leaders in a four-server cluster'
  level: 2
  brief: >-
    Four servers are electing a leader. Two leaders in different terms are normal, so your goal is to get two in
    the same term.
  hint: >-
    How many votes does the winner wait for? Act before every server has heard from the first candidate.
  lesson: >-
    Any two quorums must overlap, so a majority of four is three. That is why four servers tolerate no more
    failures than three.
  mutant: half-is-enough
  preset: election
  seed: 2
  settings: { nodes: 4, clients: 0, duration: 600 }
  faultKinds: [crash, restart, reboot, pause, resume, isolate, heal]
  par: { moves: 1, failsAtUs: 216474, answer: 'isolate.n1.n4@170672' }

- id: two-leaders
  title: 'Raft: two leaders in a three-server cluster'
  level: 3
  brief: >-
    Two of three servers become candidates at almost the same time. Two leaders in different terms are normal,
    so your goal is to get two in the same term.
  hint: >-
    Both candidates need the third server’s vote. What could make it vote for both?
  lesson: >-
    Overlapping majorities only help if each voter remembers its vote. Raft writes the term and the vote to disk
    before responding.
  mutant: forgets-vote
  seed: 3
  settings: { nodes: 3, clients: 0, duration: 260 }
  faultKinds: [crash, restart, reboot, pause, resume, isolate, heal]
  par: { moves: 1, failsAtUs: 175159, answer: 'reboot.n2@159329' }

- id: lost-commit
  title: 'Raft: lose a committed entry'
  level: 4
  brief: >-
    Three servers replicate a log for one client. Every new leader must have all the committed entries.
  hint: >-
    An entry is committed once two of the three servers store it. Make one server miss an entry, then help it
    win an election.
  lesson: >-
    Entries flow only from the leader, so elections have to protect them. A server rejects a candidate whose log
    is behind its own, and every majority includes a server that has the committed entry.
  mutant: no-election-restriction
  settings: { nodes: 3, clients: 1, duration: 800 }
  faultKinds: [isolate, heal]
  par: { moves: 2, failsAtUs: 455482, answer: 'isolate.n2@196834 isolate.n1@284899' }
