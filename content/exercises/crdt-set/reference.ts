import type { Node, Request } from 'quorum/exercise';

/**
 * This is a state-based observed-remove set (Shapiro et al. 2011, §3.3.5). Each add has a unique tag, which
 * maps to the item, or to null (a tombstone) once the item is removed.
 */
type Tags = Record<string, string | null>;

let tags: Tags = {};
let tagCounter = 0;

const listItems = () => [...new Set(Object.values(tags))].filter((item) => item !== null).sort();
const reportState = (node: Node) => node.become('has', listItems().join(' ') || 'nothing');

export function onStart(node: Node) {
  reportState(node);
  node.setTimer('gossip', node.random() * 300);
}

export function onRestart(node: Node, saved: { tags: Tags; tagCounter: number } | null) {
  if (saved) ({ tags, tagCounter } = saved);
  onStart(node);
}

export function onTimer(node: Node) {
  for (const peer of node.peers) node.send(peer, { type: 'State', tags });
  node.setTimer('gossip', 300);
}

export function onMessage(node: Node, _from: string, message: { tags: Tags }) {
  for (const [tag, item] of Object.entries(message.tags)) if (tags[tag] !== null) tags[tag] = item;
  node.persist({ tags, tagCounter });
  reportState(node);
}

export function onClient(node: Node, request: Request) {
  const { op, key: item } = request;
  if (op === 'read') return node.reply(request, listItems());
  if (op === 'add') tags[`${node.id}.${++tagCounter}`] = item;
  else for (const tag in tags) if (tags[tag] === item) tags[tag] = null;
  node.persist({ tags, tagCounter });
  node.reply(request);
  reportState(node);
}
