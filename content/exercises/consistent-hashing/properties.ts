/** The checks see only the lists of servers that each router was given and the answers that it returned. */

import type { CorrectnessProperty } from '@quorum/sim';
import { formatPercent } from '@quorum/util';
import { isEqual } from 'es-toolkit/predicate';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import { createClientCallMonitor } from '../../../src/grader/script.ts';

export type WeightedServer = { readonly name: string; readonly weight: number };

const REPLICA_COUNT = 3;
/** With 400 keys and 100 points per unit of weight, this is more than five standard deviations. */
const MAX_SHARE_ERROR = 0.2;
const MIN_KEYS_FOR_BALANCE = 400;

const formatKey = (index: number): string => `user:${index}`;
export const formatKeyRange = (first: number, last: number): string => `${formatKey(first)}…${last}`;

/** Expands the result of `formatKeyRange`, which may run in either direction. */
export function listKeysInRange(range: string): string[] {
  const [first = 0, last = 0] = range.match(/\d+/g)?.map(Number) ?? [];
  const step = Math.sign(last - first);
  return Array.from({ length: Math.abs(last - first) + 1 }, (_, i) => formatKey(first + i * step));
}

/** A completed `lookup` or `replicas` request. */
interface CompletedRingQuery {
  readonly op: number;
  readonly operationName: string;
  readonly routerId: string;
  readonly servers: readonly WeightedServer[];
  readonly serverNames: readonly string[];
  readonly keys: readonly string[];
  readonly answer: unknown;
  /** It is empty if the answer is not a list. */
  readonly answerByKey: ReadonlyMap<string, unknown>;
}

type Violation = string | readonly [string, CompletedRingQuery] | undefined;

/** Creates a property that checks each query, given the earlier ones. */
const defineQueryProperty = (
  description: string,
  check: (query: CompletedRingQuery, earlier: readonly CompletedRingQuery[]) => Violation,
): CorrectnessProperty<unknown> => ({
  kind: 'always',
  description,
  monitor() {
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
        const keys = listKeysInRange(String(value));
        const answers = toList(answer);
        const answerByKey = new Map(keys.slice(0, answers.length).map((key, i) => [key, answers[i]]));
        const query = { op, operationName: f, routerId, servers, serverNames, keys, answer, answerByKey };
        const violation = check(query, queries);
        queries.push(query);
        return violation;
      },
    });
  },
});

const formatNames = ({ serverNames }: CompletedRingQuery) => serverNames.toSorted().join(', ');
const isMember = ({ serverNames }: CompletedRingQuery, name: unknown) => serverNames.includes(name as string);
const toList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function checkLength({ operationName, routerId, answer, keys }: CompletedRingQuery): string | undefined {
  if (toList(answer).length === keys.length) return undefined;
  const reply = Array.isArray(answer) ? `a list of ${answer.length}` : formatSubmissionValue(answer);
  return `${routerId} did not answer for every key: ${operationName} had ${keys.length} keys, and the reply was ${reply}`;
}

/** Pairs the answers for the keys that are in both queries. */
const listAnswerPairs = (earlier: CompletedRingQuery, later: CompletedRingQuery) =>
  later.keys
    .filter((key) => earlier.answerByKey.has(key) && later.answerByKey.has(key))
    .map((key) => ({ key, before: earlier.answerByKey.get(key), after: later.answerByKey.get(key) }));

/** Returns the same router's previous query of this kind, and a description of what has changed since. */
function findChange(query: CompletedRingQuery, earlier: readonly CompletedRingQuery[]) {
  const previous = earlier.findLast(
    ({ operationName, routerId }) => operationName === query.operationName && routerId === query.routerId,
  );
  if (!previous) return undefined;
  const joined = query.serverNames.filter((name) => !isMember(previous, name));
  const left = previous.serverNames.filter((name) => !isMember(query, name));
  const changes = [...joined.map((name) => `${name} joined`), ...left.map((name) => `${name} left`)];
  return { previous, change: changes.join(' and ') || 'the servers stayed the same' };
}

export const properties = {
  'every key has an owner': defineQueryProperty(
    'A lookup returns one current server for each key.',
    (query) => {
      if (query.operationName !== 'lookup') return undefined;
      const [key, owner] = [...query.answerByKey].find(([, name]) => !isMember(query, name)) ?? [];
      if (!key) return checkLength(query);
      return `${key} has no valid owner: ${query.routerId} returned ${formatSubmissionValue(owner)}, but the servers are ${formatNames(query)}`;
    },
  ),

  'routers agree': defineQueryProperty(
    'Routers with the same servers give the same answers, whatever the order of the list or their history.',
    (query, earlier) => {
      const other = earlier.findLast(
        (old) => old.operationName === query.operationName && formatNames(old) === formatNames(query),
      );
      const pair =
        other && listAnswerPairs(other, query).find(({ before, after }) => !isEqual(before, after));
      if (!pair) return undefined;
      return [
        `The routers disagree about ${pair.key}: ${other.routerId} returned ${formatSubmissionValue(pair.before)} and ${query.routerId} returned ${formatSubmissionValue(pair.after)}, although both have the servers ${formatNames(query)}`,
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
      const pairs = listAnswerPairs(previous, query);
      const moves = pairs.filter(
        ({ before, after }) => before !== after && isMember(query, before) && isMember(previous, after),
      );
      const [first] = moves;
      if (!first) return undefined;
      return [
        `${moves.length} of ${pairs.length} keys moved needlessly: when ${change}, ${first.key} moved from ${first.before} to ${first.after}`,
        previous,
      ];
    },
  ),

  'load follows the weights': defineQueryProperty(
    `Each server’s share of ${MIN_KEYS_FOR_BALANCE} keys is within ${MAX_SHARE_ERROR * 100} percentage points of its share of the total weight.`,
    ({ operationName, servers, answer }) => {
      const owners = toList(answer);
      if (operationName !== 'lookup' || owners.length < MIN_KEYS_FOR_BALANCE) return undefined;
      const totalWeight = servers.reduce((sum, { weight }) => sum + weight, 0);
      for (const { name, weight } of servers) {
        const share = owners.filter((owner) => owner === name).length / owners.length;
        if (Math.abs(share - weight / totalWeight) > MAX_SHARE_ERROR)
          return `${name} owns ${formatPercent(share)} of the keys: its weight is ${weight} out of ${totalWeight}, so its fair share is ${formatPercent(weight / totalWeight)}`;
      }
      return undefined;
    },
  ),

  'preference lists are valid': defineQueryProperty(
    `A preference list starts with the key’s owner and has ${REPLICA_COUNT} different servers, or all of them if there are fewer.`,
    (query, earlier) => {
      // A lookup and a request for replicas come as a pair, in either order.
      const previous = earlier.length % 2 === 1 ? earlier.at(-1) : undefined;
      const [lookup, replicas] = query.operationName === 'lookup' ? [query, previous] : [previous, query];
      if (replicas?.operationName !== 'replicas') return undefined;
      const count = Math.min(REPLICA_COUNT, query.serverNames.length);
      for (const [key, result] of replicas.answerByKey) {
        const list = toList(result);
        if (list.length !== count || new Set(list.filter((name) => isMember(query, name))).size !== count)
          return `${key} is not on exactly ${count} different servers: ${query.routerId} returned ${formatSubmissionValue(result)}, and the servers are ${formatNames(query)}`;
        const owner = lookup?.answerByKey.get(key);
        if (lookup && list[0] !== owner)
          return `The list for ${key} does not start with its owner: replicas returned ${formatSubmissionValue(result)}, but lookup returned ${formatSubmissionValue(owner)}`;
      }
      return checkLength(replicas);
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
      const pair = listAnswerPairs(previous, query).find(({ before, after }) => {
        const order = listUnchanged(before);
        return listUnchanged(after).some((name, rank) => rank < order.length && name !== order[rank]);
      });
      if (!pair) return undefined;
      return [
        `The replicas of ${pair.key} changed needlessly: when ${change}, its list went from ${formatSubmissionValue(pair.before)} to ${formatSubmissionValue(pair.after)}`,
        previous,
      ];
    },
  ),
};
