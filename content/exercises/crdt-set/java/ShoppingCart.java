import java.util.*;
import quorum.*;

public class ShoppingCart implements Handlers {
  // These fields are the node's memory, so they are lost in a crash.
  final Set<String> cart = new TreeSet<>();

  /** This also runs after a crash, unless you override onRestart. */
  @Override
  public void onStart(Node node) {
    node.setTimer("gossip", 200);
  }

  @Override
  public void onTimer(Node node, String timer) {
    // Declare a record for your state, and send it to each of node.peers() with node.send(peer, new State(...)).
    node.setTimer("gossip", 200);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    node.note("should merge " + message + " from " + from);
  }

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("add")) cart.add(request.key());
    if (request.op().equals("remove")) cart.remove(request.key());
    node.become("has", cart.isEmpty() ? "nothing" : String.join(" ", cart));
    node.reply(request, request.op().equals("read") ? cart : null);
  }
}
