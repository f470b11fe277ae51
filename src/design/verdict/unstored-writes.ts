/**
 * Finds acknowledged writes that never reach durable storage. A run counts only the writes that are lost on their way
 * to a store, so it cannot see those that have no such way.
 */

import { formatFractionAsPercent, getElementOrThrow } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import { componentKinds } from '../model/kinds/index.ts';
import { getSubscriptionKey } from '../model/subscriptions.ts';
import { isExpendable, isOptionalWrite, isReadOnlyCall } from '../model/write-paths.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import type { CompiledDesign } from '../simulation/plan.ts';
import { estimateUsualTraffic } from '../simulation/usual-traffic.ts';
import { combineTargetChecks, type DesignTargetResult, markUndetermined } from './targets.ts';

/** What becomes of the writes that reach a component. */
interface WriteOutcome {
  /** The share (0 to 1) that ends up in a data store or a log, or is delivered to a third party. */
  readonly storedShare: number;
  /** A cache on the way that has no store behind it. */
  readonly cache?: string;
  /** A queue or topic on the way whose consumers store nothing. */
  readonly queue?: string;
  /** Storage was left out of the share only because its name suggests that it holds other data. */
  readonly isGuess?: boolean;
}

interface UnstoredWrites {
  /** The clients and components that a durability SLO can name to be about these writes. */
  readonly scopes: readonly (string | undefined)[];
  /** A clause that says which writes they are and where they end up. */
  readonly description: string;
  /** Whether the design leaves no doubt that they are writes and that their only copy is volatile. */
  readonly isCertain: boolean;
}

/** Withdraws each durability SLO or RPO that was met only because some writes were never stored. */
export function applyUnstoredWrites(
  plan: CompiledDesign,
  run: DesignRunMetrics,
  results: readonly DesignTargetResult[],
): readonly DesignTargetResult[] {
  return results.map((result) => {
    const { target } = result;
    if ((target.kind !== 'no-data-loss' && target.kind !== 'rpo') || !result.isMetAsSimulated) return result;
    const scope = 'scope' in target ? target.scope : undefined;
    const findings = [...findUnstoredWrites(plan), ...findSkippedWrites(plan, run)].filter(
      ({ scopes }) => scope === undefined || scopes.includes(scope),
    );
    const certain = findings.find(({ isCertain }) => isCertain);
    if (certain !== undefined)
      return combineTargetChecks(target, [{ isMet: false, observed: certain.description }]);
    const [doubtful] = findings;
    return doubtful === undefined || result.isInDoubt
      ? result
      : markUndetermined({ ...result, observed: 'durability was not tested' }, doubtful.description);
  });
}

/** Shares such as 74%, 25% and 1% add up to slightly less than 1 in floating point. */
const ROUNDING_TOLERANCE = 1e-9;

const findUnstoredWrites = (plan: CompiledDesign): readonly UnstoredWrites[] =>
  plan.stations.flatMap(({ workload }, client) => {
    if (workload === undefined || workload.readShare === 1) return [];
    if (plan.callOffsets[client] === plan.callOffsets[client + 1]) return [];
    const { name } = getElementOrThrow(plan.design.components, client);
    const hasStatedWrites = workload.readShare !== undefined;
    const { storedShare, cache, queue, isGuess } = followWrites(plan, client, !hasStatedWrites);
    // Requests without a class may all be reads, unless they leave something behind.
    if (storedShare > 1 - ROUNDING_TOLERANCE || (!hasStatedWrites && (cache ?? queue) === undefined))
      return [];
    const share = storedShare === 0 ? 'the' : `${formatFractionAsPercent(1 - storedShare)} of the`;
    const fate =
      cache !== undefined
        ? `are held only in the cache \`${cache}\`, which loses them when an instance fails`
        : queue !== undefined
          ? `leave \`${queue}\` without being stored or sent to a third party`
          : 'never reach a database, table, bucket or log';
    const advice = hasStatedWrites ? '' : ' (if they are reads, state the client’s share of reads)';
    return {
      scopes: [name, cache],
      description: `${share} ${hasStatedWrites ? 'writes' : 'requests'} from \`${name}\` ${fate}${advice}`,
      // With a mix of classes, a percentage on an arrow may have been meant to select the writes.
      isCertain:
        cache !== undefined && !isGuess && hasStatedWrites && (workload.readShare === 0 || storedShare === 0),
    };
  });

/** A call with such a name is unlikely to store the same data as a cache beside it. */
const SIDE_DATA =
  /\b(?:analytics|click(?:s|stream)?|stats|tracking|audit|e?mail(?:s|er)?|sms|notif\w+|receipts?)\b/i;

/**
 * Follows a client's writes through the design.
 *
 * @param trustsThirdParties Whether a request that reaches a third party counts as stored. A message always does,
 *   because delivering it is the purpose of its queue.
 */
function followWrites(plan: CompiledDesign, client: number, trustsThirdParties: boolean): WriteOutcome {
  const { design } = plan;
  const known = new Map<string, WriteOutcome>();
  const follow = (index: number, countsThirdParty: boolean): WriteOutcome => {
    const { name, kind } = getElementOrThrow(design.components, index);
    const { stores, isThirdParty } = componentKinds[kind];
    // A log keeps its records after they have been read, whereas a queue deletes them.
    if (stores === 'data' || kind === 'kafka' || kind === 'stream') return { storedShare: 1 };
    if (isThirdParty && countsThirdParty) return { storedShare: 1 };
    const key = `${index} ${countsThirdParty}`;
    const earlier = known.get(key);
    if (earlier !== undefined) return earlier;
    // A component that is reached again through a cycle adds nothing.
    known.set(key, { storedShare: 0 });
    const isQueue = stores === 'messages';
    const outgoing = plan.calls.filter(({ callerIndex, isPush }) => callerIndex === index && !isPush);
    // A name such as `metrics` marks a side call, but not the only call that a component makes.
    const hasMainCall = outgoing.some(({ call }) => !isExpendable(call));
    const candidates = outgoing
      .filter(
        ({ call }) =>
          !isReadOnlyCall(call) && !call.runsBeforeRouting && !(hasMainCall && isExpendable(call)),
      )
      .map((planned) => {
        const outcome = follow(planned.calleeIndex, countsThirdParty || isQueue);
        return {
          ...planned,
          outcome: planned.hasCacheFallback ? { storedShare: outcome.storedShare } : outcome,
        };
      });
    const cachesWrite = candidates.some(({ outcome }) => outcome.cache && outcome.storedShare === 0);
    const sideBranches = candidates.filter(
      ({ call, outcome }) =>
        cachesWrite && outcome.storedShare > 0 && SIDE_DATA.test(`${call.label}, ${call.to}`),
    );
    const branches = candidates.filter((branch) => !sideBranches.includes(branch));
    // A write takes only one of a router's routes, and goes to only one of the consumers that compete for it.
    const alternatives = Map.groupBy(branches, ({ call, isRoute, indexInDesign }) =>
      isRoute
        ? 'routes'
        : isQueue
          ? getSubscriptionKey(design, getElementOrThrow(design.calls, indexInDesign))
          : call,
    );
    const storedShare = sumBy([...alternatives.values()], (group) => {
      const totalShare = sumBy(group, ({ call }) => call.share);
      const stored = sumBy(group, ({ call, outcome }) => call.share * outcome.storedShare);
      return stored > 0 && group.some(({ isRoute }) => isRoute) ? stored / totalShare : stored / group.length;
    });
    const unstored = branches.map(({ outcome }) => outcome).filter((outcome) => outcome.storedShare < 1);
    const outcome = {
      storedShare: Math.min(1, storedShare),
      cache: kind === 'cache' ? name : unstored.find(({ cache }) => cache)?.cache,
      queue: isQueue ? name : unstored.find(({ queue }) => queue)?.queue,
      isGuess: sideBranches.length > 0 || unstored.some(({ isGuess }) => isGuess),
    };
    known.set(key, outcome);
    return outcome;
  };
  return follow(client, trustsThirdParties);
}

/** Finds the optional calls that failed but that the run did not count as losses, because they may not matter. */
const findSkippedWrites = ({ design }: CompiledDesign, run: DesignRunMetrics): readonly UnstoredWrites[] =>
  design.calls.flatMap((call, i) => {
    const { failed, timedOut, rejected, retries } = getElementOrThrow(run.calls, i);
    if (failed + timedOut + rejected <= retries || !isOptionalWrite(design, call)) return [];
    const { writes, unclassified } = estimateUsualTraffic(design, call.from);
    if (writes + unclassified === 0) return [];
    return {
      scopes: [call.to, ...run.clients.map(({ name }) => name)],
      description: `optional calls from \`${call.from}\` to \`${call.to}\` failed and may have been writes (if not, label them \`read\` or \`best effort\`)`,
      isCertain: false,
    };
  });
