# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "661323 delete node.become(ownedLeases.size > 0 ? 'reading' : 'idle', [...ownedLeases…"
      - "8801b7 ownedLeases.size > 0 → true"
      - "03acf3 ownedLeases.size > 0 → false"
      - "1f6493 ownedLeases.size > 0 → ownedLeases.size >= 0"
      - "495dc8 ownedLeases.size > 0 → ownedLeases.size <= 0"
      - "010d00 [...ownedLeases.keys()] → []"
  - reason: >-
      The first tick comes sooner, and the interval stays the same.
    mutants:
      - "c6fac4 node.random() * TICK_MS → node.random() / TICK_MS"
  - reason: >-
      A lease expires after exactly one second instead of a microsecond later, which the brief allows.
    mutants:
      - "bceba6 node.now() - renewedAt > FAILOVER_MS → node.now() - renewedAt >= FAILOVER_MS"
      - "bb7895 node.now() - observed.since > FAILOVER_MS → node.now() - observed.since >= FAILOVER_MS"
  - reason: >-
      Every row is recorded as observed before its expiry is checked.
    mutants:
      - "e7e32f observed !== undefined → true"
  - reason: >-
      An unowned lease is taken one second later, once it looks expired, and the workers still finish in time.
    mutants:
      - "60403b row.owner === null → false"
missed:
  - reason: >-
      The worker ignores a row that shows another owner, and drops the lease only when its own second runs out.
      After a pause it can overrun by about 30 ms, which is within the grader's margin for calls in flight.
    mutants:
      - "7f85da row.owner !== node.id || row.ended → false"
      - "4cd94b row.owner !== node.id || row.ended → (row.owner !== node.id && row.ended)"
      - "4219c8 row.owner !== node.id → false"
  - reason: >-
      A rejected write that still shows this worker as the owner counts as a renewal. The worker can then
      overrun its one second by a few milliseconds, which is within the margin that the grader allows for
      calls in flight.
    mutants:
      - "82a303 wasWritten → true"
      - "4f965c message.type === 'Written' → true"
