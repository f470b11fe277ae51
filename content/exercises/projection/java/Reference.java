import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Read(long after) {}
  record Event(long position, String account, long amount) {}
  record Events(List<Event> events) {}
  record Answer(long balance, long position) {}

  record Checkpoint(long position, Map<String, Long> balances) {}

  long position;
  Map<String, Long> balances = new LinkedHashMap<>();
  /** This buffers events that arrived out of order, keyed by position. */
  final Map<Long, Event> buffered = new HashMap<>();
  final List<Request> pendingQueries = new ArrayList<>();

  @Override
  public void onStart(Node node) {
    node.setTimer("poll", 0);
  }

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Checkpoint checkpoint) {
      position = checkpoint.position;
      balances = checkpoint.balances;
    }
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.send("log", new Read(position));
    node.setTimer("poll", 200);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    for (Event event : ((Events) message).events) if (event.position > position) buffered.put(event.position, event);
    while (buffered.containsKey(position + 1)) applyEvent(node, buffered.remove(position + 1));
    answerReadyQueries(node);
  }

  @Override
  public void onClient(Node node, Request request) {
    pendingQueries.add(request);
    answerReadyQueries(node);
  }

  void applyEvent(Node node, Event event) {
    balances.merge(event.account, event.amount, Long::sum);
    position = event.position;
    node.persist(new Checkpoint(position, balances));
    node.become("applied", "#" + position);
  }

  void answerReadyQueries(Node node) {
    for (Request request : List.copyOf(pendingQueries)) {
      if (node.read(request.value(), long.class) > position) continue;
      pendingQueries.remove(request);
      node.reply(request, new Answer(balances.getOrDefault(request.key(), 0L), position));
    }
  }
}
