import java.util.*;
import quorum.*;

public class Raft implements Handlers {
  // Use records for messages and for persisted state.
  record RequestVote(int term) {}
  record LogEntry(int term, Request request) {}
  record Saved(int term, List<LogEntry> log) {}

  // These fields are the node's memory, so they are lost in a crash.
  int term = 0;
  String leaderId = null;
  List<LogEntry> log = new ArrayList<>();

  /** Call this whenever the term, the vote, or the log changes. */
  void persistState(Node node) {
    node.persist(new Saved(term, log));
    // This lets the grader check your commits. Once you compact the log, count the snapshot's entries too.
    int lastTerm = log.isEmpty() ? 0 : log.get(log.size() - 1).term();
    node.report("log", Map.of("term", term, "lastIndex", log.size(), "lastTerm", lastTerm));
  }

  @Override
  public void onStart(Node node) {
    node.become("follower", term);
    node.setTimer("election", 300 + node.random() * 300);
  }

  /** Runs after a crash. saved is the last value passed to node.persist, or null if there is none. */
  @Override
  public void onRestart(Node node, Object saved) {
    node.note("restarted with saved state " + saved);
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (timer.equals("election")) {
      term++;
      persistState(node);
      node.become("candidate", term);
      for (String peer : node.peers()) node.send(peer, new RequestVote(term));
    }
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof RequestVote request) node.note(from + " requested a vote in term " + request.term());
  }

  @Override
  public void onClient(Node node, Request request) {
    // Only the leader serves clients. It calls node.reply(request, value) once a majority has stored the
    // entry. Every node calls node.apply(index, entry) for each committed entry that it applies.
    node.redirect(request, leaderId);
  }
}
