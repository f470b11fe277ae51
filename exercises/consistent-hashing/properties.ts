/** The checks see only the lists of servers that each router was given and the answers that it returned. */

import { formatSubmissionValue } from '../../src/grader/scenario-helpers.ts';
import { createClientCallMonitor } from '../../src/grader/script.ts';
import { formatPercent } from '../../src/lib/format.ts';
import type { CorrectnessProperty } from '../../src/sim/scenario.ts';

export type Server = { readonly name: string; readonly weight: number };

const REPLICA_COUNT = 3;
/** With 400 keys and 100 points per unit of weight, this is more than five standard deviations. */
const MAX_SHARE_ERROR = 0.2;
const MIN_KEYS_FOR_BALANCE = 400;

export const formatKey = (index: number): string => `user:${index}`;
const parseKeyNumber = (text: string) => Number(text.replace(/\D/g, ''));

/** A completed `lookup` or `replicas` request. */
interface Query {
  readonly op: number;
  readonly f: string;
  readonly router: string;
  readonly servers: readonly Server[];
  readonly names: readonly string[];
  /** Returns the name of the key at an index of the request. */
  getKey(index: number): string;
  readonly answer: unknown;
  /** The answer for each key. It is empty if the answer is not a list. */
  readonly results: readonly unknown[];
}

type Violation = string | readonly [string, Query] | undefined;

/** Creates a property that checks each query, given the earlier ones and the number of keys in a query. */
const defineQueryProperty = (
  description: string,
  check: (query: Query, earlier: readonly Query[], keyCount: number) => Violation,
): CorrectnessProperty<{ readonly keys: number }> => ({
  kind: 'always',
  description,
  monitor({ keys }) {
    const serversByRouter = new Map<string, readonly Server[]>();
    const queries: Query[] = [];
    return createClientCallMonitor({
      onComplete({ op, f, key: router, value, answer }) {
        if (f === 'configure') {
          serversByRouter.set(router, value as readonly Server[]);
          return undefined;
        }
        const servers = serversByRouter.get(router) ?? [];
        const names = servers.map(({ name }) => name);
        const getKey = (index: number) => formatKey(parseKeyNumber(String(value)) + index);
        const results = Array.isArray(answer) ? answer : [];
        const query = { op, f, router, servers, names, getKey, answer, results };
        const violation = check(query, queries, keys);
        queries.push(query);
        return violation;
      },
    });
  },
});

const formatNames = ({ names }: Query) => names.toSorted().join(', ');
const isMember = ({ names }: Query, name: unknown) => names.includes(name as string);
const toList = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

function checkLength({ f, router, answer, results }: Query, keyCount: number): string | undefined {
  if (results.length === keyCount) return undefined;
  const reply = Array.isArray(answer) ? `a list of ${results.length}` : formatSubmissionValue(answer);
  return `${router} did not answer for every key: ${f} had ${keyCount} keys, and the reply was ${reply}`;
}

/** Returns the same router's previous query of this kind, and a description of what has changed since. */
function findChange(query: Query, earlier: readonly Query[]) {
  const previous = earlier.findLast(({ f, router }) => f === query.f && router === query.router);
  if (!previous) return undefined;
  const joined = query.names.find((name) => !isMember(previous, name));
  const left = previous.names.find((name) => !isMember(query, name));
  return { previous, change: joined ? `${joined} joined` : `${left} left` };
}

export const properties = {
  'every key has an owner': defineQueryProperty(
    'A lookup returns one current server for each key.',
    (query, _, keyCount) => {
      if (query.f !== 'lookup') return undefined;
      const key = query.results.findIndex((owner) => !isMember(query, owner));
      if (key < 0) return checkLength(query, keyCount);
      return `${query.getKey(key)} has no valid owner: ${query.router} returned ${formatSubmissionValue(query.results[key])}, but the servers are ${formatNames(query)}`;
    },
  ),

  'routers agree': defineQueryProperty(
    'Routers with the same servers give the same answers, whatever the order of the list or their history.',
    (query, earlier) => {
      const other = earlier.find((old) => old.f === query.f && formatNames(old) === formatNames(query));
      const key = query.results.findIndex(
        (result, i) => JSON.stringify(result) !== JSON.stringify(other?.results[i]),
      );
      if (!other || key < 0) return undefined;
      return [
        `The routers disagree about ${query.getKey(key)}: ${other.router} returned ${formatSubmissionValue(other.results[key])} and ${query.router} returned ${formatSubmissionValue(query.results[key])}, although both have the servers ${formatNames(query)}`,
        other,
      ];
    },
  ),

  'minimal movement': defineQueryProperty(
    'A key moves only to a server that joined or from a server that left (Karger et al. 1997).',
    (query, earlier) => {
      const found = query.f === 'lookup' && findChange(query, earlier);
      if (!found) return undefined;
      const { previous, change } = found;
      const moves = query.results
        .map((to, key) => ({ key, from: previous.results[key], to }))
        .filter(({ from, to }) => from !== to && isMember(query, from) && isMember(previous, to));
      const [first] = moves;
      if (!first) return undefined;
      return [
        `${moves.length} of ${query.results.length} keys moved needlessly: when ${change}, ${query.getKey(first.key)} moved from ${first.from} to ${first.to}`,
        previous,
      ];
    },
  ),

  'load follows the weights': defineQueryProperty(
    `Each server’s share of ${MIN_KEYS_FOR_BALANCE} keys is within ${MAX_SHARE_ERROR * 100} percentage points of its share of the total weight.`,
    ({ f, servers, results }) => {
      if (f !== 'lookup' || results.length < MIN_KEYS_FOR_BALANCE) return undefined;
      const totalWeight = servers.reduce((sum, { weight }) => sum + weight, 0);
      for (const { name, weight } of servers) {
        const share = results.filter((owner) => owner === name).length / results.length;
        if (Math.abs(share - weight / totalWeight) > MAX_SHARE_ERROR)
          return `${name} owns ${formatPercent(share)} of the keys: its weight is ${weight} out of ${totalWeight}, so its fair share is ${formatPercent(weight / totalWeight)}`;
      }
      return undefined;
    },
  ),

  'preference lists are valid': defineQueryProperty(
    `A preference list starts with the key’s owner and has ${REPLICA_COUNT} different servers, or all of them if there are fewer.`,
    (query, earlier, keyCount) => {
      if (query.f !== 'replicas') return undefined;
      const count = Math.min(REPLICA_COUNT, query.names.length);
      const owners = earlier.findLast(({ f }) => f === 'lookup')?.results ?? [];
      for (const [key, result] of query.results.entries()) {
        const list = toList(result);
        if (list.length !== count || new Set(list.filter((name) => isMember(query, name))).size !== count)
          return `${query.getKey(key)} is not on exactly ${count} different servers: ${query.router} returned ${formatSubmissionValue(result)}, and the servers are ${formatNames(query)}`;
        if (list[0] !== owners[key])
          return `The list for ${query.getKey(key)} does not start with its owner: replicas returned ${formatSubmissionValue(result)}, but lookup returned ${formatSubmissionValue(owners[key])}`;
      }
      return checkLength(query, keyCount);
    },
  ),

  'preference lists are stable': defineQueryProperty(
    'When a server joins or leaves, the other servers keep their order in every preference list.',
    (query, earlier) => {
      const found = query.f === 'replicas' && findChange(query, earlier);
      if (!found) return undefined;
      const { previous, change } = found;
      const listUnchanged = (result: unknown) =>
        toList(result).filter((name) => isMember(query, name) && isMember(previous, name));
      const key = query.results.findIndex((result, i) => {
        const before = listUnchanged(previous.results[i]);
        return listUnchanged(result).some((name, rank) => rank < before.length && name !== before[rank]);
      });
      if (key < 0) return undefined;
      return [
        `The replicas of ${query.getKey(key)} changed needlessly: when ${change}, its list went from ${formatSubmissionValue(previous.results[key])} to ${formatSubmissionValue(query.results[key])}`,
        previous,
      ];
    },
  ),
};
