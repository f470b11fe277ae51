import type { Node, Request } from 'quorum/exercise';

const data = new Map<string, number>();

/** This store has no isolation yet: every write is visible at once, and a rollback undoes nothing. */
export function onClient(node: Node, request: Request) {
  // request.client identifies the transaction. For begin, request.value is the isolation level.
  if (request.op === 'begin') node.reply(request, 'ok');
  if (request.op === 'read') node.reply(request, data.get(request.key) ?? 0);
  if (request.op === 'write') {
    data.set(request.key, request.value as number);
    node.reply(request, 'ok');
  }
  if (request.op === 'commit') node.reply(request, 'committed');
  if (request.op === 'rollback') node.reply(request, 'aborted');
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
