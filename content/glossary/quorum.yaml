terms:
  - term: Quorum
    synonyms: [quorum reads and writes, R + W > N]
    definition: >-
      A quorum is the minimum number of replicas that must respond for an operation to succeed. If writes wait for W
      of N replicas and reads wait for R, then R + W > N ensures that every read reaches a replica with the latest
      committed write.
  - term: Replication factor
    definition: >-
      The replication factor, usually written N, is the number of replicas that store each item. Three is the most
      common choice, because a majority is still available after one replica fails.
  - term: Sloppy quorum
    definition: >-
      A sloppy quorum lets other nodes accept a write when an item's usual replicas are unreachable. It keeps writes
      available, but a read can miss the write even when R + W > N.
  - term: Hinted handoff
    definition: >-
      With hinted handoff, a node stores a write on behalf of an unreachable replica, along with a hint that names
      that replica. When the replica is back, the node forwards the write and deletes the hint.
  - term: Read repair
    definition: >-
      With read repair, the coordinator of a read compares the replicas' responses and sends the newest version to
      any that are behind. It only fixes data that is read, so systems also run anti-entropy in the background.
  - term: Last write wins
    synonyms: [LWW, last writer wins]
    definition: >-
      Last write wins resolves conflicting writes by keeping the one with the highest timestamp. It is simple, but it
      silently discards the other writes, and clock skew can make it discard the newer one.
  - term: ABD algorithm
    synonyms: [ABD]
    definition: >-
      The ABD algorithm makes quorum reads and writes linearizable without a leader. Before a read returns a value,
      it copies that value to a quorum, so that no later read can return an older one.
  - term: Probabilistically bounded staleness
    synonyms: [PBS]
    definition: >-
      Probabilistically bounded staleness uses measured latencies to estimate how likely a read is to be fresh at a
      given time after a write. It helps you evaluate quorums that don't overlap, but it isn't a guarantee.
