import type { LiveSimulationState, TraceEvent, TraceEventOfKind } from '@quorum/sim';
import { US_PER_MS } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs, getOrThrow } from '@quorum/util';
import type {
  ExerciseRuleMonitor,
  ExerciseRuleName,
  ViolationReporter,
} from '../../../src/grader/patterns/audit.ts';
import { formatSubmissionValue } from '../../../src/grader/scenario-helpers.ts';
import type { SubmissionStates } from '../../../src/grader/submission-adapter.ts';
import { INITIAL_PRICES, matchEvent } from './services.ts';

/** Every earlier request has been answered or has timed out by this time. */
export const QUIET_PERIOD_START_MS = 7500;

export const CACHE_ASIDE_RULES = {
  'cache-aside': {
    'writes reach the database': 'A put is acknowledged only after the database has stored its value.',
    'no stale reads': 'A get never returns a value that an acknowledged put had replaced.',
    'every request gets a response': 'Every request gets a response within 5 s, unless its server crashes.',
    'repeated reads hit the cache': 'In the quiet period, each key is read from the database at most once.',
  },
  'stale-sets': {},
  herd: { 'one database read per lease': 'Only the holder of a lease reads its key from the database.' },
  failures: {},
} as const;
type Reporter = ViolationReporter<ExerciseRuleName<typeof CACHE_ASIDE_RULES>>;

class KeyHistory {
  /** The values that the database has stored, in order. An index into this list is a version. */
  readonly values: unknown[];
  /** The newest version that a put has been acknowledged for. */
  acknowledged = { version: 0, atUs: 0 };
  /** Describes the latest change to the cache's copy. */
  lastCacheChange = 'The key was never cached';
  hasPut = false;
  leaseCount = 0;
  readCount = 0;
  quietReadCount = 0;

  constructor(initialValue: unknown) {
    this.values = [initialValue];
  }
}

/** A request, with what was true when it began. */
type OpenRequest = TraceEventOfKind<'invoke'> &
  Pick<KeyHistory, 'acknowledged'> & { readonly version: number };

export class CacheAsideRuleMonitor implements ExerciseRuleMonitor {
  readonly #report: Reporter;
  readonly #keys = new Map([...INITIAL_PRICES].map(([key, price]) => [key, new KeyHistory(price)]));
  readonly #requests = new Map<number, OpenRequest>();
  #lastCrashOrRestartAtUs = -1;

  constructor(report: Reporter) {
    this.#report = report;
  }

  onEvent(event: TraceEvent, world: LiveSimulationState<SubmissionStates>): void {
    if (event.kind === 'fault' && event.fault !== 'message-policy') this.#lastCrashOrRestartAtUs = event.at;
    else if (event.kind === 'invoke') {
      const history = getOrThrow(this.#keys, event.key);
      history.hasPut ||= event.f === 'put';
      const { acknowledged, values } = history;
      this.#requests.set(event.op, { ...event, acknowledged, version: values.length - 1 });
    } else if (event.kind === 'return') {
      const request = getOrThrow(this.#requests, event.op);
      if (event.outcome !== 'ok') this.#checkTimeout(request, world);
      else if (request.f === 'put') this.#checkPut(request, event.at);
      else this.#checkGet(request, event.value);
    } else this.#observeServices(event);
  }

  #checkTimeout({ op, f, key, at, process }: OpenRequest, world: LiveSimulationState<SubmissionStates>) {
    const isHeldByLiveServer = world
      .listStates('server')
      .some(({ state }) => [...state.pendingRequests.values()].some(({ client }) => client === process));
    const mayHaveCrashed =
      this.#lastCrashOrRestartAtUs >= at || world.actors.some(({ id }) => !world.isUp(id));
    if (isHeldByLiveServer || !mayHaveCrashed)
      this.#report(
        'every request gets a response',
        `${process} timed out after 5 s: its ${f} of ${key} at ${formatUsAsMs(at)} got no response`,
        op,
      );
  }

  #checkPut({ op, key, value, version: versionAtStart }: OpenRequest, atUs: number) {
    const history = getOrThrow(this.#keys, key);
    // Values repeat, so the earliest version that could be this put's is assumed. That allows the most reads.
    const version = history.values.indexOf(value, versionAtStart);
    if (version < 0)
      this.#report(
        'writes reach the database',
        `A put was acknowledged before it was stored: the database had ${key} = ${history.values.at(-1)} instead of ${value}`,
        op,
      );
    if (version > history.acknowledged.version) history.acknowledged = { version, atUs };
  }

  #checkGet({ op, key, at, acknowledged: { version, atUs } }: OpenRequest, value: unknown) {
    const { values, lastCacheChange } = getOrThrow(this.#keys, key);
    if (values.includes(value, version)) return;
    const result = `${key} = ${formatSubmissionValue(value)}`;
    this.#report(
      'no stale reads',
      values.includes(value)
        ? `A get returned the stale price ${result}: the put that replaced it with ${values[version]} was acknowledged at ${formatUsAsMs(atUs)}, and the get began at ${formatUsAsMs(at)}. ${lastCacheChange}`
        : `A get returned a price that the database never had: it returned ${result}, but the database has ${values.at(-1)}`,
      op,
    );
  }

  #observeServices(event: TraceEvent) {
    const call = matchEvent(event, 'read', 'write', 'grant', 'set', 'delete');
    const history = call && this.#keys.get(call.key);
    if (!call || !history) return;
    const { key, by } = call;
    if (call.eventType === 'write') history.values.push(call.value);
    if (call.eventType === 'grant') history.leaseCount++;
    if (call.eventType === 'set')
      history.lastCacheChange = `${by} last set the key at ${formatUsAsMs(event.at)}, ${call.hasLease ? 'with' : 'without'} a lease`;
    if (call.eventType === 'delete') {
      history.lastCacheChange = `${by} last deleted the key at ${formatUsAsMs(event.at)}`;
      if (!history.hasPut && call.leaseHolder && call.leaseHolder !== by)
        this.#report(
          'one database read per lease',
          `A reader took over a lease: ${by} deleted ${key} while ${call.leaseHolder} was loading it, although no one had written it`,
        );
    }
    if (call.eventType !== 'read') return;
    if (++history.readCount > history.leaseCount)
      this.#report(
        'one database read per lease',
        `${by} read ${key} from the database without a lease: that makes ${formatCountWithNoun(history.readCount, 'read')} for ${formatCountWithNoun(history.leaseCount, 'lease')}`,
      );
    if (event.at >= QUIET_PERIOD_START_MS * US_PER_MS && ++history.quietReadCount > 1)
      this.#report(
        'repeated reads hit the cache',
        `A repeated read reached the database: ${by} read ${key} = ${history.values.at(-1)}, which had not changed since the last read. ${history.lastCacheChange}`,
      );
  }
}
