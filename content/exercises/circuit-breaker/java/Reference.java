import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Call(long id) {}
  /** The status is "ok", "invalid" or "error". */
  record Result(long id, String status) {}

  static final int CALL_TIMEOUT_MS = 200, OPEN_DURATION_MS = 1000, WINDOW_SIZE = 10, FAILURE_THRESHOLD = 5;

  String state;
  double stateChangedAt;
  /** This sliding window holds the outcomes of the most recent calls. A failure is true. */
  final Deque<Boolean> outcomes = new ArrayDeque<>();
  final Set<Long> inFlight = new HashSet<>();

  @Override
  public void onStart(Node node) {
    transitionTo(node, "closed");
  }

  @Override
  public void onClient(Node node, Request request) {
    if (state.equals("open") && node.now() - stateChangedAt >= OPEN_DURATION_MS) transitionTo(node, "half-open");
    else if (!state.equals("closed")) {
      node.reply(request, "rejected");
      return;
    }
    inFlight.add(request.id());
    node.send("payments", new Call(request.id()));
    node.setTimer(String.valueOf(request.id()), CALL_TIMEOUT_MS);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Result result = (Result) message;
    node.cancelTimer(String.valueOf(result.id));
    finishCall(node, result.id, result.status);
  }

  @Override
  public void onTimer(Node node, String timer) {
    finishCall(node, Long.parseLong(timer), "timeout");
  }

  void finishCall(Node node, long id, String status) {
    if (!inFlight.remove(id)) return;
    node.reply(id, status);
    boolean hasFailed = status.equals("error") || status.equals("timeout");
    // The breaker stays open longer than the call timeout, so only the probe can finish while it is
    // half-open.
    if (state.equals("half-open")) transitionTo(node, hasFailed ? "open" : "closed");
    else if (state.equals("closed")) {
      outcomes.addLast(hasFailed);
      if (outcomes.size() > WINDOW_SIZE) outcomes.removeFirst();
      if (outcomes.size() == WINDOW_SIZE && Collections.frequency(outcomes, true) >= FAILURE_THRESHOLD)
        transitionTo(node, "open");
    }
  }

  void transitionTo(Node node, String next) {
    state = next;
    stateChangedAt = node.now();
    outcomes.clear();
    node.become(state);
  }
}
