# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "e8a0e1 delete node.become('at', clock.join());"
      - "e02f0b delete node.become('at', clock.join());"
