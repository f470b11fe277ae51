/** Tells a violation as numbered steps, in terms of the learner's own components and lines. */

import { formatCountWithNoun, getElementOrThrow, joinWithAnd } from '@quorum/util';
import { difference, dropRightWhile, isEqual, omit, partition, pick, sumBy, uniq } from 'es-toolkit';
import type { Event } from '../interpreter/events.ts';
import type { StoredData } from '../interpreter/layout.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move } from '../interpreter/move.ts';
import { getInstruction } from '../interpreter/program.ts';
import type { Run } from '../interpreter/run.ts';
import { findClient, findLandingTime, isAbandoned } from '../interpreter/run.ts';
import { getLastState } from '../interpreter/sequential.ts';
import { getContents, toRecord } from '../interpreter/world.ts';
import { findStore, getTable, listCacheChain } from '../notation/names.ts';
import { findLease, flattenStatements, getWrittenVerb, isTableStatement } from '../notation/queries.ts';
import { type Cache, type Flow, LEASES_TABLE } from '../notation/syntax.ts';
import { getReplyKey } from '../problem/history.ts';
import { type Finding, isYesOrNo, type Scenario } from '../problem/specification.ts';
import { TIMING } from '../problem/timing.ts';
import type { VariantViolation } from '../search/bounds/index.ts';
import type { Deadlock, Violation } from '../search/index.ts';
import { formatSpokenDuration, formatWait } from '../units/spoken-duration.ts';
import type { CounterexampleStep, TestFailure, VerdictWarning } from '../verdict/index.ts';
import { listBystanders } from './bystanders.ts';
import { findTableName } from './causes/evidence.ts';
import { findRepeatedError } from './causes/faults.ts';
import {
  findCause,
  listDecisiveEvents,
  listSourceWrites,
  listSuspects,
  markAsCause,
} from './causes/index.ts';
import { describeKind } from './causes/kinds.ts';
import { listLateBatches } from './causes/late-work.ts';
import { findPlainRead } from './causes/stale-reads.ts';
import { describeGap, type EqualTimes, findEqualTimes } from './equal-times.ts';
import {
  findRelevantEvents,
  findSymptom,
  listIdleFlows,
  listIgnoredWrites,
  type Relevance,
} from './relevance.ts';
import { findRepeats, type Repeat } from './repeats.ts';
import {
  describeAccess,
  describeArguments,
  describeComparedNull,
  describeError,
  formatFields,
  formatInputs,
  formatResults,
} from './step-values.ts';
import { addRowChanges, formatValue } from './stored-values.ts';
import { isScenePlayed, summarizeViolation } from './summary.ts';
import { createTrace, isStatementEvent, type TraceEvent } from './trace.ts';
import { describeTrigger } from './trigger.ts';
import { describeUnchangedWrite } from './unchanged-writes.ts';
import { describeUnindexedRow, describeUnindexedTimerRows } from './unindexed-rows.ts';

/** This many steps are enough to show a loop. */
const MAX_ENDLESS_STEPS = 14;

/** A rule that looks at no more replies and calls than this may be about any one of them, so none is folded. */
const MAX_UNFOLDED_OBSERVATIONS = 4;

const SKEW = formatSpokenDuration(TIMING.clockSkewSeconds);

const isWrite = (event: Event): boolean =>
  event.kind === 'fill cache' ||
  (event.kind === 'statement' && isTableStatement(event.statement) && event.statement.verb !== 'select');

type TimeEvent = Extract<Event, { kind: 'time' }>;

/** A late call holds nothing else up, so the time until it lands is a wait like any other. */
const isWait = ({ delay }: TimeEvent): boolean => !delay || delay.cause === 'late call';

function describeTime(event: TimeEvent): CounterexampleStep {
  const duration = formatWait(event.seconds);
  const toStep = (text: string, label: string): CounterexampleStep => ({
    text,
    event: { kind: 'time', label, isDelay: true },
  });
  const { cause, holdsWork, holdsReplication } = event.delay ?? {};
  if (isWait(event))
    return { text: `Time passes: ${duration}.`, event: { kind: 'time', label: `${duration} later` } };
  if (cause === 'slow work')
    return toStep(
      `The work in progress takes ${duration}, which is within its normal bounds.`,
      `takes ${duration}`,
    );
  if (!holdsWork) return toStep(`Replication stalls for ${duration}.`, `lag of ${duration}`);
  return toStep(
    `The work in progress pauses for ${duration}${holdsReplication ? ', and so does replication' : ''}.`,
    `pause of ${duration}`,
  );
}

type InstanceFault = Extract<Event, { kind: 'instance crash' | 'rebalance' }>;

function describeInstanceFault(event: InstanceFault): CounterexampleStep {
  const { service, instance } = event;
  const toStep = (text: string, label: string): CounterexampleStep => ({
    text,
    event: { kind: 'fault', from: service.name, label },
  });
  if (event.kind === 'rebalance')
    return toStep(
      `A rebalance makes instance ${instance} of \`${service.name}\` the owner of \`${event.value}\`.`,
      'new owner',
    );
  const clients = uniq(
    event.runs.flatMap((run) => (run.request && !run.hasReplied && findClient(run)) || []),
  );
  const reaction = event.isRetried ? 'will try again' : clients.length > 1 ? 'give up' : 'gives up';
  const sentences = [
    `Instance ${instance} of \`${service.name}\` crashes and loses what it had in memory.`,
    event.runs.some(({ request, phase }) => !request && phase.wakesAt) && 'That includes a delayed message.',
    clients.length > 0 && `${joinWithAnd(clients)} ${reaction}.`,
  ];
  return toStep(sentences.filter(Boolean).join(' '), 'crash');
}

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

type Sentence = Pick<CounterexampleStep, 'text' | 'shortText' | 'event'>;

/** A step, with the events that it tells and what the stores hold after it. */
interface ToldStep {
  readonly step: CounterexampleStep;
  readonly events: readonly TraceEvent[];
  readonly worldAfter: StoredData;
}

class Narrator {
  readonly #machine: Machine;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  #getActor(run: Run, client: string | undefined): Actor {
    const { flow } = getElementOrThrow(this.#machine.program.flows, run.flow);
    const details = [run.instance && `instance ${run.instance}`, client && `for ${client}`]
      .filter(Boolean)
      .join(', ');
    return {
      run,
      flow,
      client,
      name: `\`${flow.service}\`${details ? ` (${details})` : ''}`,
      caller: `client ${client}`,
    };
  }

  /** Returns the name of the call that a run is about to make. */
  #getCallName(run: Run): string | undefined {
    const instruction = getInstruction(this.#machine.program, run);
    return 'statement' in instruction && instruction.statement.verb === 'call'
      ? instruction.statement.name
      : undefined;
  }

  /** Returns the step that a workflow is about to take, in backticks. */
  #quoteStep(run: Run): string {
    const instruction = getInstruction(this.#machine.program, run);
    return 'statement' in instruction ? `\`${instruction.statement.text}\`` : 'a step';
  }

  #getStoreName(table: string): string {
    return findStore(this.#machine.program.design, table)?.name ?? LEASES_TABLE;
  }

  describe(one: TraceEvent): CounterexampleStep | undefined {
    const { event, attempt, move } = one;
    if (event.kind === 'time') return describeTime(event);
    if ('service' in event) return describeInstanceFault(event);
    if (!('run' in event)) {
      const { store } = event;
      const loss = event.kind === 'lose last write' ? 'its last write' : 'its recent writes';
      return {
        text: `\`${store.name}\` fails over${store.size.replicas ? ' to an asynchronous replica' : ''} and loses ${loss}.`,
        line: store.line,
        event: { kind: 'fault', from: store.name, label: `loses ${loss}` },
      };
    }
    const actor = this.#getActor(event.run, attempt?.client);
    const step = this.#describeRunEvent(event, actor, move);
    const lease = event.kind === 'acquire lease' ? findLease(actor.flow) : undefined;
    const source = event.kind.startsWith('time out')
      ? getInstruction(this.#machine.program, event.run)
      : event;
    const { line } = 'statement' in source ? source.statement : (lease ?? actor.flow);
    const remark = describeUnindexedRow(this.#machine, one) ?? describeUnchangedWrite(this.#machine, one);
    return (
      step && {
        ...step,
        ...(remark && {
          text: `${step.text} ${remark}`,
          shortText: `${step.shortText ?? step.text} ${remark}`,
        }),
        line,
        ...(event.kind === 'statement' && event.statement.verb === 'if' && { isImplied: true }),
        event: step.event && { from: actor.flow.service, client: actor.client, ...step.event },
      }
    );
  }

  #describeRunEvent(event: Extract<Event, { run: Run }>, actor: Actor, move: Move): Sentence | undefined {
    const { name, flow, client, caller, run } = actor;
    const { trigger, service } = flow;
    const fault = (text: string, label: string) => ({ text, event: { kind: 'fault', label } as const });
    const work = trigger.kind === 'operation' ? `\`${trigger.operation}\`` : `the ${trigger.kind}`;
    const workflow = `The workflow \`${flow.workflow?.name}\`${client ? ` (for ${client})` : ''}`;
    switch (event.kind) {
      case 'tick':
        return (
          flow.forEachRow && {
            text: `The timer in ${name} picks up a row of \`${flow.forEachRow.table}\`${event.isStale ? ' as it was before its latest write, because the index lags' : ''}.`,
            event: {
              kind: 'delivery',
              from: this.#getStoreName(flow.forEachRow.table),
              to: service,
              label: `timer: ${flow.forEachRow.table}`,
            },
          }
        );
      case 'start':
        return this.#describeStart(actor, move);
      case 'statement':
        return this.#describeStatement(event, actor, move);
      case 'reply': {
        const reply =
          event.reply.values.length > 0 ? event.reply.values.map(formatValue).join(', ') : event.reply.status;
        const operation =
          trigger.kind === 'operation' && this.#machine.program.specification.operations[trigger.operation];
        const meaning =
          reply !== event.reply.status && operation && isYesOrNo(operation) ? ', which counts as `ok`' : '';
        return {
          text: `${client} gets the reply \`${reply}\` to ${work}${meaning}.`,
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
        const [refusing, storing] = partition(caches, ({ hasLeases }) =>
          Boolean(event.isRefused && hasLeases),
        );
        const formatNames = (list: readonly Cache[]) => joinWithAnd(list.map((cache) => `\`${cache.name}\``));
        const sentences = [
          storing.length > 0 && `${name} stores what it read in ${formatNames(storing)}.`,
          refusing.length > 0 &&
            `${name} has lost its lease, so ${formatNames(refusing)} doesn’t store what it read.`,
        ];
        return {
          text: sentences.filter(Boolean).join(' '),
          event: {
            kind: 'write',
            to: this.#getStoreName(event.statement.table),
            label: `fill ${event.statement.table}`,
            ...(storing.length === 0 && { hasFailed: true }),
          },
        };
      }
      case 'wait':
        return {
          text: `${name} starts its \`${getWrittenVerb(event.statement)}\` on \`${event.statement.table}\` and waits for a lock. It will not see rows that are added meanwhile.`,
        };
      case 'begin read':
        return {
          text: `${name} starts its \`select\` on \`${event.statement.table}\`, which reads one row at a time.`,
        };
      case 'generate ids':
        return {
          text: `For its next \`${event.statement.verb === 'compute' ? 'select' : getWrittenVerb(event.statement)}\`, ${name} gets ${formatFields(event.values)}.`,
        };
      case 'timestamp':
        return {
          text: `${name} ${event.statement.verb === 'transaction' ? 'begins a transaction, in which `now` is' : 'reads the clock for its next statement, and gets'} ${formatValue(event.time)}.`,
        };
      case 'equal timestamp':
        return fault('By chance, both have read the clock in the same microsecond.', 'same timestamp');
      case 'collision':
        return fault(
          `By chance, the next code that ${name} makes will also be \`${event.code}\`.`,
          'codes collide',
        );
      case 'commit':
        return { text: `${name} commits.` };
      case 'rollback':
        return {
          text: event.isAborted
            ? `${name} has a serialization failure at ${event.at ? `\`${event.at.text}\`` : 'the commit'}, so its transaction rolls back and starts again.`
            : `${name} rolls the transaction back.`,
        };
      case 'acquire lease':
        return {
          text: `${name} acquires the lease on \`:${findLease(flow)?.name}\`.`,
          event: { kind: 'write', to: LEASES_TABLE, label: 'acquire' },
        };
      case 'retry':
        if (flow.workflow) return { text: `${workflow} will try the step that failed again.` };
        return { text: `${name} returns \`retry\`, so ${work} comes again.` };
      case 'schedule': {
        const step = this.#quoteStep(run);
        const label = `begin ${this.#getCallName(run) ?? 'a step'}`;
        return {
          text: `${workflow} hands ${step} to \`${service}\`, so that step is now in flight.`,
          event: { kind: 'delivery', from: flow.workflow?.name, to: service, label },
        };
      }
      case 'cancel':
      case 'cancel in flight':
        return {
          text:
            event.kind === 'cancel'
              ? `${workflow} sees that it is canceled, so it skips ${this.#quoteStep(run)} and runs any compensations.`
              : `${workflow} is canceled while ${this.#quoteStep(run)} is in flight, and runs any compensations without waiting for it.`,
          event: { kind: 'delivery', from: flow.workflow?.name, to: service, label: 'canceled' },
        };
      case 'deadlock':
        return fault(`${name} is in a deadlock, so its transaction starts again.`, 'deadlock');
      case 'lose lease':
        return fault(`${name} pauses and loses its lease without noticing.`, 'loses its lease');
      case 'crash':
        if (isAbandoned(run))
          return fault(`${name} crashes, and nothing retries ${this.#quoteStep(run)}.`, 'crash');
        return fault(
          `${name} crashes${run.request && !run.hasReplied ? `, and ${client} gives up` : ''}.`,
          'crash',
        );
      case 'crash and retry':
        return fault(
          `${name} crashes, so ${run.request ? `${client} will send ${work} again` : `${work} will be delivered again`}.`,
          'crash',
        );
      case 'time out':
      case 'time out and retry': {
        if (event.kind === 'time out' && event.handled)
          return fault(
            `${name} calls \`${this.#getCallName(run)}\` and times out, so it takes the branch \`on timeout\`. The call ${event.handled.isLost ? 'never arrives' : 'is still on its way'}.`,
            `${this.#getCallName(run)} times out`,
          );
        if (flow.workflow)
          return fault(
            `${workflow} gets no result from ${this.#quoteStep(run)} in time, so it will try again. The first attempt can still take effect.`,
            'step times out',
          );
        const call = this.#getCallName(run);
        const giveUp = run.request && !run.hasReplied ? `${client} gives up` : 'it stops';
        const retry = run.request ? `${client} will send ${work} again` : `${work} will be delivered again`;
        return fault(
          `${name} calls \`${call}\` and times out, so ${event.kind === 'time out' ? giveUp : retry}. The call is still on its way.`,
          `${call} times out`,
        );
      }
      case 'slow clock':
        return fault(
          `${name} will handle ${work === 'the timer' ? 'the tick' : work} on a server whose clock is ${SKEW} behind.`,
          'slow clock',
        );
      default:
        if (run.request) {
          const copies = move.state.runs.filter(({ value }) => isEqual(value.request, run.request)).length;
          return {
            text: `${client} times out and retries, so ${copies > 3 ? 'several' : copies > 2 ? 'three' : 'two'} copies of ${work} are on their way.`,
            event: { kind: 'fault', from: caller, label: copies > 2 ? 'sends again' : 'sends twice' },
          };
        }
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

  #describeStart(
    { flow: { trigger, service, workflow }, name, client, caller, run }: Actor,
    move: Move,
  ): Sentence | undefined {
    if (trigger.kind === 'timer' || run.start.next > 0) return undefined;
    if (trigger.kind === 'operation')
      return {
        text: `${client} sends \`${trigger.operation}\` to \`${service}\`${describeArguments(this.#machine, run, move.state.world)}.`,
        event: { kind: 'request', from: caller, to: service, label: trigger.operation },
      };
    if (workflow)
      return {
        text: `${name} begins the workflow \`${workflow.name}\`.`,
        event: { kind: 'delivery', from: workflow.name, to: service, label: 'workflow' },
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
    event: Extract<Event, { kind: 'statement' }>,
    actor: Actor,
    move: Move,
  ): Sentence | undefined {
    const { statement, isFound, values = {}, note } = event;
    const { specification, design } = this.#machine.program;
    const { flow, run } = actor;
    const name = isAbandoned(run)
      ? `In the ${findLandingTime(run) ? 'attempt that timed out' : 'abandoned attempt'}, ${actor.name}`
      : actor.name;
    const details = Object.keys(values).length > 0 ? formatResults(statement, values) : undefined;
    if (statement.verb === 'send') {
      const { queue, command, text } = statement;
      const refusal = command === 'start' ? 'the ID is taken' : 'no workflow with that ID is running';
      const result = isFound ? '' : `, but ${refusal}`;
      return {
        text: `${name} runs \`${text}\`${result}.`,
        shortText: `${name} sends ${command ? `\`${command}\`` : 'a message'} to \`${queue}\`${result}.`,
        event: { kind: 'send', to: queue, label: command ?? 'send', ...(!isFound && { hasFailed: true }) },
      };
    }
    if (statement.verb === 'loop')
      return isFound ? { text: `${name} takes the next row of its loop: ${details}.` } : undefined;
    if (statement.verb === 'wait' && !flow.workflow) {
      const seconds = Number(values.seconds);
      return {
        text: `${name} runs \`${statement.text}\`, ${seconds > 0 ? `and sleeps for ${formatSpokenDuration(seconds)}` : 'which takes no time'}.`,
        shortText: `${name} ${seconds > 0 ? `sleeps for ${formatSpokenDuration(seconds)}` : 'doesn’t have to wait'}.`,
      };
    }
    if (statement.verb === 'wait') {
      const hasSignal = isFound && statement.signal;
      return {
        text: `In ${name}, \`${statement.text}\` ends with ${hasSignal ? 'the signal' : 'its timer'}.`,
        shortText: `In ${name}, the wait ends with ${hasSignal ? 'the signal' : 'its timer'}.`,
        event: { kind: 'delivery', from: flow.workflow?.name, to: flow.service, label: hasSignal || 'timer' },
      };
    }
    if (statement.verb === 'call') {
      const result = !isFound
        ? `, which is refused${note === 'incomplete' ? ' because the message lacks a name that it needs' : ''}`
        : note === 'repeated'
          ? ', which is recognized as a repeat'
          : note === 'ignored'
            ? ', which has no effect'
            : '';
      const to = specification.calls?.[statement.name]?.party ?? flow.service;
      return {
        text:
          findLandingTime(run) === undefined
            ? `${name} calls \`${statement.name}\` with ${details}${result}.`
            : `The call that timed out reaches \`${to}\`: \`${statement.name}\` with ${details}${result}.`,
        event: {
          kind: 'call',
          to,
          label: `${isAbandoned(run) ? 'late ' : ''}${statement.name}`,
          hasFailed: !isFound,
        },
      };
    }
    if (statement.verb === 'compute')
      return {
        text: `${name} runs \`${statement.text}\` and gets ${details}.`,
        shortText: `${name} computes ${details}.`,
      };
    const inputs = formatInputs(event, move);
    if (!isTableStatement(statement)) {
      const choice = `${name} ${isFound ? 'takes' : 'skips'}`;
      const reason = `${inputs ? `, with ${inputs}` : ''}.${describeComparedNull(event)}`;
      return {
        text: `${choice} the branch \`${statement.text}\`${reason}`,
        shortText: `${choice} this branch${reason}`,
      };
    }

    const { verb, table } = statement;
    const { result, action } = describeAccess(design, statement, event, inputs);
    return {
      text: `${name} runs \`${statement.text}\` ${result}.`,
      shortText: `${name} ${action}.`,
      event: {
        kind: verb === 'select' ? 'read' : 'write',
        to: this.#getStoreName(table),
        label: `${getWrittenVerb(statement)} ${table}`,
        hasFailed: !isFound,
      },
    };
  }

  /** Returns a sentence for the headline if the event is a disturbance, such as a crash, a pause or a duplicate. */
  summarizeDisturbance(one: TraceEvent): string | undefined {
    const { event } = one;
    if (event.kind === 'time') return isWait(event) ? undefined : this.describe(one)?.text;
    if (event.kind === 'instance crash') return `An instance of \`${event.service.name}\` crashes.`;
    if (event.kind === 'rebalance') return `A key moves to another instance of \`${event.service.name}\`.`;
    if (!('run' in event)) return this.describe(one)?.text;
    const { trigger, service } = this.#getActor(event.run, undefined).flow;
    const work = trigger.kind === 'operation' ? `\`${trigger.operation}\`` : `a ${trigger.kind}`;
    switch (event.kind) {
      case 'crash':
        return `\`${service}\` crashes${trigger.kind === 'operation' ? ` during ${work}` : ''}.`;
      case 'crash and retry':
        return `\`${service}\` crashes, and ${work} is ${event.run.request ? 'sent' : 'delivered'} again.`;
      case 'time out':
      case 'time out and retry':
        return event.run.execution
          ? `The step ${this.#quoteStep(event.run)} times out.`
          : `A call to \`${this.#getCallName(event.run)}\` times out.`;
      case 'slow clock':
        return `One server’s clock is ${SKEW} behind.`;
      case 'equal timestamp':
        return 'Two timestamps are equal.';
      case 'collision':
        return 'Two codes collide.';
      case 'lose lease':
        return `\`${service}\` pauses and loses its lease.`;
      case 'duplicate':
        if (trigger.kind === 'operation') return `${work} is sent twice.`;
        return `\`${service}\` ${trigger.kind === 'timer' ? 'runs a tick' : `receives ${work}`} twice.`;
      default:
        return undefined;
    }
  }

  /** Equal stretches of one pause are mentioned once, but two equal faults are both needed. */
  summarizeDisturbances(trace: readonly TraceEvent[]): Set<string> {
    const summaries = new Set<string>();
    for (const one of trace) {
      const summary = this.summarizeDisturbance(one);
      if (summary)
        summaries.add(
          summaries.has(summary) && one.event.kind !== 'time' ? 'Then that happens again.' : summary,
        );
    }
    return summaries;
  }

  /** Leaves out the concurrent work between two waits if it only repeats the work before, as further retries do. */
  omitRepeats(trace: readonly TraceEvent[]): TraceEvent[] {
    const rounds: TraceEvent[][] = [[]];
    for (const one of trace.filter(({ phase }) => phase === 'clients')) {
      if (one.event.kind === 'time') rounds.push([]);
      rounds.at(-1)?.push(one);
    }
    // Every round but the first starts with its wait, which is always kept.
    const stories = rounds.map((round) => JSON.stringify(round.slice(1).map((one) => this.describe(one))));
    const repeats = new Set(
      rounds.flatMap((round, index) =>
        index > 1 && stories[index] === stories[index - 1] ? round.slice(1) : [],
      ),
    );
    return trace.filter((one) => !repeats.has(one));
  }

  /** Whether an event belongs to one of the many requests that a scenario makes only to reach a count. */
  isOmitted({ event }: TraceEvent): boolean {
    const request = 'run' in event && event.run.request;
    return Boolean(request && this.#machine.environment.findRequest(request)?.isOmitted);
  }

  /**
   * The requests that set a scenario up or observe its result are told only as they look from outside. A setup in
   * which time passes is part of the story, and is told in full. So is a later cache hit, which explains an old value.
   */
  isTold(one: TraceEvent): boolean {
    const { phase, event } = one;
    if (phase === 'clients') return true;
    const { environment } = this.#machine;
    if (this.isOmitted(one)) return false;
    if (phase === 'before' && environment.hasTimedSetup) return true;
    const kind = this.describe(one)?.event?.kind;
    if (kind === 'request' || kind === 'reply') return true;
    return (
      phase === 'later' &&
      (kind === 'call' ||
        kind === 'time' ||
        (event.kind === 'statement' && (event.note === 'cache hit' || event.note === 'outdated cache hit')))
    );
  }

  #describeRepeat({ unit, count, events }: Repeat): CounterexampleStep | undefined {
    const { event, attempt } = getElementOrThrow(events, 0);
    if (!attempt) return undefined;
    const times = `${count} more times`;
    const { trigger, service } = attempt.flow;
    const { text, line } = unit === 'statement' && 'statement' in event ? event.statement : attempt.flow;
    if (unit === 'statement' || trigger.kind !== 'operation')
      return {
        text: `From here on, \`${service}\` runs \`${text}\` ${times} in the same way.`,
        shortText: `From here on, \`${service}\` runs this ${times} in the same way.`,
        line,
        event: { kind: 'time', label: `line ${line} runs ${times}` },
      };
    const clients = uniq(events.flatMap((one) => one.attempt?.client ?? []));
    const senders = clients.length === 1 ? `${clients[0]} sends` : 'clients send';
    return {
      text: `From here on, ${senders} ${count} more \`${trigger.operation}\` requests, which end in the same way.`,
      line,
      event: { kind: 'time', label: `${count} more ${trigger.operation} requests` },
    };
  }

  /** Tells the events, and joins consecutive waits. Each repeat takes one step, at the place where it begins. */
  describeAll(trace: readonly TraceEvent[], repeats: readonly Repeat[] = []): ToldStep[] {
    const folded = new Set(repeats.flatMap(({ events }) => events.slice(1)));
    const groups: { last: TraceEvent; events: TraceEvent[] }[] = [];
    for (const one of trace) {
      if (folded.has(one)) continue;
      const { event } = one;
      const group = groups.at(-1);
      const previous = group?.last.event;
      if (group && event.kind === 'time' && previous?.kind === 'time' && isWait(event) && isWait(previous)) {
        group.last = { ...one, event: { ...event, seconds: previous.seconds + event.seconds } };
        group.events.push(one);
      } else groups.push({ last: one, events: [one] });
    }
    return groups.flatMap(({ last, events }, index) => {
      const repeat = repeats.find((one) => one.events[0] === last);
      const step = repeat ? this.#describeRepeat(repeat) : this.describe(last);
      // A move is atomic, so its effect appears from its last write on, and not at the request that leads to it.
      const position = last.move.events.indexOf(last.event);
      const isBeforeWrite = position !== -1 && position < last.move.events.findLastIndex(isWrite);
      const world = isBeforeWrite ? last.world : last.move.state.world;
      const worldAfter = this.#machine.layout.describe((repeat && groups[index + 1]?.last.world) ?? world);
      return step ? { step, events, worldAfter } : [];
    });
  }
}

/** Says when the requests that observe the result begin. */
function introduceLaterSteps(
  steps: readonly ToldStep[],
  { withinSeconds, isWindow }: Scenario,
  equalTimes?: EqualTimes,
): ToldStep[] {
  const first = steps.find(({ events }) => events[0]?.phase === 'later');
  if (first?.step.event?.kind !== 'request') return [...steps];
  const previous = steps[steps.indexOf(first) - 1];
  if (withinSeconds === undefined && (!previous || previous.step.event?.kind === 'time')) return [...steps];
  const isExtended =
    !isWindow && steps.some(({ events }) => events.some(({ event }) => event.kind === 'time' && event.delay));
  const time =
    withinSeconds === undefined
      ? describeGap(equalTimes)
      : `${formatSpokenDuration(withinSeconds)} after the start${isExtended ? ' (not counting the delay)' : ''}`;
  return steps.map((told) =>
    told === first ? { ...told, step: { ...told.step, text: `${time}, ${told.step.text}` } } : told,
  );
}

/** The clock moves only to the design's own deadlines, so a request can seem to come sooner than the rule says. */
function mentionElapsedLag(
  steps: ToldStep[],
  { environment }: Machine,
  lag: Finding['elapsedLag'],
): ToldStep[] {
  if (!lag) return steps;
  const index = steps.findIndex(({ step, events }) => {
    const event = events[0]?.event;
    const request =
      event?.kind === 'start' && event.run.request && environment.findRequest(event.run.request);
    return (
      step.event?.kind === 'request' && request && getReplyKey(request.client, request.as) === lag.replyKey
    );
  });
  const told = steps[index];
  const waited = sumBy(steps[index - 1]?.events ?? [], ({ event }) =>
    event.kind === 'time' ? event.seconds : 0,
  );
  if (!told || waited >= lag.seconds) return steps;
  const opening = `Once the allowed lag of ${formatSpokenDuration(lag.seconds)} is over, `;
  return steps.with(index, {
    ...told,
    step: { ...told.step, text: told.step.text.replace(/^((Later|Immediately afterward), )?/, opening) },
  });
}

/** Tells every step of a run, which may be unfinished, and says which move each one belongs to. */
export function describeRun(
  machine: Machine,
  scenario: Scenario,
  trace: readonly TraceEvent[],
): { step: CounterexampleStep; move?: Move }[] {
  const narrator = new Narrator(machine);
  const told = narrator.describeAll(narrator.omitRepeats(trace).filter((one) => narrator.isTold(one)));
  return addRowChanges(introduceLaterSteps(told, scenario)).map((step, index) => ({
    step,
    move: told[index]?.events.at(-1)?.move,
  }));
}

function markIfDecisive(told: ToldStep, decisive: readonly TraceEvent[]): ToldStep {
  const event = told.events.find((one) => decisive.includes(one))?.event;
  if (!event) return told;
  const hasRow = event.kind === 'statement' && isTableStatement(event.statement) && event.isFound;
  const values = hasRow ? formatResults(event.statement, event.values ?? {}).slice(1, -1) : '';
  return { ...told, step: { ...told.step, isDecisive: true, ...(values ? { values } : {}) } };
}

/** Marks the time that passes between decisive steps, without which a row would seem to expire at once. */
function markWaits(steps: readonly ToldStep[]): ToldStep[] {
  const first = steps.findIndex(({ step }) => step.isDecisive);
  const last = steps.findLastIndex(({ step }) => step.isDecisive);
  return steps.map((told, index) =>
    index > first && index < last && told.events[0]?.event.kind === 'time'
      ? { ...told, step: { ...told.step, isDecisive: true } }
      : told,
  );
}

/** The mark is not a `cause`, because that would blame a line that may only pass on a wrong result. */
const markAsSymptom = (step: CounterexampleStep): CounterexampleStep => ({
  ...omit(step, ['isImplied']),
  text: `${step.text} ← This is where the requirement is broken.`,
});

/** Whether the steps around an event make it plain. A diagram and the stored rows still need it. */
function isImplied(one: TraceEvent, { observed, events }: Relevance): boolean {
  const { event, attempt, index } = one;
  const earlier = events.filter((other) => other.index < index && other.attempt?.flow === attempt?.flow);
  switch (event.kind) {
    case 'start':
      return !event.run.request && (attempt?.flow.trigger.kind === 'message' || earlier.length > 0);
    case 'statement': {
      // A step that shows no values has nothing new to say the second time.
      const { statement, isFound } = event;
      const isBare = statement.verb === 'send' || (statement.verb === 'if' && !formatInputs(event, one.move));
      return (
        isBare &&
        earlier
          .filter(isStatementEvent)
          .some((other) => other.event.statement === statement && other.event.isFound === isFound)
      );
    }
    case 'reply': {
      if (event.reply.status !== 'ok' || one === events.findLast((last) => last.attempt)) return false;
      const isRoutine =
        event.reply.values.length === 0 && event.statement === attempt?.flow.statements.at(-1);
      // Even a routine reply shows that a concurrent request began only after this one had finished.
      const isOrdering =
        one.phase === 'clients' &&
        events.some(
          (next) =>
            next.index > index &&
            next.phase === 'clients' &&
            next.event.kind === 'start' &&
            next.event.run.request,
        );
      return !observed.includes(one) || (isRoutine && !isOrdering);
    }
    case 'fill cache':
      return !event.isRefused;
    default:
      return ['commit', 'timestamp', 'generate ids', 'schedule'].includes(event.kind);
  }
}

/** Without a cause, any branch may be the mistake, so it is no longer implied by the next step. */
function markIfImplied(told: ToldStep, relevance: Relevance): ToldStep {
  const step = omit(told.step, ['isImplied']);
  const isPlain = step.event?.kind !== 'time' && told.events.every((one) => isImplied(one, relevance));
  return { ...told, step: isPlain ? { ...step, isImplied: true } : step };
}

/** Tells the values that the design gives to the first rows of the tables in use, since no statement wrote them. */
function describeInitialRows(
  { program, layout, initialState }: Machine,
  events: readonly TraceEvent[],
): ToldStep[] {
  const used = events.flatMap(({ event }) =>
    event.kind === 'statement' && isTableStatement(event.statement)
      ? getTable(program.design, event.statement.table)
      : [],
  );
  return uniq(used).flatMap(({ name, line, initialRows }) => {
    const values = initialRows?.values ?? [];
    const rows = Object.values(toRecord(getContents(initialState.world, layout.getRows(name)).entries));
    const isCopied = values.every(({ column, value }) => value.kind === 'name' && value.name === column);
    if (isCopied || !rows[0]) return [];
    const example = formatFields(
      pick(
        rows[0],
        values.map(({ column }) => column),
      ),
    );
    const text = `\`${name}\` starts with ${rows.length > 1 ? `${rows.length} rows, such as` : 'the row'} ${example}.`;
    return { step: { text, line }, events: [], worldAfter: layout.describe(initialState.world) };
  });
}

/** The search records no tick that changes nothing, so a timer may have run all the same. */
function describeIdleFlow({ trigger, text, line }: Flow): CounterexampleStep {
  const [noun, fact] =
    trigger.kind === 'timer' ? ['timer', 'has done nothing'] : ['handler', 'has never run'];
  return { text: `So far, \`${text}\` ${fact}.`, shortText: `So far, this ${noun} ${fact}.`, line };
}

export function describeViolation(violation: Violation): TestFailure {
  const { scenario, machine, broken, before, moves, later } = violation;
  const narrator = new Narrator(machine);
  const trace = createTrace(machine, { before, clients: moves, later });
  const trigger = `It takes ${describeTrigger(violation)} to trigger this bug.`;
  if (!broken && violation.endlessFlows)
    return {
      isUndecided: true,
      headline: `${introduceEndlessWork(violation, narrator, trace)}. It had broken no requirement when the judge stopped following it, so there is no verdict. Give the loop a way to end.`,
      counterexample: [
        ...describeEndlessWork(violation, narrator, trace).counterexample.slice(0, -1),
        ...describeEndlessFlows(violation),
      ],
    };
  if (!broken) return { trigger, ...describeEndlessWork(violation, narrator, trace) };

  const disturbances = trace.filter((one) => narrator.summarizeDisturbance(one));
  const relevance = findRelevantEvents(machine, broken, trace, disturbances);
  const evidence = { ...relevance, machine, rule: broken.rule, disturbances };
  const cause = (violation.needsPlainRead && findPlainRead(evidence, trace)) || findCause(evidence);
  const core = cause ? listDecisiveEvents(cause, evidence) : [];
  const suspects = cause
    ? listSuspects(cause, relevance, core).filter((one) => !narrator.isOmitted(one))
    : [];
  const cited = cause ? [cause.at, ...cause.cited, ...suspects] : [];
  const sources = cause ? listSourceWrites(cause, evidence).filter((one) => narrator.isTold(one)) : [];
  const decisive = [...core, ...suspects, ...sources];
  const kept = [...decisive, ...disturbances];
  // Without a cause, the mistake may just as well be in the setup or in the last read.
  const told = new Set(cause ? trace.filter((one) => narrator.isTold(one)) : trace);
  const symptom = findSymptom(relevance, broken.rule);
  const hasFinding = broken.finding !== undefined;
  const bystanders = listBystanders(machine, relevance, { hasFinding, symptom, kept, cited });
  const relevant = new Set(difference(relevance.events, bystanders));
  const added = cause ? cited : difference(listIgnoredWrites(relevance), bystanders);
  // What follows the symptom is folded, unless the explanation needs it.
  const end = Math.max(
    symptom?.index ?? Infinity,
    ...[...(cause ? [cause.at, ...cause.cited] : []), ...disturbances].map(({ index }) => index),
  );
  // Time that passes at the end matters only to a rule that waits for a call.
  const shown = dropRightWhile(
    trace.slice(0, end + 1).filter((one) => added.includes(one) || (told.has(one) && relevant.has(one))),
    ({ event, phase }) => event.kind === 'time' && phase === 'later' && relevance.callNames.size === 0,
  );
  const { observed } = relevance;
  const repeats = findRepeats(shown, [
    ...kept,
    ...(symptom ? [symptom] : []),
    ...(observed.length > MAX_UNFOLDED_OBSERVATIONS ? [] : observed),
  ]);
  const equalTimes = findEqualTimes(machine, shown);
  const story = mentionElapsedLag(
    introduceLaterSteps(narrator.describeAll(shown, repeats), scenario, equalTimes),
    machine,
    broken.finding?.elapsedLag,
  );
  const steps = cause
    ? markWaits(story.map((one) => markIfDecisive(one, decisive)))
    : [
        ...describeInitialRows(machine, shown),
        ...story.map((one) => markIfImplied(one, { ...relevance, events: shown })),
      ];
  const getNumber = (one: TraceEvent) => steps.findIndex(({ events }) => events.includes(one)) + 1;
  const repeated = repeats.flatMap(({ events }) => events);
  const foldedSteps = difference([...told], difference(shown, repeated)).flatMap((one) => {
    const step = one.attempt && !narrator.isOmitted(one) && narrator.describe(one);
    const after = steps.filter(({ events }) => (events[0]?.index ?? 0) <= one.index).length;
    return step ? { ...pick(step, ['text', 'shortText', 'line']), after } : [];
  });
  const summaries = narrator.summarizeDisturbances(disturbances);
  const lateTimers = broken.rule.checked === 'at the end' ? describeLateTimers(violation) : [];
  const idleFlows = cause || lateTimers.length > 0 ? [] : listIdleFlows(machine, relevance);
  const isOnlyLate =
    disturbances.length === 0 && (lateTimers.length > 0 || listLateBatches(evidence).length > 0);
  return {
    trigger,
    ...summarizeViolation(violation, broken, trace, shown, [...summaries], equalTimes),
    scenario: scenario.title,
    requirement: broken.rule.requirement,
    ...describeKind(cause?.kind ?? (isOnlyLate ? 'long-interval' : undefined)),
    counterexample: [
      ...addRowChanges(steps).map((step, index) => {
        if (!cause && symptom && index + 1 === getNumber(symptom)) return markAsSymptom(step);
        if (!cause || !cited.map(getNumber).includes(index + 1)) return step;
        const listed = omit(step, ['isImplied']);
        return index + 1 === getNumber(cause.at)
          ? markAsCause(listed, cause, cause.cited.map(getNumber))
          : listed;
      }),
      ...(cause ? describeCaches(machine, cause.at) : []),
      ...describeWithheldDeletes(machine, relevance),
      ...lateTimers,
      ...idleFlows.map(describeIdleFlow),
      ...describeUnindexedTimerRows(machine, relevance),
      ...describeEndlessFlows(violation),
    ],
    ...(foldedSteps.length > 0 && { foldedSteps }),
  };
}

/** How long a stale entry lasts, and whether it is stored at all, is set on a line that no step runs. */
function describeCaches({ program }: Machine, { event }: TraceEvent): CounterexampleStep[] {
  if (event.kind !== 'fill cache' && !(event.kind === 'statement' && event.note === 'outdated cache hit'))
    return [];
  if (!isTableStatement(event.statement)) return [];
  return listCacheChain(program.design, event.statement.table).map(({ name, ttlSeconds, line }) => ({
    text: `\`${name}\` keeps an entry ${Number.isFinite(ttlSeconds) ? `for up to ${formatSpokenDuration(ttlSeconds)}` : 'with no time limit'}.`,
    line,
    isDecisive: true,
  }));
}

/** A real change stream has the deletes too, so a design may count on one that its flow has not asked for. */
function describeWithheldDeletes(
  { program }: Machine,
  { events, statements }: Relevance,
): CounterexampleStep[] {
  const deletes = events
    .filter(isStatementEvent)
    .filter(({ event }) => event.statement.verb === 'delete' && event.isFound);
  return program.design.flows.flatMap((flow) => {
    const { trigger, line } = flow;
    if (trigger.kind !== 'change' || trigger.hasDeletes || trigger.isInsertOnly) return [];
    // An outbox that deletes its own row has no use for that change.
    const isWithheld = deletes.some(
      (one) => findTableName(one) === trigger.table && one.attempt?.flow !== flow,
    );
    if (!isWithheld || !flattenStatements(flow.statements).some((one) => statements.has(one))) return [];
    const text = `The judge gives \`on change\` no deletes. If this flow needs them, write \`on change or delete in ${trigger.table}\`.`;
    return { text, line, isDecisive: true };
  });
}

/** A tick that never came is not in the trace, although it may be all that went wrong. */
function describeLateTimers({ machine, before, moves }: Violation): CounterexampleStep[] {
  const { world } = getLastState(machine.initialState, [...before, ...moves]);
  const missed = machine.program.design.flows.filter((_, index) =>
    moves.some(({ events }) => events.some((event) => event.kind === 'time' && event.missedTimer === index)),
  );
  const describe = ({ text, line }: Flow, consequence: string) => ({
    text: `\`${text}\` has a row to pick up, but its next tick can be a whole period away, ${consequence}.`,
    line,
    isDecisive: true,
  });
  const late = moves
    .flatMap(({ events }) => events)
    .flatMap((event) => (event.kind === 'time' && event.lateTick) || [])
    .map(({ flow, seconds }) => {
      const { text, line } = getElementOrThrow(machine.program.design.flows, flow);
      const delay = formatWait(seconds);
      return {
        text: `A timer can tick anywhere in its period. In this run, \`${text}\` ticks ${delay} after it has work to do.`,
        line,
      };
    });
  return [
    ...late,
    ...missed.map((flow) => describe(flow, 'and by then the row no longer matches')),
    ...machine.listLateTimers(world).map((flow) => describe(flow, 'which is after this check')),
  ];
}

const describeEndlessFlows = ({ endlessFlows = [] }: Violation): CounterexampleStep[] =>
  endlessFlows.map(({ text, line }) => ({
    text: `\`${text}\` keeps running, and its work never finishes.`,
    line,
    isDecisive: true,
  }));

/** Returns the start of a headline, whose last sentence has no period yet. */
const introduceEndlessWork = (
  { scenario, machine }: Violation,
  narrator: Narrator,
  trace: readonly TraceEvent[],
): string =>
  [
    ...(isScenePlayed(machine, trace) ? [scenario.title] : []),
    ...narrator.summarizeDisturbances(trace),
    'The work never finishes',
  ].join(' ');

function describeEndlessWork(
  violation: Violation,
  narrator: Narrator,
  trace: readonly TraceEvent[],
): TestFailure {
  const { scenario, machine, moves, later } = violation;
  const told = narrator.describeAll(trace.filter((one) => one.phase !== 'before' || narrator.isTold(one)));
  const cause = findRepeatedError(trace);
  const causeIndex = told.findIndex(({ events }) => cause && events.includes(cause.at));
  const shown = told.slice(0, Math.max(MAX_ENDLESS_STEPS, causeIndex + 1));
  const steps = addRowChanges(introduceLaterSteps(shown, scenario));
  const lastState = [...moves, ...later].at(-1)?.state;
  const recent = moves
    .slice(-20)
    .flatMap(({ events }) => events.flatMap((event) => (event.kind === 'start' ? event.run : [])));
  const looping = moves.length > 100 ? recent : (lastState?.runs.map(({ value }) => value) ?? []);
  const triggers = new Set(looping.map(({ flow }) => `\`${machine.program.flows[flow]?.flow.text}\``));
  const marked = steps.map((step, index) =>
    cause && index === causeIndex ? markAsCause(step, cause, []) : step,
  );
  const error = cause?.at.event;
  const reason =
    error?.kind === 'statement' && error.violation
      ? `: line ${error.statement.line} ${describeError(error.violation)} on every retry`
      : triggers.size > 0 && `: ${joinWithAnd(triggers)} ${triggers.size > 1 ? 'keep' : 'keeps'} running`;
  return {
    headline: `${introduceEndlessWork(violation, narrator, trace)}${reason || ''}.`,
    scenario: scenario.title,
    requirement: 'Background work finishes once the requests stop.',
    ...describeKind(cause?.kind),
    counterexample: [...marked, { text: 'This goes on forever.' }],
  };
}

/** Tells how transactions come to wait for each other, and ends with the statement at which each one is blocked. */
export function describeDeadlock({ machine, before, moves }: Deadlock): VerdictWarning {
  const narrator = new Narrator(machine);
  const told = createTrace(machine, { before, clients: moves }).filter((one) => narrator.isTold(one));
  const { state } = getElementOrThrow(moves, moves.length - 1);
  const waits = machine.listReadyRuns(state).flatMap(({ value: run }) => {
    const instruction = getInstruction(machine.program, run);
    if (!run.transaction || instruction.kind !== 'statement') return [];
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
    headline:
      'Transactions can deadlock. The judge assumes that your service retries the one that is aborted.',
    trace: [...narrator.describeAll(told).map(({ step }) => step), ...waits],
  };
}

/** Tells a violation that takes more faults than a design has to survive. Its last step says what went wrong. */
export function describeSeveralFaults(violation: Violation): VerdictWarning {
  const { requirement, counterexample } = describeViolation(violation);
  const { broken } = violation;
  return {
    kind: 'several-faults',
    headline: `It takes ${describeTrigger(violation)} in one run to ${broken ? 'break a requirement' : 'set off work that never finishes'}, which is rare enough to accept.`,
    requirement,
    trace: [...counterexample, ...(broken ? [{ text: broken.message }] : [])],
  };
}

/** Like `describeViolation`, and also says how the variant differs from the design, and why that is fair. */
export function describeVariantViolation({ violation, variant }: VariantViolation): TestFailure {
  const failure = describeViolation(violation);
  return {
    ...failure,
    ...(variant.classify && describeKind(variant.classify(violation))),
    headline: `${failure.headline} ${variant.change}`.trim(),
    summary: failure.summary && {
      ...failure.summary,
      conditions: `${failure.summary.conditions} ${variant.change}`.trim(),
    },
    counterexample: [
      ...failure.counterexample,
      ...variant.reasons.map((step) => ({ ...step, isDecisive: true })),
    ],
  };
}
