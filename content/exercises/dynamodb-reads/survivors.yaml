# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      Only baskets use the list of missing keys, and their list is unchanged.
    mutants:
      - "10ed88 request.op === 'basket' → true"
      - "11c723 [request.key] → []"
  - reason: >-
      The extra element has no key, so it never matches an item.
    mutants:
      - "01e94d [] → [\"Stryker was here\"]"
  - reason: >-
      The canceled timer and the check for a finished read guard against the same thing, so either one is
      enough.
    mutants:
      - "958b56 !read → false"
      - "bc3a1c delete node.cancelTimer(id);"
  - reason: >-
      The finished read stays in memory, but its timer is canceled, so it is never used again.
    mutants:
      - "80e1b0 delete pendingReads.delete(id);"
  - reason: >-
      Responses arrive within 30 ms and retries wait at least 50 ms, so no response arrives after its read has
      finished.
    mutants:
      - "3d0c66 !read → false"
missed:
  - reason: >-
      The backoff has no cap, but it exceeds the 5 s deadline only after a very unlikely series of short waits
      followed by a long one.
    mutants:
      - "cd1867 Math.min(1000, 50 * 2 ** read.attempts++) → Math.max(1000, 50 * 2 ** read.attempts++)"
