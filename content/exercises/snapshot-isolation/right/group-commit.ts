import type { Node, Request } from 'quorum/exercise';

// Each transaction works on its own copy of the data. Commits are batched, and each one aborts the open transactions
// that it invalidates (forward validation), which find out at their next request.

interface Workspace {
  level: unknown;
  copy: Record<string, number>;
  read: Set<string>;
  written: Set<string>;
  overwritten: Set<string>;
}

const BATCH_INTERVAL_MS = 20;

let data: Record<string, number> = {};
const workspaces = new Map<string, Workspace>();
let batch: Request[] = [];

export function onRestart(_node: Node, saved: typeof data | null) {
  data = saved ?? {};
}

function isDoomed({ level, read, written, overwritten }: Workspace) {
  if (level === 'read-committed') return false;
  return [...overwritten].some((key) => written.has(key) || (level === 'serializable' && read.has(key)));
}

export function onClient(node: Node, request: Request) {
  const { client, op, key, value } = request;
  if (op === 'begin')
    workspaces.set(client, {
      level: value,
      copy: { ...data },
      read: new Set(),
      written: new Set(),
      overwritten: new Set(),
    });
  const workspace = workspaces.get(client);
  if (!workspace || op === 'rollback' || isDoomed(workspace)) {
    workspaces.delete(client);
    node.reply(request, 'aborted');
  } else if (op === 'commit') {
    if (batch.push(request) === 1) node.setTimer('flush', BATCH_INTERVAL_MS);
  } else if (op === 'read') {
    workspace.read.add(key);
    node.reply(request, workspace.copy[key] ?? 0);
  } else {
    if (op === 'write') {
      workspace.written.add(key);
      workspace.copy[key] = value as number;
    }
    node.reply(request, 'ok');
  }
}

export function onTimer(node: Node) {
  const outcomes = batch.map((request) => ({ request, outcome: finish(request.client) }));
  batch = [];
  node.persist(data);
  for (const { request, outcome } of outcomes) node.reply(request, outcome);
}

function finish(client: string) {
  const workspace = workspaces.get(client);
  workspaces.delete(client);
  if (!workspace || isDoomed(workspace)) return 'aborted';
  for (const key of workspace.written) {
    data[key] = workspace.copy[key] ?? 0;
    for (const other of workspaces.values()) other.overwritten.add(key);
  }
  return 'committed';
}
