/** Answers from the fact sheet, so that the interviewer never invents a requirement. */

import { capitalize, escapeMarkdown, joinWithAnd, truncateAtWord } from '@quorum/util';
import { difference, union, uniq, zip } from 'es-toolkit';
import type { Problem } from '../../../content/problems/index.ts';
import type { ClarifyingQuestion } from '../parsing/clarifying-questions.ts';
import { getTopic } from './agenda.ts';
import type { InterviewState } from './design.ts';
import { say, type Transition } from './effects.ts';

const MAX_QUOTE_LENGTH = 300;
/** The lookup can miss a fact that the sheet has, so this doesn't claim that there is none. */
export const UNKNOWN_FACT_REPLY = 'State your assumption.';
/** This many buttons fill one row. */
const MAX_OFFERED_FACTS = 5;

export const formatFactSubject = (id: string): string => capitalize(id.replaceAll('-', ' '));

export const cleanQuote = (text: string): string =>
  truncateAtWord(text.replace(/\s+/g, ' ').trim(), MAX_QUOTE_LENGTH);

export const formatList = (items: readonly string[]): string => items.map((item) => `- ${item}`).join('\n');

export const listFactAnswers = ({ factSheet }: Problem, ids: readonly string[]): string[] =>
  ids.flatMap((id) => factSheet.facts.find((fact) => fact.id === id)?.answer ?? []);

/** Lists the answers that a design depends on, which an interviewer gives even if nobody asks. */
export const listKeyFacts = (problem: Problem): string[] =>
  listFactAnswers(
    problem,
    union(
      ['features'],
      getTopic(problem, 'clarify').points.flatMap(({ facts }) => facts),
    ),
  );

/** A fact is repeated only if a question asks for nothing else. */
export function answerQuestions(
  interview: InterviewState,
  problem: Problem,
  questions: readonly ClarifyingQuestion[],
): Transition {
  const ids = questions.flatMap(({ factIds, isRemark }) => {
    const newIds = factIds.filter((id) => !interview.askedFacts.includes(id));
    return newIds.length > 0 || isRemark ? newIds : factIds.slice(0, 1);
  });
  const answers = listFactAnswers(problem, [...new Set(ids)]);
  const unanswered = questions.flatMap(({ factIds, quote }) =>
    factIds.length === 0 ? `“${escapeMarkdown(cleanQuote(quote))}”` : [],
  );
  if (unanswered.length > 0)
    answers.push(
      answers.length > 0 ? `State your assumption about ${joinWithAnd(unanswered)}` : UNKNOWN_FACT_REPLY,
    );
  // Every question's nearest fact comes before any question's second nearest.
  const nearby = zip(...questions.map(({ nearbyFactIds = [] }) => difference(nearbyFactIds, ids))).flat();
  const factIds = uniq(nearby.filter((id) => id !== undefined)).slice(0, MAX_OFFERED_FACTS);
  return {
    interview: { ...interview, askedFacts: union(interview.askedFacts, ids) },
    effects: [
      ...say(answers.length === 1 ? answers.join('') : formatList(answers)),
      ...(factIds.length > 0 ? [{ type: 'offer-facts', factIds } as const] : []),
    ],
  };
}

/** Lists the requirements and the figures that the candidate needs and has not been told. */
export function formatGivens(interview: InterviewState, problem: Problem): string[] {
  // Only Quorum's own answers are known to have been given.
  const isScripted = interview.interviewer.kind === 'quorum';
  const toldIds = [...interview.askedFacts, ...(interview.postedCues ?? []).map(({ id }) => id)];
  // A point's facts mostly say the same in other words, so one of them is enough.
  const unasked = isScripted
    ? getTopic(problem, 'clarify').points.filter(({ facts }) => !facts.some((id) => toldIds.includes(id)))
    : [];
  const requirements = listFactAnswers(problem, [...new Set(unasked.flatMap(({ facts }) => facts[0] ?? []))]);
  const told = [...listFactAnswers(problem, toldIds), ...requirements].join('\n').toLowerCase();
  const figures = Object.values(problem.factSheet.figures).flatMap(({ text }) =>
    told.includes(text.toLowerCase()) ? [] : text,
  );
  return [
    ...(requirements.length > 0 ? [`You’ll also need these requirements:\n${formatList(requirements)}`] : []),
    ...(figures.length > 0 ? [`Here are figures to work with:\n${formatList(figures)}`] : []),
  ];
}
