/**
 * The races that start where earlier requests left off: on a row that is live, expired, released or used again. A problem's
 * own scenarios can't list those states, because they depend on the design.
 *
 *   requests.ts      What three clients who contend for one key may send.
 *   stories.ts       Sends those requests in turn, and waits for the design's deadlines, to find the states that it reaches.
 *   shapes.ts        Tells which of those states and requests are alike.
 *   interference.ts  Tells which pairs of requests can do more than take turns.
 *
 * Each request that does something new in some state becomes a scenario, and so does each new pair that can interfere.
 * The search then tries every order of it, together with any work that has just come due.
 *
 * Three kinds are staggered in time: a request that sets a timer halfway to another, one that meets the timer of a refused
 * or repeated request, and one whose work outlasts a deadline.
 */
import { getElementOrThrow, SECONDS_PER_DAY } from '@quorum/util';
import { intersection, sortBy } from 'es-toolkit';
import type { Program } from '../../interpreter/program.ts';
import { createSearchBudget } from '../../problem/budget.ts';
import { getPromiseDays } from '../../problem/specification.ts';
import { Cast } from '../../problem/text/cast.ts';
import { getModel, type ProblemModel } from '../../problem/text/model.ts';
import { describeSetup, type Outline } from '../../problem/text/outlines.ts';
import { createScenario, listDeadlines } from '../../problem/text/scenarios.ts';
import { TIMING } from '../../problem/timing.ts';
import { drawSample } from '../../simulation/random.ts';
import { formatWait } from '../../units/spoken-duration.ts';
import type { SearchBounds } from '../../verdict/index.ts';
import { getMaxWork } from '../allowance.ts';
import { searchForViolation, type Violation } from '../index.ts';
import {
  canFollow,
  isPredecessor,
  listSettings,
  type Setting,
  type StoryRequest,
  toVisit,
} from './requests.ts';
import {
  hasDueWork,
  LAST_MOMENT_SECONDS,
  OVERSHOOT_SECONDS,
  type Step,
  type Story,
  StoryExplorer,
} from './stories.ts';

/** The stories of the first setting, and of each other. */
const MAX_STORIES = { first: 60, other: 30 };
const MAX_SCENARIOS = { laterRequests: 290, laterRaces: 125, staggered: 60 };

/** A story leaves most of a promise for the work and the requests that follow it. */
const PROMISE_SHARE = 1 / 8;
const MAX_STORY_DAYS = 45;

/** Some requests that are sent at once, after a story. */
interface SecondUse {
  readonly setting: Setting;
  readonly story: Story;
  readonly requests: readonly StoryRequest[];
  /** Otherwise, only its reply is new, because it leaves the state that the story did. */
  readonly hasWritten: boolean;
  /** These follow the race, before the requests that observe its result. */
  readonly later?: readonly StoryRequest[];
}

/** Whether a write meets another request, or work that has just come due. */
const isRace = ({ story, requests, hasWritten }: SecondUse): boolean =>
  requests.length > 1 || (hasWritten && hasDueWork(story));

/** Races need far more work each than a lone request does, and staggered requests are few, so each part has its own sample and allowance. */
function getPart(use: SecondUse): keyof typeof MAX_SCENARIOS {
  if (use.story.isStaggered || (use.story.isLastMoment && isRace(use))) return 'staggered';
  return isRace(use) ? 'laterRaces' : 'laterRequests';
}

function getMaxSeconds(model: ProblemModel, promiseDays: number): number {
  // No newcomer writes to a period, such as a date, long after the first.
  if (model.list('field').some(({ isPeriod }) => isPeriod)) return TIMING.retryWindowSeconds / 3;
  if (model.schedule) return model.schedule.followedRuns * model.schedule.periodSeconds;
  const days = Math.min(promiseDays, ...model.rules.map((rule) => rule.promiseDays ?? promiseDays));
  return Math.min(MAX_STORY_DAYS, days * PROMISE_SHARE) * SECONDS_PER_DAY;
}

/** Two requests of one statement each can only take turns. */
const canInterfere = (a: Step, b: Step): boolean =>
  !a.request.isRepeat &&
  !b.request.isRepeat &&
  (a.hasWritten || b.hasWritten) &&
  a.targets.length + b.targets.length > 2 &&
  intersection(a.targets, b.targets).length > 0 &&
  canFollow(b.request, [a.request]);

/** Work of several steps that begins at the last moment can outlast the deadline. Lists the requests that then get in. */
function listRivals(
  explorer: StoryExplorer,
  story: Story,
  slow: Step,
  steps: readonly Step[],
): StoryRequest[] {
  if (!slow.hasWritten || slow.targets.length < 2) return [];
  return steps
    .filter((step) => step.request.client !== slow.request.client && canInterfere(slow, step))
    .filter((step) => explorer.isAboutToSucceed(story, step))
    .map(({ request }) => request);
}

/** The race starts within one statement's time of the deadline. If the rival gets in, the call that it causes gets its response. */
function addRival(use: SecondUse, rival: StoryRequest): SecondUse {
  const { setting, story, requests } = use;
  const isResponse = (one: StoryRequest) =>
    one.operation.awaitedCall &&
    !one.isRepeat &&
    one.client === rival.client &&
    isPredecessor(setting.cast.model, rival, one);
  return {
    ...use,
    story: { ...story, seconds: story.seconds + LAST_MOMENT_SECONDS / 2 },
    requests: [...requests, rival],
    later: setting.requests.filter(isResponse),
  };
}

function* listSecondUses(
  program: Program,
  model: ProblemModel,
  { effort, shouldStop }: Options,
): Generator<SecondUse> {
  const maxSeconds = getMaxSeconds(model, getPromiseDays(program.specification));
  const seen = new Set<string>();
  const isNew = (shape: string) => !seen.has(shape) && seen.add(shape);
  for (const [index, setting] of listSettings(program, model).entries()) {
    const explorer = new StoryExplorer(program, setting, maxSeconds, createSearchBudget(shouldStop));
    for (const [story, steps] of explorer.explore(effort * MAX_STORIES[index === 0 ? 'first' : 'other'])) {
      // The problem's own scenarios start from nothing.
      if (story.sent.length === 0) continue;
      for (const [position, step] of steps.entries()) {
        const { request, shape, hasWritten } = step;
        const single = { setting, story, requests: [request], hasWritten };
        const own = story.sent.filter(
          (one) => one.request.client === request.client && !model.isRead(one.request.operation.name),
        );
        if (story.isLastMoment) {
          const canMatter = !model.isRead(request.operation.name) && (hasWritten || story.waitCount > 1);
          if (canMatter && isNew(`last moment ${story.waitCount} ${shape}`)) yield single;
          if (own.length > 0 && story.waitCount === 1)
            for (const rival of listRivals(explorer, story, step, steps))
              if (isNew(`overtaken ${shape} ${rival.as}`)) yield addRival(single, rival);
          continue;
        }
        if (story.isStaggered) {
          const { request: last, status } = getElementOrThrow(story.sent, story.sent.length - 1);
          if (isNew(`staggered ${last.as} ${status} ${shape}`)) yield single;
          continue;
        }
        const history = own.map((one) => `${one.request.as} ${one.status}`);
        // The same refusal can be right in one state and wrong in another.
        const view = hasWritten ? '' : explorer.getView(story, request.client);
        // What a repeated write harms may show only where there is room for more, so each setting tries it.
        const scope = request.isRepeat && hasWritten ? index : '';
        if (!model.isRead(request.operation.name) && isNew(`${history} ${shape} ${view} ${scope}`))
          yield single;
        for (const other of steps.slice(0, position)) {
          const pair = `${[shape, other.shape].sort()} ${request.client === other.request.client}`;
          if (canInterfere(other, step) && isNew(pair) && !explorer.isSerializable(story, other, step))
            yield { setting, story, requests: [other.request, request], hasWritten: true };
        }
      }
    }
  }
}

function describeStory({ setting, story, requests }: SecondUse, cast: Cast): string {
  const describe = ({ client, operation, isRepeat }: StoryRequest) =>
    `${client} sends \`${operation.name}\`${isRepeat ? ' again' : ''}`;
  const steps = [
    ...story.sent.map((one) => ({ ...one, text: describe(one.request) })),
    {
      text: requests.map(describe).join(' while '),
      seconds: story.seconds,
      isLastMoment: story.isLastMoment,
    },
  ];
  const sentences = steps.map(({ text, seconds, isLastMoment }, index) => {
    const waited = seconds - (steps[index - 1]?.seconds ?? 0);
    if (index === 0) return `${text}.`;
    if (isLastMoment) return `After just under ${formatWait(waited + LAST_MOMENT_SECONDS)}, ${text}.`;
    return waited > 0 ? `After ${formatWait(waited)}, ${text}.` : `Then ${text}.`;
  });
  const refusal = setting.refusedCall ? ` \`${setting.refusedCall}\` is refused for A.` : '';
  return `${sentences.join(' ')}${describeSetup(cast)}${refusal}`;
}

const listRequests = ({ story, requests }: SecondUse): StoryRequest[] => [
  ...story.sent.map(({ request }) => request),
  ...requests,
];

function createOutline(use: SecondUse): Outline {
  const { setting, story, requests } = use;
  const senders = listRequests(use).map(({ actor }) => actor);
  const cast = new Cast(setting.cast.model, intersection(setting.cast.actors, senders));
  return {
    kind: 'second use',
    title: describeStory(use, cast),
    cast,
    before: story.sent.map(({ request, seconds }) => ({ ...toVisit(request), atSeconds: seconds })),
    clients: requests.map(toVisit),
    later: use.later?.map(toVisit),
    repeats: listRequests(use)
      .filter(({ isRepeat }) => isRepeat)
      .map(toVisit),
    startSeconds: story.seconds,
    dueSeconds: story.dueWork && 3 * OVERSHOOT_SECONDS,
    refusedCall: setting.refusedCall,
    hasFaults: false,
    isUnobserved: !use.hasWritten && !use.story.dueWork,
  };
}

interface Options {
  /** Multiplies the stories, the scenarios and the work. */
  readonly effort: number;
  readonly shouldStop?: (searchBytes?: number) => boolean;
}

/**
 * Searches the second uses of a design that has passed the problem's own scenarios. A problem in TypeScript has none.
 *
 * @throws SearchLimitError if `shouldStop` returns true.
 */
export function searchSecondUses(
  program: Program,
  options: Options,
): { violation?: Violation; stateCount?: number; bounds?: SearchBounds['secondUses'] } {
  const model = getModel(program.specification);
  if (!model) return {};
  const { effort, shouldStop } = options;
  const promiseDays = getPromiseDays(program.specification);
  const deadlines = listDeadlines(model);
  const uses = sortBy(
    [...listSecondUses(program, model, options)],
    [({ story, requests }) => story.sent.length + requests.length],
  );
  let [stateCount, searched, total] = [0, 0, 0];
  for (const part of ['laterRequests', 'laterRaces', 'staggered'] as const) {
    const all = uses
      .filter((use) => getPart(use) === part)
      .flatMap((use) =>
        (use.hasWritten ? deadlines : deadlines.slice(0, 1)).map((timing) => ({ use, timing })),
      );
    const chosen = drawSample(all, Math.ceil(effort * MAX_SCENARIOS[part]));
    const scenarios = chosen
      .map(({ use, timing }) => createScenario(createOutline(use), timing, promiseDays))
      .filter(({ rules }) => rules.length > 0);
    const result = searchForViolation(program, scenarios, createSearchBudget(shouldStop), {
      maxWork: getMaxWork(part, effort),
    });
    stateCount += result.stateCount;
    if (result.violation) return { violation: result.violation, stateCount };
    searched += chosen.length - (result.bounds?.sampledScenarios ?? 0);
    total += all.length;
  }
  return { stateCount, ...(total > 0 && { bounds: { searched, total } }) };
}
