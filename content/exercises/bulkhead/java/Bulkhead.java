import java.util.*;
import quorum.*;

public class Bulkhead implements Handlers {
  record Call(long id) {}
  /** The status is "ok" or "error". */
  record Result(long id, String status) {}

  @Override
  public void onClient(Node node, Request request) {
    // Call the service only if it has a free slot. Otherwise, use node.reply(request, "rejected").
    node.send(request.key(), new Call(request.id()));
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
