# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      A finished transaction stays in memory, but its client sends no more requests.
    mutants:
      - "842ef0 delete openTransactions.delete(client);"
  - reason: >-
      Read committed gets a snapshot or aborts after a write conflict. The brief allows both.
    mutants:
      - "541b53 level === 'read-committed' → false"
      - "43f666 level === 'read-committed' → false"
  - reason: >-
      More transactions are validated at commit, such as read-only ones. Each abort still follows a conflict.
    mutants:
      - "5ccd2c level === 'read-committed' || writes.size === 0 → false"
      - "59f6af level === 'read-committed' || writes.size === 0 → (level === 'read-committed' && writes.size === 0)"
      - "0989c5 writes.size === 0 → false"
  - reason: >-
      The extra element has no commit number, so it is never visible and never counts as a change.
    mutants:
      - '7257c4 [] → ["Stryker was here"]'
