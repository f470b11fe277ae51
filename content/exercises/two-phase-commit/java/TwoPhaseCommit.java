import java.util.*;
import quorum.*;

public class TwoPhaseCommit implements Handlers {
  record Prepare(String tx) {}
  record Commit(String tx) {}
  record Abort(String tx) {}

  sealed interface ParticipantMessage {
    String tx();
  }
  record Yes(String tx) implements ParticipantMessage {}
  record No(String tx) implements ParticipantMessage {}
  record Ack(String tx) implements ParticipantMessage {}
  record Inquire(String tx) implements ParticipantMessage {}

  final List<String> participants = List.of("p1", "p2", "p3");

  @Override
  public void onClient(Node node, Request request) {
    // Store the request. Once you have decided, call node.reply(request, "committed") or "aborted".
    for (String participant : participants) node.send(participant, new Prepare(request.key()));
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Yes yes) node.note(from + " voted yes on " + yes.tx());
    // Collect the votes, and then send new Commit(tx) or new Abort(tx).
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
  }
}
