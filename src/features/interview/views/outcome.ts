/** Tells a member, from their records, whether their rounds counted. */

import { footnote, type MessageBlock } from '../../../chat/index.ts';
import { TEAM_RULE_TEXT } from '../rules/credit-rules.ts';
import type { InterviewViewServices } from '../services.ts';
import type { Attendance } from '../store/attendance.ts';
import { getRoundKey, isDesign, type RoundPart } from '../store/rounds.ts';

/** The design of an Amazon round isn't completed if only its stories counted. */
export function isCompleted(part: RoundPart, records: readonly Attendance[]): boolean {
  const own = findRecord(part, records);
  return Boolean(own?.countedAs && (own.problem || !isDesign(part)));
}

/** Returns a few words about a finished round, for a list. */
export function describeOutcome(part: RoundPart, records: readonly Attendance[]): string {
  if (isCompleted(part, records)) return 'completed';
  return findRecord(part, records)?.countedAs ? 'counted for its stories' : 'didn’t count';
}

/** Gives a team's closing card the rule, for as long as the round hasn't counted for them. */
export async function explainMissingCredit(
  part: RoundPart,
  { store }: Pick<InterviewViewServices, 'store'>,
): Promise<MessageBlock[]> {
  const people = await store.attendance.listByRound(getRoundKey(part));
  return people.some(({ countedAs }) => countedAs === 'team') ? [] : [footnote(TEAM_RULE_TEXT)];
}

const findRecord = (part: RoundPart, records: readonly Attendance[]) =>
  records.find(({ round }) => round === getRoundKey(part));
