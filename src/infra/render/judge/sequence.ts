/** Decides what the sequence diagram of a counterexample shows. `sequence-layout.ts` positions it. */

import type { CounterexampleStep, SequenceEvent, Verdict } from '@quorum/judge/verdict';
import { joinWithAnd } from '@quorum/util';
import { partition, uniq } from 'es-toolkit';

export interface SequenceView {
  readonly headline: string;
  /** The lifelines from left to right. */
  readonly participants: readonly string[];
  readonly rows: readonly SequenceRow[];
  /** Some steps are left out. */
  readonly isPartial: boolean;
  /** The run is of a translation that nobody has confirmed, so it rejects nothing. */
  readonly isUnconfirmed?: boolean;
  readonly alt: string;
}

export interface SequenceOptions extends Pick<SequenceView, 'isUnconfirmed'> {
  readonly isAbridged?: boolean;
}

/** `number` is that of the step in the verdict's list, starting at 1. */
export type SequenceRow = SequenceEvent &
  Pick<CounterexampleStep, 'cause' | 'isDecisive'> & { readonly number: number };

/** More rows would make the image too tall to read in chat. The verdict's text still lists every step. */
const MAX_ROWS = 24;

/** More lifelines would leave no room for the components' names, so more clients share one. */
export const MAX_CLIENT_LIFELINES = 3;

/** A label wraps after about this many characters, and each further line takes half a row. */
const CHARACTERS_PER_LINE = 50;

const removeBackticks = (text: string): string => text.replaceAll('`', '');

/**
 * Returns the diagram of a verdict, or undefined if its counterexample is not a sequence of events. With `isAbridged`,
 * it has only the decisive steps, and the requests and replies around them.
 */
export function buildSequenceView(
  { headline, summary, counterexample }: Verdict,
  { isAbridged = false, isUnconfirmed }: SequenceOptions = {},
): SequenceView | undefined {
  const clients = uniq(counterexample.flatMap(({ event }) => event?.client ?? []));
  const allRows = counterexample
    .flatMap(toRow)
    .map((row) => (clients.length > 1 ? { ...row, label: addClientToLabel(row) } : row))
    .map((row) => (clients.length > MAX_CLIENT_LIFELINES ? moveToSharedLifeline(row) : row))
    // A refusal's label says so, and a cross would suggest that the reply was lost.
    .map((row) => (row.kind === 'reply' ? { ...row, hasFailed: false } : row));
  const rows = selectRows(isAbridged ? abridgeRows(allRows) : allRows);
  const participants = orderParticipants(rows);
  if (participants.length === 0) return undefined;
  // The arrows tell the story, which would otherwise fill a phone's screen before the first of them.
  const plainHeadline = removeBackticks(headline.replace(summary?.story ?? '', '').trim());
  const marked = rows.find(({ cause }) => cause);
  return {
    headline: plainHeadline,
    participants,
    rows,
    isPartial: rows.length < allRows.length,
    ...(isUnconfirmed && { isUnconfirmed }),
    alt: `Sequence diagram of steps ${rows[0]?.number} to ${rows.at(-1)?.number}, between ${joinWithAnd(participants)}. ${plainHeadline}${marked ? ` It goes wrong at step ${marked.number}.` : ''}`,
  };
}

/** The step at which things went wrong has a row even if it is no arrow, such as an `if`. */
function toRow(step: CounterexampleStep, index: number): SequenceRow[] {
  const { text, cause, values, isDecisive } = step;
  const event = step.event && {
    ...step.event,
    isDecisive,
    label: values ? `${step.event.label} (${values})` : step.event.label,
  };
  const number = index + 1;
  if (!cause) return event ? [{ ...event, number }] : [];
  const shown = event ?? { kind: 'time', label: removeBackticks(text) };
  return [{ ...shown, number, cause: removeBackticks(cause) }];
}

function abridgeRows(rows: readonly SequenceRow[]): SequenceRow[] {
  const kept = rows
    .filter(({ isDecisive, cause }) => isDecisive || cause)
    .flatMap((row) => {
      const ofClient = rows.filter(({ client }) => client === row.client);
      const request = ofClient.findLast(({ kind, number }) => kind === 'request' && number <= row.number);
      const next =
        request &&
        ofClient.find(
          ({ kind, number }) => (kind === 'request' || kind === 'reply') && number > request.number,
        );
      return [row, request, next?.kind === 'reply' && next];
    });
  return rows.filter((row) => kept.includes(row));
}

/** Keeps the step at which things went wrong, the other decisive ones, and as many of the last steps as fit. */
function selectRows(rows: readonly SequenceRow[]): SequenceRow[] {
  let room = MAX_ROWS - (rows.some(({ cause }) => cause) ? 2 : 0);
  const kept = partition(rows.toReversed(), ({ isDecisive }) => isDecisive === true)
    .flat()
    .filter(({ label, cause }) => {
      room -= 1 + Math.floor(label.length / CHARACTERS_PER_LINE) / 2;
      return room >= 0 || cause;
    });
  return rows.filter((row) => kept.includes(row));
}

/** A step inside the design names the client that caused it, so that color is not the only way to tell. */
function addClientToLabel({ kind, label, client }: SequenceEvent): string {
  if (client === undefined || kind === 'request' || kind === 'reply') return label;
  return kind === 'fault' ? `${label} (for ${client})` : `${client}: ${label}`;
}

function moveToSharedLifeline(row: SequenceRow): SequenceRow {
  const { kind, from, to, client, label } = row;
  const move = (name?: string) => (name === `client ${client}` ? 'clients' : name);
  const isNamed = kind !== 'request' && kind !== 'reply';
  return { ...row, from: move(from), to: move(to), label: isNamed ? label : `${client}: ${label}` };
}

/** Clients come first and third parties last. The design's components are between them, in order of appearance. */
function orderParticipants(events: readonly SequenceEvent[]): string[] {
  const clients = events.flatMap(
    ({ kind, from, to }) => (kind === 'request' ? from : kind === 'reply' && to) || [],
  );
  const parties = events.flatMap(({ kind, from, to }) => (kind === 'call' && to !== from && to) || []);
  const components = events
    .flatMap(({ from, to }) => [from ?? [], to ?? []].flat())
    .filter((name) => !parties.includes(name));
  return uniq([...clients.toSorted(), ...components, ...parties]);
}
