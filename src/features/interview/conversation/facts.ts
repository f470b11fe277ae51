/** Records a candidate's message, together with what was found in it. */

import { joinWithOr, stripMarkdown, truncateAtWord } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import {
  asksForDesign,
  getQuestionKey,
  type InterviewState,
  isNewQuestion,
  recordCheck,
} from '../interview.ts';
import { findCorrectEstimates } from '../reading/estimates.ts';
import { containsNotationQuestion } from '../reading/fact-requests.ts';
import type { MessageReading } from '../reading/index.ts';
import { countWords } from './intents.ts';

/** Quotes are whole sentences, so only a run-on sentence is ever shortened. */
const MAX_QUOTE_LENGTH = 500;
const MAX_ASSUMPTIONS_LENGTH = 4000;
/** A reply responds to at most this many characters, however many messages are waiting. The transcript has them all. */
const MAX_BURST_LENGTH = 20_000;
/** A message with this many words besides its questions also answers the open question. */
const MIN_ANSWER_WORDS = 15;
/** In a message with more questions than this, only those of at least `MIN_QUESTION_WORDS` earn credit. */
const MAX_TERSE_QUESTIONS = 4;
const MIN_QUESTION_WORDS = 3;
/** The lookup can miss a fact that the sheet has, so these replies don't claim that there is none. */
const UNKNOWN_FACT_REPLY =
  'I couldn’t match that to a requirement. Ask in other words, or state an assumption. When you move on, I’ll list the key requirements that you didn’t ask about.';
export const UNKNOWN_QUESTION_REPLY =
  'I can’t answer that. I can only look up the requirements, and I found none that covers it.';

export const cleanQuote = (text: string): string =>
  truncateAtWord(stripMarkdown(text).replace(/\s+/g, ' ').trim(), MAX_QUOTE_LENGTH);

export interface CandidateMessage {
  readonly message: string;
  readonly reading: MessageReading;
  /** Identifies a message that more messages may follow. See `debounce.ts`. */
  readonly debounceKey?: string;
}

/** Records a message and queues it for the bot's reply. Nothing is queued when people conduct the interview. */
export function recordCandidateMessage(
  before: InterviewState,
  problem: Problem,
  { message, reading, debounceKey = '' }: CandidateMessage,
  now: number,
): InterviewState {
  let interview = recordMentions({ ...before, messageCount: before.messageCount + 1 }, reading);
  // On a retake, the learner has already been told the requirements and the estimates.
  if (!interview.history) {
    if (interview.stage === 'clarify') interview = recordRequirements(interview, problem, reading);
    interview = recordEstimates(interview, problem, message);
  }
  if (interview.format) return interview;

  const { pendingMessages } = interview;
  const isAboutNotation = (text: string) =>
    containsNotationQuestion(text, asksForDesign(interview.openQuestion));
  const asksAboutNotation = isAboutNotation(message);
  const questions = reading.questions.filter(
    ({ quote, factIds }) => !asksAboutNotation || (factIds.length > 0 && !isAboutNotation(quote)),
  );
  const questionWords = countWords(questions.map(({ quote }) => quote).join(' '));
  const { answers, statedFacts } = answerQuestions(interview, problem, { ...reading, questions });
  return {
    ...interview,
    // A conductor answers in its own words, so these may never be said.
    ...(!interview.conductor && answers.length > 0 && { statedFacts }),
    pendingMessages: {
      text: pendingMessages ? `${pendingMessages.text}\n${message}`.slice(-MAX_BURST_LENGTH) : message,
      answers: [...new Set([...(pendingMessages?.answers ?? []), ...answers])],
      isOnlyQuestions:
        (pendingMessages?.isOnlyQuestions ?? true) &&
        questions.length > 0 &&
        countWords(message) - questionWords < MIN_ANSWER_WORDS,
      ...((asksAboutNotation || pendingMessages?.asksAboutNotation) && { asksAboutNotation: true }),
      lastEventKey: debounceKey,
      at: now,
    },
  };
}

function recordMentions(interview: InterviewState, reading: MessageReading): InterviewState {
  const { mentions, possiblyCoveredPoints, messageCount: messageNumber } = interview;
  const stamp = <T extends { readonly quote: string }>(found: T) => ({
    ...found,
    messageNumber,
    quote: cleanQuote(found.quote),
  });
  return {
    ...interview,
    matcher: reading.method,
    mentions: [
      ...mentions,
      ...reading.mentions.filter(({ point }) => !mentions.some((old) => old.point === point)).map(stamp),
    ],
    possiblyCoveredPoints: [...new Set([...possiblyCoveredPoints, ...reading.possiblyCoveredPoints])],
  };
}

/**
 * Answers from the fact sheet, so that the interviewer never invents a requirement. A fact is repeated only if a
 * question asks for nothing else.
 */
function answerQuestions(
  { stage, statedFacts: statedBefore = [] }: InterviewState,
  { factSheet }: Problem,
  { questions }: MessageReading,
): { answers: string[]; statedFacts: string[] } {
  const answeredIds = new Set<string>();
  const unanswered: string[] = [];
  for (const { quote, factIds, isRemark } of questions) {
    const newIds = factIds.filter((id) => !statedBefore.includes(id));
    for (const id of newIds.length > 0 || isRemark ? newIds : factIds.slice(0, 1)) answeredIds.add(id);
    if (factIds.length === 0) unanswered.push(`“${cleanQuote(quote)}”`);
  }
  const answers = [...answeredIds].flatMap(
    (id) => factSheet.facts.find((fact) => fact.id === id)?.answer ?? [],
  );
  if (unanswered.length > 0 && answers.length > 0)
    answers.push(
      `If you need more on ${joinWithOr(unanswered)} than that, ask in other words or state an assumption.`,
    );
  else if (unanswered.length > 0)
    answers.push(stage === 'clarify' ? UNKNOWN_FACT_REPLY : UNKNOWN_QUESTION_REPLY);
  return { answers, statedFacts: [...new Set([...statedBefore, ...answeredIds])] };
}

/** Asking for a fact is an act rather than a claim, so it needs no further verification. */
function recordRequirements(
  before: InterviewState,
  problem: Problem,
  { questions }: MessageReading,
): InterviewState {
  // A heap of keywords such as "scale? users? latency?" gets its answers, but no credit.
  const credible = questions.filter(
    ({ quote }) => questions.length <= MAX_TERSE_QUESTIONS || countWords(quote) >= MIN_QUESTION_WORDS,
  );
  return problem.rubric.points.reduce((interview, { id: point, facts, weight }) => {
    const key = `requirement:${point}`;
    const question = credible.find((one) => facts.includes(one.factIds[0] ?? ''));
    if (!question || weight === 'misconception' || interview.checks.some((check) => check.key === key))
      return interview;
    return recordCheck(interview, {
      key,
      kind: 'requirement',
      stage: 'clarify',
      point,
      title: question.factIds[0]?.replaceAll('-', ' ') ?? point,
      outcome: 'right',
      answer: cleanQuote(question.quote),
    });
  }, before);
}

/** Credits the estimates that the candidate gets right without being asked for them. */
function recordEstimates(before: InterviewState, problem: Problem, message: string): InterviewState {
  if (before.stage !== 'clarify' && before.stage !== 'estimate') return before;
  const assumptions = `${before.assumptions ?? ''}\n${message}`.slice(-MAX_ASSUMPTIONS_LENGTH);
  return findCorrectEstimates(message, problem, before.assumptions).reduce<InterviewState>(
    (interview, { pointId, estimateIndex, name, quote }) => {
      const question = { kind: 'estimate', point: pointId, index: estimateIndex } as const;
      // Once an estimate has been asked for, only the answer to that question counts.
      if (!isNewQuestion(question, interview)) return interview;
      return recordCheck(interview, {
        key: getQuestionKey(question),
        kind: 'estimate',
        stage: 'estimate',
        point: pointId,
        title: name,
        outcome: 'right',
        answer: cleanQuote(quote),
      });
    },
    { ...before, assumptions },
  );
}
