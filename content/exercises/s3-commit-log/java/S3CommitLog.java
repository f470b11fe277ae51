import java.util.*;
import quorum.*;

public class S3CommitLog implements Handlers {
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

  final Map<String, Request> requests = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    String id = String.valueOf(request.id());
    requests.put(id, request);
    node.send("s3", new Get(id, "log/1"));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Request request = requests.get(((S3Response) message).id());
    if (request == null) return;
    // Find the end of the log. To append, send a Put whose ifNoneMatch is "*". The client's value is
    // node.read(request.value(), long.class).
    node.reply(request, request.op().equals("read") ? List.of() : 1);
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
