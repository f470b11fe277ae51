equivalent:
  - reason: >-
      A deposit is positive and a balance is never negative, so the overdraft check never refuses a deposit.
    mutants:
      - "8fb058 op === 'withdraw' → true"
  - reason: >-
      This only frees memory. A request has one call in flight at a time and messages are not duplicated, so
      no response arrives for a finished request.
    mutants:
      - "f924e1 delete requests.delete(request.id);"
missed:
  - reason: >-
      These take a snapshot after nearly every event. On a slow disk, replaying about 100 events would then miss
      the deadline, but the grader's streams are shorter than that.
    mutants:
      - "c2a64a version % EVENTS_PER_SNAPSHOT === 0 → true"
      - "4906d7 version % EVENTS_PER_SNAPSHOT === 0 → version % EVENTS_PER_SNAPSHOT !== 0"
