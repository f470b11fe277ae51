equivalent:
  - reason: >-
      `become` only labels the node in the diagram, and the brief does not require it.
    mutants:
      - "9ae7a7 delete node.become('idle');"
      - "cb5cb6 delete node.become('working', inFlight.body.key);"
