terms:
  - term: CAP theorem
    synonyms: [CAP, Brewer's theorem]
    definition: >-
      The CAP theorem says that during a network partition, a replicated system can guarantee consistency or
      availability, but not both. A CP system rejects some requests so that it never returns stale data, while an
      AP system keeps responding and reconciles its replicas later.
  - term: PACELC
    synonyms: [PACELC theorem]
    definition: >-
      PACELC says that a replicated system chooses between availability and consistency during a partition, and
      between latency and consistency the rest of the time. The second trade-off exists because a consistent
      operation has to wait for other replicas, even on a healthy network.
  - term: Network partition
    synonyms: [network split, netsplit]
    definition: >-
      A network partition is a failure in which some servers can't reach others, although they are all still
      running. A server can't tell a partition from a crash, because in both cases it just stops receiving messages.
  - term: Availability
    definition: >-
      Availability is the percentage of time or of requests that a service handles successfully, such as 99.99%.
      In the CAP theorem, it has the stricter meaning that every request to a running replica gets a response that
      isn't an error.
  - term: Partition tolerance
    synonyms: [partition tolerant]
    definition: >-
      Partition tolerance means that a system keeps its guarantees even when the network loses messages between
      its replicas. It isn't optional in practice, because any network can fail.
  - term: CP
    synonyms: [CP system]
    definition: >-
      A CP system stays consistent during a network partition by rejecting requests that it can't serve safely.
      Typically, the side with a majority of the replicas keeps working and the other side returns errors.
  - term: AP
    synonyms: [AP system]
    definition: >-
      An AP system stays available during a network partition by letting every replica respond from its own data.
      Reads can be stale, and conflicting writes have to be resolved after the network recovers.
  - term: Siblings
    synonyms: [sibling versions]
    definition: >-
      Siblings are conflicting versions of an item that a database keeps instead of choosing one of them. A read
      returns all of them, and the application merges them and writes the result back.
