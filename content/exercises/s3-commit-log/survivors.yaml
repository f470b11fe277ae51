equivalent:
  - reason: >-
      Without this shortcut, the writer reads the entry back, finds its own token and replies with the same position.
    mutants:
      - "fe4dc8 response.type === 'Written' → false"
  - reason: >-
      A response that arrives after its timeout is then handled too. It still belongs to that request and position,
      and every write is conditional.
    mutants:
      - "aa3ab4 delete calls.delete(id);"
  - reason: >-
      The call IDs are still unique.
    mutants:
      - "44b8ab callCount++ → callCount--"
