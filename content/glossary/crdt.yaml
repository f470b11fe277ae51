terms:
  - term: CRDT
    synonyms: [conflict-free replicated data type]
    definition: >-
      A conflict-free replicated data type (CRDT) is a data structure that replicas can update independently and
      then merge to the same result in any order. It suits counters and sets, but it can't enforce a global rule such
      as keeping inventory from going negative.
  - term: Tombstone
    synonyms: [deletion marker]
    definition: >-
      A tombstone is a marker that records that an item was deleted. It stops an older copy from bringing the item
      back, so it has to be kept until every replica has seen the deletion.
  - term: G-Counter
    synonyms: [grow-only counter]
    definition: >-
      A G-Counter is a CRDT counter in which each replica increments only its own entry. A merge takes the maximum
      of each entry, and the counter's value is their sum.
  - term: PN-Counter
    synonyms: [positive-negative counter]
    definition: >-
      A PN-Counter is a CRDT counter that supports both increments and decrements. It tracks them in two separate
      G-Counters, and its value is the difference between the two.
  - term: OR-Set
    synonyms: [observed-remove set, add-wins set]
    definition: >-
      An OR-Set is a CRDT set that gives each add a unique tag and lets a remove delete only the tags it has seen.
      If an add and a remove of the same item are concurrent, the add wins.
  - term: LWW-Register
    synonyms: [last-write-wins register]
    definition: >-
      An LWW-Register is a CRDT that holds one value and merges by keeping the value with the later timestamp. It
      always converges, but it discards all but one of any concurrent writes.
  - term: Strong eventual consistency
    definition: >-
      Strong eventual consistency guarantees that replicas that have received the same updates are in the same
      state, regardless of the order in which they arrived. CRDTs provide it, but their reads can still be stale.
  - term: Escrow
    definition: >-
      Escrow divides a limited quantity, such as inventory, among the replicas in advance. Each replica can use its
      own share without coordination and contacts the others only when it runs out.
