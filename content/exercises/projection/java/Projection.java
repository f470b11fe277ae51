import java.util.*;
import quorum.*;

public class Projection implements Handlers {
  record Read(long after) {}
  record Event(long position, String account, long amount) {}
  record Events(List<Event> events) {}
  record Answer(long balance, long position) {}

  final Map<String, Long> balances = new HashMap<>();
  long position;

  @Override
  public void onMessage(Node node, String from, Object message) {
    for (Event event : ((Events) message).events()) {
      // Is this the next event in the log?
      balances.merge(event.account(), event.amount(), Long::sum);
      position = event.position();
    }
    node.become("applied", "#" + position);
  }

  @Override
  public void onClient(Node node, Request request) {
    // In later stages, node.read(request.value(), long.class) is the minimum position, or 0 if there is none.
    node.reply(request, new Answer(balances.getOrDefault(request.key(), 0L), position));
  }

  // Later stages need onStart, onTimer and onRestart.
}
