/** Finds the states that a design's rows can reach, by sending requests one at a time and waiting for its own deadlines. */
import { getElementOrThrow } from '@quorum/util';
import { difference, uniqBy } from 'es-toolkit';
import { Machine } from '../../interpreter/machine.ts';
import type { Move, State } from '../../interpreter/move.ts';
import type { Program } from '../../interpreter/program.ts';
import { EndlessWorkError, finishScript, getLastState, runUntil } from '../../interpreter/sequential.ts';
import type { SearchBudget } from '../../problem/budget.ts';
import { type Client, START_TIME } from '../../problem/specification.ts';
import type { ProblemModel } from '../../problem/text/model.ts';
import { addScheduledTimes } from '../../problem/text/times.ts';
import { TIMING } from '../../problem/timing.ts';
import { endsOnlyAs } from './interference.ts';
import { canFollow, createSituation, isPredecessor, type Setting, type StoryRequest } from './requests.ts';
import { type Effect, getEffect, getStateShape } from './shapes.ts';

/** A wait ends this long after its deadline. It is a power of two, so that the times that follow are exact. */
export const OVERSHOOT_SECONDS = 1 / 32;

/** A request at the last moment comes this long before a deadline, where it shows whether it renews what is about to expire. */
export const LAST_MOMENT_SECONDS = 1 / 8;

/** A story waits at most this often, and each time for one of this many next deadlines. */
const MAX_WAITS = 2;
const MAX_DEADLINES = 4;

/** How long a request may take to get its reply. */
const PATIENCE_SECONDS = 60;

/** When nothing fails, a request and its background work take up to about this long. */
const SLOW_WORK_SECONDS = 10;

/** A retry comes at least this long before its window ends. */
const RETRY_MARGIN_SECONDS = 30;

interface SentRequest {
  readonly request: StoryRequest;
  readonly seconds: number;
  readonly status: string;
  readonly isLastMoment?: boolean;
}

export interface Story {
  readonly sent: readonly SentRequest[];
  /** All work has finished in this state, apart from what waits for a later time. */
  readonly state: State;
  readonly seconds: number;
  readonly waitCount: number;
  /** It ends with a wait until just before a deadline. */
  readonly isLastMoment?: boolean;
  /** The next request comes halfway to a timer, or before one that a refused or repeated request has set. */
  readonly isStaggered?: boolean;
  /** If it ends with a wait: the state before the work that came due at its end, and that work. */
  readonly dueWork?: { readonly state: State; readonly moves: readonly Move[] };
}

/** A request that can come next in a story, with what it does there by itself. */
export interface Step extends Effect {
  readonly request: StoryRequest;
  readonly next: Story;
}

const hasStatement = (moves: readonly Move[]): boolean =>
  moves.some(({ events }) => events.some(({ kind }) => kind === 'statement'));

/** Whether a story ends with a wait after which a timer or a delayed message ran a statement. */
export const hasDueWork = ({ dueWork }: Story): boolean => hasStatement(dueWork?.moves ?? []);

/** Whether a request was accepted for the first time, as opposed to refused or repeated. */
const hasSucceeded = ({ request, next }: Step): boolean =>
  !request.isRepeat && next.sent.at(-1)?.status === 'ok';

/** The search reports work that never ends, so a story that has any is left out. */
function unlessEndless<Result>(run: () => Result | undefined): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof EndlessWorkError) return undefined;
    throw error;
  }
}

export class StoryExplorer {
  readonly #setting: Setting;
  readonly #model: ProblemModel;
  readonly #machine: Machine;
  readonly #maxSeconds: number;
  /** The story whose next requests are being tried. */
  #current: Pick<Story, 'sent' | 'seconds'> = { sent: [], seconds: 0 };

  /** @param maxSeconds No story lasts longer. */
  constructor(program: Program, setting: Setting, maxSeconds: number, budget: SearchBudget) {
    this.#setting = setting;
    this.#model = setting.cast.model;
    const situation = createSituation(setting, (request) => {
      const { sent, seconds } = this.#current;
      const earlier = sent.map((one) => ({ ...one.request, seconds: one.seconds }));
      return addScheduledTimes(this.#model, { ...request, seconds }, earlier);
    });
    this.#machine = new Machine(program, situation, budget, false);
    this.#maxSeconds = maxSeconds;
  }

  #getSeconds({ world }: State): number {
    return this.#machine.layout.getTime(world) - START_TIME;
  }

  #canSend({ sent, seconds }: Story, request: StoryRequest): boolean {
    const { operation, client, isRepeat } = request;
    if (sent.some((one) => one.request === request) || (sent.length === 0 && client !== 'A')) return false;
    const succeeded = sent.filter(({ status }) => status === 'ok');
    if (isRepeat) {
      const window = (operation.retrySeconds ?? TIMING.retryWindowSeconds) - RETRY_MARGIN_SECONDS;
      return succeeded.some(
        (one) =>
          one.request.identity === request.identity &&
          one.request.client === client &&
          seconds - one.seconds < window,
      );
    }
    return (
      (!operation.predecessor || succeeded.some((one) => isPredecessor(this.#model, one.request, request))) &&
      canFollow(
        request,
        sent.map((one) => one.request),
      )
    );
  }

  #getDueEffect({ dueWork }: Story, viewer: Client): Effect | undefined {
    return dueWork && getEffect(this.#machine, dueWork.state, dueWork.moves, viewer);
  }

  #start(state: State, requests: readonly StoryRequest[]): State {
    const scripts = this.#machine.environment.listScripts('clients');
    return this.#machine.startScripts(
      state,
      requests.map((request) => getElementOrThrow(scripts, this.#setting.requests.indexOf(request))),
    );
  }

  /** Runs one request and its background work. */
  #run(state: State, request: StoryRequest): Move[] {
    const now = START_TIME + this.#getSeconds(state);
    return finishScript(this.#machine, this.#start(state, [request]), now, now + PATIENCE_SECONDS);
  }

  /** Whether two requests that are sent at once end as if one had come first. Work that is due would be a third party to the race. */
  isSerializable(story: Story, a: Step, b: Step): boolean {
    if (this.#getDueEffect(story, 'A')?.hasWritten) return false;
    this.#current = story;
    const follow = ({ next: { state } }: Step, { request }: Step) =>
      getLastState(state, this.#run(state, request));
    const start = this.#start(story.state, [a.request, b.request]);
    return unlessEndless(() => endsOnlyAs(this.#machine, start, [follow(a, b), follow(b, a)])) ?? false;
  }

  #send(story: Story, request: StoryRequest): Step | undefined {
    const machine = this.#machine;
    const moves = this.#run(story.state, request);
    const state = getLastState(story.state, moves);
    const status = machine.getHistory(state.world).observations.replies[request.key]?.status;
    if (!status) return undefined;
    const effect = getEffect(machine, story.state, moves, request.client);
    const due = this.#getDueEffect(story, request.client);
    const sent = [
      ...story.sent,
      { request, seconds: story.seconds, status, isLastMoment: story.isLastMoment },
    ];
    return {
      ...effect,
      shape: `${request.as} ${status} ${effect.shape} ${due?.targets.length ? due.shape : ''}`,
      request,
      next: { sent, state, seconds: this.#getSeconds(state), waitCount: story.waitCount },
    };
  }

  /** Whether a request that is refused now would succeed a few seconds later. */
  isAboutToSucceed(story: Story, step: Step): boolean {
    const later = !hasSucceeded(step) && this.#advance(story, story.seconds + SLOW_WORK_SECONDS);
    if (!later) return false;
    this.#current = later;
    const retried = unlessEndless(() => this.#send(later, step.request));
    return retried !== undefined && hasSucceeded(retried);
  }

  #listSteps(story: Story): Step[] {
    this.#current = story;
    return this.#setting.requests.flatMap(
      (request) => (this.#canSend(story, request) && unlessEndless(() => this.#send(story, request))) || [],
    );
  }

  /** Lists the stories that go on until just before and just after each of the next deadlines. */
  #listWaits(story: Story): Story[] {
    if (story.sent.length === 0 || story.dueWork || story.waitCount >= MAX_WAITS) return [];
    const machine = this.#machine;
    const waits: Story[] = [];
    for (let { state } = story, count = 0; count < MAX_DEADLINES; count++) {
      const deadline = (machine.clock.findNextDeadline(state) ?? Infinity) - START_TIME;
      const seconds = (Math.ceil(deadline / OVERSHOOT_SECONDS) + 1) * OVERSHOOT_SECONDS;
      const moves =
        seconds <= this.#maxSeconds && unlessEndless(() => runUntil(machine, state, START_TIME + seconds));
      if (!moves) break;
      const lastMoment = seconds - OVERSHOOT_SECONDS - LAST_MOMENT_SECONDS;
      const approach = machine.clock.waitUntil(state, START_TIME + lastMoment);
      if (approach)
        waits.push({
          ...story,
          state: approach.state,
          seconds: lastMoment,
          waitCount: story.waitCount + 1,
          isLastMoment: true,
        });
      const dueWork = { state, moves };
      state = getLastState(state, moves);
      waits.push({ ...story, state, seconds, waitCount: story.waitCount + 1, dueWork });
    }
    return waits;
  }

  /** A third client has a history only if its values differ, and a request that fails counts only if it leaves a trace. */
  #canGoOn(story: Story, { request, next, hasWritten }: Step): boolean {
    if (request.isRepeat || (request.client === 'C' && !this.#setting.hasContrast)) return false;
    if (this.#model.isRead(request.operation.name))
      return getStateShape(this.#machine, next.state) !== getStateShape(this.#machine, story.state);
    return hasWritten || next.sent.at(-1)?.status === 'ok';
  }

  /** Returns a story's state as one client would see it. */
  getView({ state }: Story, client: Client): string {
    return getStateShape(this.#machine, state, client);
  }

  #identify({ sent, state }: Story): string {
    const writes = sent.filter(({ request }) => !this.#model.isRead(request.operation.name));
    return `${writes.map(({ request, status }) => `${request.key} ${status}`).sort()} ${getStateShape(this.#machine, state)}`;
  }

  /** A request that puts a deadline off is followed by one more just before the new deadline, in case that never comes. */
  *#exploreLastMoments(waits: readonly Story[]): Generator<[Story, Step[]]> {
    const findDeadline = ({ state }: Story) => this.#machine.clock.findNextDeadline(state) ?? Infinity;
    for (const story of waits.filter(({ isLastMoment }) => isLastMoment)) {
      const steps = this.#listSteps(story);
      yield [story, steps];
      yield* this.#exploreStrayTimers(story, steps, story.seconds + LAST_MOMENT_SECONDS + OVERSHOOT_SECONDS);
      const renewal = steps.find(
        ({ request, next }) => !request.isRepeat && findDeadline(next) > findDeadline(story),
      );
      if (renewal) yield* this.#exploreLastMoments(this.#listWaits(renewal.next));
    }
  }

  /** Returns a story as it is at a later time, once the work that is due by then has finished. */
  #advance(story: Story, seconds: number): Story | undefined {
    const moves = unlessEndless(() => runUntil(this.#machine, story.state, START_TIME + seconds));
    return moves && { ...story, state: getLastState(story.state, moves), seconds };
  }

  /** Lists the deadlines that a write adds to a story, and that come after this time. */
  #listNewDeadlines(story: Story, { request, next }: Step, seconds: number): number[] {
    if (this.#model.isRead(request.operation.name)) return [];
    const { clock } = this.#machine;
    return difference(clock.listDeadlines(next.state), clock.listDeadlines(story.state))
      .map((time) => time - START_TIME)
      .filter((time) => time > seconds);
  }

  /** Returns a staggered story with those of its next steps that succeed, and set a deadline after this time. */
  #stagger(story: Story, steps: readonly Step[], seconds: number): [Story, Step[]] {
    return [
      { ...story, isStaggered: true },
      steps.filter((step) => hasSucceeded(step) && this.#listNewDeadlines(story, step, seconds).length > 0),
    ];
  }

  /** Returns the first of these deadlines at which a statement runs. A stored time or a TTL alone is no timer. */
  #findTimer({ state }: Story, deadlines: readonly number[]): number | undefined {
    for (const seconds of deadlines.slice(0, MAX_DEADLINES)) {
      const runTo = (time: number) =>
        unlessEndless(() => runUntil(this.#machine, state, START_TIME + time)) ?? [];
      state = getLastState(state, runTo(seconds - OVERSHOOT_SECONDS));
      if (hasStatement(runTo(seconds + OVERSHOOT_SECONDS))) return seconds;
    }
    return undefined;
  }

  /**
   * A refused or repeated request can leave a timer that outlasts the row that it met. The next client then comes once
   * that row has ended, and shortly enough before the timer that its own row is still live, however long the timer is.
   *
   * @param endSeconds The time just after the deadline at which the row may end.
   */
  *#exploreStrayTimers(story: Story, steps: readonly Step[], endSeconds: number): Generator<[Story, Step[]]> {
    const lifeSeconds = endSeconds - (story.sent.at(-1)?.seconds ?? 0);
    const refusedOrRepeated = steps.filter((step) => !hasSucceeded(step));
    for (const step of uniqBy(refusedOrRepeated, ({ shape }) => shape)) {
      const timer = this.#findTimer(step.next, this.#listNewDeadlines(story, step, endSeconds));
      if (timer === undefined) continue;
      const delay = timer - story.seconds;
      // If nobody gets in at first, the row may end at a later deadline.
      for (const wait of [delay - Math.min(delay, lifeSeconds) / 2, delay - 1]) {
        const later = this.#advance(step.next, Math.max(endSeconds, story.seconds + Math.floor(wait)));
        const staggered = later && this.#stagger(later, this.#listSteps(later), later.seconds);
        if (!staggered?.[1].length) continue;
        yield staggered;
        break;
      }
    }
  }

  /** Timers that are set together also fire together, so each request that sets a deadline is sent halfway to a timer too. */
  *#exploreHalfway(story: Story, waits: readonly Story[]): Generator<[Story, Step[]]> {
    const fired = story.waitCount === 0 && waits.find(hasDueWork);
    const halfway = fired && this.#advance(story, Math.floor((story.seconds + fired.seconds) / 2));
    if (!halfway || halfway.seconds <= story.seconds) return;
    const steps = this.#listSteps(halfway);
    yield this.#stagger(halfway, steps, fired.seconds);
    yield* this.#exploreStrayTimers(halfway, steps, fired.seconds);
  }

  /** Yields up to this many stories that end in different states, each with its next steps. Those that did something new come first. */
  *explore(maxStories: number): Generator<[Story, Step[]]> {
    const start = { sent: [], state: this.#machine.initialState, seconds: 0, waitCount: 0 };
    const [novel, familiar]: [Story[], Story[]] = [[start], []];
    const identities = new Set<string>();
    const shapes = new Set<string>();
    const add = (story: Story, isNovel: boolean) => {
      const identity = this.#identify(story);
      if (!identities.has(identity)) (isNovel ? novel : familiar).push(story);
      identities.add(identity);
    };
    for (let count = 0; count < maxStories; count++) {
      const isNovel = novel.length > 0;
      const story = novel.shift() ?? familiar.shift();
      if (!story) return;
      const steps = this.#listSteps(story);
      yield [story, steps];
      const waits = this.#listWaits(story);
      for (const waited of waits) if (!waited.isLastMoment) add(waited, isNovel);
      if (isNovel) {
        yield* this.#exploreLastMoments(waits);
        yield* this.#exploreHalfway(story, waits);
      }
      for (const step of steps) {
        if (this.#canGoOn(story, step)) add(step.next, !shapes.has(step.shape));
        shapes.add(step.shape);
      }
    }
  }
}
