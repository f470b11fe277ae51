/**
 * Quorum's own turn. It can't tell whether prose is right, so it neither agrees nor disagrees. It asks the question,
 * pushes back, and then lets the candidate compare their answer with a strong one.
 */

import { getElementOrThrow } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { getTopic, listEstimates, listHints } from '../agenda.ts';
import { prependEffects, say, type Transition } from '../effects.ts';
import { getDiscussion, type InterviewState, type PendingMessages, updateDiscussion } from '../interview.ts';
import { containsNotationQuestion, containsQuestion, isGuess } from '../reading/fact-requests.ts';
import {
  ask,
  askNextTopic,
  concede,
  formatPrompt,
  isBriefRevealed,
  moveOn,
  recordTicks,
  revealTraceAndResume,
  startSelfAssessment,
} from '../transitions.ts';
import { askNextEstimate, checkEstimateAnswer, closeEstimate, describeRightEstimates } from './estimates.ts';
import { answerQuestions } from './facts.ts';
import {
  type CandidateIntent,
  countWords,
  detectIntent,
  isBareRequest,
  isReadyToEstimate,
} from './intents.ts';

const MAX_STORED_ANSWER_LENGTH = 6000;
/** A shorter message is a remark such as "OK, one moment," or an answer without a reason. */
const MIN_ANSWER_WORDS = 5;
/** A message with more words than this, besides its questions, is an answer whatever else it asks or says. */
const MAX_ASIDE_WORDS = 12;

const JUDGE_EXPLANATION =
  'Words are enough, but if you write your design down, the judge tests it against races, crashes and load.';

/** Adds to the candidate's answer on the current topic, unless they have already seen the strong one. */
export function recordAnswer(interview: InterviewState, text: string): InterviewState {
  if (interview.step.kind === 'self-assessment') return interview;
  const answer = `${getDiscussion(interview).answer}\n\n${text}`.trim().slice(0, MAX_STORED_ANSWER_LENGTH);
  return updateDiscussion(interview, { answer });
}

/** Replies to all messages since the last reply. Reading them can take long, so this runs in a worker. */
export function respond(
  { pending, ...interview }: InterviewState,
  problem: Problem,
  now: number,
): Transition {
  if (!pending) return { interview, effects: [] };
  const { text, questions } = pending;
  if (interview.topic === 'clarify') return discussRequirements(interview, problem, pending, now);

  const isAside =
    countWords(text) - countWords(questions.map(({ quote }) => quote).join(' ')) <= MAX_ASIDE_WORDS;
  const intent = isAside ? detectIntent(text) : undefined;
  if (intent === 'rephrase')
    return prependEffects(say(formatPrompt(interview, problem)), giveHint(interview, problem));
  if (isBriefRevealed(interview, problem) && containsNotationQuestion(text))
    return isAside
      ? { interview, effects: [...say(JUDGE_EXPLANATION), { type: 'show-notation-help' }] }
      : prependEffects(say(JUDGE_EXPLANATION), takeAnswer(interview, problem, text, intent, now));
  const asked = intent ? questions.filter(({ factIds }) => factIds.length > 0) : questions;
  const facts = answerQuestions(interview, problem, asked);
  if (isAside && asked.length > 0) return facts;
  return prependEffects(facts.effects, takeAnswer(facts.interview, problem, text, intent, now));
}

function discussRequirements(
  before: InterviewState,
  problem: Problem,
  { text, questions }: PendingMessages,
  now: number,
): Transition {
  const intent = detectIntent(text);
  if (intent === 'rephrase')
    return {
      interview: before,
      effects: say('Ask me whatever you need to know about the users, the features or the scale.'),
    };
  const isAsking = containsQuestion(text);
  const isDone = intent === 'done' || (!isAsking && (intent !== undefined || isReadyToEstimate(text)));
  const asked = isDone ? questions.filter(({ factIds }) => factIds.length > 0) : questions;
  const { interview, effects } = answerQuestions(recordAnswer(before, text), problem, asked);
  if (isDone) return prependEffects(effects, askNextTopic(interview, problem, now));
  const estimates = /\d/.test(text) ? describeRightEstimates(interview) : '';
  return { interview, effects: [...effects, ...say(estimates, 'Anything else, or shall we move on?')] };
}

function takeAnswer(
  interview: InterviewState,
  problem: Problem,
  text: string,
  intent: CandidateIntent | undefined,
  now: number,
): Transition {
  const { step, topic, design } = interview;
  const answered = recordAnswer(interview, text);
  if (design.awaiting.kind === 'prediction')
    return revealTraceAndResume(intent ? interview : answered, problem);
  if (step.kind === 'self-assessment')
    // “All” would otherwise mean “that’s all.”
    return intent && !TYPED_TICKS.test(text.trim())
      ? askNextTopic(interview, problem, now)
      : takeTypedTicks(interview, problem, text, now);
  if ('index' in step)
    return (
      checkEstimateAnswer(answered, problem, step, text, now) ??
      (intent
        ? closeEstimate(interview, problem, step, 'skipped', now)
        : {
            interview: answered,
            effects: say('Give me a number with its unit, even a rough one, or say “not sure.”'),
          })
    );
  if (intent === 'done' && isBareRequest(text)) return moveOn(interview, problem, now);
  if (topic === 'estimate')
    return prependEffects(say(describeRightEstimates(interview)), askNextEstimate(answered, problem, now));
  if (intent === 'unsure' && isBareRequest(text)) return concede(interview, problem, now);
  if (!intent && countWords(text) <= MAX_ASIDE_WORDS && containsQuestion(text) && !isGuess(text))
    return {
      interview,
      effects: say('I can’t answer that. State an assumption, and tell me what you would do.'),
    };
  if (countWords(text) < MIN_ANSWER_WORDS)
    return { interview: answered, effects: say('Go on, and tell me why. You can also say “not sure.”') };
  return step.kind === 'pushback'
    ? startSelfAssessment(answered)
    : ask(answered, problem, { kind: 'pushback' });
}

const TYPED_TICKS =
  /^(?:i made )?(?:(?:all|none|both)(?: of the(?:m|se))?|(?:[1-4](?:,? and |[, ]+)?)+)[.!]?$/i;

function takeTypedTicks(interview: InterviewState, problem: Problem, text: string, now: number): Transition {
  if (!TYPED_TICKS.test(text.trim())) return ask(interview, problem, interview.step);
  const ids = getTopic(problem, interview.topic).points.flatMap(({ id }, index) =>
    /all|both/i.test(text) || text.includes(String(index + 1)) ? id : [],
  );
  return askNextTopic(recordTicks(interview, problem, interview.topic, 'candidate', ids), problem, now);
}

export function giveHint(interview: InterviewState, problem: Problem): Transition {
  const { step, topic, design } = interview;
  const points =
    'index' in step
      ? [getElementOrThrow(listEstimates(problem), step.index).point]
      : getTopic(problem, topic).points;
  const hints = design.awaiting.kind === 'prediction' ? [] : listHints(points);
  const { hintCount } = getDiscussion(interview);
  // The estimates share one count, so each of them goes around its own hints.
  const hint = hints['index' in step ? hintCount % hints.length : hintCount];
  return hint === undefined
    ? {
        interview,
        effects: say('That’s all I can tell you. Give it your best try, or say “not sure.”'),
      }
    : {
        interview: updateDiscussion(interview, { hintCount: hintCount + 1 }),
        effects: say(`**Hint:** ${hint}`),
      };
}
