import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Call(long id) {}
  /** The status is "ok" or "error". */
  record Result(long id, String status) {}
  record Pool(String service, Set<Long> running, Queue<Long> waiting) {}

  static final int MAX_CONCURRENT_CALLS = 3, MAX_QUEUE_LENGTH = 2, MAX_WAIT_MS = 100, CALL_TIMEOUT_MS = 300;

  final Map<String, Pool> pools = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    Pool pool = pools.computeIfAbsent(request.key(), service -> new Pool(service, new HashSet<>(), new ArrayDeque<>()));
    if (pool.running.size() < MAX_CONCURRENT_CALLS) startCall(node, pool, request.id());
    else if (pool.waiting.size() >= MAX_QUEUE_LENGTH) node.reply(request, "rejected");
    else {
      pool.waiting.add(request.id());
      node.setTimer(pool.service + " " + request.id(), MAX_WAIT_MS);
    }
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Result result) finishCall(node, pools.get(from), result.id, result.status);
  }

  @Override
  public void onTimer(Node node, String timer) {
    String[] parts = timer.split(" ");
    Pool pool = pools.get(parts[0]);
    long id = Long.parseLong(parts[1]);
    if (pool.waiting.remove(id)) node.reply(id, "rejected");
    else finishCall(node, pool, id, "timeout");
  }

  void startCall(Node node, Pool pool, long id) {
    pool.running.add(id);
    node.send(pool.service, new Call(id));
    // Reusing the timer's name replaces the queue timeout with the call timeout.
    node.setTimer(pool.service + " " + id, CALL_TIMEOUT_MS);
  }

  void finishCall(Node node, Pool pool, long id, String status) {
    if (!pool.running.remove(id)) return;
    node.reply(id, status);
    if (!pool.waiting.isEmpty()) startCall(node, pool, pool.waiting.remove());
  }
}
