/**
 * Draws a workload from a seed. It knows no shapes of scenario. Each seed turns features on or off and sets their rates,
 * which finds more than one fixed mix does (Groce et al., "Swarm Testing", 2012).
 */

import { SECONDS_PER_DAY } from '@quorum/util';
import { difference, intersection, isSubset, memoize, pick, uniq } from 'es-toolkit';
import {
  type Fields,
  getLastCheckTime,
  getPromiseDays,
  type Specification,
  START_TIME,
} from '../problem/specification.ts';
import type { Send } from '../problem/text/cast.ts';
import { listFields, type Operation, type ProblemModel } from '../problem/text/model.ts';
import { listGivers } from '../problem/text/replies.ts';
import { listTimings } from '../problem/text/timings.ts';
import { DEFAULT_HORIZON_SECONDS, TIMING } from '../problem/timing.ts';
import { createRandom, draw, drawMagnitude, drawSeed, type Random } from './random.ts';
import { type Domain, ValueSource } from './values.ts';

export interface Request extends Send {
  readonly kind: 'send';
  /** Each has its own stream of delays and faults, so that leaving one out changes little for the others. */
  readonly seed: number;
  /** It is sent once this one has succeeded, and otherwise not at all. */
  readonly after?: Request;
  /** It is a copy of this one, whose client has lost the reply. */
  readonly original?: Request;
  /** It sends back the result of this one, if that has one by then. */
  readonly giver?: Request;
}

/** In a `pause`, some of the work in progress stands still. To `settle` is to wait until all work has finished. */
export interface Wait {
  readonly kind: 'wait' | 'pause' | 'settle';
  readonly seconds: number;
  /** It ends early, the moment that work comes due for this many times, so that the next requests race with that work. */
  readonly maxWakes?: number;
  /** The promise ends too soon for work to settle, by this long. It then counts only if nothing is due in that time. */
  readonly missingSeconds?: number;
}

export interface Workload {
  /** Decides the order of steps and the faults. */
  readonly seed: number;
  readonly actions: readonly (Request | Wait)[];
  /** The most requests in flight at a time. */
  readonly clients: number;
  /** The chance that a step has a fault. */
  readonly faultRate: number;
  /** The faults that come up are counted from 0. Those with these numbers are left out, and at most `maxFaults` others strike. */
  readonly sparedFaults: readonly number[];
  readonly maxFaults: number;
  /** A loop is followed only briefly. That is cheap and gives a short trace, but can take long work for endless. */
  readonly hasEarlyOvertime?: boolean;
  /** A call that is refused for the subjects of one or two requests, as a card is declined. */
  readonly refusal?: { readonly call: string; readonly subjects: readonly [Fields, Fields] };
}

/** Short runs are cheap, and find most bugs. These count the requests, without the reads that follow a wait. */
const SIZES = [
  2, 3, 4, 6, 8, 3, 4, 5, 12, 2, 3, 4, 6, 8, 3, 4, 5, 16, 2, 3, 4, 6, 8, 3, 4, 5, 12, 24, 6, 4, 48,
] as const;

/** What a seed concentrates on, as the chances that it has each feature. Features that are all on at once hide each other. */
const PROFILES = [
  // Waves of clients that come at once.
  { clients: [3, 4, 6, 6], waves: 0.8, faults: 0.3, retries: 0, pauses: 0, waits: [0], sweeps: 0 },
  // One request after another, over a long time.
  { clients: [1], waves: 0, faults: 0.1, retries: 0.55, pauses: 0, waits: [0, 0, 1, 2], sweeps: 0.8 },
  // Anything.
  {
    clients: [1, 2, 3, 6],
    waves: 0,
    faults: 0.5,
    retries: 0.2,
    pauses: 0.4,
    waits: [0, 1, 2, 5],
    sweeps: 0.2,
  },
] as const;

/** Late retries and pauses each get less than half of the retry window, so that together they stay within it. */
const RETRY_SECONDS = TIMING.retryWindowSeconds / 2 - 30;

/** Returns for how long a request is retried. */
export const getRetrySeconds = ({ retrySeconds }: Operation): number =>
  retrySeconds === undefined ? RETRY_SECONDS : Math.max(retrySeconds / 2, retrySeconds - RETRY_SECONDS);

/** The waits that end in the same period on the clock, at its very end, and in the next. */
const PERIOD_SHARES = [0.3, 0.95, 1.2];

const MAX_SECONDS = 3650 * SECONDS_PER_DAY;

/** The most requests that are retried together, or that an operation gets at one time in the rules. */
const MAX_PROBES = 3;

/** After a wait, about this many keys of each read are looked at. */
const READS_PER_WAIT = 3;

/** The work of a schedule never finishes. Requests come in the first half of this time, so each is followed for all its runs. */
const getMaxSeconds = ({ schedule }: ProblemModel): number =>
  schedule ? 2 * schedule.followedRuns * schedule.periodSeconds : MAX_SECONDS;

/** Lists the times after a request at which something changes for the rules, the shortest first. */
function listDurations(model: ProblemModel): number[] {
  const { startField = '', periodSeconds = 0 } = model.schedule ?? {};
  const deadlines = listTimings(model).flatMap(({ seconds, isWindow, runIndex }) => {
    // A deadline is passed by more than a rule's margin. A window's end has that margin already.
    const passed = isWindow ? seconds - 0.1 : seconds + 1.1;
    if (runIndex === undefined) return passed;
    // The first run is up to a second later, because it is at a whole second.
    return model
      .listExamples(startField)
      .map((time) => Number(time) - START_TIME + 1 + runIndex * periodSeconds + passed);
  });
  const periods = model.list('field').flatMap((field) => field.periodSeconds ?? []);
  const shares = periods.flatMap((seconds) => PERIOD_SHARES.map((share) => share * seconds));
  return [...deadlines, ...uniq(shares)].sort((a, b) => a - b);
}

/** Returns the function that draws the workload of a seed. */
export function prepareWorkloads(domain: Domain, specification: Specification): (seed: number) => Workload {
  const { model } = domain;
  const days = Math.min(
    ...model.rules.map((rule) => getPromiseDays(specification, { ...rule, requirement: rule.name })),
  );
  const setting: Setting = {
    domain,
    promiseSeconds: Math.min(getMaxSeconds(model), getLastCheckTime(days) - START_TIME),
    durations: listDurations(model),
    reads: model.reads,
    listInherited: memoize((operation) =>
      difference(listFields(model.listJourney(operation).slice(0, -1)), model.listChangedFields(operation)),
    ),
  };
  return (seed) => new WorkloadBuilder(setting, seed).build();
}

interface Setting {
  readonly domain: Domain;
  /** After this long, data may rightly have expired. */
  readonly promiseSeconds: number;
  /** The waits that end on either side of a time in the rules, the shortest first. */
  readonly durations: readonly number[];
  readonly reads: readonly Operation[];
  /** Lists the fields that a request takes from its predecessor. */
  listInherited(operation: Operation): string[];
}

class WorkloadBuilder {
  readonly #setting: Setting;
  readonly #seed: number;
  readonly #random: Random;
  readonly #values: ValueSource;
  readonly #actions: (Request | Wait)[] = [];
  /** The requests other than reads and retries. */
  readonly #writes: Request[] = [];
  readonly #times = new Map<Request | undefined, number>();
  #mix: Operation[] = [];
  #seconds = 0;
  #periodStartSeconds = 0;

  constructor(setting: Setting, seed: number) {
    this.#setting = setting;
    this.#seed = seed;
    this.#random = createRandom(seed);
    this.#values = new ValueSource(setting.domain, this.#random);
  }

  #add(request: Omit<Request, 'kind' | 'seed'>): Request {
    const { operation, values, after, original } = request;
    const giver = original ? original.giver : (after?.giver ?? this.#drawGiver(request));
    const added = {
      kind: 'send',
      seed: drawSeed(this.#random),
      operation,
      values,
      after,
      original,
      giver,
    } as const;
    this.#actions.push(added);
    this.#times.set(added, this.#seconds);
    return added;
  }

  /** Some clients start afresh, and some go on from an old reply, as a second device does. */
  #drawGiver(send: Send): Request | undefined {
    const { model } = this.#setting.domain;
    if (!model.findGiver(send.operation)) return undefined;
    const givers = listGivers(
      model,
      send,
      this.#actions.filter((action) => action.kind === 'send'),
    );
    return draw(this.#random, [undefined, draw(this.#random, givers), givers.at(-1), givers.at(-1)]);
  }

  /** Lists the writes that a request can follow, or else those that have some of its fields. */
  #listOrigins({ predecessor, fields }: Operation): Request[] {
    const { model } = this.#setting.domain;
    const related = this.#writes.filter(({ operation: { name } }) =>
      predecessor ? name === predecessor : fields.some((field) => model.listColumns(name).includes(field)),
    );
    return related.length > 0 || predecessor ? related : this.#writes;
  }

  #addRead(operation: Operation, origin: Request): void {
    const { model } = this.#setting.domain;
    const { predecessor, fields } = operation;
    // A write can concern others than its sender, such as the recipient of a transfer.
    const own = predecessor ? [] : fields.filter((field) => model.listExamples(field).length > 0);
    const isOther = own.length > 0 && this.#random() < 0.4;
    const values = isOther
      ? this.#values.draw(operation, pick(origin.values, difference(fields, own)))
      : origin.values;
    if (values) this.#add({ operation, values, after: predecessor ? origin : undefined });
  }

  #addRequest(operation: Operation, preferred?: Request): void {
    const random = this.#random;
    const { domain, reads, listInherited } = this.#setting;
    const origins = this.#listOrigins(operation);
    const origin =
      origins.find((one) => one === preferred) ?? (random() < 0.5 ? origins.at(-1) : draw(random, origins));
    const predecessor = domain.model.operations.get(operation.predecessor ?? '');
    if (!origin && predecessor) this.#addRequest(predecessor);
    else if (reads.includes(operation)) origin && this.#addRead(operation, origin);
    else {
      // A request that is about the same thing as one of another kind needn't come after it.
      const isRelated = origin && origin.operation !== operation && random() < 0.5;
      const shared = isRelated ? intersection(origin.operation.fields, operation.fields) : [];
      const kept = predecessor ? listInherited(operation) : shared.filter(() => random() < 0.7);
      const values = this.#values.draw(operation, pick(origin?.values ?? {}, kept));
      if (values) this.#writes.push(this.#add({ operation, values, after: predecessor && origin }));
    }
  }

  #addReads(): void {
    for (const read of this.#setting.reads) {
      const origins = new Map(
        this.#listOrigins(read).map((one) => [`${read.fields.map((name) => one.values[name])}`, one]),
      );
      for (const origin of origins.values())
        if (this.#random() * origins.size < READS_PER_WAIT) this.#addRead(read, origin);
    }
  }

  #addWait(wait: Wait): void {
    this.#actions.push(wait);
    this.#seconds += wait.seconds;
    if (this.#seconds - this.#periodStartSeconds > RETRY_SECONDS) {
      this.#periodStartSeconds = this.#seconds;
      this.#values.endPeriods();
    }
    if (wait.kind === 'settle' || this.#random() < 0.7) this.#addReads();
  }

  /** Half of the promise is kept for the work at the end. */
  get #leftSeconds(): number {
    const { promiseSeconds } = this.#setting;
    return promiseSeconds - Math.min(DEFAULT_HORIZON_SECONDS, promiseSeconds / 2) - this.#seconds;
  }

  /** Returns a time in the rules, or a part of one. */
  #drawDuration(): number {
    return (draw(this.#random, this.#setting.durations) ?? 2) * draw(this.#random, [1, 1, 0.5, 0.7]);
  }

  #addRandomWait(maxSeconds: number): void {
    const random = this.#random;
    const limit = Math.min(maxSeconds, this.#leftSeconds);
    if (limit < 1) return;
    const style = random();
    if (style < 0.15 && DEFAULT_HORIZON_SECONDS < limit)
      this.#addWait({ kind: 'settle', seconds: DEFAULT_HORIZON_SECONDS });
    else if (style < 0.3)
      this.#addWait({ kind: 'wait', seconds: Math.min(limit, 3600), maxWakes: draw(random, [1, 1, 2]) });
    else {
      const seconds = style < 0.55 ? Math.floor(drawMagnitude(random, limit)) : this.#drawDuration();
      this.#addWait({ kind: 'wait', seconds: Math.min(limit, seconds) });
    }
  }

  #drawMix(): void {
    const operations = this.#setting.domain.model.list('operation');
    this.#mix = operations.flatMap((one) => Array<Operation>(draw(this.#random, [0, 1, 1, 4])).fill(one));
  }

  /** Adds one request of the mix, which changes if it has none that can be sent. */
  #addFromMix(): void {
    const { length } = this.#actions;
    for (let attempt = 0; attempt < 6 && this.#actions.length === length; attempt++) {
      if (attempt > 1) this.#drawMix();
      const operation = draw(this.#random, this.#mix);
      if (operation) this.#addRequest(operation);
    }
  }

  /** The oldest request has had the most chances to be overtaken or forgotten. */
  #drawOldWrite(writes: readonly Request[]): Request | undefined {
    return this.#random() < 0.5 ? writes[0] : draw(this.#random, writes);
  }

  #getAge(request: Request | undefined): number {
    return this.#seconds - (this.#times.get(request) ?? 0);
  }

  /** Retries one request, or several, as after an outage of the network. */
  #addRetries(): void {
    const random = this.#random;
    const getLeft = (one: Request) => getRetrySeconds(one.operation) - 10 - this.#getAge(one);
    const possible = this.#writes.filter((one) => one.operation.identifier && getLeft(one) >= 0);
    const oldest = this.#drawOldWrite(possible);
    if (!oldest) return;
    const wanted = draw(random, [0, Infinity, Infinity, this.#drawDuration()]);
    const seconds = Math.min(wanted, getLeft(oldest), this.#leftSeconds);
    if (seconds > 0) this.#addWait({ kind: 'wait', seconds });
    const others = random() < 0.4 ? possible.slice(-MAX_PROBES) : [];
    for (const original of new Set([oldest, ...others])) this.#add({ ...original, original });
  }

  /** Follows one write through the times in the rules. At some of them, each operation is sent for one request or another. */
  #addSweep(): void {
    const random = this.#random;
    const { domain, durations, reads } = this.#setting;
    const retry = this.#actions.filter((action) => action.kind === 'send').find(({ original }) => original);
    const anchor = retry?.original ?? this.#drawOldWrite(this.#writes);
    const earlier = [...this.#writes];
    for (const duration of durations) {
      const seconds = duration - this.#getAge(anchor);
      if (seconds <= 0 || seconds > this.#leftSeconds || random() * durations.length > 1.5) continue;
      this.#addWait({ kind: 'wait', seconds });
      for (const operation of difference(domain.model.list('operation'), reads)) {
        const count = draw(random, [0, 1, 2, MAX_PROBES]);
        for (let probe = 0; probe < count; probe++)
          this.#addRequest(operation, probe === 0 ? anchor : draw(random, earlier));
      }
    }
  }

  /** The clients of a wave all do the same thing, or one of two, to something that is new. */
  #addWave(clients: number): void {
    const { domain, reads } = this.#setting;
    const writes = difference(domain.model.list('operation'), reads);
    // An operation that is sent once for each key, such as one that closes an auction, can't contend with itself.
    const repeatable = writes.filter(
      ({ identifier }) => !identifier || !isSubset(domain.contendedFields, identifier),
    );
    const first = draw(this.#random, repeatable.length > 0 ? repeatable : writes);
    const second = this.#random() < 0.5 ? first : draw(this.#random, domain.model.list('operation'));
    if (!first || !second) return;
    if (this.#random() < 0.8) this.#values.renewPools(domain.contendedFields, 1);
    for (const operation of new Set(
      [first, second].flatMap((one) => domain.model.listJourney(one).slice(0, -1)),
    ))
      this.#addRequest(operation, this.#writes.at(-1));
    const origin = this.#writes.at(-1);
    for (let count = 0; count < clients; count++)
      this.#addRequest(draw(this.#random, [first, second]), origin);
    this.#addWait({ kind: 'wait', seconds: Math.min(this.#leftSeconds, this.#drawDuration(), 120) });
  }

  build(): Workload {
    const random = this.#random;
    const { domain, promiseSeconds } = this.#setting;
    const { model } = domain;
    const size = SIZES[this.#seed % SIZES.length] ?? 0;
    const profile = PROFILES[this.#seed % PROFILES.length] ?? PROFILES[0];
    const strengths = model.rules.map(({ holds }) => holds);
    const canFail = strengths.includes('always');
    const hasRetries = canFail && random() < profile.retries;
    const maxFaults = canFail && random() < profile.faults ? draw(random, [1, 1, 2, 4, 8]) : 0;
    const canPause = strengths.some((holds) => holds !== 'normally') && random() < profile.pauses;
    let pauseSeconds = canPause ? RETRY_SECONDS * (hasRetries ? 1 : 2) : 0;
    const waitRate = Math.min(0.6, draw(random, profile.waits) / size);
    // The first retry comes after this many requests, and until then little time passes.
    const retryCount = hasRetries ? Math.ceil(size * Math.min(1, 1.5 * random())) : 0;

    const clients = draw(random, profile.clients);
    const hasWaves = random() < profile.waves;
    for (let count = 0; hasWaves && count < Math.min(size, 12); count += clients) this.#addWave(clients);
    this.#drawMix();
    for (let count = 1; count <= (hasWaves ? 1 : size); count++) {
      this.#addFromMix();
      if (hasRetries && (count === retryCount || random() < 0.05)) this.#addRetries();
      if (pauseSeconds > 0 && random() * size < 1.5) {
        const seconds = Math.min(pauseSeconds, draw(random, [pauseSeconds, 70, this.#drawDuration()]));
        pauseSeconds -= seconds;
        this.#addWait({ kind: 'pause', seconds });
      } else if (random() < waitRate) this.#addRandomWait(count < retryCount ? RETRY_SECONDS / 3 : Infinity);
      if (random() * size < 1) this.#drawMix();
      if (random() * size < 0.2) this.#values.renewPools(model.fieldNames.filter(() => random() < 0.5));
    }
    if (random() < 0.3) this.#addReads();
    if (random() < profile.sweeps) this.#addSweep();
    if (random() < 0.2) this.#addRandomWait(Infinity);
    const seconds = Math.min(DEFAULT_HORIZON_SECONDS, promiseSeconds - this.#seconds);
    const missingSeconds = Math.min(DEFAULT_HORIZON_SECONDS, promiseSeconds) - seconds;
    this.#addWait({ kind: 'settle', seconds, missingSeconds });

    const call =
      random() < 0.4 &&
      draw(
        random,
        model.list('call').filter(({ canBeRefused }) => canBeRefused),
      );
    const drawSubject = () => draw(random, this.#writes)?.values ?? {};
    return {
      seed: this.#seed,
      actions: this.#actions,
      clients,
      faultRate: Math.min(0.3, (draw(random, [0.3, 1]) * maxFaults) / size),
      sparedFaults: [],
      maxFaults,
      refusal: call ? { call: call.name, subjects: [drawSubject(), drawSubject()] } : undefined,
    };
  }
}
