import java.util.*;
import quorum.*;

/**
 * This is Raft with snapshots (Ongaro and Ousterhout 2014, figures 2 and 13). Reads go through the log, just
 * as writes do.
 */
public class Reference implements Handlers {
  record LogEntry(int term, Request request) {}
  /**
   * Each client's last request and result are stored so that a retry is answered without being applied twice.
   */
  record Session(long id, Object value) {}
  /** A snapshot is the state machine after applying every entry up to and including lastIncludedIndex. */
  record Snapshot(int lastIncludedIndex, int lastIncludedTerm, Map<String, Object> data, Map<String, Session> sessions) {}
  record PersistentState(int term, String votedFor, Snapshot snapshot, List<LogEntry> log) {}

  sealed interface Message {
    int term();
  }
  record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Message {}
  record RequestVoteResponse(int term, boolean voteGranted) implements Message {}
  record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<LogEntry> entries, int leaderCommit)
      implements Message {}
  record AppendEntriesResponse(int term, boolean success, int index) implements Message {}
  record InstallSnapshot(int term, Snapshot snapshot) implements Message {}

  enum Role { FOLLOWER, CANDIDATE, LEADER }

  /** The log is compacted into a snapshot once it holds this many applied entries. */
  static final int SNAPSHOT_THRESHOLD = 40;

  // This state is persisted before the node responds to any message.
  int term = 0;
  String votedFor = null;
  Snapshot snapshot = new Snapshot(0, 0, Map.of(), Map.of());
  List<LogEntry> log = new ArrayList<>();

  // This state is volatile and is rebuilt after a restart.
  Role role = Role.FOLLOWER;
  String leaderId = null;
  int commitIndex, lastApplied;
  Map<String, Object> data;
  Map<String, Session> sessions;
  final Set<String> votesReceived = new HashSet<>();
  final Map<String, Integer> nextIndex = new HashMap<>(), matchIndex = new HashMap<>();

  @Override
  public void onStart(Node node) {
    restoreFromSnapshot();
    node.become("follower", term);
    resetElectionTimer(node);
  }

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof PersistentState disk) {
      term = disk.term;
      votedFor = disk.votedFor;
      snapshot = disk.snapshot;
      log = disk.log;
    }
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (timer.equals("heartbeat")) {
      for (String peer : node.peers()) replicateTo(node, peer);
      node.setTimer("heartbeat", 100);
      return;
    }
    role = Role.CANDIDATE;
    term++;
    votedFor = node.id();
    leaderId = null;
    votesReceived.clear();
    votesReceived.add(node.id());
    persistState(node);
    node.become("candidate", term);
    for (String peer : node.peers()) node.send(peer, new RequestVote(term, getLastLogIndex(), getTermAt(getLastLogIndex())));
    resetElectionTimer(node);
  }

  @Override
  public void onClient(Node node, Request request) {
    if (role != Role.LEADER) {
      node.redirect(request, leaderId);
      return;
    }
    log.add(new LogEntry(term, request));
    persistState(node);
    for (String peer : node.peers()) replicateTo(node, peer);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    int messageTerm = ((Message) message).term();
    if (messageTerm > term) becomeFollower(node, messageTerm);
    if (message instanceof RequestVote request) handleRequestVote(node, from, request);
    else if (message instanceof RequestVoteResponse response) handleRequestVoteResponse(node, from, response);
    else if (message instanceof AppendEntries request) handleAppendEntries(node, from, request);
    else if (message instanceof AppendEntriesResponse response) handleAppendEntriesResponse(node, from, response);
    else if (message instanceof InstallSnapshot request) handleInstallSnapshot(node, from, request);
  }

  void becomeFollower(Node node, int newTerm) {
    if (newTerm > term) {
      term = newTerm;
      votedFor = null;
      leaderId = null;
      persistState(node);
    } else if (role == Role.FOLLOWER) return;
    if (role == Role.LEADER) {
      node.cancelTimer("heartbeat");
      resetElectionTimer(node);
    }
    role = Role.FOLLOWER;
    node.become("follower", term);
  }

  void handleRequestVote(Node node, String from, RequestVote message) {
    int lastLogTerm = getTermAt(getLastLogIndex());
    boolean isUpToDate = message.lastLogTerm > lastLogTerm
        || (message.lastLogTerm == lastLogTerm && message.lastLogIndex >= getLastLogIndex());
    boolean voteGranted = message.term == term && (votedFor == null || votedFor.equals(from)) && isUpToDate;
    if (voteGranted) {
      votedFor = from;
      persistState(node);
      resetElectionTimer(node);
    }
    node.send(from, new RequestVoteResponse(term, voteGranted));
  }

  void handleRequestVoteResponse(Node node, String from, RequestVoteResponse message) {
    if (role != Role.CANDIDATE || message.term != term || !message.voteGranted) return;
    votesReceived.add(from);
    if (votesReceived.size() <= (node.peers().size() + 1) / 2) return;
    role = Role.LEADER;
    leaderId = node.id();
    node.become("leader", term);
    node.cancelTimer("election");
    for (String peer : node.peers()) {
      nextIndex.put(peer, getLastLogIndex() + 1);
      matchIndex.put(peer, 0);
    }
    onTimer(node, "heartbeat");
  }

  void replicateTo(Node node, String peer) {
    int prevLogIndex = nextIndex.get(peer) - 1;
    if (prevLogIndex < snapshot.lastIncludedIndex) node.send(peer, new InstallSnapshot(term, snapshot));
    else node.send(peer,
        new AppendEntries(term, prevLogIndex, getTermAt(prevLogIndex), getEntriesAfter(prevLogIndex), commitIndex));
  }

  void handleAppendEntries(Node node, String from, AppendEntries message) {
    if (message.term < term) {
      node.send(from, new AppendEntriesResponse(term, false, 0));
      return;
    }
    becomeFollower(node, message.term);
    leaderId = from;
    resetElectionTimer(node);
    if (message.prevLogIndex >= snapshot.lastIncludedIndex && getTermAt(message.prevLogIndex) != message.prevLogTerm) {
      node.send(from, new AppendEntriesResponse(term, false, Math.min(message.prevLogIndex - 1, getLastLogIndex())));
      return;
    }
    boolean hasLogChanged = false;
    int index = message.prevLogIndex;
    for (LogEntry entry : message.entries) {
      index++;
      if (index <= snapshot.lastIncludedIndex || getTermAt(index) == entry.term) continue;
      getEntriesAfter(index - 1).clear();
      log.add(entry);
      hasLogChanged = true;
    }
    if (hasLogChanged) persistState(node);
    node.send(from, new AppendEntriesResponse(term, true, index));
    commitIndex = Math.max(commitIndex, Math.min(message.leaderCommit, index));
    applyCommittedEntries(node);
  }

  void handleAppendEntriesResponse(Node node, String from, AppendEntriesResponse message) {
    if (role != Role.LEADER || message.term != term) return;
    if (!message.success) {
      nextIndex.put(from, Math.max(matchIndex.get(from), message.index) + 1);
      replicateTo(node, from);
      return;
    }
    matchIndex.merge(from, message.index, Math::max);
    nextIndex.merge(from, matchIndex.get(from) + 1, Math::max);
    // An entry stored on a majority is committed only if it is from the current term. Figure 8 of the paper
    // shows why.
    List<Integer> matchIndexes = new ArrayList<>(matchIndex.values());
    matchIndexes.add(getLastLogIndex());
    matchIndexes.sort(Comparator.reverseOrder());
    int majorityIndex = matchIndexes.get(matchIndexes.size() / 2);
    if (majorityIndex > commitIndex && getTermAt(majorityIndex) == term) {
      commitIndex = majorityIndex;
      applyCommittedEntries(node);
    }
  }

  void handleInstallSnapshot(Node node, String from, InstallSnapshot message) {
    if (message.term < term) return;
    becomeFollower(node, message.term);
    leaderId = from;
    resetElectionTimer(node);
    if (message.snapshot.lastIncludedIndex > commitIndex) {
      int index = message.snapshot.lastIncludedIndex;
      log = new ArrayList<>(getTermAt(index) == message.snapshot.lastIncludedTerm ? getEntriesAfter(index) : List.of());
      snapshot = message.snapshot;
      restoreFromSnapshot();
      persistState(node);
    }
    node.send(from, new AppendEntriesResponse(term, true, message.snapshot.lastIncludedIndex));
  }

  void applyCommittedEntries(Node node) {
    while (lastApplied < commitIndex) {
      LogEntry entry = log.get(lastApplied++ - snapshot.lastIncludedIndex);
      node.apply(lastApplied, entry);
      Request request = entry.request;
      Session session = sessions.get(request.client());
      if (session != null && session.id > request.id()) continue;
      if (session == null || session.id != request.id()) {
        if (request.op().equals("put")) data.put(request.key(), request.value());
        sessions.put(request.client(), new Session(request.id(), data.get(request.key())));
      }
      if (role == Role.LEADER) node.reply(request, sessions.get(request.client()).value);
    }
    if (lastApplied - snapshot.lastIncludedIndex < SNAPSHOT_THRESHOLD) return;
    List<LogEntry> remainingEntries = new ArrayList<>(getEntriesAfter(lastApplied));
    snapshot = new Snapshot(lastApplied, getTermAt(lastApplied), new HashMap<>(data), new HashMap<>(sessions));
    log = remainingEntries;
    persistState(node);
  }

  int getLastLogIndex() {
    return snapshot.lastIncludedIndex + log.size();
  }

  /** Returns the term of the entry at this index, or -1 if the index is past the end of the log. */
  int getTermAt(int index) {
    if (index == snapshot.lastIncludedIndex) return snapshot.lastIncludedTerm;
    return index > getLastLogIndex() ? -1 : log.get(index - snapshot.lastIncludedIndex - 1).term;
  }

  /** Returns a view of the entries after this index. Clearing the view truncates the log. */
  List<LogEntry> getEntriesAfter(int index) {
    return log.subList(index - snapshot.lastIncludedIndex, log.size());
  }

  void restoreFromSnapshot() {
    data = new HashMap<>(snapshot.data);
    sessions = new HashMap<>(snapshot.sessions);
    commitIndex = lastApplied = snapshot.lastIncludedIndex;
  }

  void persistState(Node node) {
    node.persist(new PersistentState(term, votedFor, snapshot, log));
    node.report("log", Map.of("term", term, "lastIndex", getLastLogIndex(), "lastTerm", getTermAt(getLastLogIndex())));
  }

  void resetElectionTimer(Node node) {
    node.setTimer("election", 300 + node.random() * 300);
  }
}
