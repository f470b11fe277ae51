import type { Node, Request } from 'quorum/exercise';

/** This solution runs one instance of single-decree Paxos per key (Lamport 2001, §2.2). */
type Proposal = { ballot: number; value: unknown };
type Message = { key: string; ballot: number } & (
  | { type: 'Prepare' }
  | { type: 'Promise'; accepted: Proposal | null }
  | { type: 'Accept'; value: unknown }
  | { type: 'Accepted' }
  | { type: 'Nack' }
);

interface Attempt extends Proposal {
  awaiting: 'Promise' | 'Accepted';
  responders: string[];
  /** This is the ballot in which `value` was accepted, or 0 while `value` is still the client's proposal. */
  highestAcceptedBallot: number;
  requests: [Request, ...Request[]];
}

let disk = { round: 0, keys: {} as Record<string, { promised: number; accepted: Proposal | null }> };
const attempts = new Map<string, Attempt>();

function broadcast(node: Node, message: Message) {
  for (const to of [node.id, ...node.peers]) node.send(to, message);
}

export function onRestart(_node: Node, saved: typeof disk | null) {
  if (saved) disk = saved;
}

export function onClient(node: Node, request: Request) {
  const attempt = attempts.get(request.key);
  if (attempt) attempt.requests.push(request);
  else sendPrepare(node, request.key, [request]);
}

export function onTimer(node: Node, key: string) {
  const attempt = attempts.get(key);
  if (attempt) sendPrepare(node, key, attempt.requests);
}

function sendPrepare(node: Node, key: string, requests: [Request, ...Request[]]) {
  // The last digit is the node's number, so no two proposers use the same ballot.
  const ballot = ++disk.round * 10 + Number(node.id.slice(1));
  node.persist(disk);
  attempts.set(key, {
    ballot,
    value: requests[0].value,
    awaiting: 'Promise',
    responders: [],
    highestAcceptedBallot: 0,
    requests,
  });
  node.report('ballot', { key, ballot });
  node.become('preparing', ballot);
  broadcast(node, { type: 'Prepare', key, ballot });
  node.setTimer(key, 100 + node.random() * 200);
}

export function onMessage(node: Node, from: string, message: Message) {
  disk.round = Math.max(disk.round, Math.floor(message.ballot / 10));
  if (message.type === 'Prepare' || message.type === 'Accept')
    node.send(from, handleAsAcceptor(node, message));
  else handleAsProposer(node, from, message);
}

function handleAsAcceptor(node: Node, message: Message): Message {
  const { key, ballot } = message;
  disk.keys[key] ??= { promised: 0, accepted: null };
  const acceptor = disk.keys[key];
  if (ballot < acceptor.promised) return { type: 'Nack', key, ballot: acceptor.promised };
  acceptor.promised = ballot;
  if (message.type === 'Accept') {
    acceptor.accepted = { ballot, value: message.value };
    node.persist(disk);
    return { type: 'Accepted', key, ballot };
  }
  node.persist(disk);
  return { type: 'Promise', key, ballot, accepted: acceptor.accepted };
}

function handleAsProposer(node: Node, from: string, message: Message) {
  const { key } = message;
  const attempt = attempts.get(key);
  if (!attempt || message.type !== attempt.awaiting) return;
  if (message.ballot !== attempt.ballot) return;
  if (attempt.responders.includes(from)) return;
  attempt.responders.push(from);
  const prior = message.type === 'Promise' ? message.accepted : null;
  if (prior && prior.ballot > attempt.highestAcceptedBallot) {
    attempt.highestAcceptedBallot = prior.ballot;
    attempt.value = prior.value;
  }
  if (attempt.responders.length <= (node.peers.length + 1) / 2) return;
  const { ballot, value } = attempt;
  if (attempt.awaiting === 'Promise') {
    attempt.awaiting = 'Accepted';
    attempt.responders = [];
    node.become('proposing', `${key}=${value}`);
    broadcast(node, { type: 'Accept', key, ballot, value });
    return;
  }
  node.become('chosen', `${key}=${value}`);
  for (const request of attempt.requests) node.reply(request, value);
  attempts.delete(key);
  node.cancelTimer(key);
}
