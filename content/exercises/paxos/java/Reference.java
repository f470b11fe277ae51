import java.util.*;
import quorum.*;

/** This solution runs one instance of single-decree Paxos per key (Lamport 2001, §2.2). */
public class Reference implements Handlers {
  record Proposal(int ballot, Object value) {}

  sealed interface Message {
    String key();
    int ballot();
  }
  record Prepare(String key, int ballot) implements Message {}
  record Promise(String key, int ballot, Proposal accepted) implements Message {}
  record Accept(String key, int ballot, Object value) implements Message {}
  record Accepted(String key, int ballot) implements Message {}
  record Nack(String key, int ballot) implements Message {}

  record Acceptor(int promised, Proposal accepted) {}
  record Saved(int round, Map<String, Acceptor> acceptors) {}

  static final class Attempt {
    int ballot;
    Object value;
    /** This is the ballot in which the value was accepted, or 0 while it is still the client's proposal. */
    int highestAcceptedBallot;
    Class<? extends Message> awaiting = Promise.class;
    final Set<String> responders = new HashSet<>();
    List<Request> requests;
  }

  int round;
  Map<String, Acceptor> acceptors = new LinkedHashMap<>();
  final Map<String, Attempt> attempts = new HashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) {
      round = disk.round;
      acceptors = disk.acceptors;
    }
  }

  @Override
  public void onClient(Node node, Request request) {
    Attempt attempt = attempts.get(request.key());
    if (attempt != null) attempt.requests.add(request);
    else sendPrepare(node, request.key(), new ArrayList<>(List.of(request)));
  }

  @Override
  public void onTimer(Node node, String key) {
    if (attempts.containsKey(key)) sendPrepare(node, key, attempts.get(key).requests);
  }

  @Override
  public void onMessage(Node node, String from, Object body) {
    Message message = (Message) body;
    round = Math.max(round, message.ballot() / 10);
    if (message instanceof Prepare || message instanceof Accept) node.send(from, handleAsAcceptor(node, message));
    else handleAsProposer(node, from, message);
  }

  void sendPrepare(Node node, String key, List<Request> requests) {
    Attempt attempt = new Attempt();
    // The last digit is the node's number, so no two proposers use the same ballot.
    attempt.ballot = ++round * 10 + Integer.parseInt(node.id().substring(1));
    attempt.value = requests.get(0).value();
    attempt.requests = requests;
    attempts.put(key, attempt);
    node.persist(new Saved(round, acceptors));
    node.report("ballot", Map.of("key", key, "ballot", attempt.ballot));
    node.become("preparing", attempt.ballot);
    broadcast(node, new Prepare(key, attempt.ballot));
    node.setTimer(key, 100 + node.random() * 200);
  }

  Message handleAsAcceptor(Node node, Message message) {
    String key = message.key();
    int ballot = message.ballot();
    Acceptor acceptor = acceptors.getOrDefault(key, new Acceptor(0, null));
    if (ballot < acceptor.promised) return new Nack(key, acceptor.promised);
    Proposal accepted = message instanceof Accept accept ? new Proposal(ballot, accept.value) : acceptor.accepted;
    acceptors.put(key, new Acceptor(ballot, accepted));
    node.persist(new Saved(round, acceptors));
    return message instanceof Accept ? new Accepted(key, ballot) : new Promise(key, ballot, accepted);
  }

  void handleAsProposer(Node node, String from, Message message) {
    String key = message.key();
    Attempt attempt = attempts.get(key);
    if (attempt == null || !attempt.awaiting.isInstance(message) || message.ballot() != attempt.ballot) return;
    if (!attempt.responders.add(from)) return;
    if (message instanceof Promise promise && promise.accepted != null && promise.accepted.ballot > attempt.highestAcceptedBallot) {
      attempt.highestAcceptedBallot = promise.accepted.ballot;
      attempt.value = promise.accepted.value;
    }
    if (attempt.responders.size() <= (node.peers().size() + 1) / 2) return;
    if (message instanceof Promise) {
      attempt.awaiting = Accepted.class;
      attempt.responders.clear();
      node.become("proposing", key + "=" + attempt.value);
      broadcast(node, new Accept(key, attempt.ballot, attempt.value));
      return;
    }
    node.become("chosen", key + "=" + attempt.value);
    for (Request request : attempt.requests) node.reply(request, attempt.value);
    attempts.remove(key);
    node.cancelTimer(key);
  }

  void broadcast(Node node, Message message) {
    node.send(node.id(), message);
    for (String peer : node.peers()) node.send(peer, message);
  }
}
