import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Call(long id) {}
  /** The status is "ok", "invalid" or "error". */
  record Result(long id, String status) {}

  static final int CALL_TIMEOUT_MS = 100;
  static final int MAX_ATTEMPTS = 4;
  static final int BASE_DELAY_MS = 50;
  static final int MAX_DELAY_MS = 300;
  static final int MAX_TOKENS = 200;
  static final int TOKENS_PER_RETRY = 5;

  int tokens = MAX_TOKENS;
  /** This counts the attempts made so far, keyed by request id. */
  final Map<Long, Integer> attempts = new HashMap<>();

  @Override
  public void onClient(Node node, Request request) {
    startAttempt(node, request.id());
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Result result = (Result) message;
    node.cancelTimer("timeout " + result.id);
    finishAttempt(node, result.id, result.status);
  }

  @Override
  public void onTimer(Node node, String timer) {
    long id = Long.parseLong(timer.split(" ")[1]);
    if (timer.startsWith("retry")) startAttempt(node, id);
    else finishAttempt(node, id, "timeout");
  }

  void startAttempt(Node node, long id) {
    attempts.merge(id, 1, Integer::sum);
    node.send("orders", new Call(id));
    node.setTimer("timeout " + id, CALL_TIMEOUT_MS);
  }

  void finishAttempt(Node node, long id, String status) {
    int attemptCount = attempts.getOrDefault(id, 0);
    boolean hasFailed = status.equals("error") || status.equals("timeout");
    if (hasFailed && attemptCount < MAX_ATTEMPTS && tokens >= TOKENS_PER_RETRY) {
      tokens -= TOKENS_PER_RETRY;
      node.setTimer("retry " + id, node.random() * Math.min(MAX_DELAY_MS, BASE_DELAY_MS << attemptCount));
      return;
    }
    if (status.equals("ok")) tokens = Math.min(MAX_TOKENS, tokens + 1);
    attempts.remove(id);
    node.reply(id, status);
  }
}
