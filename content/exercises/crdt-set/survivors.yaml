# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "5f6bfb (node: Node) => node.become('has', listItems().join(' ') || 'nothing') → () => undefined"
      - "e5cf6d listItems().join(' ') || 'nothing' → true"
      - "1aa8d1 listItems().join(' ') || 'nothing' → false"
      - "098581 listItems().join(' ') || 'nothing' → (listItems().join(' ') && 'nothing')"
      - "5003f3 delete reportState(node);"
      - "1606a9 delete reportState(node);"
      - "0af7b4 delete reportState(node);"
  - reason: >-
      A read may return the items in any order.
    mutants:
      - "b35fc7 [...new Set(Object.values(tags))].filter((item) => item !== null).sort… → [...new Set(Object.values(tags))].filter(item => item !== null)"
  - reason: >-
      The first gossip round starts sooner, and the interval stays the same.
    mutants:
      - "0cd551 node.random() * 300 → node.random() / 300"
  - reason: >-
      Tags are just as unique when the counter goes down.
    mutants:
      - "a64e89 ++tagCounter → --tagCounter"
