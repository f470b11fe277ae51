import java.util.*;
import quorum.*;

public class PriceReader implements Handlers {
  record GetItem(long id, String key, boolean consistent) {}
  record BatchGetItem(long id, List<String> keys, boolean consistent) {}

  /** The value is null if the item has no price yet. */
  record Item(long id, String key, Number value) {}
  record Price(String key, Number value) {}
  record Items(long id, List<Price> items, List<String> unprocessed) {}
  record Throttled(long id) {}

  @Override
  public void onClient(Node node, Request request) {
    // Is an eventually consistent read good enough for every request.op()?
    node.send("table", new GetItem(request.id(), request.key(), false));
    // In the last stage, node.read(request.value(), String[].class) returns the keys of a basket.
  }

  @Override
  public void onMessage(Node node, String from, Object message) {
    if (message instanceof Item item) node.reply(item.id(), item.value());
    // Later stages also send Throttled and Items. Store the request so that you can retry it.
  }

  @Override
  public void onTimer(Node node, String timer) {
    node.note("timer " + timer + " fired");
  }
}
