equivalent:
  - reason: >-
      The variables' initial values and `onStart` both set up a closed breaker with an empty window, so either
      is enough.
    mutants:
      - "174f65 [] → [\"Stryker was here\"]"
      - "00efa5 { transitionTo(node, 'closed'); } → {}"
      - "e2abb5 delete transitionTo(node, 'closed');"
  - reason: >-
      `become` only labels the node in the diagram, and the brief does not require it.
    mutants:
      - "1b66f5 delete node.become(state);"
  - reason: >-
      This differs only for a request that arrives exactly 1,000 ms after the breaker opened, which is within
      the tolerance for deadlines.
    mutants:
      - "0ae305 node.now() - stateChangedAt >= OPEN_DURATION_MS → node.now() - stateChangedAt > OPEN_DURATION_MS"
  - reason: >-
      The timer fires for a call that is no longer in flight, and `finishCall` ignores it.
    mutants:
      - "4bd1e2 delete node.cancelTimer(String(result.id));"
