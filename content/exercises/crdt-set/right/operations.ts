import type { Node, Request } from 'quorum/exercise';

/**
 * This solution replicates operations instead of states. The origin resends each operation to every peer
 * until it is acknowledged. Operations may arrive in any order and are never forwarded.
 */
type Operation = { id: number; addedItem?: string; removedIds?: number[] };

export default class Replica {
  disk = { log: [] as Operation[], outbox: [] as { to: string; operation: Operation }[] };

  onStart(node: Node) {
    this.onTimer(node);
  }

  onRestart(node: Node, saved: Replica['disk'] | null) {
    this.disk = saved ?? this.disk;
    this.onTimer(node);
  }

  onTimer(node: Node) {
    for (const { to, operation } of this.disk.outbox) node.send(to, operation);
    node.setTimer('resend', 800);
  }

  onMessage(node: Node, from: string, message: Operation | number) {
    const { log, outbox } = this.disk;
    if (typeof message === 'number') {
      this.disk.outbox = outbox.filter(({ to, operation }) => to !== from || operation.id !== message);
      return;
    }
    if (!log.some(({ id }) => id === message.id)) log.push(message);
    node.persist(this.disk);
    node.send(from, message.id);
  }

  onClient(node: Node, { id, op, key }: Request) {
    const { log, outbox } = this.disk;
    if (op === 'read') {
      const removed = new Set(log.flatMap(({ removedIds }) => removedIds ?? []));
      return node.reply({ id }, [
        ...new Set(log.flatMap((entry) => (removed.has(entry.id) ? [] : (entry.addedItem ?? [])))),
      ]);
    }
    const operation =
      op === 'add'
        ? { id, addedItem: key }
        : { id, removedIds: log.filter(({ addedItem }) => addedItem === key).map((entry) => entry.id) };
    log.push(operation);
    for (const to of node.peers) outbox.push({ to, operation });
    node.persist(this.disk);
    for (const to of node.peers) node.send(to, operation);
    node.reply({ id }, 'ok');
  }
}
