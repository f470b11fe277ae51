import java.util.*;
import quorum.*;

public class Saga implements Handlers {
  record Do(String saga, int step) {}
  record Undo(String saga, int step) {}

  sealed interface StepResult {
    String saga();
    int step();
  }
  record Done(String saga, int step) implements StepResult {}
  record Refused(String saga, int step) implements StepResult {}
  record Undone(String saga, int step) implements StepResult {}

  /** Each step is performed by the service at its index. */
  final List<String> services = List.of("stock", "payment", "shipping", "stock");

  @Override
  public void onClient(Node node, Request request) {
    // Store the request. When the saga ends, call node.reply(request, "done") or "undone".
    node.send(services.get(0), new Do(request.key(), 0));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Done done) node.note(from + " completed step " + done.step() + " of " + done.saga());
    // Continue with the next step, or compensate with new Undo(saga, step).
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
