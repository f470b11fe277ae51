/** Names the moves of an attack in a few words, which fit on a phone's button. */

import { difference, without } from 'es-toolkit';
import { formatValue } from '../explain/stored-values.ts';
import { createTrace, type TraceEvent } from '../explain/trace.ts';
import type { Event } from '../interpreter/events.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move } from '../interpreter/move.ts';
import { getInstruction } from '../interpreter/program.ts';
import { findClient, isAbandoned } from '../interpreter/run.ts';
import { isTableStatement } from '../notation/queries.ts';
import type { Statement } from '../notation/syntax.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import type { AttackChoice } from './play.ts';

const FAULT_LABELS: Partial<Record<Event['kind'], string>> = {
  'crash and retry': 'crash, then retry',
  crash: 'crash, no retry',
  'time out and retry': 'call times out, retry',
  'time out': 'call times out, no retry',
  'lose lease': 'lose the lease',
  'slow clock': 'get a slow clock',
  collision: 'codes collide',
  'equal timestamp': 'get the same timestamp',
};

/** Nothing retries a tick, but the next one comes anyway. */
const TIMER_FAULT_LABELS: typeof FAULT_LABELS = {
  crash: 'crash',
  'time out': 'call times out',
};

const STEP_LABELS: Partial<Record<Event['kind'], string>> = {
  'for each row': 'find its rows',
  'generate ids': 'take an ID',
  timestamp: 'read the clock',
  'fill cache': 'fill the cache',
  'begin read': 'begin to read',
  wait: 'wait for the lock',
  rollback: 'roll back',
  deadlock: 'lose the deadlock',
  retry: 'ask for a retry',
  schedule: 'begin the next step',
};

const READ_NOTES: Partial<Record<string, string>> = {
  stale: ' (lagging copy)',
  'cache hit': ' (cached)',
  'outdated cache hit': ' (old entry)',
};

function getKind({ events: [first] }: Move): AttackChoice['kind'] {
  if (first?.kind === 'time') return 'time';
  return first && (!('run' in first) || first.kind === 'duplicate' || first.kind in FAULT_LABELS)
    ? 'fault'
    : 'step';
}

/** Returns the key that orders the choices. Stored plays refer to moves by their indexes in this order. */
export function getChoiceOrder(move: Move): string {
  const run = move.events.find((event) => 'run' in event)?.run;
  const actor = run ? `${run.request ? 0 : 1} ${findClient(run)} ${run.flow}` : '2';
  return `${['step', 'time', 'fault'].indexOf(getKind(move))} ${actor}`;
}

/** A move that was offered after those that had been played. */
export interface Offer {
  readonly played: readonly Move[];
  readonly move: Move;
}

/** Returns what stays the same about a button from turn to turn: whose step it is, or which wait or fault. */
function identifyButton(move: Move): string {
  const [first] = move.events;
  const isStep = !first || getKind(move) === 'step';
  return `${getChoiceOrder(move)} ${isStep ? '' : labelEvent(first, false)}`;
}

/**
 * Gives each of a turn's offers the place that it had, or else a vacant one of its kind, or else a new one at the end. A
 * fault thus never appears where the player has just pressed a step. A vacant place keeps its last offer.
 */
export function placeOffers(previous: readonly Offer[], offers: readonly Offer[]): Offer[] {
  const places = [...previous];
  for (const getKey of [identifyButton, getChoiceOrder, getKind])
    for (const offer of difference(offers, places)) {
      const index = places.findIndex(
        (old) => !offers.includes(old) && getKey(old.move) === getKey(offer.move),
      );
      if (index !== -1) places[index] = offer;
    }
  return [...places, ...difference(offers, places)];
}

/** Two units, such as `1 hour and 5 minutes`, would not fit on a button. */
function formatShortDuration(seconds: number): string {
  const spoken = formatSpokenDuration(seconds);
  if (!spoken.includes(' and ')) return spoken;
  return spoken.replace(' and ', ' ').replace(/(?:(d)ay|(h)our|(min)ute|(s)econd)s?/g, '$1$2$3$4');
}

function labelStatement(statement: Statement): string {
  if (statement.verb === 'select' && statement.isForUpdate) return `read ${statement.table} for update`;
  if (isTableStatement(statement))
    return `${statement.verb === 'select' ? 'read' : statement.verb} ${statement.table}`;
  if (statement.verb === 'call') return `call ${statement.name}`;
  if (statement.verb === 'send') return `${statement.command ?? 'send to'} ${statement.queue}`;
  if (statement.verb === 'compute') return `take ${statement.results.map(({ name }) => name).join(', ')}`;
  return statement.verb === 'wait' ? 'wait' : 'next step';
}

/** Names a client or a worker. The second attempt at the same work is `#2`. */
function nameActor(trace: readonly TraceEvent[], { attempt, event }: TraceEvent): string {
  if (!attempt || !('run' in event)) return '';
  const { client, flow, work } = attempt;
  const name = event.run.request ? `${client}` : client ? `${flow.service} for ${client}` : flow.service;
  if (isAbandoned(event.run)) return `${name} (late)`;
  const attempts = trace.filter((one) => one.event.kind === 'start' && one.attempt?.work === work);
  const number = attempts.findIndex((one) => one.attempt === attempt) + 1 || attempts.length + 1;
  return number > 1 ? `${name} #${number}` : name;
}

function labelEvent(event: Event, isTimer: boolean): string {
  if (event.kind === 'time out' && event.handled)
    return `call times out, ${event.handled.isLost ? 'never arrives' : 'still arrives'}`;
  switch (event.kind) {
    case 'time': {
      const { delay, seconds } = event;
      const isWait = !delay || delay.cause === 'late call';
      return `${isWait ? 'Wait' : delay.holdsWork ? 'Stall all work' : 'Stall replication'} for ${formatShortDuration(seconds)}`;
    }
    case 'lose last write':
      return `${event.store.name} fails over, loses last write`;
    case 'lose all writes':
      return `${event.store.name} fails over, loses all`;
    case 'instance crash':
      return `${event.service.name} ${event.instance} crashes${event.isRetried ? ', client retries' : ''}`;
    case 'rebalance':
      return `${event.value} moves to ${event.service.name} ${event.instance}`;
    case 'tick': {
      const key = Object.values(event.run.names).find((value) => typeof value === 'string');
      return key ? `pick up ${key}` : 'timer fires';
    }
    case 'duplicate':
      return isTimer ? 'run twice' : event.run.request ? 'send it twice' : 'get the message twice';
    case 'reply':
      return `reply ${event.reply.status}`;
    case 'statement':
      return labelStatement(event.statement) + (READ_NOTES[event.note ?? ''] ?? '');
    default:
      return (
        (isTimer && TIMER_FAULT_LABELS[event.kind]) ||
        (FAULT_LABELS[event.kind] ?? STEP_LABELS[event.kind] ?? event.kind)
      );
  }
}

/** A move can begin with the arrival of a request and with work in memory, which is not what a player chooses it for. */
export const isPreliminary = (event: Event): boolean =>
  event.kind === 'start' ||
  (event.kind === 'statement' && ['if', 'compute', 'loop'].includes(event.statement.verb));

function labelChoice(
  machine: Machine,
  trace: readonly TraceEvent[],
  move: Move,
  previous?: Move,
): AttackChoice {
  const own = trace.filter((one) => one.move === move);
  const main = own.find((one) => !isPreliminary(one.event)) ?? own.at(-1);
  const kind = getKind(move);
  if (!main) {
    // Only the end of a run that has no reply to send makes no event.
    const run = previous?.state.runs.find((one) => !move.state.runs.includes(one))?.value;
    const actor = run && [machine.program.flows[run.flow]?.flow.service, findClient(run)].filter(Boolean);
    return { kind, label: actor ? `${actor.join(' for ')}: finish` : 'Finish' };
  }
  const { event, attempt } = main;
  const action = labelEvent(event, attempt?.flow.trigger.kind === 'timer');
  if (!('run' in event)) return { kind, label: action };
  const source = 'statement' in event ? event : getInstruction(machine.program, event.run);
  const server = event.run.instance ? ` on ${attempt?.flow.service} ${event.run.instance}` : '';
  return {
    kind,
    label: `${nameActor(trace, main)}: ${action}${server}`,
    ...('statement' in source && { line: source.statement.line }),
  };
}

/** Lists what the message or request of a move's run carried, by which two that look alike can be told apart. */
function listStartValues(move: Move | undefined): string[] {
  const names = move?.events.find((event) => 'run' in event)?.run.start.names ?? {};
  return Object.entries(names).map(([name, value]) =>
    typeof value === 'string' ? value : `${name} ${formatValue(value)}`,
  );
}

/** Labels the moves that can follow those that have been played. */
export function labelChoices(
  machine: Machine,
  before: readonly Move[],
  played: readonly Move[],
  offered: readonly Move[],
): AttackChoice[] {
  const choices = offered.map((move) =>
    labelChoice(machine, createTrace(machine, { before, clients: [...played, move] }), move, played.at(-1)),
  );
  return choices.map((choice, index) => {
    const duplicates = choices.flatMap(({ label }, other) => (label === choice.label ? other : []));
    if (duplicates.length === 1) return choice;
    const listDetails = (one: number) => [...listStartValues(offered[one]), `line ${choices[one]?.line}`];
    const [detail] = difference(listDetails(index), without(duplicates, index).flatMap(listDetails));
    return { ...choice, label: `${choice.label} (${detail ?? duplicates.indexOf(index) + 1})` };
  });
}
