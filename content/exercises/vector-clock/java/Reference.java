import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Hello(int[] clock) {}

  final List<String> nodes = List.of("a", "b", "c");

  int[] clock = new int[nodes.size()];

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof int[] disk) clock = disk;
  }

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("compare")) {
      int[][] pair = node.read(request.value(), int[][].class);
      node.reply(request, compareClocks(pair[0], pair[1]));
      return;
    }
    clock[nodes.indexOf(node.id())]++;
    saveClock(node);
    if (request.op().equals("send")) node.send((String) request.value(), new Hello(clock));
    node.reply(request, clock);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    int[] received = ((Hello) message).clock;
    for (int i = 0; i < clock.length; i++) clock[i] = Math.max(clock[i], received[i]);
    saveClock(node);
  }

  void saveClock(Node node) {
    node.persist(clock);
    node.become("at", Arrays.toString(clock));
  }

  static String compareClocks(int[] x, int[] y) {
    if (hasLargerEntry(x, y)) return hasLargerEntry(y, x) ? "concurrent" : "after";
    return hasLargerEntry(y, x) ? "before" : "same";
  }

  static boolean hasLargerEntry(int[] x, int[] y) {
    for (int i = 0; i < x.length; i++) if (x[i] > y[i]) return true;
    return false;
  }
}
