import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  // These are the calls to the queue and its responses.
  record Receive() {}
  record Delete(long id, long receipt) {}
  record Extend(long id, long receipt) {}
  record Payment(String key) {}
  record Delivery(long id, long receipt, Payment body) {}
  record Empty() {}
  record Deleted() {}

  // These are the table's responses to a credit.
  sealed interface CreditResult {
    String key();
  }
  record Credited(String key) implements CreditResult {}
  record Duplicate(String key) implements CreditResult {}
  record Failed(String key) implements CreditResult {}

  record Credit(String key, String token) {}

  static final int HEARTBEAT_INTERVAL_MS = 10_000;

  Delivery inFlight;

  @Override
  public void onStart(Node node) {
    inFlight = null;
    node.become("idle");
    node.send("queue", new Receive());
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Empty) onStart(node);
    else if (message instanceof Delivery delivery) {
      inFlight = delivery;
      node.become("working", delivery.body.key);
      node.setTimer("heartbeat", HEARTBEAT_INTERVAL_MS);
      node.send("table", new Credit(delivery.body.key, delivery.body.key));
    } else if (message instanceof CreditResult result) {
      // The response may belong to a credit from before a crash.
      if (inFlight == null || !result.key().equals(inFlight.body.key)) return;
      // A failed message is not deleted, so the queue redelivers it and counts the attempts.
      if (!(message instanceof Failed)) node.send("queue", new Delete(inFlight.id, inFlight.receipt));
      onStart(node);
    }
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (inFlight == null) return;
    node.send("queue", new Extend(inFlight.id, inFlight.receipt));
    node.setTimer(timer, HEARTBEAT_INTERVAL_MS);
  }
}
