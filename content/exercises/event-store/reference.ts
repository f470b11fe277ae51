import type { Node, Request } from 'quorum/exercise';

type LogResponse = { id: number; stream: string } & (
  | { type: 'Events'; events: { version: number; amount: number }[]; more: boolean }
  | { type: 'Appended'; version: number }
  | { type: 'Conflict' }
);

const EVENTS_PER_SNAPSHOT = 10;

type Account = { version: number; balance: number };

let accounts: Record<string, Account> = {};
const requests = new Map<number, Request>();

function getAccount(stream: string): Account {
  accounts[stream] ??= { version: 0, balance: 0 };
  return accounts[stream];
}

export function onRestart(_node: Node, saved: typeof accounts | null) {
  accounts = saved ?? {};
}

export function onClient(node: Node, request: Request) {
  requests.set(request.id, request);
  readEvents(node, request);
}

export function onMessage(node: Node, _from: string, response: LogResponse) {
  const request = requests.get(response.id);
  if (!request) return;
  if (response.type === 'Appended') return finishRequest(node, request, 'ok');
  if (response.type === 'Conflict') return readEvents(node, request);
  const account = getAccount(response.stream);
  for (const { version, amount } of response.events) {
    if (version !== account.version + 1) continue;
    account.balance += amount;
    account.version = version;
    if (version % EVENTS_PER_SNAPSHOT === 0) node.persist(accounts);
  }
  if (response.more) return readEvents(node, request);
  executeCommand(node, request);
}

function readEvents(node: Node, { id, key }: Request) {
  node.send('log', { type: 'Read', id, stream: key, after: getAccount(key).version });
}

function executeCommand(node: Node, request: Request) {
  const { id, op, key, value } = request;
  const { version, balance } = getAccount(key);
  if (op === 'balance') return finishRequest(node, request, balance);
  const amount = op === 'deposit' ? Number(value) : -Number(value);
  if (op === 'withdraw' && balance + amount < 0) return finishRequest(node, request, 'refused');
  node.send('log', { type: 'Append', id, stream: key, amount, expected: version });
}

function finishRequest(node: Node, request: Request, value: string | number) {
  requests.delete(request.id);
  node.reply(request, value);
}
