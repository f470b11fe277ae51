import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record GetItem(long id, String key, boolean consistent) {}
  record BatchGetItem(long id, List<String> keys, boolean consistent) {}

  /** The value is null if the item has no price yet. */
  record Item(long id, String key, Number value) {}
  record Price(String key, Number value) {}
  record Items(long id, List<Price> items, List<String> unprocessed) {}
  record Throttled(long id) {}

  static final class PendingRead {
    Request request;
    List<String> keys;
    List<String> missing;
    final Map<String, Number> prices = new HashMap<>();
    int attempts;
  }

  final Map<Long, PendingRead> pendingReads = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    PendingRead read = new PendingRead();
    read.request = request;
    read.keys = request.op().equals("basket") ? List.of(node.read(request.value(), String[].class)) : List.of(request.key());
    read.missing = read.keys;
    pendingReads.put(request.id(), read);
    onTimer(node, String.valueOf(request.id()));
  }

  /** One timer serves as both timeout and backoff. When it fires, the next attempt reads whatever is missing. */
  @Override
  public void onTimer(Node node, String timer) {
    long id = Long.parseLong(timer);
    PendingRead read = pendingReads.get(id);
    if (read == null) return;
    String op = read.request.op();
    boolean isConsistent = !op.equals("browse");
    if (op.equals("basket")) node.send("table", new BatchGetItem(id, read.missing, isConsistent));
    else node.send("table", new GetItem(id, read.request.key(), isConsistent));
    node.setTimer(timer, 50 + node.random() * Math.min(1000, 50 * Math.pow(2, read.attempts++)));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Item item && pendingReads.containsKey(item.id)) finishRead(node, item.id, item.value);
    if (message instanceof Items batch && pendingReads.containsKey(batch.id)) {
      PendingRead read = pendingReads.get(batch.id);
      for (Price price : batch.items) read.prices.putIfAbsent(price.key, price.value);
      read.missing = batch.unprocessed;
      if (read.missing.isEmpty()) finishRead(node, batch.id, read.keys.stream().map(read.prices::get).toList());
    }
  }

  void finishRead(Node node, long id, Object value) {
    node.reply(id, value);
    node.cancelTimer(String.valueOf(id));
    pendingReads.remove(id);
  }
}
