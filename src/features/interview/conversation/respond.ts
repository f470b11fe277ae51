/** Replies to the candidate: answers their questions, reacts to their answer and asks the next question. */

import { joinWithAnd } from '@quorum/util';
import type { Problem } from '../../../content/problems/index.ts';
import { NOTATION_HELP_EFFECTS, say } from '../effects.ts';
import {
  asksForDesign,
  canDeferQuestion,
  type InterviewCheckResult,
  type InterviewState,
  isPractice,
  type UnansweredCandidateMessages,
} from '../interview.ts';
import { containsQuestion } from '../reading/fact-requests.ts';
import { canEnterDesign } from '../submissions.ts';
import {
  advanceStage,
  askQuestion,
  continueWith,
  type InterviewTransition,
  markInterviewOver,
  releaseVerdict,
  revealFaultRun,
} from '../transitions.ts';
import { getOpenCheck } from './grade-answer.ts';
import { asksToLeave, type CandidateIntent, countWords, detectIntent, isReadyToEstimate } from './intents.ts';
import { chooseNextQuestion, hasRunOutOfChecks } from './next-question.ts';
import { formatOpenQuestion } from './questions.ts';
import { cleanQuote, UNKNOWN_QUESTION_REPLY } from './record-message.ts';

/** A shorter reply to a stage's opening question is a remark such as "OK, one moment," not an answer. */
const MIN_OPENING_ANSWER_WORDS = 6;

/** A longer message with a question in it is an answer that thinks aloud. */
const MAX_QUESTION_WORDS = 25;

const ASK_MORE_TEXT = 'Ask me anything else you need, or tell me when you’re ready to move on.';

const WRITE_IT_DOWN_TEXT = `I’m keeping what you say in your transcript, but I can score only a design that is written down. These are the quickest ways:
- **Menus.** Build it in the web app’s interview room, with no syntax to learn.
- **SQL.** Write \`CREATE TABLE\` for each table, and ordinary statements below the starter’s \`on\` lines.
- **An example.** Press *Notation help* for a short design that you can adapt.`;

/** Asks for the repair of a rejected design. A conversation with an MCP assistant has no buttons. */
export function formatRevisionRequest(interview: InterviewState): string {
  const instruction = isPractice(interview)
    ? 'Send the whole revised design, or ask to go on.'
    : 'Edit your design and submit it, or press *Skip question* to go on.';
  const question = interview.submissions.at(-1)?.isCopy
    ? 'Can you solve it another way?'
    : 'How would you repair it?';
  return `${question} ${instruction} You can submit until the wrap-up.`;
}

/** Replies to all messages since the last reply. There are no effects if there were none. */
export function respondToCandidateMessages(
  { pendingMessages, ...interview }: InterviewState,
  problem: Problem,
  now: number,
): InterviewTransition {
  if (!pendingMessages) return { interview, effects: [] };
  if (pendingMessages.asksAboutNotation)
    return {
      interview,
      effects: [
        ...say(formatFactAnswers(pendingMessages)),
        ...NOTATION_HELP_EFFECTS,
        ...say(formatPendingQuestion(interview, problem)),
      ],
    };
  const detected = readIntent(interview, pendingMessages.text);
  // "I don't know the scale. How many users are there?" asks for a fact instead of giving up.
  const intent = detected === 'unsure' && pendingMessages.answers.length > 0 ? undefined : detected;
  // A letter or a number is not an answer in "What do you mean by option B?" or in an objection to the last result.
  const isAboutSomethingElse =
    intent === 'rephrase' ||
    intent === 'defer' ||
    (intent === 'pushback' && findDisputableCheck(interview) !== undefined) ||
    (pendingMessages.isOnlyQuestions &&
      pendingMessages.answers.length > 0 &&
      interview.openQuestion?.kind === 'estimate');
  const graded = isAboutSomethingElse
    ? undefined
    : getOpenCheck(interview, problem)?.grade(pendingMessages.text);
  if (graded?.isStillOpen) return { interview: graded.interview, effects: graded.effects };
  if (graded) return continueWith(graded, (state) => askNextQuestion(state, problem, now));

  const asksForFacts = pendingMessages.answers.length > 0 && (intent === undefined || intent === 'done');
  const replyText = asksForFacts ? formatFactAnswers(pendingMessages) : '';
  return continueWith({ interview, effects: say(replyText) }, () =>
    intent
      ? handleIntent(interview, problem, intent, now)
      : handleAnswer(interview, problem, pendingMessages, now),
  );
}

/** “That’s all” ends the questions about the requirements, but after a spoken design it only ends the description. */
function readIntent({ stage, openQuestion }: InterviewState, text: string): CandidateIntent | undefined {
  if (stage === 'clarify' && isReadyToEstimate(text) && !containsQuestion(text)) return 'done';
  const intent = detectIntent(text);
  const staysOnQuestion = intent === 'rephrase' || intent === 'pushback';
  return staysOnQuestion || !asksForDesign(openQuestion) || asksToLeave(text) ? intent : undefined;
}

export const formatFactAnswers = ({ answers }: UnansweredCandidateMessages): string =>
  answers.length === 1 ? answers.join('') : answers.map((answer) => `- ${answer}`).join('\n');

function handleAnswer(
  interview: InterviewState,
  problem: Problem,
  { text, answers, isOnlyQuestions }: UnansweredCandidateMessages,
  now: number,
): InterviewTransition {
  const { stage, openQuestion, behavioralAnswer } = interview;
  if (stage === 'clarify' && answers.length > 0)
    return {
      interview: { ...interview, openQuestion: undefined, reminderCount: undefined },
      effects: say(ASK_MORE_TEXT),
    };
  const credited = /\d/.test(text) ? listCreditedEstimates(interview) : '';
  if (stage === 'clarify' && credited !== '')
    return { interview, effects: say(`${credited} ${ASK_MORE_TEXT}`) };
  if (isOnlyQuestions) return repeatQuestion(interview, problem, 'Let’s get back to where we were.');
  if (answers.length === 0 && countWords(text) <= MAX_QUESTION_WORDS && containsQuestion(text))
    return remind(interview, UNKNOWN_QUESTION_REPLY);
  if (openQuestion?.kind === 'principle' && behavioralAnswer)
    return markInterviewOver(
      { ...interview, behavioralAnswer: { ...behavioralAnswer, quote: cleanQuote(text) } },
      now,
      'done',
    );

  if (asksForDesign(openQuestion))
    return continueWith(acknowledgeSpokenDesign(interview), (state) => remind(state, ''));
  const reminder = getOpenCheck(interview, problem)?.reminder ?? describeNeededAnswer(interview, text);
  if (reminder !== undefined) return remind(interview, reminder);
  const isAboutDesign = canEnterDesign(interview, problem) && interview.isDesignLed;
  return continueWith(
    isAboutDesign ? acknowledgeSpokenDesign(interview) : { interview, effects: say(credited) },
    (state) => askNextQuestion(state, problem, now),
  );
}

/** The interviewer can't judge prose, so it neither agrees nor disagrees, and it explains that only once. */
function acknowledgeSpokenDesign(interview: InterviewState): InterviewTransition {
  if (interview.hasOfferedDesignHelp) return { interview, effects: say('Noted. That’s in your transcript.') };
  return {
    interview: { ...interview, hasOfferedDesignHelp: true },
    effects: [...say(WRITE_IT_DOWN_TEXT), { type: 'offer-design-help' }],
  };
}

/** Names the estimates that the candidate has got right in their own account, which are therefore not asked for. */
function listCreditedEstimates({ stage, checks }: InterviewState): string {
  const titles = checks.flatMap(({ kind, title, outcome }) =>
    kind === 'estimate' && outcome === 'right' ? title : [],
  );
  return (stage === 'clarify' || stage === 'estimate') && titles.length > 0
    ? `Your figures are right for ${joinWithAnd(titles)}.`
    : '';
}

/** Says what the open question needs, unless it takes prose and the message is long enough to be an answer. */
function describeNeededAnswer({ stage, openQuestion }: InterviewState, text: string) {
  if (stage === 'clarify')
    return 'Noted. Ask about a requirement, or press *Next section* when you’re ready.';
  const isRemark = countWords(text) < MIN_OPENING_ANSWER_WORDS && !/\d/.test(text);
  return isRemark && !openQuestion
    ? 'I didn’t understand that. Go on with your answer, or use a button.'
    : undefined;
}

/** Leaves the question open. The reply gets buttons for what the candidate may have meant. */
const remind = (interview: InterviewState, reminder: string): InterviewTransition => ({
  interview: { ...interview, reminderCount: (interview.reminderCount ?? 0) + 1 },
  effects: say(reminder),
});

function handleIntent(
  interview: InterviewState,
  problem: Problem,
  intent: CandidateIntent,
  now: number,
): InterviewTransition {
  const { openQuestion } = interview;
  switch (intent) {
    case 'rephrase':
      return rephraseQuestion(interview, problem);
    case 'defer':
      return deferQuestion(interview, problem, now);
    case 'pushback':
      return handlePushback(interview, problem);
    case 'unsure':
      return skipQuestion(
        interview,
        problem,
        now,
        asksForDesign(openQuestion) ? 'All right, let’s go on without it.' : 'That’s fine.',
      );
    case 'done':
      return skipQuestion(interview, problem, now, '');
  }
}

/**
 * Words the question that the candidate has yet to answer. A conductor is about to ask something of their own, so this
 * is empty if it would be the stage's opening question.
 */
export const formatPendingQuestion = (interview: InterviewState, problem: Problem): string =>
  interview.isHandingOver && !interview.openQuestion ? '' : formatOpenQuestion(interview, problem);

const repeatQuestion = (
  interview: InterviewState,
  problem: Problem,
  leadIn: string,
): InterviewTransition => ({
  interview,
  effects: say(`${leadIn}\n${formatPendingQuestion(interview, problem)}`.trimEnd()),
});

function rephraseQuestion(interview: InterviewState, problem: Problem): InterviewTransition {
  const rephrased = formatOpenQuestion(interview, problem, true);
  if (rephrased !== formatOpenQuestion(interview, problem))
    return { interview, effects: say(`Let me put it another way. ${rephrased}`) };
  return repeatQuestion(
    interview,
    problem,
    interview.openQuestion?.kind === 'check'
      ? 'Take this situation on its own, even if your design differs. You can also say “not sure.”'
      : 'Here it is again.',
  );
}

function deferQuestion(interview: InterviewState, problem: Problem, now: number): InterviewTransition {
  const { stage, openQuestion, deferred } = interview;
  if (stage === 'clarify')
    return continueWith(
      { interview, effects: say('Sure. You can ask about the requirements at any time.') },
      (state) => advanceStage(state, problem, now),
    );
  if (!canDeferQuestion(interview))
    return repeatQuestion(interview, problem, 'This one can’t wait, but you can say “skip.”');
  return continueWith(
    {
      interview: { ...interview, deferred: [...deferred, { stage, openQuestion }] },
      effects: say('Sure. We’ll come back to it before we wrap up.'),
    },
    (state) => (openQuestion ? askNextQuestion(state, problem, now) : advanceStage(state, problem, now)),
  );
}

/** Returns the latest result if it was a wrong answer that the candidate has just heard about. */
function findDisputableCheck({
  checks,
  askedQuestionKeys,
}: InterviewState): InterviewCheckResult | undefined {
  const last = checks.at(-1);
  return last?.outcome === 'wrong' && askedQuestionKeys.slice(-2).includes(last.key) && !last.isDisputed
    ? last
    : undefined;
}

/** An answer key cannot be argued with, but it can be wrong, so the scorecard shows the disagreement. */
function handlePushback(interview: InterviewState, problem: Problem): InterviewTransition {
  const last = findDisputableCheck(interview);
  if (last?.kind === 'design')
    return repeatQuestion(
      interview,
      problem,
      'If you think that the verdict is wrong, press *Dispute* below it, and your scorecard will show that you did.',
    );
  if (last)
    return repeatQuestion(
      { ...interview, checks: [...interview.checks.slice(0, -1), { ...last, isDisputed: true }] },
      problem,
      'It’s fair to push back. I can’t weigh an argument, so the result stands, but your scorecard will show that you disputed it. Back to my question.',
    );
  return repeatQuestion(
    interview,
    problem,
    interview.openQuestion?.kind === 'check'
      ? 'Your design may well differ. Take this situation as I describe it.'
      : 'I can’t weigh an argument, but a different design costs you nothing if the judge accepts it.',
  );
}

/** Leaves the open question. A skipped check gets its solution, and any other question gets `replyText`. */
function skipQuestion(
  interview: InterviewState,
  problem: Problem,
  now: number,
  replyText: string,
): InterviewTransition {
  return continueWith(
    getOpenCheck(interview, problem)?.skip() ?? { interview, effects: say(replyText) },
    (state) => askNextQuestion(state, problem, now),
  );
}

/** Asks the stage's next question, or starts the next stage. */
export function askNextQuestion(
  interview: InterviewState,
  problem: Problem,
  now: number,
): InterviewTransition {
  // The failure stage begins with the prediction, so its opening question is still to come.
  if (interview.openQuestion?.kind === 'prediction')
    return continueWith(revealFaultRun(interview), (state) => ({
      interview: state,
      effects: say(formatPendingQuestion(state, problem)),
    }));
  // The predictions before a verdict are asked without a break, so that no conductor can hint at it.
  if (interview.isHandingOver && !interview.isVerdictHeld)
    return { interview: { ...interview, openQuestion: undefined }, effects: [] };
  const chosen = chooseNextQuestion(interview, problem);
  if (chosen) return askQuestion(interview, problem, chosen);
  if (interview.isVerdictHeld) return releaseVerdict(interview);
  const { stage, finishedStages = [] } = interview;
  return continueWith(
    {
      interview: { ...interview, finishedStages: [...new Set([...finishedStages, stage])] },
      effects: say(
        hasRunOutOfChecks(interview, problem) && !finishedStages.includes(stage)
          ? 'You’ve seen my other questions for this section, so I’m scoring it without them.'
          : '',
      ),
    },
    (state) => advanceStage(state, problem, now),
  );
}
