import java.util.*;
import quorum.*;

public class ConsistentHashing implements Handlers {
  record Server(String name, int weight) {}

  Server[] servers = {};

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("configure")) {
      servers = node.read(request.value(), Server[].class);
      node.reply(request, true);
      return;
    }
    List<String> owners = new ArrayList<>();
    // What happens to this formula when the list changes?
    for (String key : node.read(request.value(), String[].class))
      owners.add(servers[(int) (hash(key) % servers.length)].name());
    node.reply(request, owners);
  }

  /** Returns an unsigned 32-bit hash: FNV-1a, with MurmurHash3's finalizer to spread similar strings. */
  static long hash(String text) {
    int h = 0x811c9dc5;
    for (int i = 0; i < text.length(); i++) h = (h ^ text.charAt(i)) * 0x01000193;
    h = (h ^ (h >>> 16)) * 0x85ebca6b;
    h = (h ^ (h >>> 13)) * 0xc2b2ae35;
    return Integer.toUnsignedLong(h ^ (h >>> 16));
  }
}
