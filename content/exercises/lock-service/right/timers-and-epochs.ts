import type { Node, Request } from 'quorum/exercise';

/**
 * This solution never reads the clock. Instead, a timer ends each lease slightly late. It persists a
 * restart count instead of each token, and it grants nothing for one lease after a restart.
 */
export default class Service {
  disk = { epoch: 0, highestToken: 0, value: 0 };
  grantCount = 0;
  holder: number | 'unknown' | null = null;

  onRestart(node: Node, saved: Service['disk'] | null) {
    this.disk = saved ?? this.disk;
    this.disk.epoch++;
    node.persist(this.disk);
    this.startLease(node, 'unknown');
  }

  startLease(node: Node, holder: number | 'unknown') {
    this.holder = holder;
    node.setTimer('expiry', 590);
  }

  onTimer() {
    this.holder = null;
  }

  onClient(node: Node, request: Request) {
    node.reply(
      request,
      node.id === 'lock' ? this.handleLockRequest(node, request) : this.handleStoreRequest(node, request),
    );
  }

  handleLockRequest(node: Node, { op, value }: Request) {
    if (op === 'acquire') {
      if (this.holder !== null) return null;
      this.startLease(node, this.disk.epoch * 1e6 + ++this.grantCount);
      return this.holder;
    }
    if (this.holder !== value) return false;
    if (op === 'release') this.holder = null;
    else this.startLease(node, value as number);
    return true;
  }

  handleStoreRequest(node: Node, { op, value: payload }: Request) {
    const { token, value } =
      op === 'read'
        ? { token: payload as number, value: this.disk.value }
        : (payload as { token: number; value: number });
    if (token < this.disk.highestToken) return op === 'read' ? null : false;
    this.disk = { ...this.disk, highestToken: token, value };
    node.persist(this.disk);
    return op === 'read' ? value : true;
  }
}
