import java.util.*;
import quorum.*;

/** This is Raft's leader election without the log (Ongaro and Ousterhout 2014, section 5.2). */
public class Reference implements Handlers {
  sealed interface Message {
    int term();
  }
  record RequestVote(int term) implements Message {}
  record RequestVoteResponse(int term, boolean voteGranted) implements Message {}
  record Heartbeat(int term) implements Message {}
  record Saved(int term, String votedFor) {}
  enum Role { FOLLOWER, CANDIDATE, LEADER }

  Role role = Role.FOLLOWER;
  int term = 0;
  String votedFor = null;
  final Set<String> votesReceived = new HashSet<>();

  @Override
  public void onStart(Node node) {
    node.become("follower", term);
    resetElectionTimer(node);
  }

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) {
      term = disk.term;
      votedFor = disk.votedFor;
    }
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (timer.equals("heartbeat")) {
      for (String peer : node.peers()) node.send(peer, new Heartbeat(term));
      node.setTimer("heartbeat", 100);
      return;
    }
    role = Role.CANDIDATE;
    term++;
    votedFor = node.id();
    votesReceived.clear();
    votesReceived.add(node.id());
    node.persist(new Saved(term, votedFor));
    node.become("candidate", term);
    for (String peer : node.peers()) node.send(peer, new RequestVote(term));
    resetElectionTimer(node);
    becomeLeaderIfElected(node);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    int messageTerm = ((Message) message).term();
    if (messageTerm > term) becomeFollower(node, messageTerm);
    if (message instanceof RequestVote) {
      boolean voteGranted = messageTerm == term && (votedFor == null || votedFor.equals(from));
      if (voteGranted) {
        votedFor = from;
        node.persist(new Saved(term, votedFor));
        resetElectionTimer(node);
        node.report("vote", Map.of("term", term, "candidate", from));
      }
      node.send(from, new RequestVoteResponse(term, voteGranted));
    } else if (message instanceof RequestVoteResponse vote) {
      if (vote.voteGranted && messageTerm == term) votesReceived.add(from);
      becomeLeaderIfElected(node);
    } else if (messageTerm == term) {
      becomeFollower(node, messageTerm);
      resetElectionTimer(node);
    }
  }

  void resetElectionTimer(Node node) {
    node.setTimer("election", 300 + node.random() * 300);
  }

  void becomeFollower(Node node, int newTerm) {
    if (newTerm > term) {
      term = newTerm;
      votedFor = null;
      node.persist(new Saved(term, votedFor));
    }
    if (role != Role.FOLLOWER) {
      role = Role.FOLLOWER;
      node.cancelTimer("heartbeat");
      resetElectionTimer(node);
    }
    node.become("follower", term);
  }

  void becomeLeaderIfElected(Node node) {
    if (role != Role.CANDIDATE || votesReceived.size() <= (node.peers().size() + 1) / 2) return;
    role = Role.LEADER;
    node.become("leader", term);
    node.cancelTimer("election");
    onTimer(node, "heartbeat");
  }
}
