import type { Node, Request } from 'quorum/exercise';

type ParticipantMessage = { type: 'Yes' | 'No' | 'Ack' | 'Inquire'; tx: string };

const PARTICIPANTS = ['p1', 'p2', 'p3'];

export function onClient(node: Node, request: Request) {
  // Store the request. Once you have decided, call node.reply(request, 'committed') or 'aborted'.
  for (const participant of PARTICIPANTS) node.send(participant, { type: 'Prepare', tx: request.key });
}

export function onMessage(node: Node, from: string, { type, tx }: ParticipantMessage) {
  node.note(`received ${type} from ${from} for ${tx}`);
  // Collect the votes, and then send { type: 'Commit', tx } or { type: 'Abort', tx }.
}

export function onTimer(node: Node, timer: string) {
  node.note(`timer ${timer} fired`);
}

/** Runs after a crash. `saved` is the last value passed to `node.persist`, or null if there is none. */
export function onRestart(node: Node, saved: unknown) {
  node.note(`restarted with saved state ${JSON.stringify(saved)}`);
}
