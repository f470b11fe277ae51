/** Collects the questions, answers and hints that a human interviewer needs, for chat and for the interview room. */

import type { Problem } from '../../content/problems/index.ts';
import type { InterviewerKit } from './api.ts';
import { listMissingPoints } from './conversation/next-question.ts';
import type { InterviewState } from './interview.ts';
import { INTERVIEW_STAGES, listExpectedPoints } from './stages.ts';

/** Returns the kit for the current stage. Callers must check `interviewerKitPolicy` first. */
export function buildInterviewerKit(state: InterviewState, problem: Problem): InterviewerKit {
  const missingIds = listMissingPoints(state, problem).map(({ id }) => id);
  const points = listExpectedPoints(problem, state.stage, state.level);
  return {
    opening: INTERVIEW_STAGES[state.stage].openingPrompts[0],
    covered: points
      .filter(({ id }) => !missingIds.includes(id))
      .map(({ text, check }) => ({
        text,
        ...(check && { check: { question: check.question, answer: check.correct } }),
      })),
    missing: points
      .filter(({ id }) => missingIds.includes(id))
      .map(({ text, weight, followUp, hints = [] }) => ({
        text,
        isRequired: weight === 'must',
        question: followUp?.[0] ?? '',
        hints,
      })),
    notes: formatNotes(state, problem),
  };
}

function formatNotes({ stage }: InterviewState, { rubric, factSheet }: Problem): string {
  const points = rubric.points.filter((point) => point.stage === stage);
  return [
    ...(stage === 'clarify' ? ['**If asked**', ...factSheet.facts.map(({ answer }) => `- ${answer}`)] : []),
    ...points.flatMap(({ estimates }) =>
      estimates.map(({ name, calculation }) => `**Expected ${name}:** ${calculation}`),
    ),
    ...points.flatMap(({ weight, text: belief }) =>
      weight === 'misconception' ? `**Common misconception:** ${belief}` : [],
    ),
    ...(stage === 'dive' ? rubric.twists.map((twist) => `**Requirement change:** ${twist}`) : []),
    ...(stage === 'wrap' ? rubric.principles.map(({ name, question }) => `**${name}:** ${question}`) : []),
  ].join('\n');
}
