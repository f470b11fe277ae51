import java.util.*;
import quorum.*;

public class Paxos implements Handlers {
  record Prepare(String key, int ballot) {}

  // These fields are the node's memory, so they are lost in a crash.
  final Map<String, Object> chosen = new HashMap<>();
  int round = 0;

  void startBallot(Node node, String key) {
    int ballot = ++round * 10 + Integer.parseInt(node.id().substring(1));
    // This lets the grader check that no ballot is used twice.
    node.report("ballot", Map.of("key", key, "ballot", ballot));
    node.send(node.id(), new Prepare(key, ballot));
    for (String peer : node.peers()) node.send(peer, new Prepare(key, ballot));
  }

  @Override
  public void onClient(Node node, Request request) {
    // Here each node decides alone. Instead, store the request and start phase 1 with startBallot.
    chosen.putIfAbsent(request.key(), request.value());
    node.reply(request, chosen.get(request.key()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    // As an acceptor, handle Prepare and Accept. As a proposer, handle the responses to them.
    node.note("received " + message + " from " + from);
  }

  @Override
  public void onTimer(Node node, String key) {
    // A ballot can fail, so set a timer named after the key to retry with a higher one.
    startBallot(node, key);
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
