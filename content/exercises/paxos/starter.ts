import type { Node, Request } from 'quorum/exercise';

// These variables are the node's memory, so they are lost in a crash.
const chosen: Record<string, unknown> = {};
let round = 0;

function startBallot(node: Node, key: string) {
  const ballot = ++round * 10 + Number(node.id.slice(1));
  // This lets the grader check that no ballot is used twice.
  node.report('ballot', { key, ballot });
  for (const to of [node.id, ...node.peers]) node.send(to, { type: 'Prepare', key, ballot });
}

export function onClient(node: Node, request: Request) {
  // Here each node decides alone. Instead, store the request and start phase 1 with startBallot.
  chosen[request.key] ??= request.value;
  node.reply(request, chosen[request.key]);
}

export function onMessage(node: Node, from: string, message: { type: string; key: string; ballot: number }) {
  // As an acceptor, handle Prepare and Accept. As a proposer, handle the responses to them.
  node.note(`received ${message.type} from ${from}`);
}

export function onTimer(node: Node, key: string) {
  // A ballot can fail, so set a timer named after the key to retry with a higher one.
  startBallot(node, key);
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
