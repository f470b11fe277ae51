import type { Node, Request } from 'quorum/exercise';

type ParticipantMessage = { type: 'Yes' | 'No' | 'Ack' | 'Inquire'; tx: string };
type Ballot = { request: Request; yesVoters: Set<string> };

const PARTICIPANTS = ['p1', 'p2', 'p3'];
const VOTE_TIMEOUT_MS = 500;
const RETRY_INTERVAL_MS = 100;

/** The undecided transactions. They aren't persisted, because a transaction with no record is presumed aborted. */
const ballots = new Map<string, Ballot>();
/** Maps each committed transaction to the participants that haven't acknowledged it. */
let commitLog: Record<string, string[]> = {};

export function onRestart(node: Node, saved: typeof commitLog | null) {
  commitLog = saved ?? {};
  for (const tx of Object.keys(commitLog)) sendCommit(node, tx);
}

export function onClient(node: Node, request: Request) {
  ballots.set(request.key, { request, yesVoters: new Set() });
  for (const participant of PARTICIPANTS) node.send(participant, { type: 'Prepare', tx: request.key });
  node.setTimer(request.key, VOTE_TIMEOUT_MS);
}

export function onMessage(node: Node, from: string, { type, tx }: ParticipantMessage) {
  const ballot = ballots.get(tx);
  if (ballot) {
    if (type === 'No') abort(node, tx, ballot);
    if (type === 'Yes') ballot.yesVoters.add(from);
    if (ballot.yesVoters.size === PARTICIPANTS.length) commit(node, tx, ballot);
    return;
  }
  if (type === 'Inquire') node.send(from, { type: commitLog[tx] ? 'Commit' : 'Abort', tx });
  if (type === 'Ack') recordAck(node, tx, from);
}

export function onTimer(node: Node, tx: string) {
  const ballot = ballots.get(tx);
  if (ballot) abort(node, tx, ballot);
  else sendCommit(node, tx);
}

function commit(node: Node, tx: string, { request }: Ballot) {
  ballots.delete(tx);
  commitLog[tx] = PARTICIPANTS;
  // This write is the commit point, so nobody may hear the decision before it.
  node.persist(commitLog);
  sendCommit(node, tx);
  node.reply(request, 'committed');
}

function abort(node: Node, tx: string, { request }: Ballot) {
  ballots.delete(tx);
  for (const participant of PARTICIPANTS) node.send(participant, { type: 'Abort', tx });
  node.reply(request, 'aborted');
}

function sendCommit(node: Node, tx: string) {
  const waitingFor = commitLog[tx];
  if (!waitingFor) return;
  for (const participant of waitingFor) node.send(participant, { type: 'Commit', tx });
  node.setTimer(tx, RETRY_INTERVAL_MS);
}

function recordAck(node: Node, tx: string, from: string) {
  if (!commitLog[tx]) return;
  commitLog[tx] = commitLog[tx].filter((participant) => participant !== from);
  if (commitLog[tx].length > 0) return;
  delete commitLog[tx];
  node.persist(commitLog);
}
