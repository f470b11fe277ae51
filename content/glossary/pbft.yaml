terms:
  - term: Byzantine fault
    synonyms: [Byzantine failure, Byzantine]
    definition: >-
      A Byzantine fault is a failure in which a server behaves arbitrarily, for example by lying or sending
      conflicting messages. Tolerating f such servers takes 3f + 1 replicas, compared with 2f + 1 for crashes.
  - term: Byzantine fault tolerance
    synonyms: [BFT, Byzantine fault tolerant]
    definition: >-
      Byzantine fault tolerance is the ability to keep working correctly when some servers lie or behave
      arbitrarily. It is mainly used when the replicas belong to parties that don't trust each other.
  - term: PBFT
    synonyms: [Practical Byzantine Fault Tolerance]
    definition: >-
      Practical Byzantine Fault Tolerance (PBFT) is a consensus protocol that tolerates f arbitrarily faulty
      replicas out of 3f + 1. It orders each request in three phases, called pre-prepare, prepare and commit,
      and its message count grows quadratically with the number of replicas.
  - term: Equivocation
    synonyms: [equivocate]
    definition: >-
      Equivocation means sending conflicting messages to different servers, such as proposing two requests for
      the same position. PBFT defeats it by having the replicas compare what the primary told each of them.
  - term: View change
    definition: >-
      A view change is how PBFT replaces a primary that appears to be faulty. The new primary collects
      messages from 2f + 1 replicas and must preserve the requests that they have prepared.
