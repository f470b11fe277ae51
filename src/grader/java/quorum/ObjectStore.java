package quorum;

import java.util.ArrayList;
import java.util.List;

/**
 * Holds the messages and persisted values of one run. They stay in the JVM and the simulator sees only their
 * indexes, because serializing a Raft log as JSON on every persist took longer than everything else combined.
 */
final class ObjectStore {
  private final List<Object> objects = new ArrayList<>();

  int put(Object copy) {
    objects.add(copy);
    return objects.size() - 1;
  }

  Object get(Object index) {
    return index == null ? null : objects.get((Integer) index);
  }
}
