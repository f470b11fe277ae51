terms:
  - term: Gossip protocol
    synonyms: [gossip, epidemic protocol]
    definition: >-
      In a gossip protocol, each node regularly shares what it knows with a randomly chosen peer. An update
      reaches the whole cluster in a logarithmic number of rounds without a coordinator.
  - term: Push-pull gossip
    definition: >-
      In push-pull gossip, two nodes exchange updates in both directions. Pushing spreads a new update quickly
      at first, and pulling helps the last nodes get it sooner.
  - term: Rumor mongering
    definition: >-
      Rumor mongering is a form of gossip in which nodes stop spreading an update after meeting peers that
      already have it. It saves messages but can miss some nodes.
  - term: Anti-entropy
    definition: >-
      Anti-entropy is a background process in which replicas compare their data and repair any differences. It
      catches the updates that faster mechanisms missed.
  - term: Merkle tree
    synonyms: [hash tree]
    definition: >-
      A Merkle tree is a tree in which each leaf is a hash of some data and each parent is a hash of its
      children. Two replicas can find their differences by descending only where the hashes don't match.
  - term: Failure detector
    synonyms: [failure detection]
    definition: >-
      A failure detector uses heartbeats or probes to decide which nodes appear to be down. It can't tell a
      slow node from a crashed one, so faster detection means more false positives.
  - term: SWIM
    synonyms: [SWIM protocol]
    definition: >-
      SWIM is a membership protocol in which each node probes one peer per period and spreads the results by
      gossip. The load on each node stays constant as the cluster grows.
  - term: Incarnation number
    definition: >-
      An incarnation number is a counter that a SWIM node increases to refute a suspicion about itself.
      Reports with a higher number override older ones, whatever order they arrive in.
