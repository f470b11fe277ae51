import java.util.*;
import quorum.*;

public class QuorumRegister implements Handlers {
  record Store(long id, int version, Object value) {}

  // These fields are the node's memory, so they are lost in a crash.
  Object value;
  int version = 0;

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("put")) {
      value = request.value();
      version++;
      // This lets the grader check that no two puts share a version. Report all of it, with any tiebreaker.
      node.report("version", Map.of("id", request.id(), "version", version));
      for (String peer : node.peers()) node.send(peer, new Store(request.id(), version, value));
    }
    // This is R = 1 and W = 1. Instead, store the request and reply once a quorum has responded.
    node.reply(request, value);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    // Is this value newer than the one this node has? The sender also needs an acknowledgment.
    if (message instanceof Store store) value = store.value();
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
