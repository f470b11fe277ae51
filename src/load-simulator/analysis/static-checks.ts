/** Finds problems in a design without running it. */

import { formatDuration, getElementOrThrow, isNonEmpty } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  getDesignComponent,
  getTargetRequestClass,
} from '../model/design.ts';
import { getClientSettings, getReadShare } from '../model/kinds/client.ts';
import { componentKinds } from '../model/kinds/index.ts';
import { listRequestCalls } from '../model/pushes.ts';
import { getStorageType } from '../model/storage.ts';
import { MAX_REQUESTS_PER_SECOND } from '../simulation/limits.ts';
import { describeCallCycle, findEndlessCallCycle } from '../simulation/plan.ts';
import { estimateUsualTraffic } from '../simulation/usual-traffic.ts';
import type { DesignStaticCheckIssue } from '../text/diagnostic.ts';
import { normalizeToLowercaseWords } from '../text/kind-names.ts';
import { findIneffectiveCallSettings, findWrittenIneffectiveSettings } from './ineffective-settings.ts';
import { checkMessaging } from './messaging.ts';

/** Beyond this many, warnings are left out before the problems that keep a design from running. */
const MAX_PROBLEMS = 100;

/** Returns the design's problems in line order. */
export function runStaticDesignChecks(design: Design): readonly DesignStaticCheckIssue[] {
  const all = RULES.flatMap((rule) => rule(design));
  const problems =
    all.length > MAX_PROBLEMS
      ? all.sort((a, b) => Number(b.isBlocking) - Number(a.isBlocking)).slice(0, MAX_PROBLEMS)
      : all;
  return problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
}

type Rule = (design: Design) => readonly DesignStaticCheckIssue[];

const createWarning = (line: number | undefined, message: string): DesignStaticCheckIssue => ({
  line,
  message,
  isBlocking: false,
});
const createBlocker = (line: number | undefined, message: string): DesignStaticCheckIssue => ({
  line,
  message,
  isBlocking: true,
});
const isClient = ({ settings }: DesignComponent) => settings.requestRate !== undefined;

const checkClients: Rule = ({ components }) => {
  const clientComponents = components.filter(isClient);
  if (!isNonEmpty(clientComponents))
    return [
      createBlocker(
        undefined,
        'The design has no client. Add one, such as `users: client, 100/s`, and connect it with an arrow.',
      ),
    ];
  const rate = sumBy(clientComponents, (c) => (c.settings.requestRate as { rate: number }).rate);
  if (rate <= MAX_REQUESTS_PER_SECOND) return [];
  return [
    createBlocker(
      clientComponents[0].line,
      `${rate.toLocaleString('en-US')} requests per second exceeds the simulator’s limit of ${MAX_REQUESTS_PER_SECOND.toLocaleString('en-US')}, because every request is simulated. Scale the traffic and the capacity down together, or check the unit: a daily total is written as \`100M requests per day\`.`,
    ),
  ];
};

const checkCallCycles: Rule = (design) => {
  const cycle = findEndlessCallCycle(design);
  if (cycle === undefined) return [];
  const line = design.calls.find((c) => c.from === cycle.at(-2) && c.to === cycle.at(-1))?.line;
  return [createBlocker(line, describeCallCycle(design, cycle))];
};

/** A client may only receive pushes, as long as another one sends requests. */
const checkIdleClients: Rule = ({ components, calls }) =>
  components
    .filter((c) => isClient(c) && !calls.some(({ from }) => from === c.name))
    .filter(
      (c) =>
        !calls.some(({ to }) => to === c.name) ||
        !components.some((other) => isClient(other) && calls.some(({ from }) => from === other.name)),
    )
    .map((c) =>
      createBlocker(
        c.line,
        `Client \`${c.name}\` does not call anything. Add an arrow, such as \`${c.name} -> api\`.`,
      ),
    );

/** A request without a class makes the calls of both classes, which an author who separates them does not mean. */
const checkRequestClasses: Rule = ({ components, calls, targets }) => {
  const usesClasses =
    calls.some(({ operation }) => operation !== undefined) ||
    targets.some((target) => getTargetRequestClass(components, target) !== undefined);
  return components
    .filter((c) => isClient(c) && calls.some(({ from }) => from === c.name))
    .filter(
      (c) =>
        (usesClasses || c.settings.prioritizedClass !== 0) &&
        getReadShare(getClientSettings(c)) === undefined,
    )
    .map((c) =>
      createBlocker(
        c.line,
        `The design treats reads and writes differently, so \`${c.name}\` needs a share of reads, such as \`90% reads\`.`,
      ),
    );
};

const checkUnusedComponents: Rule = ({ components, calls }) =>
  components
    .filter((c) => components.some(isClient) && !isClient(c) && !calls.some(({ to }) => to === c.name))
    .map((c) => createWarning(c.line, `Nothing calls \`${c.name}\`. Add an arrow to it or remove it.`));

const checkMissingConsumers: Rule = (design) =>
  design.components
    .filter(
      (c) =>
        componentKinds[c.kind].stores === 'messages' && !design.calls.some(({ from }) => from === c.name),
    )
    .map((c) =>
      createWarning(c.line, `\`${c.name}\` has no consumer. Add one, such as \`${c.name} -> worker\`.`),
    );

/** These words in a cache's name say that it holds state of its own and not a copy of a store's data. */
const OWN_STATE =
  /\b(?:lock|lease|hold|mutex|semaphore|reserv|counter|incr|decr|quota|rate ?limit|throttl|idempoten|dedup|session|setnx|invalidat)/;

/** A cache relieves a store only if a hit skips the call to the store. */
const checkIneffectiveCaches: Rule = (design) => {
  const reads = design.calls.filter((call) => !call.async && call.operation !== 'writes');
  return reads.flatMap(({ from, to: cache }) => {
    const isReadThrough = design.calls.some((call) => call.from === cache);
    const { kind, settings } = getDesignComponent(design, cache);
    // One that never misses is being used as an in-memory store.
    if (kind !== 'cache' || isReadThrough || settings.hitRate === 1) return [];
    if (OWN_STATE.test(normalizeToLowercaseWords(cache))) return [];
    const siblings = reads.filter((call) => call.from === from);
    const storeCall = siblings.find((call) => getStorageType(design, call.to) === 'data');
    if (!storeCall || siblings.some((call) => call.onMiss)) return [];
    // Every write must reach the store, so there is nothing to save if the caller gets no reads.
    const traffic = estimateUsualTraffic(design, from);
    if (traffic.writes > 0 && traffic.reads + traffic.unclassified === 0) return [];
    return createWarning(
      storeCall.line,
      `\`${from}\` calls \`${storeCall.to}\` even after a hit in \`${cache}\`. If \`${cache}\` caches that data, write \`${from} -> ${cache}\` and then \`${from} -> ${storeCall.to} on a miss\`.`,
    );
  });
};

/** Returns how long a call can take over all of its attempts, excluding backoff. */
const getTotalTimeoutMs = ({ timeout, retries }: DesignCall) =>
  timeout === undefined ? Number.POSITIVE_INFINITY : timeout * (1 + retries.maxRetries);

const checkNestedTimeouts: Rule = (design) =>
  listRequestCalls(design).flatMap((call, _, calls) => {
    if (call.async || call.timeout === undefined) return [];
    const caller = calls.find(
      (c) => c.to === call.from && !c.async && c.timeout !== undefined && c.timeout < getTotalTimeoutMs(call),
    );
    if (caller?.timeout === undefined) return [];
    const attemptsNote = call.retries.maxRetries > 0 ? ` over ${call.retries.maxRetries + 1} attempts` : '';
    return [
      createWarning(
        call.line,
        `\`${call.from}\` waits up to ${formatDuration(getTotalTimeoutMs(call))} for \`${call.to}\`${attemptsNote}, but its caller \`${caller.from}\` times out after ${formatDuration(caller.timeout)}. Any work after that is wasted.`,
      ),
    ];
  });

/**
 * Retries multiply across layers (Brooker, "Timeouts, retries, and backoff with jitter", Amazon Builders'
 * Library).
 */
const checkRetryAmplification: Rule = (design) => {
  const retrying = listRequestCalls(design).filter(
    (c) => c.retries.maxRetries > 0 && c.retries.budget === undefined,
  );
  const findWorstPath = (call: DesignCall, path: readonly DesignCall[]): readonly DesignCall[] => {
    const next = retrying.filter((c) => c.from === call.to && !path.includes(c) && !call.async);
    const longer = next.map((c) => findWorstPath(c, [...path, c]));
    return longer.reduce((best, one) => (countAttempts(one) > countAttempts(best) ? one : best), path);
  };
  const paths = retrying
    .filter((call) => !retrying.some((c) => c.to === call.from && !c.async))
    .map((call) => findWorstPath(call, [call]))
    .filter((path) => path.length > 1);
  return paths.map((path) => {
    const lastCall = getElementOrThrow(path, -1);
    return createWarning(
      lastCall.line,
      `Retries at several layers amplify the load. When \`${lastCall.to}\` fails, one request becomes ${path.map((c) => c.retries.maxRetries + 1).join(' × ')} = ${countAttempts(path)} calls to it. Retry at only one layer or add a retry budget.`,
    );
  });
};
const countAttempts = (path: readonly DesignCall[]) =>
  path.reduce((product, c) => product * (c.retries.maxRetries + 1), 1);

const checkMissingTimeouts: Rule = (design) =>
  design.calls
    .filter(
      (c) =>
        !c.async &&
        c.timeout === undefined &&
        componentKinds[getDesignComponent(design, c.to).kind].isThirdParty === true,
    )
    // A queue's consumer is limited by the visibility timeout.
    .map((c) =>
      createWarning(
        c.line,
        `\`${c.from}\` calls \`${c.to}\` without a timeout, so a slowdown could block all of its workers. Add one, such as \`timeout 2 s\`.`,
      ),
    );

const checkIneffectiveSettings: Rule = (design) =>
  findWrittenIneffectiveSettings(design).map(({ component, finding, cause, correctedLine }) => ({
    ...createWarning(component.line, `${finding} because ${cause}.`),
    suggestion: correctedLine,
  }));

const checkIneffectiveCallSettings: Rule = (design) =>
  findIneffectiveCallSettings(design).map(({ call, finding }) =>
    createWarning(call.line, `Add \`2 retries\` or the like, because ${finding}.`),
  );

const RULES: readonly Rule[] = [
  checkIneffectiveSettings,
  checkIneffectiveCallSettings,
  checkClients,
  checkIdleClients,
  checkCallCycles,
  checkUnusedComponents,
  checkMissingConsumers,
  checkIneffectiveCaches,
  checkMessaging,
  checkRequestClasses,
  checkNestedTimeouts,
  checkRetryAmplification,
  checkMissingTimeouts,
];
