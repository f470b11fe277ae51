import java.util.*;
import quorum.*;

public class SnapshotIsolation implements Handlers {
  final Map<String, Long> data = new HashMap<>();

  /** This store has no isolation yet: every write is visible at once, and a rollback undoes nothing. */
  @Override
  public void onClient(Node node, Request request) {
    // request.client() identifies the transaction. For begin, request.value() is the isolation level.
    switch (request.op()) {
      case "begin" -> node.reply(request, "ok");
      case "read" -> node.reply(request, data.getOrDefault(request.key(), 0L));
      case "write" -> {
        data.put(request.key(), ((Number) request.value()).longValue());
        node.reply(request, "ok");
      }
      case "commit" -> node.reply(request, "committed");
      case "rollback" -> node.reply(request, "aborted");
    }
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
