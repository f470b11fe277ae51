import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Order(int orderId) {}
  /** The group is null in a standard queue. */
  record SqsRecord(String messageId, String groupId, Order body) {}
  record Batch(List<SqsRecord> records, int timeoutMs, boolean fifo) {}
  record ItemFailure(String itemIdentifier) {}
  record BatchResponse(List<ItemFailure> batchItemFailures) {}

  /** The token may be null. */
  record Ship(String id, int orderId, String token) {}
  sealed interface ShipResult {
    String id();
  }
  record Shipped(String id) implements ShipResult {}
  record Duplicate(String id) implements ShipResult {}
  record Failed(String id) implements ShipResult {}

  static final int REPLY_MARGIN_MS = 200;

  Request current;
  boolean isFifo;
  final Deque<SqsRecord> unprocessed = new ArrayDeque<>();
  final List<ItemFailure> failures = new ArrayList<>();

  @Override
  public void onClient(Node node, Request request) {
    Batch batch = node.read(request.value(), Batch.class);
    current = request;
    isFifo = batch.fifo;
    unprocessed.addAll(batch.records);
    node.setTimer("deadline", batch.timeoutMs - REPLY_MARGIN_MS);
    shipNextOrder(node);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    String id = ((ShipResult) message).id();
    // The response may belong to an earlier invocation.
    if (unprocessed.isEmpty() || !id.equals(unprocessed.peek().messageId)) return;
    unprocessed.remove();
    if (message instanceof Failed) failures.add(new ItemFailure(id));
    if (message instanceof Failed && isFifo) finishInvocation(node);
    else shipNextOrder(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (current != null) finishInvocation(node);
  }

  void shipNextOrder(Node node) {
    SqsRecord record = unprocessed.peek();
    if (record == null) finishInvocation(node);
    else node.send("warehouse", new Ship(record.messageId, record.body.orderId, "order/" + record.body.orderId));
  }

  void finishInvocation(Node node) {
    // A call that is still in flight may or may not succeed, and its token makes the retry safe.
    while (!unprocessed.isEmpty()) failures.add(new ItemFailure(unprocessed.remove().messageId));
    node.reply(current, new BatchResponse(List.copyOf(failures)));
    failures.clear();
    current = null;
  }
}
