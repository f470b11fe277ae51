equivalent:
  - reason: >-
      Events that were already applied stay in the buffer, but only the next position is ever looked up. This
      only costs memory.
    mutants:
      - "6abd79 event.position > view.position → true"
      - "6f054f event.position > view.position → event.position >= view.position"
      - "3c6654 delete buffered.delete(position);"
  - reason: >-
      `become` only labels the node in the diagram, and the brief does not require it.
    mutants:
      - "578a14 delete node.become('applied', `#${position}`);"
  - reason: >-
      An answered query is answered again, but only the first reply to a request is sent, so no client can
      tell.
    mutants:
      - "ab4a25 delete pendingQueries.delete(request);"
