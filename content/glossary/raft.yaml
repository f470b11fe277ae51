terms:
  - term: Raft
    synonyms: [Raft consensus, Raft algorithm, Raft protocol]
    definition: >-
      Raft is a consensus algorithm in which an elected leader appends each write to a log and replicates it
      to the other servers. A write is committed once a majority has stored it, so a cluster of five tolerates
      two failures.
  - term: Leader election
    definition: >-
      Leader election is how a group of servers chooses one of them to coordinate the others and replaces it
      when it fails. In Raft, a candidate becomes the leader by winning votes from a majority.
  - term: Heartbeat
    synonyms: [heartbeat message, heartbeating]
    definition: >-
      A heartbeat is a small message that a server sends at regular intervals to show that it is still alive.
      In Raft, the leader sends heartbeats, and a follower that stops receiving them starts an election.
  - term: Election timeout
    synonyms: [election timer]
    definition: >-
      The election timeout is how long a follower waits without hearing from a leader before it starts an
      election. It is randomized so that two servers rarely become candidates at the same time.
  - term: Replicated log
    definition: >-
      A replicated log is an ordered list of commands that is stored on several servers. Each server executes
      the committed commands in the same order, so they all reach the same state.
  - term: Split vote
    definition: >-
      A split vote is an election in which the votes are divided among several candidates and none gets a
      majority. Raft resolves it by starting a new term after another random timeout.
  - term: AppendEntries
    synonyms: [append entries]
    definition: >-
      AppendEntries is the request that a Raft leader uses to send log entries to a follower. One that
      contains no entries serves as a heartbeat.
  - term: RequestVote
    synonyms: [request vote]
    definition: >-
      RequestVote is the request that a Raft candidate sends to ask for a server's vote. The server grants it
      only if it hasn't voted for another candidate in that term and the candidate's log is at least as up to
      date as its own.
  - term: Commit index
    definition: >-
      The commit index is the position of the last log entry that a Raft server knows to be committed. The
      server can safely apply every entry up to that position.
  - term: ReadIndex
    synonyms: [read index]
    definition: >-
      ReadIndex is a way for a Raft leader to serve linearizable reads without writing to the log. The leader
      notes its commit index, confirms with a majority that it is still the leader and responds once it has
      applied the log up to that index.
  - term: Pre-vote
    synonyms: [prevote]
    definition: >-
      Pre-vote is a Raft extension in which a server checks that it could win an election before it increments
      its term. It keeps a server that was isolated from disrupting a healthy leader when it reconnects.
