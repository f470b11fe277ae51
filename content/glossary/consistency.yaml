terms:
  - term: Consistency model
    definition: >-
      A consistency model is a data store's guarantee about which values a read can return, given the writes that
      came before it. Stronger models are easier to program against, but they add latency and tolerate fewer failures.
  - term: Strong consistency
    synonyms: [strongly consistent]
    definition: >-
      Strong consistency means that once a write completes, every later read returns that value or a newer one.
      Amazon S3 provides it, and so does a DynamoDB read with ConsistentRead set to true.
  - term: Weak consistency
    synonyms: [weakly consistent]
    definition: >-
      Weak consistency means that a read isn't guaranteed to see an earlier write, as with a cache that can miss or
      lose an update. Eventual consistency is a form of it that also guarantees that the replicas will converge.
  - term: Eventual consistency
    synonyms: [eventually consistent]
    definition: >-
      Eventual consistency guarantees that if writes stop, all replicas will converge on the same value, but it sets
      no time limit. Until then, a read can return stale data, as DynamoDB's default reads sometimes do.
  - term: Linearizability
    synonyms: [linearizable, atomic consistency]
    definition: >-
      Linearizability means that every operation appears to take effect at a single instant between its request and
      its response, as if there were one copy of the data. It is the precise name for strong consistency and the C in CAP.
  - term: Sequential consistency
    synonyms: [sequentially consistent]
    definition: >-
      Sequential consistency means that all results fit one order of operations that keeps each client's own
      operations in sequence. Unlike linearizability, that order doesn't have to match real time, so reads can be stale.
  - term: Causal consistency
    synonyms: [causally consistent]
    definition: >-
      Causal consistency guarantees that a write is never visible before the writes it depends on, so a reply can't
      appear before its post. Unrelated writes can appear in different orders to different clients.
  - term: Read-your-writes
    synonyms: [read-your-own-writes, read-your-writes consistency, read-after-write consistency]
    definition: >-
      Read-your-writes guarantees that after a client writes a value, its own reads return that value or a newer
      one. You can provide it by reading from the leader or by sending the version of the write with each read.
  - term: Monotonic reads
    synonyms: [monotonic read consistency]
    definition: >-
      Monotonic reads guarantees that once a client has seen a value, it never sees an older one. It is typically
      violated when a load balancer sends consecutive reads to replicas with different amounts of lag.
  - term: Consistent prefix
    synonyms: [consistent prefix reads]
    definition: >-
      Consistent prefix guarantees that a reader sees writes in order up to some point, with no gaps. The data can be
      stale, but it is always a state that the database really had.
  - term: Session guarantees
    synonyms: [session consistency]
    definition: >-
      Session guarantees are consistency guarantees that apply to one client's sequence of requests. The four are
      read-your-writes, monotonic reads, monotonic writes and writes follow reads.
  - term: Monotonic writes
    definition: >-
      Monotonic writes guarantees that one client's writes are applied everywhere in the order in which it made them.
      A reader who sees the later write also sees the effect of the earlier one.
  - term: Writes follow reads
    definition: >-
      Writes follow reads guarantees that a client's write is ordered after any writes that the client had already
      read. It ensures that anyone who sees a reply can also see the post that it responds to.
  - term: Inconsistency window
    definition: >-
      The inconsistency window is the time between a write and the point when every read is sure to see it. It is
      often a few milliseconds, but it grows when replicas are overloaded or unreachable.
