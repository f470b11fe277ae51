package quorum;

/**
 * A solution is one class that implements these event handlers. Its fields are the node's memory, so they are
 * lost in a crash. The simulator controls time, randomness, the network and the disk.
 */
public interface Handlers {
  /** Runs when the node starts for the first time. */
  default void onStart(Node node) throws Exception {}

  /**
   * Runs after a crash. {@code saved} is the value of the last completed {@link Node#persist}, or null if
   * there is none.
   */
  default void onRestart(Node node, Object saved) throws Exception {
    onStart(node);
  }

  /**
   * Runs when a message arrives. A message from another node is a copy of what that node sent. A message from
   * a service is an instance of your record whose name matches the message's type, or a Map if there is no
   * such record.
   */
  default void onMessage(Node node, String from, Object message) throws Exception {}

  /** Runs when a timer that was started with {@link Node#setTimer} fires. */
  default void onTimer(Node node, String timer) throws Exception {}

  /** Runs when a client's request arrives. */
  default void onClient(Node node, Request request) throws Exception {}
}
