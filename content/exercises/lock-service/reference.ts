import type { Node, Request } from 'quorum/exercise';

const LEASE_MS = 500;

/** On the lock node, this is the last fencing token issued. On the store node, it is the highest one seen. */
let token = 0;
let leaseExpiresAt = 0;
let counter = 0;

export function onRestart(node: Node, saved: { token: number; counter: number } | null) {
  if (saved) ({ token, counter } = saved);
  // A lease may still be active. Waiting for one full lease avoids having to persist every renewal.
  leaseExpiresAt = node.now() + LEASE_MS;
}

function acquire(node: Node) {
  if (node.now() < leaseExpiresAt) return null;
  token++;
  node.persist({ token, counter });
  leaseExpiresAt = node.now() + LEASE_MS;
  node.become('granted', token);
  return token;
}

function renew(node: Node, clientToken: number) {
  if (clientToken !== token || node.now() >= leaseExpiresAt) return false;
  leaseExpiresAt = node.now() + LEASE_MS;
  return true;
}

function release(node: Node, clientToken: number) {
  if (clientToken !== token) return false;
  leaseExpiresAt = 0;
  node.become('free');
  return true;
}

function read(node: Node, clientToken: number) {
  if (clientToken < token) return null;
  token = clientToken;
  node.persist({ token, counter });
  return counter;
}

function write(node: Node, update: { token: number; value: number }) {
  if (update.token < token) return false;
  token = update.token;
  counter = update.value;
  node.persist({ token, counter });
  node.become('counter', `${counter}`);
  return true;
}

const operations = { acquire, renew, release, read, write };

export function onClient(node: Node, request: Request) {
  node.reply(request, operations[request.op as keyof typeof operations](node, request.value as never));
}
