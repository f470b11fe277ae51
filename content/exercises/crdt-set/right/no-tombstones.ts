import type { Node, Request } from 'quorum/exercise';

/**
 * This solution uses a version vector instead of tombstones (Bieniusa et al., An Optimized Conflict-free
 * Replicated Set, 2012). Each replica gossips only to its successor in a ring.
 */
type Dot = { item: string; replica: string; counter: number };
type State = { dots: Dot[]; versionVector: Record<string, number> };

let state: State = { dots: [], versionVector: {} };

const isUnseen = ({ versionVector }: State, { replica, counter }: Dot) =>
  counter > (versionVector[replica] ?? 0);

export function onTimer(node: Node) {
  const successor = node.peers.find((id) => id > node.id) ?? node.peers[0];
  if (successor) node.send(successor, state);
  node.setTimer('gossip', 250);
}

export const onStart = onTimer;

export function onRestart(node: Node, saved: State | null) {
  state = saved ?? state;
  onTimer(node);
}

export function onMessage(node: Node, _from: string, remote: State) {
  const survivors = state.dots.filter(
    (dot) =>
      isUnseen(remote, dot) ||
      remote.dots.some(({ replica, counter }) => replica === dot.replica && counter === dot.counter),
  );
  state.dots = [...survivors, ...remote.dots.filter((dot) => isUnseen(state, dot))];
  for (const [replica, counter] of Object.entries(remote.versionVector))
    state.versionVector[replica] = Math.max(counter, state.versionVector[replica] ?? 0);
  node.persist(state);
}

export function onClient(node: Node, request: Request) {
  if (request.op !== 'read') state.dots = state.dots.filter(({ item }) => item !== request.key);
  if (request.op === 'add') {
    const counter = (state.versionVector[node.id] ?? 0) + 1;
    state.versionVector[node.id] = counter;
    state.dots.push({ item: request.key, replica: node.id, counter });
  }
  node.persist(state);
  node.reply(request, [...new Set(state.dots.map(({ item }) => item))]);
}
