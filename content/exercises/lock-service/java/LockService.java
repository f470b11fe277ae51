import java.util.*;
import quorum.*;

public class LockService implements Handlers {
  /** This is the value of a write request. */
  record Write(long token, long value) {}

  // These fields are the node's memory, so they are lost in a crash.
  long token = 0;

  @Override
  public void onClient(Node node, Request request) {
    switch (request.op()) {
      // This grants the lock to everyone. Reply with null while a lease is active. node.now() returns the
      // time in milliseconds.
      case "acquire" -> node.reply(request, ++token);
      // node.read(request.value(), long.class) is the client's token. Does it still hold the lock?
      case "renew", "release" -> node.reply(request, true);
      // In the last stage, read and write requests are sent to the node named store.
      case "read" -> node.reply(request, null);
      // Get the token and the new value with node.read(request.value(), Write.class).
      case "write" -> node.reply(request, false);
    }
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
