/** The checks see only the lists of servers that each router was given and the answers that it returned. */

import { formatSubmissionValue } from '../../src/grader/scenario-helpers.ts';
import { createClientCallMonitor } from '../../src/grader/script.ts';
import { formatPercent } from '../../src/lib/format.ts';
import type { CorrectnessProperty } from '../../src/sim/scenario.ts';

export type WeightedServer = { readonly name: string; readonly weight: number };

const REPLICA_COUNT = 3;
/** With 400 keys and 100 points per unit of weight, this is more than five standard deviations. */
const MAX_SHARE_ERROR = 0.2;
const MIN_KEYS_FOR_BALANCE = 400;

export const formatKey = (index: number): string => `user:${index}`;
const parseKeyNumber = (text: string) => Number(text.replace(/\D/g, ''));

/** A completed `lookup` or `replicas` request. */
interface CompletedRingQuery {
  readonly op: number;
  readonly operationName: string;
  readonly routerId: string;
  readonly servers: readonly WeightedServer[];
  readonly serverNames: readonly string[];
  /** Returns the name of the key at an index of the request. */
  getKey(index: number): string;
  readonly answer: unknown;
  /** The answer for each key. It is empty if the answer is not a list. */
  readonly answerPerKey: readonly unknown[];
}

type Violation = string | readonly [string, CompletedRingQuery] | undefined;

/** Creates a property that checks each query, given the earlier ones and the number of keys in a query. */
const defineQueryProperty = (
  description: string,
  check: (query: CompletedRingQuery, earlier: readonly CompletedRingQuery[], keyCount: number) => Violation,
): CorrectnessProperty<{ readonly keys: number }> => ({
  kind: 'always',
  description,
  monitor({ keys }) {
    const serversByRouter = new Map<string, readonly WeightedServer[]>();
    const queries: CompletedRingQuery[] = [];
    return createClientCallMonitor({
      onComplete({ op, f, key: routerId, value, answer }) {
        if (f === 'configure') {
          serversByRouter.set(routerId, value as readonly WeightedServer[]);
          return undefined;
        }
        const servers = serversByRouter.get(routerId) ?? [];
        const serverNames = servers.map(({ name }) => name);
        const getKey = (index: number) => formatKey(parseKeyNumber(String(value)) + index);
        const answerPerKey = Array.isArray(answer) ? answer : [];
        const query = { op, operationName: f, routerId, servers, serverNames, getKey, answer, answerPerKey };
        const violation = check(query, queries, keys);
        queries.push(query);
        return violation;
      },
    });
  },
});

const formatNames = ({ serverNames }: CompletedRingQuery) => serverNames.toSorted().join(', ');
const isMember = ({ serverNames }: CompletedRingQuery, name: unknown) => serverNames.includes(name as string);
const toList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function checkLength(
  { operationName, routerId, answer, answerPerKey }: CompletedRingQuery,
  keyCount: number,
): string | undefined {
  if (answerPerKey.length === keyCount) return undefined;
  const reply = Array.isArray(answer) ? `a list of ${answerPerKey.length}` : formatSubmissionValue(answer);
  return `${routerId} did not answer for every key: ${operationName} had ${keyCount} keys, and the reply was ${reply}`;
}

/** Returns the same router's previous query of this kind, and a description of what has changed since. */
function findChange(query: CompletedRingQuery, earlier: readonly CompletedRingQuery[]) {
  const previous = earlier.findLast(
    ({ operationName, routerId }) => operationName === query.operationName && routerId === query.routerId,
  );
  if (!previous) return undefined;
  const joined = query.serverNames.find((name) => !isMember(previous, name));
  const left = previous.serverNames.find((name) => !isMember(query, name));
  return { previous, change: joined ? `${joined} joined` : `${left} left` };
}

export const properties = {
  'every key has an owner': defineQueryProperty(
    'A lookup returns one current server for each key.',
    (query, _, keyCount) => {
      if (query.operationName !== 'lookup') return undefined;
      const key = query.answerPerKey.findIndex((owner) => !isMember(query, owner));
      if (key < 0) return checkLength(query, keyCount);
      return `${query.getKey(key)} has no valid owner: ${query.routerId} returned ${formatSubmissionValue(query.answerPerKey[key])}, but the servers are ${formatNames(query)}`;
    },
  ),

  'routers agree': defineQueryProperty(
    'Routers with the same servers give the same answers, whatever the order of the list or their history.',
    (query, earlier) => {
      const other = earlier.find(
        (old) => old.operationName === query.operationName && formatNames(old) === formatNames(query),
      );
      const key = query.answerPerKey.findIndex(
        (result, i) => JSON.stringify(result) !== JSON.stringify(other?.answerPerKey[i]),
      );
      if (!other || key < 0) return undefined;
      return [
        `The routers disagree about ${query.getKey(key)}: ${other.routerId} returned ${formatSubmissionValue(other.answerPerKey[key])} and ${query.routerId} returned ${formatSubmissionValue(query.answerPerKey[key])}, although both have the servers ${formatNames(query)}`,
        other,
      ];
    },
  ),

  'minimal movement': defineQueryProperty(
    'A key moves only to a server that joined or from a server that left (Karger et al. 1997).',
    (query, earlier) => {
      const found = query.operationName === 'lookup' && findChange(query, earlier);
      if (!found) return undefined;
      const { previous, change } = found;
      const moves = query.answerPerKey
        .map((to, key) => ({ key, from: previous.answerPerKey[key], to }))
        .filter(({ from, to }) => from !== to && isMember(query, from) && isMember(previous, to));
      const [first] = moves;
      if (!first) return undefined;
      return [
        `${moves.length} of ${query.answerPerKey.length} keys moved needlessly: when ${change}, ${query.getKey(first.key)} moved from ${first.from} to ${first.to}`,
        previous,
      ];
    },
  ),

  'load follows the weights': defineQueryProperty(
    `Each server’s share of ${MIN_KEYS_FOR_BALANCE} keys is within ${MAX_SHARE_ERROR * 100} percentage points of its share of the total weight.`,
    ({ operationName, servers, answerPerKey }) => {
      if (operationName !== 'lookup' || answerPerKey.length < MIN_KEYS_FOR_BALANCE) return undefined;
      const totalWeight = servers.reduce((sum, { weight }) => sum + weight, 0);
      for (const { name, weight } of servers) {
        const share = answerPerKey.filter((owner) => owner === name).length / answerPerKey.length;
        if (Math.abs(share - weight / totalWeight) > MAX_SHARE_ERROR)
          return `${name} owns ${formatPercent(share)} of the keys: its weight is ${weight} out of ${totalWeight}, so its fair share is ${formatPercent(weight / totalWeight)}`;
      }
      return undefined;
    },
  ),

  'preference lists are valid': defineQueryProperty(
    `A preference list starts with the key’s owner and has ${REPLICA_COUNT} different servers, or all of them if there are fewer.`,
    (query, earlier, keyCount) => {
      if (query.operationName !== 'replicas') return undefined;
      const count = Math.min(REPLICA_COUNT, query.serverNames.length);
      const owners = earlier.findLast(({ operationName }) => operationName === 'lookup')?.answerPerKey ?? [];
      for (const [key, result] of query.answerPerKey.entries()) {
        const list = toList(result);
        if (list.length !== count || new Set(list.filter((name) => isMember(query, name))).size !== count)
          return `${query.getKey(key)} is not on exactly ${count} different servers: ${query.routerId} returned ${formatSubmissionValue(result)}, and the servers are ${formatNames(query)}`;
        if (list[0] !== owners[key])
          return `The list for ${query.getKey(key)} does not start with its owner: replicas returned ${formatSubmissionValue(result)}, but lookup returned ${formatSubmissionValue(owners[key])}`;
      }
      return checkLength(query, keyCount);
    },
  ),

  'preference lists are stable': defineQueryProperty(
    'When a server joins or leaves, the other servers keep their order in every preference list.',
    (query, earlier) => {
      const found = query.operationName === 'replicas' && findChange(query, earlier);
      if (!found) return undefined;
      const { previous, change } = found;
      const listUnchanged = (result: unknown) =>
        toList(result).filter((name) => isMember(query, name) && isMember(previous, name));
      const key = query.answerPerKey.findIndex((result, i) => {
        const before = listUnchanged(previous.answerPerKey[i]);
        return listUnchanged(result).some((name, rank) => rank < before.length && name !== before[rank]);
      });
      if (key < 0) return undefined;
      return [
        `The replicas of ${query.getKey(key)} changed needlessly: when ${change}, its list went from ${formatSubmissionValue(previous.answerPerKey[key])} to ${formatSubmissionValue(query.answerPerKey[key])}`,
        previous,
      ];
    },
  ),
};
