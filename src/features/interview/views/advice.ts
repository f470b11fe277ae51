/** Collects what a round's interviewers told its candidate to change. It is for that candidate alone. */

import { compact } from 'es-toolkit';
import type { Advice, RoundAdvice } from '../debrief-api.ts';
import type { InterviewServices } from '../services.ts';
import { listToldStories, nameRound } from '../state/behavioral.ts';
import { getModelReview } from '../state/design.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import type { InterviewRecord } from '../store/interviews.ts';
import { isDesign, isPartOver, type RoundPart } from '../store/rounds.ts';
import { getInterviewTitle, loadDisplayNames, loadInterviewDisplayNames } from './names.ts';

export interface AdviceServices extends Pick<InterviewServices, 'now'> {
  readonly store: Pick<InterviewServices['store'], 'interviews' | 'behavioralRounds'>;
}

/** Advice from before this many designs, or behavioral rounds, is out of date. */
const MAX_SEARCHED_ROUNDS = 25;

/** Once an Amazon round has reached its design, that interview stands for all of it. */
export const isListedAlone = ({ state }: BehavioralRound): boolean => !state.amazon?.hasReachedDesign;

/**
 * Returns the advice from a learner's latest finished round that has any. Its texts are plain and untrusted, so escape
 * them, and show them to nobody else.
 */
export async function loadLatestAdvice(
  learnerId: number,
  services: AdviceServices,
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

/** Works like `loadLatestAdvice`, for one round. Only what someone wrote is advice, and people come before models. */
export async function loadAdvice(
  part: RoundPart,
  services: AdviceServices,
): Promise<RoundAdvice | undefined> {
  // Feedback from someone who left early could give away the answers.
  if (!isPartOver(part, services.now())) return undefined;
  const design = isDesign(part) ? part : undefined;
  const stories = isDesign(part)
    ? part.state.stories && (await services.store.behavioralRounds.get(part.state.stories.roundId))
    : part;
  const advice = compact([
    ...(design ? await listInterviewerAdvice(design, services) : []),
    stories && (await findPartnerAdvice(stories, services)),
    design && findModelAdvice(design),
    stories && findModelStoryAdvice(stories),
  ]);
  const title = isDesign(part) ? getInterviewTitle(part) : nameRound(part.state).title;
  return advice.length > 0 ? { title, at: part.at, advice } : undefined;
}

async function listInterviewerAdvice(record: InterviewRecord, services: AdviceServices): Promise<Advice[]> {
  const { participants } = await loadInterviewDisplayNames(record, services, { includesFormer: true });
  return participants.flatMap(({ name, feedback }) =>
    feedback?.change ? { author: name, text: feedback.change } : [],
  );
}

/** The form for stories has one box, so all of it counts. */
async function findPartnerAdvice(
  round: BehavioralRound,
  services: AdviceServices,
): Promise<Advice | undefined> {
  const partner = round.partner ?? round.formerPartner;
  if (!partner?.feedback) return undefined;
  const [{ name } = partner] = await loadDisplayNames([partner], round.channelRef, services);
  return { author: name, text: partner.feedback };
}

const MODEL_AUTHOR = 'A language model';

function findModelAdvice({ state }: InterviewRecord): Advice | undefined {
  const text = getModelReview(state)?.nextStep;
  return text ? { author: MODEL_AUTHOR, text } : undefined;
}

/** A model puts a story's most important gap first. */
function findModelStoryAdvice({ state }: BehavioralRound): Advice | undefined {
  const gaps = listToldStories(state).flatMap(
    ({ feedback }) => feedback?.notes.find(({ kind }) => kind === 'gap')?.comment ?? [],
  );
  return gaps.length > 0 ? { author: MODEL_AUTHOR, text: gaps.join('\n') } : undefined;
}
