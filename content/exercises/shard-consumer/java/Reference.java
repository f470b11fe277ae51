import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  // These are the calls to the lease table and its responses.
  record Scan() {}
  record Take(String shard, long counter) {}
  record Renew(String shard, long counter) {}
  record Checkpoint(String shard, long counter, long checkpoint, boolean ended) {}
  record LeaseRow(String shard, String owner, long counter, long checkpoint, boolean ended, List<String> parents) {}
  record Rows(List<LeaseRow> rows) {}
  record Written(String write, LeaseRow row) {}
  record Refused(String write, LeaseRow row) {}

  // These are the calls to the stream and the sink, and their responses.
  record GetRecords(String shard, long after) {}
  record StreamRecord(long seq, double data) {}
  record Records(String shard, long after, List<StreamRecord> records, boolean end) {}
  record Exceeded(String shard) {}
  record Process(String shard, List<StreamRecord> records) {}
  record Processed(String shard, long upTo) {}

  static final class Lease {
    long counter;
    long position;
    boolean hasEnded;
    double renewedAtMs;
  }

  record Observation(long counter, double sinceMs) {}

  static final int FAILOVER_MS = 1000;
  static final int TICK_MS = 250;

  final Map<String, Lease> ownedLeases = new LinkedHashMap<>();
  final Map<String, Observation> observedLeases = new HashMap<>();

  @Override
  public void onStart(Node node) {
    node.setTimer("tick", node.random() * TICK_MS);
  }

  /** Every tick resends all outstanding calls, so a lost call does not need its own timeout. */
  @Override
  public void onTimer(Node node, String timer) {
    ownedLeases.values().removeIf(lease -> node.now() - lease.renewedAtMs > FAILOVER_MS);
    ownedLeases.forEach((shard, lease) -> {
      node.send("leases", new Checkpoint(shard, lease.counter, lease.position, lease.hasEnded));
      node.send("stream", new GetRecords(shard, lease.position));
    });
    node.send("leases", new Scan());
    node.setTimer("tick", TICK_MS);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Rows table) takeOneLease(node, table.rows);
    if (message instanceof Written written) updateLease(node, written.row, true);
    if (message instanceof Refused refused) updateLease(node, refused.row, false);
    if (message instanceof Processed processed && ownedLeases.containsKey(processed.shard)) {
      Lease lease = ownedLeases.get(processed.shard);
      lease.position = Math.max(lease.position, processed.upTo);
    }
    if (message instanceof Records batch && ownedLeases.containsKey(batch.shard)) {
      if (batch.records.isEmpty()) ownedLeases.get(batch.shard).hasEnded = batch.end;
      else node.send("sink", new Process(batch.shard, batch.records));
    }
  }

  void takeOneLease(Node node, List<LeaseRow> rows) {
    for (LeaseRow row : rows) {
      Observation observed = observedLeases.get(row.shard);
      if (observed == null || observed.counter != row.counter) observedLeases.put(row.shard, new Observation(row.counter, node.now()));
    }
    for (LeaseRow row : rows) {
      // A lease has expired if this worker has seen its counter stay the same for the whole failover time.
      boolean isAvailable = row.owner == null || node.now() - observedLeases.get(row.shard).sinceMs > FAILOVER_MS;
      boolean haveParentsEnded = rows.stream().allMatch(other -> other.ended || !row.parents.contains(other.shard));
      if (row.ended || ownedLeases.containsKey(row.shard) || !isAvailable || !haveParentsEnded) continue;
      node.send("leases", new Take(row.shard, row.counter));
      return;
    }
  }

  void updateLease(Node node, LeaseRow row, boolean wasWritten) {
    Lease lease = ownedLeases.get(row.shard);
    if (lease == null) {
      lease = new Lease();
      lease.position = row.checkpoint;
    }
    lease.counter = Math.max(lease.counter, row.counter);
    if (wasWritten) {
      lease.renewedAtMs = node.now();
      ownedLeases.put(row.shard, lease);
    }
    if (!node.id().equals(row.owner) || row.ended) ownedLeases.remove(row.shard);
    node.become(ownedLeases.isEmpty() ? "idle" : "reading", String.join(" ", ownedLeases.keySet()));
  }
}
