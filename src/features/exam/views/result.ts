/** Describes an attempt's result and deadline, in replies and in direct messages. */

import { formatCountWithNoun, MINUTE_MS } from '@quorum/util';
import { createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { buildRatingPrompt } from '../../../bot/rating.ts';
import { buttons, formatTimeTag, heading, type MessageBlock, text } from '../../../chat/index.ts';
import { examActions } from '../actions.ts';
import type { KnowledgeExam } from '../api.ts';
import { toScaledScore, toScoreInterval } from '../rules/ability.ts';
import { getWaitingPeriodEnd, isEarlyRetake } from '../rules/eligibility.ts';
import { EXAM_RULES } from '../rules/item-selection.ts';
import type { ExamAttempt } from '../rules/records.ts';
import { computeExamResult, getExamDeadline } from '../rules/result.ts';
import type { ExamViewServices, ExamViewStore } from '../services.ts';
import { listExamAnswers, listMissedLessons } from './answers.ts';

export const examStatusButton = { action: examActions.status.id(), label: 'View progress' };

export const formatMinutes = (durationMs: number): string =>
  formatCountWithNoun(Math.round(durationMs / MINUTE_MS), 'minute');

export function formatTimeLeft(attempt: ExamAttempt, now: number): string {
  const minutes = Math.floor((getExamDeadline(attempt) - now) / MINUTE_MS);
  return minutes > 0 ? formatCountWithNoun(minutes, 'minute') : 'less than a minute';
}

/** Returns a sentence with a leading space, or an empty string if no time was added. */
export function formatAddedTime({ outageMs, extraMs }: ExamAttempt): string {
  const parts = [
    ...(outageMs > 0 ? [`${formatMinutes(outageMs)} to make up for an outage`] : []),
    ...(extraMs > 0 ? [`${formatMinutes(extraMs)} of extra time`] : []),
  ];
  return parts.length > 0 ? ` That includes ${parts.join(' and ')}.` : '';
}

/** Returns when the learner's waiting period ends, in epoch milliseconds, or 0 if there is none. */
export const findRetakeTime = async (learner: number, { exams }: ExamViewStore): Promise<number> =>
  Math.max(getWaitingPeriodEnd(await exams.listByLearner(learner)), await exams.getHoldEnd(learner));

export async function describeRetake(
  learner: number,
  { store, now }: Pick<ExamViewServices, 'store' | 'now'>,
): Promise<string> {
  const retakeAt = await findRetakeTime(learner, store);
  return `You can retake the exam ${retakeAt > now() ? `after ${formatTimeTag(retakeAt)}` : 'now'}.`;
}

/** Summarizes an attempt that has ended. */
export async function describeExamResult(attempt: ExamAttempt, { exams }: ExamViewStore): Promise<string> {
  if (attempt.voided)
    return `${attempt.cooldownWaiver === 'outage' ? 'Quorum was offline for too long during your exam' : 'An administrator reset your exam'}, so this attempt doesn’t count.`;
  const result = computeExamResult(attempt);
  if (!result.isComplete)
    return `You answered ${formatCountWithNoun(result.answerCount, 'question')}, but you need at least ${EXAM_RULES.minAnswers} to get a score.`;
  const { score, low, high } = toScoreInterval(result);
  const earlyNote = isEarlyRetake(attempt, await exams.listByLearner(attempt.learner))
    ? ' This attempt doesn’t count toward the certificate, because it began during the waiting period of a linked account.'
    : '';
  return `You scored **${score} points** (likely range: ${low} to ${high}) on ${result.answerCount} questions. The passing score is ${toScaledScore(EXAM_RULES.passMark)}.${earlyNote}`;
}

type ReportServices = Pick<ExamViewServices, 'store' | 'now' | 'scenarios' | 'learning'>;

/** Reports on an attempt that has ended. */
export async function buildExamReport(
  attempt: ExamAttempt,
  services: ReportServices,
): Promise<Pick<NonNullable<KnowledgeExam['report']>, 'title' | 'lessons' | 'markdown'>> {
  const summary = await describeExamResult(attempt, services.store);
  const retake = await describeRetake(attempt.learner, services);
  if (attempt.voided)
    return { title: 'Knowledge exam: voided', lessons: [], markdown: `${summary} ${retake}` };
  const { isComplete, isBorderline, passed } = computeExamResult(attempt);
  const notes = [
    ...(attempt.endedAt === getExamDeadline(attempt) ? ['Time ran out.'] : []),
    ...(attempt.cooldownWaiver === 'outage'
      ? ['An outage ended the exam early, but your answers were enough to pass.']
      : []),
    ...(isComplete && isBorderline
      ? ['Your score was close to the passing score, so another attempt could have a different result.']
      : []),
    retake,
  ];
  return {
    title: `Knowledge exam: ${passed ? 'passed' : 'not passed'}`,
    lessons: listMissedLessons(listExamAnswers([attempt], services)).map(
      ({ lesson: { id, title }, missCount }) => ({ id, title, missCount }),
    ),
    markdown: [summary, ...notes].join(' '),
  };
}

/** The rest are named only by their IDs, so that the result fits in one message. */
const MAX_DESCRIBED_LESSONS = 5;

function formatLessonsToStudy(lessons: NonNullable<KnowledgeExam['report']>['lessons']): string {
  const others = lessons.slice(MAX_DESCRIBED_LESSONS).map(({ id }) => id);
  return [
    '**What to study**',
    ...lessons
      .slice(0, MAX_DESCRIBED_LESSONS)
      .map(({ id, title, missCount }) => `- ${title} (${missCount} missed): \`/learn ${id}\``),
    ...(others.length > 0 ? [`- Then: ${others.join(', ')}`] : []),
  ].join('\n');
}

export async function buildResultBlocks(
  attempt: ExamAttempt,
  services: ReportServices,
): Promise<MessageBlock[]> {
  const { title, lessons, markdown } = await buildExamReport(attempt, services);
  const report = [
    heading(title),
    ...(lessons.length > 0 ? [text(formatLessonsToStudy(lessons))] : []),
    text(markdown),
  ];
  if (attempt.voided)
    return [
      ...report,
      buttons({ action: examActions.start.id(), label: 'Knowledge exam', style: 'primary' }),
    ];
  const studyButtons = lessons.slice(0, 1).map(({ id }) => ({
    action: crossFeatureActions.learn.open.id({ lessonId: id }),
    label: 'Study the first lesson',
  }));
  return [
    ...report,
    buttons(createContinueButton(), ...studyButtons, examStatusButton),
    ...buildRatingPrompt('Was the exam worth your time?', (stars) =>
      examActions.rate.id({ attemptId: attempt.id, stars }),
    ),
  ];
}
