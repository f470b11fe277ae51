# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "86f3a9 delete node.become('granted', token);"
      - "af37b9 delete node.become('free');"
      - "45c877 delete node.become('counter', `${counter}`);"
  - reason: >-
      The lease lasts one microsecond longer, and the brief allows 100 ms.
    mutants:
      - "033b48 node.now() < leaseExpiresAt → node.now() <= leaseExpiresAt"
      - "4f9d18 node.now() >= leaseExpiresAt → node.now() > leaseExpiresAt"
  - reason: >-
      The brief allows any response to a release.
    mutants:
      - "aa002a false → true"
      - "6bf307 true → false"
  - reason: >-
      A client writes only after a successful read with the same token, and that read has already recorded the
      token.
    mutants:
      - "aad412 delete token = update.token;"
  - reason: >-
      An expired lease is renewed if no other client has acquired the lock since, which the brief allows.
    mutants:
      - "2c490a node.now() >= leaseExpiresAt → false"
