import java.util.*;
import quorum.*;

public class RateLimiter implements Handlers {
  @Override
  public void onClient(Node node, Request request) {
    int cost = node.read(request.value(), int.class);
    // Allow the request only if the bucket for request.key() has that many tokens.
    // Otherwise, reply with the number of milliseconds to wait.
    node.reply(request, "allowed");
  }

  /** You need messages and timers only in the last two stages. */
  @Override
  public void onMessage(Node node, String from, Object message) {
    node.note("message from " + from);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
