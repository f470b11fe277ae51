/** Says what it takes to trigger a bug, which tells a reader how much the bug matters. */

import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { range, sumBy, uniq } from 'es-toolkit';
import type { Event } from '../interpreter/events.ts';
import { getInstruction, type Program } from '../interpreter/program.ts';
import type { Run } from '../interpreter/run.ts';
import type { Violation } from '../search/index.ts';

/** The judge knows that such an order of steps is possible, but not how likely it is. */
export const NO_FAULT = 'no fault';

const RETRY = 'retry';

/** A busy server stalls for a second or two every day, which is far more common than a pause of this length. */
const LONG_PAUSE_SECONDS = 3;

const nameRepeat = ({ request }: Run): string => (request ? RETRY : 'duplicate delivery');

export function hasOnlyReplyLeft(program: Program, run: Run): boolean {
  const instruction = getInstruction(program, run);
  return instruction.kind === 'statement' && instruction.statement.verb === 'return' && !run.transaction;
}

function nameFault(program: Program, event: Event): string | undefined {
  switch (event.kind) {
    case 'crash and retry':
      // A reply that is lost on its way has the same effect, and is far more common than a crash.
      return hasOnlyReplyLeft(program, event.run) ? nameRepeat(event.run) : 'crash';
    case 'crash':
    case 'instance crash':
      return 'crash';
    case 'time out':
    case 'time out and retry':
      return 'timeout';
    case 'lose last write':
    case 'lose all writes':
      return 'failover';
    case 'lose lease':
      return 'lost lease';
    case 'rebalance':
      return 'rebalance';
    case 'duplicate':
      return nameRepeat(event.run);
    default:
      return undefined;
  }
}

/** Slow work has no name here, because it stays within its normal bounds. */
function nameAccident(event: Event, pauseCount: number, pauseSeconds: number): string | undefined {
  if (event.kind === 'time' && event.delay?.cause === 'pause') {
    if (pauseCount > 1) return `${pauseCount} long pauses`;
    return event.delay.holdsWork
      ? `a ${pauseSeconds < LONG_PAUSE_SECONDS ? 'short' : 'long'} pause`
      : 'a spike in replication lag';
  }
  if (event.kind === 'slow clock') return 'ordinary clock skew';
  if (event.kind === 'collision' || event.kind === 'equal timestamp') return 'a chance collision';
  return undefined;
}

function countFault(name: string, count: number): string {
  if (count === 1) return name === RETRY ? 'a retry' : `one ${name}`;
  return formatCountWithNoun(count, name, name.replace(/y$/, 'ie').replace(/sh$/, 'she').concat('s'));
}

/** Returns a phrase such as `no fault`, `a retry` or `one crash and a long pause`. */
export function describeTrigger({
  scenario,
  machine,
  before,
  moves,
  later,
  pauseCount = 1,
}: Violation): string {
  const events = [...before, ...moves, ...later].flatMap((move) => move.events);
  const faults = events.flatMap((event) => nameFault(machine.program, event) ?? []);
  faults.push(...range(scenario.retryCount ?? 0).map(() => RETRY));
  const pauseSeconds = sumBy(events, (one) =>
    one.kind === 'time' && one.delay?.cause === 'pause' ? one.seconds : 0,
  );
  const phrases = [
    ...uniq(faults).map((name) => countFault(name, faults.filter((one) => one === name).length)),
    ...uniq(events.flatMap((event) => nameAccident(event, pauseCount, pauseSeconds) ?? [])),
  ];
  return phrases.length > 0 ? joinWithAnd(phrases) : NO_FAULT;
}
