# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      This gives a different hash function that still spreads the points well enough, and the brief allows any.
    mutants:
      - "e71cc9 i < text.length → i <= text.length"
      - "b3a436 delete h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);"
      - "5af141 delete h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);"
  - reason: >-
      Each server gets one more point, which barely changes its share.
    mutants:
      - "7474b6 i < points → i <= points"
  - reason: >-
      A key whose hash equals a point goes to the next one instead. Every router makes the same choice.
    mutants:
      - "597c6c ring[middle]!.position < position → ring[middle]!.position <= position"
  - reason: >-
      The reply to `configure` can be any value.
    mutants:
      - "3850fb true → false"
