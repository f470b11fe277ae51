import java.util.*;
import quorum.*;

public class PaymentConsumer implements Handlers {
  // These are the calls to the queue and its responses.
  record Receive() {}
  record Delete(long id, long receipt) {}
  record Extend(long id, long receipt) {}
  record Payment(String key) {}
  record Delivery(long id, long receipt, Payment body) {}
  record Empty() {}
  record Deleted() {}

  // These are the table's responses to a credit.
  record Credited(String key) {}
  record Duplicate(String key) {}
  record Failed(String key) {}

  /** To send a token, add the component String token. */
  record Credit(String key) {}

  record Lookup(String key) {}
  record Found(String key, boolean credited) {}

  /** This also runs after a crash. */
  @Override
  public void onStart(Node node) {
    node.send("queue", new Receive());
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Delivery delivery) {
      node.become("working", delivery.body().key());
      node.send("table", new Credit(delivery.body().key()));
    }
    // Once the table responds, send new Delete(id, receipt) to the queue and receive the next message.
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
