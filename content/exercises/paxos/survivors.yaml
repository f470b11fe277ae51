# The generated mutants of reference.ts that pass the grader. See docs/contributing/exercises.md.
equivalent:
  - reason: >-
      The report is optional.
    mutants:
      - "7b815b delete node.report('ballot', { key, ballot });"
  - reason: >-
      This changes only the state label in the diagram, which no requirement depends on.
    mutants:
      - "ef75ba delete node.become('preparing', ballot);"
      - "da3bf0 delete node.become('proposing', `${key}=${value}`);"
      - "66b3d3 delete node.become('chosen', `${key}=${value}`);"
  - reason: >-
      The canceled timer and the check for a finished attempt guard against the same thing, so either one is
      enough.
    mutants:
      - "0d8226 attempt → true"
      - "04264e delete node.cancelTimer(key);"
  - reason: >-
      Ballots are still unique and still grow with every retry. Only the order within a round changes.
    mutants:
      - "2274e9 ++disk.round * 10 + Number(node.id.slice(1)) → ++disk.round * 10 - Number(node.id.slice(1))"
  - reason: >-
      An Accepted message has no `accepted` field, so there is still no prior value to adopt.
    mutants:
      - "c85157 message.type === 'Promise' → true"
  - reason: >-
      Two acceptors that report the same ballot also report the same value.
    mutants:
      - "edb626 prior.ballot > attempt.highestAcceptedBallot → prior.ballot >= attempt.highestAcceptedBallot"
  - reason: >-
      The cluster has three or five nodes, so no count is exactly half of it.
    mutants:
      - "f9ba3d attempt.responders.length <= (node.peers.length + 1) / 2 → attempt.responders.length < (node.peers.length + 1) / 2"
missed:
  - reason: >-
      After a crash, the proposer can send a second Prepare with the same ballot, which the brief forbids.
      Clients cannot observe it, because the round is on disk by the time that the proposer sends an Accept.
    mutants:
      - "4d34be delete node.persist(disk);"
  - reason: >-
      A second request for a key replaces the first, which then gets no response. The client retries on
      another node, so it times out only if this happens five times in a row.
    mutants:
      - "c1b420 attempt → false"
  - reason: >-
      Retries are no longer randomized. A ballot takes less time than the fixed 100 ms wait, so a livelock
      needs nearly all five proposers to stay evenly spaced, which no run produces.
    mutants:
      - "dbc1fd node.random() * 200 → node.random() / 200"
