import java.util.*;
import quorum.*;

/**
 * This is the multi-writer ABD register (Attiya, Bar-Noy and Dolev). Every operation queries a majority and then
 * stores the newest value on a majority.
 */
public class Reference implements Handlers {
  /** The id of the put breaks ties between equal versions. */
  record VersionedValue(int version, long putId, Object value) {
    boolean isNewerThan(VersionedValue other) {
      return version != other.version ? version > other.version : putId > other.putId;
    }
  }

  record Query(long id) {}
  record QueryResponse(long id, VersionedValue versioned) {}
  record Store(long id, VersionedValue versioned) {}
  record StoreAck(long id) {}

  static final class Operation {
    Request request;
    VersionedValue newest;
    Class<?> awaiting = QueryResponse.class;
    final Set<String> responders = new HashSet<>();
  }

  static final int QUORUM_SIZE = 3;

  VersionedValue local = new VersionedValue(0, 0, null);
  final Map<Long, Operation> pendingOperations = new HashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof VersionedValue disk) local = disk;
    node.become("holds", String.valueOf(local.value));
  }

  @Override
  public void onClient(Node node, Request request) {
    Operation operation = new Operation();
    operation.request = request;
    operation.newest = local;
    pendingOperations.put(request.id(), operation);
    broadcast(node, new Query(request.id()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Query query) node.send(from, new QueryResponse(query.id, local));
    if (message instanceof QueryResponse response) handleResponse(node, from, response.id, response);
    if (message instanceof StoreAck ack) handleResponse(node, from, ack.id, ack);
    if (message instanceof Store store) {
      if (store.versioned.isNewerThan(local)) {
        local = store.versioned;
        node.persist(local);
        node.become("holds", String.valueOf(local.value));
      }
      node.send(from, new StoreAck(store.id));
    }
  }

  void handleResponse(Node node, String from, long id, Object message) {
    Operation operation = pendingOperations.get(id);
    if (operation == null || !operation.awaiting.isInstance(message) || !operation.responders.add(from)) return;
    if (message instanceof QueryResponse response && response.versioned.isNewerThan(operation.newest))
      operation.newest = response.versioned;
    if (operation.responders.size() < QUORUM_SIZE) return;
    if (message instanceof StoreAck) {
      pendingOperations.remove(id);
      node.reply(operation.request, operation.newest.value);
      return;
    }
    if (operation.request.op().equals("put")) {
      operation.newest = new VersionedValue(operation.newest.version + 1, id, operation.request.value());
      node.report("version", Map.of("id", id, "version", List.of(operation.newest.version, operation.newest.putId)));
    }
    operation.awaiting = StoreAck.class;
    operation.responders.clear();
    broadcast(node, new Store(id, operation.newest));
  }

  void broadcast(Node node, Object message) {
    node.send(node.id(), message);
    for (String peer : node.peers()) node.send(peer, message);
  }
}
