import java.util.*;
import quorum.*;

public class VectorClock implements Handlers {
  record Hello() {}

  // These fields are the node's memory, so they are lost in a crash.
  int counter;

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("compare")) {
      // If your timestamps are arrays of ints, read the pair as int[][].class.
      int[] pair = node.read(request.value(), int[].class);
      node.reply(request, pair[0] < pair[1] ? "before" : "after");
      return;
    }
    counter++;
    node.become("at", String.valueOf(counter));
    if (request.op().equals("send")) node.send((String) request.value(), new Hello());
    node.reply(request, counter);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    // Every later event on this node happens after the send. What does the message need to carry?
    node.note("received " + message + " from " + from);
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
