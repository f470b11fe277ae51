terms:
  - term: Paxos
    synonyms: [Paxos algorithm, basic Paxos, single-decree Paxos]
    definition: >-
      Paxos is a consensus algorithm that lets a group of servers choose one value despite crashes and lost
      messages. A proposer first collects promises from a majority and then asks a majority to accept a value,
      adopting an earlier one if any is reported.
  - term: Multi-Paxos
    synonyms: [multipaxos]
    definition: >-
      Multi-Paxos uses Paxos to agree on a log of commands instead of a single value. A stable leader runs the
      first phase once for all future positions, so each write takes only one round trip.
  - term: Flexible Paxos
    definition: >-
      Flexible Paxos allows different quorum sizes for the two phases of Paxos, as long as every phase 1
      quorum overlaps every phase 2 quorum. A smaller write quorum lowers latency, but more servers must be
      available to elect a leader.
  - term: Ballot number
    synonyms: [ballot, proposal number]
    definition: >-
      A ballot number uniquely identifies one attempt to get a value chosen in Paxos. An acceptor that has
      promised a ballot rejects all proposals with lower numbers.
  - term: Proposer
    definition: >-
      A proposer is the Paxos role that tries to get a value chosen. If an acceptor reports an earlier
      proposal, the proposer must adopt the reported value with the highest ballot instead of its own.
  - term: Acceptor
    definition: >-
      An acceptor is the Paxos role that votes on proposals and records its votes on disk. A value is chosen
      when a majority of the acceptors accept it in the same ballot.
  - term: Dueling proposers
    synonyms: [duelling proposers]
    definition: >-
      Dueling proposers are Paxos proposers that keep preempting each other with higher ballots, so no value
      is chosen. Randomized backoff or a single elected leader breaks the cycle.
  - term: Livelock
    definition: >-
      A livelock is a state in which processes keep working and reacting to each other, but none makes
      progress. It differs from a deadlock, in which the processes are blocked and do nothing.
