import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Entry(String token, long value) {}
  record Get(String id, String key) {}
  record Put(String id, String key, Entry body, String ifNoneMatch) {}

  sealed interface S3Response {
    String id();
  }
  record Found(String id, String key, Entry body) implements S3Response {}
  record NotFound(String id, String key) implements S3Response {}
  record Written(String id, String key) implements S3Response {}
  record PreconditionFailed(String id, String key) implements S3Response {}
  record Conflict(String id, String key) implements S3Response {}
  record InternalError(String id, String key) implements S3Response {}

  record Call(Request request, int position) {}

  static final int TIMEOUT_MS = 200;

  /** The entries that this writer has read so far. They never change, so they are safe to cache. */
  final List<Entry> log = new ArrayList<>();
  final Map<String, Call> calls = new HashMap<>();
  int callCount = 0;

  @Override
  public void onClient(Node node, Request request) {
    advance(node, request);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Call call = calls.remove(((S3Response) message).id());
    if (call == null) return;
    if (message instanceof Found found && call.position > log.size()) log.add(found.body);
    if (message instanceof Written) node.reply(call.request, call.position);
    else if (message instanceof NotFound) handleEndOfLog(node, call.request, call.position);
    // No error tells us whose entry is at the position, or whether there is one, so we read it.
    else advance(node, call.request);
  }

  @Override
  public void onTimer(Node node, String id) {
    Call call = calls.remove(id);
    if (call != null) advance(node, call.request);
  }

  /** Replies if the request's token is in the log, and otherwise reads the next entry. */
  void advance(Node node, Request request) {
    int index = log.stream().map(Entry::token).toList().indexOf(request.key());
    int next = log.size() + 1;
    if (index >= 0) node.reply(request, index + 1);
    else node.send("s3", new Get(startCall(node, request, next), "log/" + next));
  }

  void handleEndOfLog(Node node, Request request, int position) {
    if (request.op().equals("append")) {
      Entry body = new Entry(request.key(), node.read(request.value(), long.class));
      node.send("s3", new Put(startCall(node, request, position), "log/" + position, body, "*"));
    } else node.reply(request, log.stream().map(Entry::value).toList());
  }

  String startCall(Node node, Request request, int position) {
    // The counter starts over after a crash, so it could match a late response if it were the whole ID.
    String id = request.id() + "." + callCount++;
    calls.put(id, new Call(request, position));
    node.setTimer(id, TIMEOUT_MS);
    return id;
  }
}
