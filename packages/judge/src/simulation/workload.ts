/**
 * Draws a workload from a seed. It knows no shapes of scenario. Each seed turns features on or off and sets their rates,
 * which finds more than one fixed mix does (Groce et al., "Swarm Testing", 2012).
 */
import { difference, intersection, memoize, pick } from 'es-toolkit';
import {
  type Fields,
  getLastCheckTime,
  getPromiseDays,
  type Specification,
  START_TIME,
} from '../problem/specification.ts';
import type { Send } from '../problem/text/cast.ts';
import { listFields, type Operation } from '../problem/text/model.ts';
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
}

export interface Workload {
  /** Decides the order of steps and the faults. */
  readonly seed: number;
  readonly actions: readonly (Request | Wait)[];
  /** The most requests in flight at a time. */
  readonly clients: number;
  /** The chance that a step has a fault. */
  readonly faultRate: number;
  /** Of the faults that come up, this many are left out, and at most `maxFaults` of the next ones strike. */
  readonly skippedFaults: number;
  readonly maxFaults: number;
  /** A call that is refused for the subjects of one or two requests, as a card is declined. */
  readonly refusal?: { readonly call: string; readonly subjects: readonly [Fields, Fields] };
}

/** Short runs are cheap, and find most bugs. These count the requests, without the reads that follow a wait. */
const SIZES = [2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 6, 6, 6, 6, 8, 8, 14, 14, 25, 25, 60] as const;

/** Late retries and pauses each get less than half of the retry window, so that together they stay within it. */
export const RETRY_SECONDS = TIMING.retryWindowSeconds / 2 - 30;

const MAX_SECONDS = 3650 * 86_400;

/** After a wait, about this many keys of each read are looked at. */
const READS_PER_WAIT = 5;

/** Returns the function that draws the workload of a seed. */
export function prepareWorkloads(domain: Domain, specification: Specification): (seed: number) => Workload {
  const { model } = domain;
  const days = Math.min(
    ...model.rules.map((rule) => getPromiseDays(specification, { ...rule, requirement: rule.name })),
  );
  const timings = listTimings(model).map(({ seconds }) => seconds);
  const setting: Setting = {
    domain,
    promiseSeconds: Math.min(MAX_SECONDS, getLastCheckTime(days) - START_TIME),
    durations: [
      2,
      ...timings.flatMap((seconds) => [seconds + 1.5, seconds + 1.5, seconds - 0.1, seconds * 0.6]),
    ],
    reads: model.reads,
    periods: model.fieldNames.filter((field) => model.fields.get(field)?.isPeriod),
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
  /** The waits that end on either side of a time in the rules. */
  readonly durations: readonly [number, ...number[]];
  readonly reads: readonly Operation[];
  readonly periods: readonly string[];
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

  #addRequest(operation: Operation): void {
    const random = this.#random;
    const { domain, reads, listInherited, periods } = this.#setting;
    const origins = this.#listOrigins(operation);
    const origin = random() < 0.5 ? origins.at(-1) : draw(random, origins);
    const predecessor = domain.model.operations.get(operation.predecessor ?? '');
    if (!origin && predecessor) this.#addRequest(predecessor);
    else if (reads.includes(operation)) origin && this.#addRead(operation, origin);
    else {
      // A request that is about the same thing as one of another kind needn't come after it.
      const isRelated = origin && origin.operation !== operation && random() < 0.5;
      const shared = isRelated
        ? difference(intersection(origin.operation.fields, operation.fields), periods)
        : [];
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
      this.#values.renewPools(this.#setting.periods);
    }
    if (wait.kind === 'settle' || this.#random() < 0.6) this.#addReads();
  }

  /** Half of the promise is kept for the work at the end. */
  #addRandomWait(): void {
    const random = this.#random;
    const { promiseSeconds, durations } = this.#setting;
    const leftSeconds =
      promiseSeconds - Math.min(DEFAULT_HORIZON_SECONDS, promiseSeconds / 2) - this.#seconds;
    const seconds =
      random() < 0.65 ? draw(random, durations) : Math.ceil(drawMagnitude(random, Math.max(1, leftSeconds)));
    const style = random();
    if (style < 0.15 && DEFAULT_HORIZON_SECONDS < leftSeconds)
      this.#addWait({ kind: 'settle', seconds: DEFAULT_HORIZON_SECONDS });
    else if (style < 0.3 && leftSeconds > 0)
      this.#addWait({
        kind: 'wait',
        seconds: Math.min(leftSeconds, Math.max(seconds, 3600)),
        maxWakes: draw(random, [1, 1, 2]),
      });
    else if (seconds < leftSeconds) this.#addWait({ kind: 'wait', seconds });
  }

  build(): Workload {
    const random = this.#random;
    const { domain, durations, promiseSeconds } = this.#setting;
    const { model } = domain;
    const size = SIZES[this.#seed % SIZES.length] ?? 0;
    const strengths = model.rules.map(({ holds }) => holds);
    // Only the rules that hold `always` apply after a fault or a retry, so many runs have neither.
    const isDisturbed = strengths.includes('always') && random() < 0.55;
    const retryRate = isDisturbed ? draw(random, [0, 0, 1, 2]) * Math.max(0.06, 0.6 / size) : 0;
    const maxFaults = isDisturbed ? draw(random, retryRate > 0 ? [0, 0, 0, 1] : [1, 1, 2, 4, 8]) : 0;
    const canPause = strengths.some((holds) => holds !== 'normally') && random() < (isDisturbed ? 0.3 : 0.15);
    let pauseSeconds = canPause ? RETRY_SECONDS * (retryRate > 0 ? 1 : 2) : 0;
    const waitRate = Math.min(0.6, draw(random, [0, 0, 1, 2, 5]) / size);
    const operations = model.list('operation');
    const drawMix = () => operations.flatMap((one) => Array<Operation>(draw(random, [0, 1, 1, 4])).fill(one));

    let mix = drawMix();
    for (let count = 0, attempts = 0; count < size && attempts < 4 * size; attempts++) {
      if (mix.length === 0 || attempts > 2 * count + 2 || random() * size < 1) mix = drawMix();
      const { length } = this.#actions;
      const original = random() < retryRate ? draw(random, this.#writes) : undefined;
      const operation = draw(random, mix);
      if (original?.operation.identifier) this.#add({ ...original, original });
      else if (operation) this.#addRequest(operation);
      if (this.#actions.length === length) continue;
      count++;
      if (pauseSeconds > 0 && random() * size < 1.5) {
        const seconds = Math.min(pauseSeconds, draw(random, [pauseSeconds, 70, draw(random, durations)]));
        pauseSeconds -= seconds;
        this.#addWait({ kind: 'pause', seconds });
      } else if (random() < waitRate) this.#addRandomWait();
      if (random() * size < 0.3) this.#values.renewPools(model.fieldNames.filter(() => random() < 0.5));
    }
    if (random() < 0.4) this.#addRandomWait();
    this.#addWait({
      kind: 'settle',
      seconds: Math.min(DEFAULT_HORIZON_SECONDS, promiseSeconds - this.#seconds),
    });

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
      clients: draw(random, [1, 1, 2, 3, 4, 6, 6]),
      faultRate: Math.min(0.3, (draw(random, [0.3, 1]) * maxFaults) / size),
      skippedFaults: 0,
      maxFaults,
      refusal: call ? { call: call.name, subjects: [drawSubject(), drawSubject()] } : undefined,
    };
  }
}
