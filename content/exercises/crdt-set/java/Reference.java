import java.util.*;
import quorum.*;

/** This is a state-based observed-remove set (Shapiro et al. 2011, §3.3.5). */
public class Reference implements Handlers {
  /** Each add has a unique tag, which maps to the item, or to null (a tombstone) once the item is removed. */
  record State(Map<String, String> tags) {}
  record Saved(Map<String, String> tags, int tagCounter) {}

  static final int GOSSIP_INTERVAL_MS = 300;

  Map<String, String> tags = new LinkedHashMap<>();
  int tagCounter;

  @Override
  public void onStart(Node node) {
    reportState(node);
    node.setTimer("gossip", node.random() * GOSSIP_INTERVAL_MS);
  }

  @Override
  public void onRestart(Node node, Object saved) {
    if (saved instanceof Saved disk) {
      tags = disk.tags;
      tagCounter = disk.tagCounter;
    }
    onStart(node);
  }

  @Override
  public void onTimer(Node node, String timer) {
    for (String peer : node.peers()) node.send(peer, new State(tags));
    node.setTimer("gossip", GOSSIP_INTERVAL_MS);
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    ((State) message).tags.forEach((tag, item) -> {
      if (item == null || !tags.containsKey(tag)) tags.put(tag, item);
    });
    node.persist(new Saved(tags, tagCounter));
    reportState(node);
  }

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("read")) {
      node.reply(request, listItems());
      return;
    }
    if (request.op().equals("add")) tags.put(node.id() + "." + ++tagCounter, request.key());
    else tags.replaceAll((tag, item) -> request.key().equals(item) ? null : item);
    node.persist(new Saved(tags, tagCounter));
    node.reply(request, null);
    reportState(node);
  }

  List<String> listItems() {
    return tags.values().stream().filter(Objects::nonNull).distinct().sorted().toList();
  }

  void reportState(Node node) {
    List<String> items = listItems();
    node.become("has", items.isEmpty() ? "nothing" : String.join(" ", items));
  }
}
