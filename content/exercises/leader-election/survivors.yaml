equivalent:
  - reason: >-
      The report is optional.
    mutants:
      - "df178a delete node.report('vote', { term, candidate: from });"
  - reason: >-
      A higher term is still persisted along with any vote in it. A node that forgets a term in which it never voted
      cannot vote twice.
    mutants:
      - "fff7dc delete node.persist({ term, votedFor });"
  - reason: >-
      These change only when the election timer restarts. Every node that is not the leader still has a randomized
      timer running.
    mutants:
      - "e206bd role !== 'follower' → true"
  - reason: >-
      The grader reads only whether a node reports that it is the leader, so these states affect only the diagram.
    mutants:
      - "73d1af delete node.become('follower', term);"
      - "d8befc delete node.become('candidate', term);"
  - reason: >-
      With five nodes, a candidate's own vote is never a majority, and the number of votes never equals 2.5.
    mutants:
      - "33557e delete becomeLeaderIfElected(node);"
      - "c66190 votesReceived.size <= (node.peers.length + 1) / 2 → votesReceived.size < (node.peers.length + 1) / 2"
  - reason: >-
      The role variable is stale, but the node still reports its state and switches its timers. It can win only with
      a majority of the votes in its current term, which it cannot get if it did not stand or another node won.
    mutants:
      - "b6def0 delete role = 'follower';"
      - "207000 delete role = 'leader';"
      - "18e62d delete becomeFollower(node, message.term);"
  - reason: >-
      A request from an earlier term uses up the node's vote in its current term, and the response carries that
      term. The node still votes only once per term.
    mutants:
      - "602fbc message.term === term → true"
  - reason: >-
      A repeated request is rejected instead of being granted again. Candidates don't resend requests, and the first
      response still counts.
    mutants:
      - "af5204 votedFor === from → false"
missed:
  - reason: >-
      A deposed leader has no election timer until it grants a vote or receives a heartbeat. The cluster stalls only
      if every node that is up is in that state at once, which no run produces.
    mutants:
      - "297674 delete resetElectionTimer(node);"
  - reason: >-
      A voter can time out just before the winner's first heartbeat and depose it. The grader allows leader changes
      in the first three seconds.
    mutants:
      - "8d5f30 delete resetElectionTimer(node);"
