terms:
  - term: Consensus
    synonyms: [distributed consensus, consensus algorithm, consensus protocol]
    definition: >-
      Consensus is the problem of getting several servers to agree on a final decision despite crashes and
      unreliable networks. Algorithms such as Raft and Paxos solve it by requiring a majority for every
      decision.
  - term: State machine replication
    synonyms: [replicated state machine, SMR]
    definition: >-
      State machine replication keeps replicas identical by having them execute the same deterministic
      commands in the same order. A consensus algorithm is normally used to agree on that order.
  - term: Total order broadcast
    synonyms: [atomic broadcast]
    definition: >-
      Total order broadcast reliably delivers the same messages to every server in the same order. It is
      equivalent to consensus, because either one can be built from the other.
  - term: ZooKeeper
    synonyms: [Apache ZooKeeper]
    definition: >-
      ZooKeeper is a coordination service that stores a tree of small records and replicates it with a
      protocol called Zab. Applications use it for leader election, locks, membership and configuration.
  - term: etcd
    definition: >-
      etcd is a strongly consistent key-value store that replicates its data with Raft. Kubernetes keeps its
      cluster state in it, and applications use it for leader election, locks and configuration.
  - term: FLP
    synonyms: [FLP impossibility, FLP result, FLP theorem]
    definition: >-
      The FLP result proves that no deterministic algorithm can guarantee to reach consensus if message delays
      are unbounded and even one server may crash. Practical algorithms always preserve safety and make
      progress when the network is reasonably timely.
  - term: Safety
    synonyms: [safety property]
    definition: >-
      A safety property says that something bad never happens, such as two servers committing different values
      at the same log position. Consensus algorithms preserve safety no matter how slow the network is.
  - term: Liveness
    synonyms: [liveness property]
    definition: >-
      A liveness property says that something good eventually happens, such as a write completing. Consensus
      algorithms provide liveness only while enough servers can communicate in a timely way.
  - term: Coordination service
    definition: >-
      A coordination service, such as ZooKeeper or etcd, is a small replicated store that provides consensus
      to other systems. It holds data that they must agree on, such as the current leader, locks and
      configuration.
