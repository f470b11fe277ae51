import java.util.*;
import quorum.*;

public class Reference implements Handlers {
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

  /** This is longer than a round trip, so a request never has two calls to the cache in flight. */
  static final int CACHE_TIMEOUT_MS = 450;
  static final int LEASE_WAIT_MS = 50;

  final Map<Long, Request> pending = new HashMap<>();
  final Map<Long, Long> leases = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    pending.put(request.id(), request);
    if (request.op().equals("get")) callCache(node, request);
    else node.send("db", new Write(request.id(), request.key(), request.value()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    long id = ((Response) message).id();
    Request request = pending.get(id);
    // The request has been answered, or it arrived before a crash.
    if (request == null) return;
    node.cancelTimer(String.valueOf(id));
    if (message instanceof Hit hit) finishRequest(node, id, hit.value);
    if (message instanceof Wait) node.setTimer(String.valueOf(id), LEASE_WAIT_MS);
    if (message instanceof Miss miss) {
      leases.put(id, miss.lease);
      node.send("db", new Read(id, request.key()));
    }
    if (message instanceof Row row) {
      node.send("cache", new Set(id, request.key(), row.value, leases.remove(id)));
      finishRequest(node, id, row.value);
    }
    // Deleting after the write also ends the lease of anyone who may have read the old value.
    if (message instanceof Written) callCache(node, request);
    if (message instanceof Deleted) finishRequest(node, id, true);
  }

  @Override
  public void onTimer(Node node, String timer) {
    Request request = pending.get(Long.parseLong(timer));
    if (request != null) callCache(node, request);
  }

  void callCache(Node node, Request request) {
    long id = request.id();
    node.send("cache", request.op().equals("get") ? new Get(id, request.key()) : new Delete(id, request.key()));
    node.setTimer(String.valueOf(id), CACHE_TIMEOUT_MS);
  }

  void finishRequest(Node node, long id, Object value) {
    node.reply(id, value);
    pending.remove(id);
  }
}
