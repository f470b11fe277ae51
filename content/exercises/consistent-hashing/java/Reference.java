import java.util.*;
import quorum.*;

public class Reference implements Handlers {
  record Server(String name, int weight) {}

  static final int POINTS_PER_WEIGHT = 100;
  static final int REPLICA_COUNT = 3;

  final TreeMap<Long, String> ring = new TreeMap<>();
  int serverCount;

  @Override
  public void onClient(Node node, Request request) {
    if (request.op().equals("configure")) {
      buildRing(node.read(request.value(), Server[].class));
      node.reply(request, true);
      return;
    }
    List<Object> results = new ArrayList<>();
    for (String key : node.read(request.value(), String[].class))
      results.add(request.op().equals("lookup") ? findPoint(hash(key)).getValue() : findReplicas(key));
    node.reply(request, results);
  }

  void buildRing(Server[] servers) {
    ring.clear();
    serverCount = servers.length;
    // Names break ties, so that a hash collision can't make the ring depend on the order of the list.
    for (Server server : servers)
      for (int i = 0; i < server.weight() * POINTS_PER_WEIGHT; i++)
        ring.merge(hash(server.name() + "#" + i), server.name(), (a, b) -> a.compareTo(b) < 0 ? a : b);
  }

  /** Returns the first point at or after the position, wrapping around at the end. */
  Map.Entry<Long, String> findPoint(long position) {
    Map.Entry<Long, String> point = ring.ceilingEntry(position);
    return point == null ? ring.firstEntry() : point;
  }

  List<String> findReplicas(String key) {
    List<String> names = new ArrayList<>();
    long position = hash(key);
    while (names.size() < Math.min(REPLICA_COUNT, serverCount)) {
      Map.Entry<Long, String> point = findPoint(position);
      if (!names.contains(point.getValue())) names.add(point.getValue());
      position = point.getKey() + 1;
    }
    return names;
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
