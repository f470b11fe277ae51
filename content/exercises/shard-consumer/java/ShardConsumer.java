import java.util.*;
import quorum.*;

public class ShardConsumer implements Handlers {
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

  /** This also runs after a crash. All durable state is in the lease table. */
  @Override
  public void onStart(Node node) {
    node.setTimer("tick", node.random() * 250);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.send("leases", new Scan());
    node.setTimer("tick", 250);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    // Here every worker reads every shard from the start. Instead, take a lease first and track your position.
    if (message instanceof Rows table)
      for (LeaseRow row : table.rows()) node.send("stream", new GetRecords(row.shard(), 0));
    if (message instanceof Records batch && !batch.records().isEmpty())
      node.send("sink", new Process(batch.shard(), batch.records()));
  }
}
