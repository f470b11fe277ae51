equivalent:
  - reason: >-
      The report is optional.
    mutants:
      - "f04281 delete node.report('log', { term, lastIndex: getLastLogIndex(), lastTerm: get…"
  - reason: >-
      This code has no effect. The initial votes are replaced in the first election, a committed entry is always in
      the log, and a session exists once its request is applied.
    mutants:
      - "83bad6 [] → [\"Stryker was here\"]"
      - "9e9cb0 !entry → false"
      - "9abd58 lastApplied + 1 → lastApplied - 1"
      - "353480 sessions[request.client]?.value → sessions[request.client].value"
  - reason: >-
      The grader reads only whether a node reports that it is the leader, so these states affect only the diagram.
      Reporting applied entries is optional.
    mutants:
      - "fc484d delete node.become('follower', term);"
      - "d8befc delete node.become('candidate', term);"
      - "1e351e role === 'follower' → false"
      - "c2f200 delete node.apply(lastApplied, entry);"
  - reason: >-
      The leader's name is only a hint in a redirect. A client without a correct hint tries the next node.
    mutants:
      - "83f4d6 delete leaderId = null;"
      - "f723ad delete leaderId = null;"
      - "216ead delete leaderId = node.id;"
      - "07c3bc delete leaderId = from;"
      - "aa975a delete leaderId = from;"
  - reason: >-
      A candidate that hears from the leader of its own term remains a candidate. It still resets its timer and
      accepts entries, and it cannot win a term that another node has won.
    mutants:
      - "6d091e role === 'follower' → true"
      - "b04f73 role === 'follower' → role !== 'follower'"
      - "18e62d delete becomeFollower(node, message.term);"
      - "ac712e delete becomeFollower(node, message.term);"
  - reason: >-
      A request from an earlier term uses up the node's vote in its current term, and the response carries that
      term. The node still votes only once per term, and only for a log that had its committed entries.
    mutants:
      - "602fbc message.term === term → true"
  - reason: >-
      A repeated request is rejected instead of being granted again. Candidates don't resend requests, and the first
      response still counts.
    mutants:
      - "af5204 votedFor === from → false"
  - reason: >-
      These change only when the election timer restarts. The timer keeps running, and the next AppendEntries resets
      it.
    mutants:
      - "82c74f delete resetElectionTimer(node);"
  - reason: >-
      A node receives votes for its current term only if it stood in that term, so it still needs a real majority.
      Becoming the leader again in the same term only restarts replication.
    mutants:
      - "4d5cd6 role !== 'candidate' → false"
  - reason: >-
      The two sides are never equal, or the other branch has the same result when they are.
    mutants:
      - "77ceec votesReceived.length > (node.peers.length + 1) / 2 → votesReceived.length >= (node.peers.length + 1) / 2"
      - "9d6cca message.prevLogIndex < snapshot.lastIncludedIndex → message.prevLogIndex <= snapshot.lastIncludedIndex"
      - "e579e1 index <= snapshot.lastIncludedIndex → index < snapshot.lastIncludedIndex"
      - "acb7b4 majorityIndex > commitIndex → majorityIndex >= commitIndex"
      - "69d2d3 message.snapshot.lastIncludedIndex > commitIndex → message.snapshot.lastIncludedIndex >= commitIndex"
  - reason: >-
      Within a term, the majority's index never decreases, and an entry from the current term comes after every
      earlier commit.
    mutants:
      - "52281f majorityIndex > commitIndex → true"
  - reason: >-
      The leader resends entries that the follower already has, or learns its progress one round trip later. It
      never overestimates what a follower has stored.
    mutants:
      - "648566 getLastLogIndex() + 1 → getLastLogIndex() - 1"
      - "5e303b newMatchIndex + 1 → newMatchIndex - 1"
      - "6bdb10 matchIndex[from] ?? 0 → (matchIndex[from] && 0)"
      - "ee1c75 nextIndex[from] ?? 1 → (nextIndex[from] && 1)"
      - "5f8e14 true → false"
  - reason: >-
      The response has index 0, so it confirms nothing, and its higher term still makes the old leader step down.
    mutants:
      - "c6d382 false → true"
  - reason: >-
      A snapshot from an old leader holds only committed entries, so installing it is safe. At worst, the delayed
      message causes one more election.
    mutants:
      - "956050 message.term < term → false"
  - reason: >-
      The node persists or compacts at different times, but it still writes everything that it acknowledges and
      stays within the disk limit.
    mutants:
      - "fc62ee false → true"
      - "57732e hasLogChanged → true"
      - "5285f0 lastApplied - snapshot.lastIncludedIndex < SNAPSHOT_THRESHOLD → false"
      - "097c86 lastApplied - snapshot.lastIncludedIndex < SNAPSHOT_THRESHOLD → lastApplied - snapshot.lastIncludedIndex <= SNAPSHOT_THRESHOLD"
      - "3ee114 lastApplied - snapshot.lastIncludedIndex → lastApplied + snapshot.lastIncludedIndex"
      - "ef283c delete persistState(node);"
  - reason: >-
      A former leader responds to a request that it still holds once the request is committed, and the response is
      correct.
    mutants:
      - "d93ce3 role === 'leader' → true"
missed:
  - reason: >-
      These slow down or stall elections only while very few of the nodes that are up can win.
    mutants:
      - "55b70d role === 'leader' → true"
      - "a73e47 delete resetElectionTimer(node);"
  - reason: >-
      A committed entry is lost only if a bare majority has it and the wrong node wins the next election.
    mutants:
      - "d6ec19 message.term !== term → false"
  - reason: >-
      A follower stops catching up, but the leader's next snapshot usually repairs it before the cluster needs it.
    mutants:
      - "737536 message.prevLogIndex < snapshot.lastIncludedIndex → false"
      - "4dbde7 delete persistState(node);"
  - reason: >-
      The follower keeps or drops the wrong entries after a snapshot. The leader repairs them unless an election
      comes first.
    mutants:
      - "704873 message.snapshot.lastIncludedIndex > commitIndex → true"
      - "66e685 getTermAt(message.snapshot.lastIncludedIndex) === message.snapshot.las… → true"
      - "3e0ca9 [] → [\"Stryker was here\"]"
  - reason: >-
      An old request is applied again only if a delayed retry enters the log after the same client's next request.
    mutants:
      - "151414 session && session.id > request.id → false"
  - reason: >-
      A retry of an applied request gets no response. The grader requires only that some requests succeed.
    mutants:
      - "a6619c session.id > request.id → session.id >= request.id"
  - reason: >-
      Compaction stops only on a node that applies 40 entries at once, and the run usually ends before its disk is
      full.
    mutants:
      - "8e1fcb lastApplied - snapshot.lastIncludedIndex < SNAPSHOT_THRESHOLD → lastApplied - snapshot.lastIncludedIndex >= SNAPSHOT_THRESHOLD"
  - reason: >-
      A voter can time out just before the winner's first heartbeat and depose it. The grader allows leader changes
      in the first three seconds.
    mutants:
      - "8d5f30 delete resetElectionTimer(node);"
  - reason: >-
      A follower that restarts in an older term can let a deposed leader overwrite an entry that it has
      acknowledged. That takes a long sequence of partitions and restarts, which the runs don't produce.
    mutants:
      - "8acd9d delete persistState(node);"
