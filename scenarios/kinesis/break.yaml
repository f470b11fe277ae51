- id: skipped-record
  title: 'Kinesis: lose a record'
  level: 2
  brief: >-
    Workers w1 and w2 hold leases on a stream's shards. A worker that takes over a lease resumes from the
    checkpoint in the lease table.
  hint: >-
    The new owner trusts the checkpoint. Is the checkpoint ever ahead of the records that were actually processed?
  lesson: >-
    Checkpointing before processing gives you at-most-once delivery, and checkpointing afterward gives you
    at-least-once delivery. Checkpoint afterward, and make the processing idempotent.
  mutant: checkpoints-first
  faultKinds: [crash, restart, pause, resume]
  par: { moves: 1, failsAtUs: 17473291, answer: 'crash.w2@1651663' }
