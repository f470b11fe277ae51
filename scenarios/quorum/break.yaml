- id: vanished-write
  title: 'Quorums: lose an acknowledged write'
  level: 3
  brief: >-
    Client c1 writes to three replicas, and the write succeeds once a quorum acknowledges it. From then on, at
    least one replica must have the write.
  hint: >-
    Replication protects against independent failures. What about a correlated one, such as a power outage?
  lesson: >-
    Replication alone does not make a write durable, because a power outage wipes every in-memory copy at once.
    Always say whether an acknowledgment means that the write was received or that it is on disk.
  mutant: acks-from-memory
  faultKinds: [reboot]
  par: { moves: 3, failsAtUs: 16907, answer: 'reboot.n2@10248 reboot.n1@12530 reboot.n3@16782' }
