import type { Node, Request } from 'quorum/exercise';

type Message =
  | { type: 'Hit' | 'Row'; id: number; value: number | null }
  | { type: 'Miss'; id: number; lease: number }
  | { type: 'Wait' | 'Stored' | 'Rejected' | 'Deleted' | 'Written'; id: number };

export function onClient(node: Node, { id, op, key, value }: Request) {
  // This is correct, but every read reaches the database. Try the cache first.
  if (op === 'get') node.send('db', { type: 'Read', id, key });
  else node.send('db', { type: 'Write', id, key, value });
}

export function onMessage(node: Node, _from: string, message: Message) {
  if (message.type === 'Row') node.reply(message, message.value);
  if (message.type === 'Written') node.reply(message, true);
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}
