import java.util.*;
import quorum.*;

public class OrderHandler implements Handlers {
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

  @Override
  public void onClient(Node node, Request request) {
    Batch batch = node.read(request.value(), Batch.class);
    for (SqsRecord record : batch.records())
      node.send("warehouse", new Ship(record.messageId(), record.body().orderId(), null));
    // This tells Lambda to delete the whole batch. Wait for the responses, and list the failures.
    node.reply(request, new BatchResponse(List.of()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    node.note("received " + message);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
