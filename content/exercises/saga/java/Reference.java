import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Do(String saga, int step) {}
  record Undo(String saga, int step) {}

  sealed interface StepResult {
    String saga();
    int step();
  }
  record Done(String saga, int step) implements StepResult {}
  record Refused(String saga, int step) implements StepResult {}
  record Undone(String saga, int step) implements StepResult {}

  /** Each step is performed by the service at its index. */
  final List<String> services = List.of("stock", "payment", "shipping", "stock");

  record Order(long requestId, int step, boolean isCompensating) {}
  record Saved(Map<String, Order> orders) {}

  static final int RETRY_INTERVAL_MS = 100;

  Map<String, Order> orders = new LinkedHashMap<>();

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) orders = disk.orders;
    for (String saga : orders.keySet()) sendCurrentStep(node, saga);
  }

  @Override
  public void onClient(Node node, Request request) {
    orders.put(request.key(), new Order(request.id(), 0, false));
    node.persist(new Saved(orders));
    sendCurrentStep(node, request.key());
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    StepResult result = (StepResult) message;
    Order order = orders.get(result.saga());
    if (order == null || result.step() != order.step || order.isCompensating != (result instanceof Undone)) return;
    boolean isCompensating = !(result instanceof Done);
    int step = order.step + (isCompensating ? -1 : 1);
    boolean isFinished = step < 0 || step == services.size();
    if (isFinished) orders.remove(result.saga());
    else orders.put(result.saga(), new Order(order.requestId, step, isCompensating));
    node.persist(new Saved(orders));
    if (isFinished) node.reply(order.requestId, isCompensating ? "undone" : "done");
    else sendCurrentStep(node, result.saga());
  }

  @Override
  public void onTimer(Node node, String timer) {
    if (orders.containsKey(timer)) sendCurrentStep(node, timer);
  }

  void sendCurrentStep(Node node, String saga) {
    Order order = orders.get(saga);
    node.send(services.get(order.step), order.isCompensating ? new Undo(saga, order.step) : new Do(saga, order.step));
    node.setTimer(saga, RETRY_INTERVAL_MS);
  }
}
