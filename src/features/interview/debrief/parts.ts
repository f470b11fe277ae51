/** Loads what a debrief is about: a design, some stories or, in an Amazon round, both. */

import type { DebriefRef } from '../api.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { loadFinishedInterview, loadRound } from '../store/rounds.ts';

export type DebriefParts =
  | { readonly design: InterviewRecord; readonly stories?: BehavioralRound }
  | { readonly design?: undefined; readonly stories: BehavioralRound };

/** @throws UserError if the round doesn't exist, or is a design that is still running. */
export async function loadDebriefParts(ref: DebriefRef, context: InterviewContext): Promise<DebriefParts> {
  if ('roundId' in ref) return { stories: await loadRound(ref.roundId, context) };
  const design = await loadFinishedInterview(ref.interviewId, context);
  const { stories } = design.state;
  return { design, stories: stories && (await context.store.behavioralRounds.get(stories.roundId)) };
}
