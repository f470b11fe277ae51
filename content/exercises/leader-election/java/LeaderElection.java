import java.util.*;
import quorum.*;

public class LeaderElection implements Handlers {
  // Use records for messages and for persisted state.
  record RequestVote(int term) {}
  record Vote(int term) {}

  // These fields are the node's memory, so they are lost in a crash.
  int term = 0;

  @Override
  public void onStart(Node node) {
    node.become("follower", term);
    node.setTimer("election", 300 + node.random() * 300);
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (timer.equals("election")) {
      term++;
      node.become("candidate", term);
      for (String peer : node.peers()) node.send(peer, new RequestVote(term));
    }
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    node.note("received " + message + " from " + from);
    if (message instanceof RequestVote request && request.term() > term) {
      term = request.term();
      grantVote(node, from);
    }
    // Vote at most once per term. Once a majority has voted for you, call node.become("leader", term).
  }

  void grantVote(Node node, String candidate) {
    // This lets the grader check how votes are cast and counted.
    node.report("vote", Map.of("term", term, "candidate", candidate));
    node.send(candidate, new Vote(term));
  }
}
