# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      The report is optional.
    mutants:
      - "bf7eb3 delete node.report('version', { id, version: [version, op.newest.putId] });"
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "2020b4 delete node.become('holds', `${local.value}`);"
      - "98d0df delete node.become('holds', `${local.value}`);"
  - reason: >-
      Equal versions with equal put ids have the same value, so storing it again costs only a disk write.
    mutants:
      - "353519 (a.version - b.version || a.putId - b.putId) > 0 → (a.version - b.version || a.putId - b.putId) >= 0"
  - reason: >-
      The finished operation stays in memory and may reply again, but only the first reply to a request
      counts.
    mutants:
      - "2a4245 delete pendingOperations.delete(id);"
