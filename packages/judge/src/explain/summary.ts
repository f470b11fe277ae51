/** Words the top of a rejection: what was expected, what happened, who did what, and whether it took a race. */

import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { countBy, groupBy, uniq, uniqBy } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import type { Fields, ScriptPhase, Specification } from '../problem/specification.ts';
import { agreeOn } from '../problem/text/cast.ts';
import { fillTemplate } from '../problem/text/explain.ts';
import { getModel, type ProblemModel } from '../problem/text/model.ts';
import { getPlaceholderName } from '../problem/text/syntax.ts';
import type { Violation } from '../search/index.ts';
import type { BrokenRule } from '../search/referee.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import type { TestFailure } from '../verdict/index.ts';
import { describeGap, type EqualTimes } from './equal-times.ts';
import { isWrongAnswer } from './one-at-a-time.ts';
import { getArguments } from './step-values.ts';
import { formatValue } from './stored-values.ts';
import { isStatementEvent, type TraceEvent } from './trace.ts';

/** A story tells each of this many requests, and only counts more. */
const MAX_TOLD_REQUESTS = 8;

interface SentRequest {
  readonly client: string;
  readonly operation: string;
  readonly values: Fields;
  readonly phase: ScriptPhase;
  /** The positions in the trace of its first and last event, without background work. */
  readonly start: number;
  readonly end: number;
  /** When it was sent, in seconds. */
  readonly time: number;
}

/** Lists the requests that the given events come from, in the order in which they were first sent. */
function listRequests(
  machine: Machine,
  trace: readonly TraceEvent[],
  events: readonly TraceEvent[],
): SentRequest[] {
  const origins = new Set(events.map(({ attempt }) => attempt?.origin));
  const own = trace.filter(
    ({ event, attempt }) => 'run' in event && event.run.request && origins.has(attempt?.origin),
  );
  const starts = own.filter(({ event }) => event.kind === 'start');
  return uniqBy(starts, ({ attempt }) => attempt?.origin).flatMap(
    ({ event, attempt, phase, index, world }) => {
      if (!('run' in event) || !attempt?.client || attempt.flow.trigger.kind !== 'operation') return [];
      return {
        client: attempt.client,
        operation: attempt.flow.trigger.operation,
        values: getArguments(machine, event.run, world),
        phase,
        start: index,
        end: own.findLast((one) => one.attempt?.origin === attempt.origin)?.index ?? index,
        time: machine.layout.getTime(world),
      };
    },
  );
}

function describeClients({ senders = {} }: Specification, requests: readonly SentRequest[]): string {
  function listRoles(client: string): string[] {
    const own = requests.filter((one) => one.client === client);
    return uniq(own.flatMap(({ operation }) => senders[operation] || [])).flatMap((role) => {
      // One client can play several people, as "a fan" does whose requests differ in `fan`.
      const field = role.split(' ').at(-1) ?? '';
      const people = uniq(
        own.flatMap(({ operation, values }) => (senders[operation] === role && values[field]) || []),
      );
      return people.length > 1 ? people.map(formatValue) : role;
    });
  }
  const clients = uniq(requests.map(({ client }) => client)).filter((client) => listRoles(client).length > 0);
  return Object.entries(groupBy(clients.sort(), (client) => joinWithAnd(listRoles(client))))
    .map(([roles, alike]) => `${joinWithAnd(alike)} ${alike.length > 1 ? 'each act' : 'acts'} as ${roles}.`)
    .join(' ');
}

/** Returns the problem's words for a request or a row of existing data, if it has any. */
function findWords(model: ProblemModel | undefined, name: string, values: Fields): string | undefined {
  const { template } = model?.list('describe').find((one) => one.name === name) ?? {};
  return template && fillTemplate(template, (part) => values[getPlaceholderName(part)] ?? null);
}

/** After a long wait, a hold may have expired or a timer fired, so a reader needs to know of it. */
const describeWait = (seconds: number): string =>
  seconds < 60 ? 'Later, ' : `${formatSpokenDuration(seconds - (seconds % 60))} later, `;

/** Returns a sentence for each client's turn. */
function tellRequests(model: ProblemModel | undefined, requests: readonly SentRequest[]): string[] {
  if (requests.length > MAX_TOLD_REQUESTS) {
    const counts = Object.entries(countBy(requests, ({ operation }) => operation)).map(([name, count]) =>
      formatCountWithNoun(count, `\`${name}\` request`),
    );
    return [`The run includes ${joinWithAnd(counts)}.`];
  }
  const turns: { opening: string; actions: string[] }[] = [];
  for (const [index, { client, operation, values, phase, start, time }] of requests.entries()) {
    const previous = requests[index - 1];
    const isLater = phase === 'later' && previous !== undefined && previous.phase !== phase;
    if (isLater || previous?.client !== client) {
      const link = isLater
        ? describeWait(time - previous.time)
        : !previous
          ? ''
          : previous.end > start
            ? 'Meanwhile, '
            : 'Then ';
      turns.push({ opening: link + client, actions: [] });
    }
    const action = findWords(model, operation, values) ?? `sends \`${operation}\``;
    const { identifier } = model?.operations.get(operation) ?? {};
    const isRetry = requests
      .slice(0, index)
      .some((one) => one.operation === operation && identifier && agreeOn(identifier, one.values, values));
    turns.at(-1)?.actions.push(isRetry ? `${action} as a retry` : action);
  }
  return turns.map(({ opening, actions }) => `${opening} ${actions.join(', then ')}.`);
}

/**
 * Whether the run has every request with which its scenario sets the scene. A rule can break before a client has begun,
 * and a client stops at its first refusal.
 */
export function isScenePlayed({ environment }: Machine, trace: readonly TraceEvent[]): boolean {
  const sent = trace.flatMap(({ event }) => ('run' in event && event.run.request) || []);
  return [...environment.listScripts('before'), ...environment.listScripts('clients')].every((script) => {
    const index = sent
      .filter((request) => request.script === script)
      .reduce((next, one) => Math.max(next, one.index + 1), 0);
    return !environment.findRequest({ script, index });
  });
}

/**
 * A generated title is made before the run, so it can name requests that don't matter and miss those that do. Where the
 * problem has words for its requests, the story is told from the run instead, as it is if a title would tell of a
 * request that was never sent. A read at the end is left to the outcome.
 */
function tellStory(
  { machine, scenario }: Violation,
  requests: readonly SentRequest[],
  trace: readonly TraceEvent[],
  shown: readonly TraceEvent[],
): string[] {
  const model = getModel(machine.program.specification);
  const canUseTitle = isScenePlayed(machine, trace);
  if (!model || model.list('describe').length === 0)
    return canUseTitle ? [scenario.title] : [...tellRequests(model, requests), ...tellRefusals(shown)];
  const told = requests.filter(({ operation, phase }) => phase !== 'later' || !model.isRead(operation));
  if (scenario.isWritten && canUseTitle) {
    // Its title covers the requests that its author wrote, but not those that the judge sends afterward.
    const { lines = [] } = model.list('scenario').find(({ name }) => name === scenario.title) ?? {};
    const senders = lines.flatMap((line) => ('senders' in line ? line.senders : []));
    const isWritten = ({ client, operation }: SentRequest) =>
      senders.some(
        (one) => one.client === client && one.requests.some((sent) => sent.operation === operation),
      );
    return [
      scenario.title,
      ...tellRequests(
        model,
        told.filter((one) => one.phase === 'later' && !isWritten(one)),
      ),
    ];
  }
  const setup = model
    .list('data')
    .flatMap(({ name, identifier }) =>
      (scenario.data?.[name] ?? [])
        .filter((row) => requests.some(({ values }) => agreeOn(identifier, row, values)))
        .flatMap((row) => findWords(model, name, row) ?? []),
    );
  return [...setup, ...tellRequests(model, told.length > 0 ? told : requests), ...tellRefusals(shown)];
}

/** A third party's refusal, such as a declined card, is part of the scene that a generated title would have set. */
const tellRefusals = (events: readonly TraceEvent[]): string[] =>
  uniq(
    events
      .filter(isStatementEvent)
      .flatMap(({ event: { statement, isFound }, attempt }) =>
        statement.verb === 'call' && !isFound
          ? `The \`${statement.name}\` call${attempt?.client ? ` for ${attempt.client}` : ''} is refused.`
          : [],
      ),
  );

/**
 * @param shown The events that the steps tell, so that the story mentions no others.
 * @param disturbances A sentence for each fault or delay.
 */
export function summarizeViolation(
  violation: Violation,
  { rule, message, finding }: BrokenRule,
  trace: readonly TraceEvent[],
  shown: readonly TraceEvent[],
  disturbances: readonly string[],
  equalTimes?: EqualTimes,
): Pick<TestFailure, 'headline' | 'summary'> {
  const { machine } = violation;
  const requests = listRequests(machine, trace, shown);
  // A title that a problem's author wrote can say "Later" too, so the word is replaced in the whole story.
  const story = tellStory(violation, requests, trace, shown)
    .join(' ')
    .replace('Later,', `${describeGap(equalTimes)},`);
  const expected = finding?.expected ?? rule.expected;
  // A title can name a client whose steps are all left out.
  const unshown = listRequests(machine, trace, trace).filter(
    ({ client }) => story.split(/\W/).includes(client) && !requests.some((one) => one.client === client),
  );
  const clients = describeClients(machine.program.specification, [...requests, ...unshown]);
  // The faults are told after the story, but they come before its later requests.
  const conditions =
    disturbances.length > 0 && /\b(later|afterward), /i.test(story)
      ? ['Along the way:', ...disturbances]
      : disturbances;
  return {
    headline: [story, ...disturbances, message].join(' ').trim(),
    summary: {
      ...(expected && { expected }),
      happened: finding?.happened ?? message,
      story,
      conditions: conditions.concat(equalTimes?.explanation ?? []).join(' '),
      ...(clients && { clients }),
      isWrongAnswer: isWrongAnswer(violation),
    },
  };
}
