/** Tells a violation as numbered steps, in terms of the learner's own components and lines. */

import { formatCountWithNoun, formatDesignSeconds, getElementOrThrow, joinWithAnd } from '@quorum/util';
import { findCache, findStore } from '../notation/names.ts';
import { type Flow, isTableStatement, LEASES_TABLE } from '../notation/syntax.ts';
import type { Fields, Rule } from '../problem/specification.ts';
import type {
  CounterexampleStep,
  DesignMistake,
  SequenceEvent,
  TestFailure,
  VerdictWarning,
} from '../verdict.ts';
import type { StoredData } from './layout.ts';
import type { Machine, Move } from './machine.ts';
import { getInstruction } from './program.ts';
import type { Deadlock, Violation } from './search.ts';
import type { Run } from './state.ts';
import { type Event, findClient } from './step.ts';
import { listCacheChain } from './storage.ts';
import { addRowChanges, formatValue } from './stored-values.ts';

/** This many steps are enough to show a loop. */
const MAX_ENDLESS_STEPS = 14;

const READ_SOURCES: Partial<Record<string, string>> = {
  'cache hit': ' from the cache',
  'outdated cache hit': ' from the cache, which a reader could have filled just before the change reached it',
  stale: ' from a copy that lags behind',
};

const formatFields = (fields: Fields) =>
  `\`${Object.entries(fields)
    .map(([name, value]) => `${name} = ${formatValue(value)}`)
    .join(', ')}\``;

const isWrite = (event: Event): boolean =>
  event.kind === 'fill cache' ||
  (event.kind === 'statement' && isTableStatement(event.statement) && event.statement.verb !== 'select');

/** The run that an event belongs to, as a reader knows it. */
interface Actor {
  readonly run: Run;
  readonly flow: Flow;
  readonly client?: string;
  /** The service, and the client that it works for. */
  readonly name: string;
  /** The client as a participant in the diagram. */
  readonly caller: string;
}

class Narrator {
  readonly #machine: Machine;
  /** The world after a step, for the steps that have been told and at which it is known. */
  readonly worldAfter = new Map<CounterexampleStep, StoredData>();

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  #getActor(run: Run): Actor {
    const { flow } = getElementOrThrow(this.#machine.program.flows, run.flow);
    const client = findClient(run);
    return {
      run,
      flow,
      client,
      name: `\`${flow.service}\`${client ? ` (for ${client})` : ''}`,
      caller: `client ${client}`,
    };
  }

  #getStoreName(table: string): string {
    return findStore(this.#machine.program.design, table)?.name ?? LEASES_TABLE;
  }

  describe(event: Event): CounterexampleStep | undefined {
    if (event.kind === 'time') {
      const duration = formatDesignSeconds(event.seconds);
      return {
        text: event.isPause
          ? `The work in progress is delayed, and ${duration} passes.`
          : `${duration} passes.`,
        event: { kind: 'time', label: `${duration} passes` },
      };
    }
    if (!('run' in event)) {
      const { store } = event;
      const loss = event.kind === 'lose last write' ? 'its last write' : 'its recent writes';
      return {
        text: `\`${store.name}\` fails over${store.size.replicas ? ' to an asynchronous replica' : ''} and loses ${loss}.`,
        line: store.line,
        event: { kind: 'fault', from: store.name, label: `loses ${loss}` },
      };
    }
    const actor = this.#getActor(event.run);
    const step = this.#describeRunEvent(event, actor);
    const line = 'statement' in event ? event.statement.line : actor.flow.line;
    return (
      step && {
        text: step.text,
        line,
        event: step.event && { from: actor.flow.service, client: actor.client, ...step.event },
      }
    );
  }

  #describeRunEvent(
    event: Extract<Event, { run: Run }>,
    actor: Actor,
  ): { text: string; event?: SequenceEvent } | undefined {
    const { name, flow, client, caller, run } = actor;
    const { trigger, service } = flow;
    const fault = (text: string, label: string) => ({ text, event: { kind: 'fault', label } as const });
    const work = trigger.kind === 'operation' ? `\`${trigger.operation}\`` : `the ${trigger.kind}`;
    switch (event.kind) {
      case 'tick':
        return (
          flow.forEachRow && {
            text: `The timer in ${name} picks up a row of \`${flow.forEachRow.table}\`.`,
            event: {
              kind: 'delivery',
              from: this.#getStoreName(flow.forEachRow.table),
              to: service,
              label: `timer: ${flow.forEachRow.table}`,
            },
          }
        );
      case 'start':
        return this.#describeStart(actor);
      case 'statement':
        return this.#describeStatement(event, actor);
      case 'reply': {
        const reply =
          event.reply.values.length > 0 ? event.reply.values.map(formatValue).join(', ') : event.reply.status;
        return {
          text: `${client} gets the reply \`${reply}\` to ${work}.`,
          event: { kind: 'reply', to: caller, label: reply, hasFailed: event.reply.status !== 'ok' },
        };
      }
      case 'for each row':
        return {
          text: `${name} finds ${formatCountWithNoun(event.rows.length, 'row')} in \`${flow.forEachRow?.table}\`.`,
          event: {
            kind: 'read',
            to: this.#getStoreName(flow.forEachRow?.table ?? ''),
            label: `for each row in ${flow.forEachRow?.table}`,
          },
        };
      case 'fill cache': {
        const caches = listCacheChain(this.#machine.program.design, event.statement.table);
        return {
          text: `${name} stores what it read in ${joinWithAnd(caches.map((cache) => `\`${cache.name}\``))}.`,
          event: {
            kind: 'write',
            to: this.#getStoreName(event.statement.table),
            label: `fill ${event.statement.table}`,
          },
        };
      }
      case 'wait':
        return {
          text: `${name} starts its \`${event.statement.verb}\` on \`${event.statement.table}\` and waits for a lock. It will not see rows that are added meanwhile.`,
        };
      case 'commit':
        return { text: `${name} commits.` };
      case 'rollback':
        return { text: `${name} rolls the transaction back.` };
      case 'acquire lease':
        return {
          text: `${name} acquires the lease on \`:${flow.lease}\`.`,
          event: { kind: 'write', to: LEASES_TABLE, label: 'acquire' },
        };
      case 'retry':
        return { text: `${name} returns \`retry\`, so ${work} comes again.` };
      case 'deadlock':
        return fault(`${name} is in a deadlock, so its transaction starts again.`, 'deadlock');
      case 'lose lease':
        return fault(`${name} pauses and loses its lease without noticing.`, 'loses its lease');
      case 'crash':
        return fault(
          `${name} crashes${run.request && !run.hasReplied ? `, and ${client} gives up` : ''}.`,
          'crash',
        );
      case 'crash and retry':
        return fault(
          `${name} crashes, so ${run.request ? `${client} will send ${work} again` : `${work} will be delivered again`}.`,
          'crash',
        );
      default:
        if (run.request)
          return {
            text: `${client} times out and retries, so two copies of ${work} are on their way.`,
            event: { kind: 'fault', from: caller, label: 'sends twice' },
          };
        if (trigger.kind === 'timer')
          return fault(`A second instance of ${name} runs the same tick.`, 'runs twice');
        return fault(
          run.lane
            ? `${name} stalls, so ${work} is also given to another instance, and the first one carries on later.`
            : `The message for ${name} is delivered twice.`,
          'duplicate delivery',
        );
    }
  }

  #describeStart({
    flow: { trigger, service },
    name,
    client,
    caller,
    run,
  }: Actor): { text: string; event: SequenceEvent } | undefined {
    if (trigger.kind === 'timer' || run.start.next > 0) return undefined;
    if (trigger.kind === 'operation')
      return {
        text: `${client} sends \`${trigger.operation}\` to \`${service}\`.`,
        event: { kind: 'request', from: caller, to: service, label: trigger.operation },
      };
    return trigger.kind === 'message'
      ? {
          text: `${name} receives a message from \`${trigger.queue}\`.`,
          event: { kind: 'delivery', from: trigger.queue, to: service, label: 'message' },
        }
      : {
          text: `${name} receives a change in \`${trigger.table}\`.`,
          event: {
            kind: 'delivery',
            from: this.#getStoreName(trigger.table),
            to: service,
            label: `change in ${trigger.table}`,
          },
        };
  }

  #describeStatement(
    { statement, isFound, values = {}, note }: Extract<Event, { kind: 'statement' }>,
    { name, flow }: Actor,
  ): { text: string; event?: SequenceEvent } | undefined {
    const { specification, design } = this.#machine.program;
    const details = Object.keys(values).length > 0 ? formatFields(values) : undefined;
    if (statement.verb === 'send')
      return {
        text: `${name} runs \`${statement.text}\`.`,
        event: { kind: 'send', to: statement.queue, label: 'send' },
      };
    if (statement.verb === 'call') {
      const result = !isFound
        ? ', which is refused'
        : note === 'repeated'
          ? ', which is recognized as a repeat'
          : note === 'ignored'
            ? ', which has no effect'
            : '';
      const to = specification.calls?.[statement.name]?.party ?? flow.service;
      return {
        text: `${name} calls \`${statement.name}\` with ${details}${result}.`,
        event: { kind: 'call', to, label: statement.name, hasFailed: !isFound },
      };
    }
    if (!isTableStatement(statement)) return { text: `In ${name}, \`${statement.text}\` is ${isFound}.` };

    const { verb, table } = statement;
    const isMiss = verb === 'select' && findCache(design, table) !== undefined;
    const source = (note && READ_SOURCES[note]) ?? (isMiss ? ' after a cache miss' : '');
    const results = {
      select: isFound ? `and gets ${details ?? 'a row'}${source}` : `and gets no row${source}`,
      insert: isFound ? `and writes ${details}` : 'but the key is taken',
      update: isFound ? `and writes ${details}` : 'but no row matches',
      delete: isFound ? 'and deletes it' : 'but nothing matches',
    };
    return {
      text: `${name} runs \`${statement.text}\` ${results[verb]}.`,
      event: {
        kind: verb === 'select' ? 'read' : 'write',
        to: this.#getStoreName(table),
        label: `${verb} ${table}`,
        hasFailed: !isFound,
      },
    };
  }

  /** Returns a sentence for each distinct crash, pause, duplicate or failover in the moves, in their order. */
  summarizeFaults(moves: readonly Move[]): string[] {
    const sentences = moves.flatMap(({ events }) =>
      events.flatMap((event) => this.#summarizeFault(event) ?? []),
    );
    return [...new Set(sentences)];
  }

  #summarizeFault(event: Event): string | undefined {
    if (event.kind === 'time') return event.isPause ? 'The work in progress pauses.' : undefined;
    if (!('run' in event)) return this.describe(event)?.text;
    const { trigger, service } = this.#getActor(event.run).flow;
    switch (event.kind) {
      case 'crash':
      case 'crash and retry':
        return `\`${service}\` crashes.`;
      case 'lose lease':
        return `\`${service}\` pauses and loses its lease.`;
      case 'duplicate':
        if (trigger.kind === 'operation') return `\`${trigger.operation}\` is sent twice.`;
        return `\`${service}\` ${trigger.kind === 'timer' ? 'runs a tick' : `receives a ${trigger.kind}`} twice.`;
      default:
        return undefined;
    }
  }

  /** Leaves out the work between two waits if it only repeats the work before, as further retries do. */
  omitRepeats(moves: readonly Move[]): Move[] {
    const rounds: Move[][] = [[]];
    for (const move of moves) {
      if (move.events[0]?.kind === 'time') rounds.push([]);
      rounds.at(-1)?.push(move);
    }
    // Every round but the first starts with its wait, which is always kept.
    const stories = rounds.map((round) => JSON.stringify(this.describeAll(round.slice(1))));
    return rounds.flatMap((round, index) =>
      index > 1 && stories[index] === stories[index - 1] ? round.slice(0, 1) : round,
    );
  }

  /** Tells the moves, and joins consecutive waits. With `kinds`, it tells only those kinds of diagram event, and outdated reads. */
  describeAll(moves: readonly Move[], kinds?: readonly SequenceEvent['kind'][]): CounterexampleStep[] {
    const events: { event: Event; world?: StoredData }[] = [];
    for (const move of moves) {
      // A move is atomic, so its effect appears from its last write on, and not at the request that leads to it.
      const writeIndex = move.events.findLastIndex(isWrite);
      for (const [index, event] of move.events.entries()) {
        const world = index >= writeIndex ? this.#machine.layout.describe(move.state.world) : undefined;
        const previous = events.at(-1)?.event;
        if (event.kind === 'time' && previous?.kind === 'time')
          events[events.length - 1] = {
            event: { ...previous, seconds: previous.seconds + event.seconds },
            world,
          };
        else events.push({ event, world });
      }
    }
    let latestWorld: StoredData | undefined;
    return events.flatMap(({ event, world }) => {
      latestWorld = world ?? latestWorld;
      const step = this.describe(event);
      if (step && latestWorld) this.worldAfter.set(step, latestWorld);
      const isOutdatedRead = event.kind === 'statement' && event.note === 'outdated cache hit';
      return step && (!kinds || isOutdatedRead || (step.event && kinds.includes(step.event.kind)))
        ? step
        : [];
    });
  }
}

export function describeViolation({
  scenario,
  machine,
  broken,
  before,
  moves,
  later,
}: Violation): TestFailure {
  const narrator = new Narrator(machine);
  const { withinSeconds } = scenario;
  const laterSteps = narrator.describeAll(later, broken && ['request', 'reply', 'call']);
  const laterTime =
    withinSeconds === undefined ? 'Later' : `${formatDesignSeconds(withinSeconds)} after the start`;
  const told = [
    ...narrator.describeAll(before, ['request', 'reply']),
    ...narrator.describeAll(broken ? narrator.omitRepeats(moves) : moves),
    ...laterSteps,
  ];
  const steps = addRowChanges(
    told,
    machine.layout.describe(machine.initialState.world),
    narrator.worldAfter,
  ).map((step, index) =>
    told[index] === laterSteps[0] ? { ...step, text: `${laterTime}, ${step.text}` } : step,
  );
  if (broken)
    return {
      headline: [scenario.title, ...narrator.summarizeFaults(moves), broken.message].join(' '),
      scenario: scenario.title,
      requirement: broken.rule.requirement,
      mistake: classifyViolation(broken.rule, moves, later),
      counterexample: steps,
    };

  const lastState = [...moves, ...later].at(-1)?.state;
  const recent = moves
    .slice(-20)
    .flatMap(({ events }) => events.flatMap((event) => (event.kind === 'start' ? event.run : [])));
  const looping = moves.length > 100 ? recent : (lastState?.runs.map(({ value }) => value) ?? []);
  const triggers = new Set(looping.map(({ flow }) => `\`${machine.program.flows[flow]?.flow.text}\``));
  return {
    headline: `${scenario.title} The work never finishes${triggers.size > 0 ? `: ${joinWithAnd(triggers)} ${triggers.size > 1 ? 'keep' : 'keeps'} running` : ''}.`,
    scenario: scenario.title,
    requirement: 'Background work finishes once the requests stop.',
    counterexample: [...steps.slice(0, MAX_ENDLESS_STEPS), { text: 'This goes on forever.' }],
  };
}

/**
 * The search tries runs without a fault first, so a fault in a counterexample is one that the violation needs. Returns
 * undefined if there is no general cause, because the design is then simply wrong for its problem.
 */
function classifyViolation(
  rule: Rule,
  moves: readonly Move[],
  later: readonly Move[],
): DesignMistake | undefined {
  const concurrent = moves.flatMap(({ events }) => events);
  for (const event of concurrent) {
    if (event.kind === 'duplicate' || event.kind === 'crash and retry') {
      if (!event.run.request) return 'repeated-message';
      // A crash that shows only once all work has finished left the request half done.
      return event.kind === 'duplicate' || rule.checked === 'at every step'
        ? 'repeated-request'
        : 'partial-failure';
    }
    if (event.kind === 'crash') return 'partial-failure';
    if (event.kind === 'lose lease') return 'lost-lease';
    if (event.kind === 'lose last write' || event.kind === 'lose all writes') return 'lost-server';
  }
  const statements = concurrent.filter((event) => event.kind === 'statement');
  const writers = new Set(statements.filter(isWrite).flatMap(({ run }) => findClient(run) ?? []));
  const turns = statements
    .map(({ run }) => `${run.flow} ${findClient(run)}`)
    .filter((turn, index, all) => turn !== all[index - 1]);
  if (writers.size > 1 && new Set(turns).size < turns.length) return 'race';
  const notes = [...concurrent, ...later.flatMap(({ events }) => events)].map(
    (event) => event.kind === 'statement' && event.note,
  );
  if (notes.includes('stale')) return 'stale-read';
  return notes.includes('cache hit') || notes.includes('outdated cache hit') ? 'stale-cache' : undefined;
}

/** Tells how transactions come to wait for each other, and ends with the statement at which each one is blocked. */
export function describeDeadlock({ scenario, machine, before, moves }: Deadlock): VerdictWarning {
  const narrator = new Narrator(machine);
  const { state } = getElementOrThrow(moves, moves.length - 1);
  const waits = machine.listReadyRuns(state).flatMap(({ value: run }) => {
    const instruction = getInstruction(machine.program, run);
    if (!run.locks || instruction.kind !== 'statement') return [];
    const { text, line } = instruction.statement;
    const { service } = getElementOrThrow(machine.program.flows, run.flow).flow;
    const client = findClient(run);
    return {
      text: `\`${service}\`${client ? ` (for ${client})` : ''} is blocked at \`${text}\`, because another transaction holds the lock.`,
      line,
    };
  });
  return {
    kind: 'deadlock',
    headline: `${scenario.title} The transactions can deadlock. The database aborts one of them, and the judge assumes that your service runs it again.`,
    trace: [...narrator.describeAll(before, ['request', 'reply']), ...narrator.describeAll(moves), ...waits],
  };
}
