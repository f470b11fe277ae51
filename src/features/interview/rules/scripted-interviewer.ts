/**
 * Quorum's own turns. It can't tell what prose is for or whether it is right, so an answer continues until the candidate
 * presses Done. Quorum then pushes back, and after the next Done lets them compare their answer with a strong one.
 */

import { InvalidInputError } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import type { PushbackDismissal } from '../api.ts';
import { getTopic, listHints } from './agenda.ts';
import {
  getDiscussion,
  getPosition,
  type InterviewState,
  isLedByQuorum,
  updateDiscussion,
} from './design.ts';
import {
  ask,
  askNextTopic,
  offerDeepDives,
  revealTraceAndResume,
  startSelfAssessment,
} from './design-transitions.ts';
import { prependEffects, say, type Transition } from './effects.ts';
import { checkEstimates } from './estimates.ts';
import { answerQuestions } from './facts.ts';
import { recordOwnTicks } from './point-results.ts';

/** The state is rewritten on every move, so it keeps only the start of a very long answer. The transcript has it all. */
const MAX_STORED_ANSWER_LENGTH = 20_000;

const TYPED_TICKS =
  /^(?:i made )?(?:(?:all|none|both)(?: of the(?:m|se))?|(?:[1-4](?:,? and |[, ]+)?)+)[.!]?$/i;

export const DISMISSAL_TEXTS: Readonly<Record<PushbackDismissal, string>> = {
  covered: '*The follow-up question is marked as already covered.*',
  'not-applicable': '*The follow-up question is marked as not applying to this design.*',
};

/** Adds to the candidate's answer on the current topic. What they write beside the strong answer is kept apart. */
export function recordAnswer(interview: InterviewState, text: string): InterviewState {
  const field = interview.step.kind === 'self-assessment' ? 'afterthought' : 'answer';
  const joined = `${getDiscussion(interview)[field] ?? ''}\n\n${text}`.trim();
  return updateDiscussion(interview, { [field]: joined.slice(0, MAX_STORED_ANSWER_LENGTH) });
}

/** Adds the pending messages to the answer. Only in Requirements do the questions among them get facts. */
export function recordPending({ pending, ...before }: InterviewState, problem: Problem): Transition {
  if (!pending) return { interview: before, effects: [] };
  const requests = getPosition(before) === 'clarify' ? pending.questions : [];
  // A remark may be the candidate's own requirement, so it counts only inside a question, as an item of a list does.
  const questions = requests.filter(({ quote }) =>
    requests.some((one) => !one.isRemark && one.quote.includes(quote)),
  );
  return answerQuestions(recordAnswer(before, pending.text), problem, questions);
}

/** Takes the pending messages. There are no effects while an answer continues. */
export function respond(before: InterviewState, problem: Problem, now: number): Transition {
  const { pending, ...interview } = before;
  const text = pending?.text.trim() ?? '';
  const { points } = getTopic(problem, interview.topic);
  if (!getPosition(interview).endsWith('.self-assessment') || !TYPED_TICKS.test(text))
    return recordPending(before, problem);
  const ids = points.flatMap(({ id }, index) =>
    /all|both/i.test(text) || text.includes(String(index + 1)) ? id : [],
  );
  return askNextTopic(recordOwnTicks(interview, problem, interview.topic, ids), problem, now);
}

/** Handles Done. It does nothing if a model has taken over since Quorum posted the button. */
export function finishAnswer(interview: InterviewState, problem: Problem, now: number): Transition {
  const { topic, step, design } = interview;
  if (design.awaiting.kind === 'prediction') return revealTraceAndResume(interview, problem);
  if (!isLedByQuorum(interview)) return { interview, effects: [] };
  if (topic === 'estimate' && !problem.general) return checkEstimates(interview, problem, now);
  if (topic === 'hardest') return offerDeepDives(interview, problem, now);
  const { pushback, answer } = getTopic(problem, topic);
  const { pushback: dismissal, wasLedByModel } = getDiscussion(interview);
  if (step.kind === 'question' && pushback && !dismissal && !wasLedByModel)
    return ask(interview, problem, { kind: 'pushback' });
  return (answer || problem.general) && step.kind !== 'self-assessment'
    ? startSelfAssessment(interview)
    : askNextTopic(interview, problem, now);
}

/** @throws InvalidInputError if the current topic has no pushback. */
export function dismissPushback(
  before: InterviewState,
  problem: Problem,
  reason: PushbackDismissal,
  now: number,
): Transition {
  if (!getTopic(problem, before.topic).pushback) throw new InvalidInputError('This topic has no pushback.');
  const interview = updateDiscussion(before, { pushback: reason });
  const effects = say(DISMISSAL_TEXTS[reason]);
  return getPosition(interview).endsWith('.pushback')
    ? prependEffects(effects, finishAnswer(interview, problem, now))
    : { interview, effects };
}

export function giveHint(interview: InterviewState, problem: Problem): Transition {
  const { topic, design } = interview;
  const hints = design.awaiting.kind === 'prediction' ? [] : listHints(getTopic(problem, topic));
  const { hintCount } = getDiscussion(interview);
  const hint = hints[hintCount];
  return hint === undefined
    ? { interview, effects: say('That’s all I can tell you. Give it your best try.') }
    : {
        interview: updateDiscussion(interview, { hintCount: hintCount + 1 }),
        effects: say(`**Hint:** ${hint}`),
      };
}
