import java.util.*;
import quorum.*;

public class EventStore implements Handlers {
  record Read(long id, String stream, int after) {}
  record Append(long id, String stream, long amount, int expected) {}

  sealed interface LogResponse {
    long id();
  }
  record Event(int version, long amount) {}
  record Events(long id, String stream, List<Event> events, boolean more) implements LogResponse {}
  record Appended(long id, String stream, int version) implements LogResponse {}
  record Conflict(long id, String stream) implements LogResponse {}

  final Map<Long, Request> requests = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    requests.put(request.id(), request);
    node.send("log", new Read(request.id(), request.key(), 0));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Request request = requests.get(((LogResponse) message).id());
    if (request == null) return;
    // Replay the events, then decide. To make a change, send an Append. The client's amount is
    // node.read(request.value(), long.class).
    node.reply(request, request.op().equals("balance") ? 0 : "refused");
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
