import java.util.*;
import quorum.*;

public class Reference implements Handlers {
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

  record Ballot(Request request, Set<String> yesVoters) {}
  record Saved(Map<String, List<String>> commitLog) {}

  static final int VOTE_TIMEOUT_MS = 500;
  static final int RETRY_INTERVAL_MS = 100;

  /** The undecided transactions. They aren't persisted, because a transaction with no record is presumed aborted. */
  final Map<String, Ballot> ballots = new HashMap<>();
  /** Maps each committed transaction to the participants that haven't acknowledged it. */
  Map<String, List<String>> commitLog = new LinkedHashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) commitLog = disk.commitLog;
    for (String tx : commitLog.keySet()) sendCommit(node, tx);
  }

  @Override
  public void onClient(Node node, Request request) {
    ballots.put(request.key(), new Ballot(request, new HashSet<>()));
    for (String participant : participants) node.send(participant, new Prepare(request.key()));
    node.setTimer(request.key(), VOTE_TIMEOUT_MS);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    String tx = ((ParticipantMessage) message).tx();
    Ballot ballot = ballots.get(tx);
    if (ballot != null) {
      if (message instanceof No) abort(node, tx);
      if (message instanceof Yes) ballot.yesVoters.add(from);
      if (ballot.yesVoters.size() == participants.size()) commit(node, tx);
      return;
    }
    if (message instanceof Inquire) node.send(from, commitLog.containsKey(tx) ? new Commit(tx) : new Abort(tx));
    if (message instanceof Ack) recordAck(node, tx, from);
  }

  @Override
  public void onTimer(Node node, String tx) {
    if (ballots.containsKey(tx)) abort(node, tx);
    else if (commitLog.containsKey(tx)) sendCommit(node, tx);
  }

  void commit(Node node, String tx) {
    commitLog.put(tx, new ArrayList<>(participants));
    // This write is the commit point, so nobody may hear the decision before it.
    node.persist(new Saved(commitLog));
    sendCommit(node, tx);
    node.reply(ballots.remove(tx).request, "committed");
  }

  void abort(Node node, String tx) {
    for (String participant : participants) node.send(participant, new Abort(tx));
    node.reply(ballots.remove(tx).request, "aborted");
  }

  void sendCommit(Node node, String tx) {
    for (String participant : commitLog.get(tx)) node.send(participant, new Commit(tx));
    node.setTimer(tx, RETRY_INTERVAL_MS);
  }

  void recordAck(Node node, String tx, String from) {
    List<String> waitingFor = commitLog.get(tx);
    if (waitingFor == null) return;
    waitingFor.remove(from);
    if (!waitingFor.isEmpty()) return;
    commitLog.remove(tx);
    node.persist(new Saved(commitLog));
  }
}
