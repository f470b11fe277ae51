import java.util.*;
import quorum.*;

public class RetryingClient implements Handlers {
  record Call(long id) {}
  /** The status is "ok", "invalid" or "error". */
  record Result(long id, String status) {}

  @Override
  public void onClient(Node node, Request request) {
    node.send("orders", new Call(request.id()));
    // The result may never arrive, so start a timeout with node.setTimer(name, ms).
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    // Would another attempt help?
    if (message instanceof Result result) node.reply(result.id(), result.status());
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
