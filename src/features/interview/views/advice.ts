/** Collects what a round's interviewers concluded, for its candidate alone. Nothing here is computed from ticks. */

import { truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import type { RoundAdvice } from '../api.ts';
import { listToldStories, nameRound } from '../rules/behavioral.ts';
import { getModelReview } from '../rules/design.ts';
import { FOCUS_RESULT_LABELS, type FocusResult } from '../rules/focus.ts';
import type { InterviewViewServices, InterviewViewStore } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { isDesign, isPartOver, type RoundPart } from '../store/rounds.ts';
import { getInterviewTitle, loadLearnerNames } from './names.ts';

export interface AdviceViewServices extends Pick<InterviewViewServices, 'now'> {
  readonly store: Pick<InterviewViewStore, 'interviews' | 'behavioralRounds'>;
}

interface Conclusion {
  /** The author's ID. A model has none. */
  readonly learner?: number;
  readonly hire?: boolean;
  readonly change?: string;
  readonly focusResult?: FocusResult;
}

/** Advice from before this many designs, or behavioral rounds, is out of date. */
const MAX_SEARCHED_ROUNDS = 25;
/** With a vote, this takes two lines on a phone. */
const MAX_HISTORY_EXCERPT_LENGTH = 60;

/** Once an Amazon round has reached its design, that interview stands for all of it. */
export const isListedAlone = ({ state }: BehavioralRound): boolean => !state.amazon?.hasReachedDesign;

/** Returns the start of a text, on one line. */
export const toExcerpt = (words: string, maxLength: number): string =>
  truncateAtWord(words.replace(/\s+/g, ' '), maxLength);

/** People come before models. */
async function listConclusions(part: RoundPart, { store, now }: AdviceViewServices): Promise<Conclusion[]> {
  // Feedback from someone who left early could give away the answers.
  if (!isPartOver(part, now())) return [];
  if (!isDesign(part)) return compact([findPartnerConclusion(part), findModelStoryConclusion(part)]);
  const participants = await store.interviews.listParticipants(part.id, { includesFormer: true });
  const stories = part.state.stories && (await store.behavioralRounds.get(part.state.stories.roundId));
  const review = getModelReview(part.state);
  return compact<Conclusion | undefined>([
    ...participants.map(({ learner, feedback }) => feedback && { ...feedback, learner }),
    stories && findPartnerConclusion(stories),
    review && { change: review.nextStep, focusResult: review.focusResult },
    stories && findModelStoryConclusion(stories),
  ]);
}

/** The form for stories has no vote and one box, so all of that counts as advice. */
function findPartnerConclusion({ partner, formerPartner }: BehavioralRound): Conclusion | undefined {
  const { learner, feedback, focusResult } = partner ?? formerPartner ?? {};
  return feedback ? { learner, change: feedback, focusResult } : undefined;
}

/** A model puts a story's most important gap first. */
function findModelStoryConclusion({ state }: BehavioralRound): Conclusion | undefined {
  const gaps = listToldStories(state).flatMap(
    ({ feedback }) => feedback?.notes.find(({ kind }) => kind === 'gap')?.comment ?? [],
  );
  return gaps.length > 0 ? { change: gaps.join('\n') } : undefined;
}

/** Returns the conclusions with their authors' names, in plain text. */
export async function loadConclusions(part: RoundPart, services: AdviceViewServices) {
  const conclusions = await listConclusions(part, services);
  if (conclusions.length === 0) return [];
  const authors = conclusions.flatMap(({ learner }) => learner ?? []);
  const people = await loadLearnerNames([part.learner, ...authors], part.channelRef, services);
  return conclusions.map((one) => ({
    ...one,
    author: people.find(({ learner }) => learner === one.learner)?.name ?? 'A language model',
  }));
}

/** Works like `loadLatestAdvice`, for one round. */
export async function loadAdvice(
  part: RoundPart,
  services: AdviceViewServices,
): Promise<RoundAdvice | undefined> {
  const advice = (await loadConclusions(part, services)).flatMap(({ author, change }) =>
    change ? { author, text: change } : [],
  );
  const title = isDesign(part) ? getInterviewTitle(part) : nameRound(part.state).title;
  return advice.length > 0 ? { title, at: part.at, advice } : undefined;
}

/**
 * Returns the advice from a learner's latest finished round that has any. Its texts are plain and untrusted, so escape
 * them, and show them to nobody else.
 */
export async function loadLatestAdvice(
  learnerId: number,
  services: AdviceViewServices,
): Promise<RoundAdvice | undefined> {
  const { interviews, behavioralRounds } = services.store;
  const parts = [
    ...(await interviews.listByLearner(learnerId, MAX_SEARCHED_ROUNDS)),
    ...(await behavioralRounds.listByLearner(learnerId, MAX_SEARCHED_ROUNDS)).filter(isListedAlone),
  ];
  for (const part of parts.sort((a, b) => b.at - a.at)) {
    const advice = await loadAdvice(part, services);
    if (advice) return advice;
  }
  return undefined;
}

/** Returns a history's line of plain text, such as `No hire · Focus: the same · “You never say…”`, or an empty one. */
export async function summarizeFeedback(part: RoundPart, services: AdviceViewServices): Promise<string> {
  const conclusions = await listConclusions(part, services);
  const votes = conclusions.flatMap(({ hire }) => (hire === undefined ? [] : hire ? 'Hire' : 'No hire'));
  const results = conclusions.flatMap(({ focusResult }) =>
    focusResult ? FOCUS_RESULT_LABELS[focusResult].toLowerCase() : [],
  );
  const change = conclusions.find((one) => one.change)?.change;
  return compact([
    votes.join(', '),
    results.length > 0 && `Focus: ${results.join(', ')}`,
    change && `“${toExcerpt(change, MAX_HISTORY_EXCERPT_LENGTH)}”`,
  ]).join(' · ');
}
