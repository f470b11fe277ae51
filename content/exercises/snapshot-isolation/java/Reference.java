import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Version(long commit, long value) {}
  record Transaction(String level, long snapshot, Set<String> reads, Map<String, Long> writes) {}
  record Saved(Map<String, List<Version>> versions, long lastCommit) {}

  /** The committed versions of each key, oldest first. A real store would discard those that no snapshot needs. */
  Map<String, List<Version>> versions = new TreeMap<>();
  long lastCommit = 0;
  /** These aren't persisted, so a crash aborts them. */
  final Map<String, Transaction> openTransactions = new HashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) {
      versions = disk.versions;
      lastCommit = disk.lastCommit;
    }
  }

  @Override
  public void onClient(Node node, Request request) {
    node.reply(request, execute(node, request));
  }

  Object execute(Node node, Request request) {
    String op = request.op();
    if (op.equals("begin")) {
      String level = (String) request.value();
      openTransactions.put(request.client(), new Transaction(level, lastCommit, new TreeSet<>(), new TreeMap<>()));
      return "ok";
    }
    Transaction transaction = openTransactions.get(request.client());
    if (transaction == null) return "aborted";
    if (op.equals("read")) return read(transaction, request.key());
    if (op.equals("write")) {
      transaction.writes.put(request.key(), ((Number) request.value()).longValue());
      return "ok";
    }
    openTransactions.remove(request.client());
    if (op.equals("rollback") || !canCommit(transaction)) return "aborted";
    commit(node, transaction);
    return "committed";
  }

  long read(Transaction transaction, String key) {
    transaction.reads.add(key);
    long newestVisible = transaction.level.equals("read-committed") ? lastCommit : transaction.snapshot;
    long value = 0;
    for (Version version : versions.getOrDefault(key, List.of())) {
      if (version.commit <= newestVisible) value = version.value;
    }
    return transaction.writes.getOrDefault(key, value);
  }

  boolean canCommit(Transaction transaction) {
    if (transaction.level.equals("read-committed") || transaction.writes.isEmpty()) return true;
    if (hasAnyChanged(transaction.writes.keySet(), transaction.snapshot)) return false;
    // If nothing that it read has changed, the transaction could have run entirely at this instant.
    return !transaction.level.equals("serializable") || !hasAnyChanged(transaction.reads, transaction.snapshot);
  }

  boolean hasAnyChanged(Set<String> keys, long snapshot) {
    return keys.stream()
        .flatMap(key -> versions.getOrDefault(key, List.of()).stream())
        .anyMatch(version -> version.commit > snapshot);
  }

  void commit(Node node, Transaction transaction) {
    lastCommit++;
    transaction.writes.forEach(
        (key, value) -> versions.computeIfAbsent(key, unused -> new ArrayList<>()).add(new Version(lastCommit, value)));
    // One disk write holds all of the changes, so a crash keeps either all of them or none.
    node.persist(new Saved(versions, lastCommit));
  }
}
