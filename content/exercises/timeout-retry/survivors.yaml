equivalent:
  - reason: >-
      This only frees memory, because request IDs are never reused and no result arrives for a finished
      request.
    mutants:
      - "38d03f delete attempts.delete(id);"
