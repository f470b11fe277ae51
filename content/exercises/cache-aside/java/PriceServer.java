import java.util.*;
import quorum.*;

public class PriceServer implements Handlers {
  record Read(long id, String key) {}
  record Write(long id, String key, Object value) {}
  record Get(long id, String key) {}
  /** Without a lease, the cache stores the value unconditionally. */
  record Set(long id, String key, Object value, Long lease) {}
  record Delete(long id, String key) {}

  sealed interface Response {
    long id();
  }
  record Row(long id, Object value) implements Response {}
  record Written(long id) implements Response {}
  record Hit(long id, Object value) implements Response {}
  record Miss(long id, long lease) implements Response {}
  record Wait(long id) implements Response {}
  record Stored(long id) implements Response {}
  record Rejected(long id) implements Response {}
  record Deleted(long id) implements Response {}

  @Override
  public void onClient(Node node, Request request) {
    // This is correct, but every read reaches the database. Try the cache first.
    if (request.op().equals("get")) node.send("db", new Read(request.id(), request.key()));
    else node.send("db", new Write(request.id(), request.key(), request.value()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Row row) node.reply(row.id(), row.value());
    if (message instanceof Written written) node.reply(written.id(), true);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
