/** Decides what the sequence diagram of a counterexample shows. `sequence-layout.ts` positions it. */

import type { SequenceEvent, Verdict } from '@quorum/judge/verdict';
import { joinWithAnd } from '@quorum/util';
import { uniq } from 'es-toolkit';

export interface SequenceView {
  readonly headline: string;
  /** The lifelines from left to right. */
  readonly participants: readonly string[];
  readonly rows: readonly SequenceRow[];
  readonly alt: string;
}

/** `number` is that of the step in the verdict's list, starting at 1. */
export type SequenceRow = SequenceEvent & { readonly number: number };

/** More rows would make the image too tall to read in chat. The verdict's text still lists every step. */
const MAX_ROWS = 24;

/** Returns the diagram of a verdict, or undefined if its counterexample is not a sequence of events. */
export function buildSequenceView({ headline, counterexample }: Verdict): SequenceView | undefined {
  const hasSeveralClients = uniq(counterexample.flatMap(({ event }) => event?.client ?? [])).length > 1;
  const rows = counterexample
    .flatMap(({ event }, index) => (event ? [{ ...event, number: index + 1 }] : []))
    .map((row) => (hasSeveralClients ? { ...row, label: addClientToLabel(row) } : row))
    // A refusal's label says so, and a cross would suggest that the reply was lost.
    .map((row) => (row.kind === 'reply' ? { ...row, hasFailed: false } : row))
    .slice(-MAX_ROWS);
  const participants = orderParticipants(rows);
  if (participants.length === 0) return undefined;
  const plainHeadline = headline.replaceAll('`', '');
  return {
    headline: plainHeadline,
    participants,
    rows,
    alt: `Sequence diagram of steps ${rows[0]?.number} to ${rows.at(-1)?.number}, between ${joinWithAnd(participants)}. ${plainHeadline}`,
  };
}

/** A step inside the design names the client that caused it, so that color is not the only way to tell. */
function addClientToLabel({ kind, label, client }: SequenceEvent): string {
  if (client === undefined || kind === 'request' || kind === 'reply') return label;
  return kind === 'fault' ? `${label} (for ${client})` : `${client}: ${label}`;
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
