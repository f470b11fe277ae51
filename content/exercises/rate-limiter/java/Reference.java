import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Take(long id, String key, int cost) {}
  /** A wait of zero means that the request is allowed. */
  record Decision(long id, long waitMs) {}
  record Bucket(double tokens, double updatedAt) {}

  static final int CAPACITY = 5, MS_PER_TOKEN = 100, OWNER_TIMEOUT_MS = 30;

  final Map<String, Bucket> buckets = new HashMap<>();
  final Map<Long, Take> forwarded = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    Take take = new Take(request.id(), request.key(), node.read(request.value(), int.class));
    String owner = findOwner(node, take.key);
    if (owner.equals(node.id())) respond(node, takeTokens(node, take));
    else {
      forwarded.put(take.id, take);
      node.send(owner, take);
      node.setTimer(String.valueOf(take.id), OWNER_TIMEOUT_MS);
    }
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Take take) node.send(from, takeTokens(node, take));
    else if (message instanceof Decision decision && forwarded.remove(decision.id) != null) respond(node, decision);
  }

  @Override
  public void onTimer(Node node, String timer) {
    Take take = forwarded.remove(Long.parseLong(timer));
    // The owner is unreachable, so this gateway's own bucket for the customer decides.
    if (take != null) respond(node, takeTokens(node, take));
  }

  Decision takeTokens(Node node, Take take) {
    double now = node.now();
    Bucket bucket = buckets.getOrDefault(take.key, new Bucket(CAPACITY, now));
    double tokens = Math.min(CAPACITY, bucket.tokens + (now - bucket.updatedAt) / MS_PER_TOKEN);
    if (tokens < take.cost) return new Decision(take.id, (long) Math.ceil((take.cost - tokens) * MS_PER_TOKEN));
    buckets.put(take.key, new Bucket(tokens - take.cost, now));
    return new Decision(take.id, 0);
  }

  /** Hashing spreads the customers over the gateways, and sorting makes every gateway agree. */
  String findOwner(Node node, String key) {
    List<String> gateways = new ArrayList<>(node.peers());
    gateways.add(node.id());
    Collections.sort(gateways);
    return gateways.get(Math.floorMod(key.hashCode(), gateways.size()));
  }

  void respond(Node node, Decision decision) {
    if (decision.waitMs == 0) node.reply(decision.id, "allowed");
    else node.reply(decision.id, decision.waitMs);
  }
}
