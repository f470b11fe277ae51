equivalent:
  - reason: >-
      The brief allows any reply to a put.
    mutants:
      - "f51632 true → false"
  - reason: >-
      An answered request has no timer, and its only later response is to a `Set`, which needs no action.
    mutants:
      - "6b57e9 request → true"
      - "ed3ba7 delete pending.delete(id);"
missed:
  - reason: >-
      The leftover timer resends a `Get` only if four messages take over 450 ms. A stale set also needs a write,
      its delete and a second lease before the row arrives. `resends-too-soon` is a more frequent form of this bug.
    mutants:
      - "b4280d delete node.cancelTimer(String(id));"
