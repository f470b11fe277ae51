import java.util.*;
import quorum.*;

public class CircuitBreaker implements Handlers {
  record Call(long id) {}
  /** The status is "ok", "invalid" or "error". */
  record Result(long id, String status) {}

  @Override
  public void onStart(Node node) {
    node.become("closed");
  }

  @Override
  public void onClient(Node node, Request request) {
    // While the breaker is open, call node.reply(request, "rejected") instead of calling the service.
    node.send("payments", new Call(request.id()));
    // The result may never arrive, so start a timeout with node.setTimer(name, ms).
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Result result) node.reply(result.id(), result.status());
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
