import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Read(long id, String stream, int after) {}
  record Append(long id, String stream, long amount, int expected) {}

  sealed interface LogResponse {
    long id();
  }
  record Event(int version, long amount) {}
  record Events(long id, String stream, List<Event> events, boolean more) implements LogResponse {}
  record Appended(long id, String stream, int version) implements LogResponse {}
  record Conflict(long id, String stream) implements LogResponse {}

  final Map<Long, Request> requests = new HashMap<>();

  record Account(int version, long balance) {}
  record Saved(Map<String, Account> accounts) {}

  static final int EVENTS_PER_SNAPSHOT = 10;

  Map<String, Account> accounts = new HashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) accounts = disk.accounts;
  }

  @Override
  public void onClient(Node node, Request request) {
    accounts.putIfAbsent(request.key(), new Account(0, 0));
    requests.put(request.id(), request);
    readEvents(node, request);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    Request request = requests.get(((LogResponse) message).id());
    if (request == null) return;
    if (message instanceof Events page) {
      for (Event event : page.events) applyEvent(node, page.stream, event);
      if (page.more) readEvents(node, request);
      else executeCommand(node, request);
    } else if (message instanceof Conflict) readEvents(node, request);
    else finishRequest(node, request, "ok");
  }

  void applyEvent(Node node, String stream, Event event) {
    Account account = accounts.get(stream);
    if (event.version != account.version + 1) return;
    accounts.put(stream, new Account(event.version, account.balance + event.amount));
    if (event.version % EVENTS_PER_SNAPSHOT == 0) node.persist(new Saved(accounts));
  }

  void readEvents(Node node, Request request) {
    node.send("log", new Read(request.id(), request.key(), accounts.get(request.key()).version));
  }

  void executeCommand(Node node, Request request) {
    Account account = accounts.get(request.key());
    boolean isWithdrawal = request.op().equals("withdraw");
    long amount = node.read(request.value(), long.class) * (isWithdrawal ? -1 : 1);
    if (request.op().equals("balance")) finishRequest(node, request, account.balance);
    else if (isWithdrawal && account.balance + amount < 0) finishRequest(node, request, "refused");
    else node.send("log", new Append(request.id(), request.key(), amount, account.version));
  }

  void finishRequest(Node node, Request request, Object value) {
    requests.remove(request.id());
    node.reply(request, value);
  }
}
