package quorum;

/**
 * This is a client's request. A client that gets no response retries with the same id, possibly at another
 * node.
 *
 * @param op The operation, such as "put". Each exercise lists its operations.
 * @param value This is null or a Boolean, Number, String, List or Map. {@link Node#read} converts it to a
 * record.
 */
public record Request(long id, String client, String op, String key, Object value) {}
