import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  /** This is the value of a write request. */
  record Write(long token, long value) {}
  record Saved(long token, long counter) {}

  static final int LEASE_MS = 500;

  /**
   * On the lock node, this is the last fencing token issued. On the store node, it is the highest one seen.
   */
  long token = 0;
  long counter = 0;
  double leaseExpiresAt = 0;

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) {
      token = disk.token;
      counter = disk.counter;
    }
    // A lease may still be active. Waiting for one full lease avoids having to persist every renewal.
    leaseExpiresAt = node.now() + LEASE_MS;
  }

  @Override
  public void onClient(Node node, Request request) {
    Object result = switch (request.op()) {
      case "acquire" -> acquire(node);
      case "renew" -> renew(node, node.read(request.value(), long.class));
      case "release" -> release(node, node.read(request.value(), long.class));
      case "read" -> read(node, node.read(request.value(), long.class));
      default -> write(node, node.read(request.value(), Write.class));
    };
    node.reply(request, result);
  }

  Long acquire(Node node) {
    if (node.now() < leaseExpiresAt) return null;
    token++;
    node.persist(new Saved(token, counter));
    leaseExpiresAt = node.now() + LEASE_MS;
    node.become("granted", token);
    return token;
  }

  boolean renew(Node node, long clientToken) {
    if (clientToken != token || node.now() >= leaseExpiresAt) return false;
    leaseExpiresAt = node.now() + LEASE_MS;
    return true;
  }

  boolean release(Node node, long clientToken) {
    if (clientToken != token) return false;
    leaseExpiresAt = 0;
    node.become("free");
    return true;
  }

  Long read(Node node, long clientToken) {
    if (clientToken < token) return null;
    token = clientToken;
    node.persist(new Saved(token, counter));
    return counter;
  }

  boolean write(Node node, Write update) {
    if (update.token < token) return false;
    token = update.token;
    counter = update.value;
    node.persist(new Saved(token, counter));
    node.become("counter", String.valueOf(counter));
    return true;
  }
}
