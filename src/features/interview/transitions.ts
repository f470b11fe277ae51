/** Moves an interview to its next stage or its end, and words what the interviewer says at that point. */

import { INTERVIEW_STAGE_IDS, type InterviewStageId, type Problem } from '../../content/problems/index.ts';
import { chooseNextQuestion, listMissingPoints } from './conversation/next-question.ts';
import { formatOpenQuestion, getPrincipleQuestion, openQuestion } from './conversation/questions.ts';
import { type InterviewEffect, say } from './effects.ts';
import { getInterviewElapsedMs, type InterviewState, type OpenInterviewQuestion } from './interview.ts';
import { INTERVIEW_STAGES } from './stages.ts';
import { getBriefStage, hasDesignTask, hasPassedDesign } from './submissions.ts';

export interface InterviewTransition {
  readonly interview: InterviewState;
  /** What the caller should say, show and do, in order. */
  readonly effects: readonly InterviewEffect[];
}

/** Applies a second step to the result of a first one, and joins their effects. */
export function continueWith(
  first: InterviewTransition,
  getNext: (interview: InterviewState) => InterviewTransition,
): InterviewTransition {
  const { interview, effects } = getNext(first.interview);
  return { interview, effects: [...first.effects, ...effects] };
}

/** Opens a question and words it. */
export function askQuestion(
  before: InterviewState,
  problem: Problem,
  question: OpenInterviewQuestion,
): InterviewTransition {
  const interview = openQuestion(before, question);
  // Without this, a right answer to a stock check could be taken for approval of the candidate's own idea.
  const isFirstCheck = question.kind === 'check' && before.openQuestion?.kind !== 'check';
  const leadIn = isFirstCheck ? 'Here is a general question, apart from your own design.\n' : '';
  return { interview, effects: say(`${leadIn}${formatOpenQuestion(interview, problem)}`) };
}

/** Ends the predictions, and has the design judged. */
export const releaseVerdict = (interview: InterviewState): InterviewTransition => ({
  interview: { ...openQuestion(interview, { kind: 'design' }), isVerdictHeld: undefined },
  effects: [...say('Now let’s see what the judge says.'), { type: 'judge-design' }],
});

/**
 * Leaves the current stage. Deferred questions come before the wrap-up, and after it the bot asks one
 * behavioral question and ends the interview.
 */
export function advanceStage(interview: InterviewState, problem: Problem, now: number): InterviewTransition {
  if (isFaultRunHidden(interview))
    return continueWith(revealFaultRun(interview), (state) => advanceStage(state, problem, now));
  const stage = interview.isRevisiting
    ? 'wrap'
    : INTERVIEW_STAGE_IDS[INTERVIEW_STAGE_IDS.indexOf(interview.stage) + 1];
  if (stage === undefined)
    return interview.format || interview.behavioralAnswer
      ? markInterviewOver(interview, now, 'done')
      : askBehavioralQuestion(interview, problem);

  const [deferred, ...stillDeferred] = interview.deferred;
  if (stage === 'wrap' && deferred) {
    const reopened = startStage(interview, deferred.stage, now);
    const revisited: InterviewState = {
      // The question gets a new number, so that the previous question's buttons cannot answer it.
      ...(deferred.openQuestion ? openQuestion(reopened, deferred.openQuestion) : reopened),
      deferred: stillDeferred,
      isRevisiting: true,
    };
    return {
      interview: revisited,
      effects: say(`Let’s come back to a question from earlier.\n${formatOpenQuestion(revisited, problem)}`),
    };
  }

  const entered = startStage(interview, stage, now);
  if (stage === 'estimate' && hasEstimatedBefore(entered) && !chooseNextQuestion(entered, problem)) {
    const reason = interview.history
      ? 'You’ve seen all my estimates for this problem, so I’m scoring you without them.'
      : 'You’ve already done the estimates that I would ask for.';
    const effects = say(...formatGivens(interview, problem), reason);
    return continueWith({ interview: entered, effects }, (state) => advanceStage(state, problem, now));
  }
  const introduction: InterviewEffect[] = [{ type: 'start-stage', stage }];
  if (stage === 'estimate') introduction.push(...say(...formatGivens(interview, problem)));
  if (stage === getBriefStage(interview) && hasDesignTask(problem))
    introduction.push(...say('Here is what the judge will require of the design.'), {
      type: 'show-design-brief',
    });
  if (stage === 'dive' && interview.isDesignLed && !interview.probes && !hasPassedDesign(interview))
    introduction.push(
      ...say(
        'Much of the credit for this section and the next is for predicting what your design does, so submit one that runs when you can.',
      ),
    );
  return continueWith(
    { interview: entered, effects: introduction },
    (state) => (stage === 'failure' && startFaultRun(state, problem)) || openStage(state, problem),
  );
}

const startStage = (interview: InterviewState, stage: InterviewStageId, now: number): InterviewState => ({
  ...interview,
  stage,
  stageStartMs: getInterviewElapsedMs(interview, now),
  stageDurationMs: INTERVIEW_STAGES[stage].durationMs,
  openQuestion: undefined,
  reminderCount: undefined,
  isRevisiting: undefined,
});

/** Checks whether the candidate of a solo interview has given their estimates, now or in an earlier attempt. */
const hasEstimatedBefore = ({ format, history, checks }: InterviewState): boolean =>
  !format && (history !== undefined || checks.some(({ kind }) => kind === 'estimate'));

/** A stage opens with a request for prose only if that can earn something, or if it has nothing else to ask. */
function openStage(interview: InterviewState, problem: Problem): InterviewTransition {
  const { stage, format, isDesignLed, isVerdictHeld, conductor } = interview;
  if (format) return { interview, effects: [] };
  // A language model can discuss prose, so it gets the open questions of the later stages.
  const designStages = conductor ? ['data', 'design'] : ['data', 'design', 'dive', 'failure'];
  const skipsProse =
    stage === 'estimate'
      ? hasEstimatedBefore(interview)
      : isVerdictHeld || (isDesignLed && designStages.includes(stage));
  const question = skipsProse && chooseNextQuestion(interview, problem);
  return question
    ? askQuestion(interview, problem, question)
    : { interview, effects: say(formatOpenQuestion(interview, problem)) };
}

/** Lists the requirements and the figures that the candidate needs and has not been told. */
export function formatGivens(clarified: InterviewState, problem: Problem): string[] {
  const { facts, figures } = problem.factSheet;
  const { format, statedFacts = [] } = clarified;
  // A point's facts mostly say the same in other words, so one of them is enough.
  const unaskedIds = format
    ? []
    : listMissingPoints(clarified, problem)
        .filter((point) => !point.facts.some((id) => statedFacts.includes(id)))
        .flatMap((point) => point.facts[0] ?? []);
  const listAnswers = (ids: readonly string[]) =>
    facts.filter(({ id }) => ids.includes(id)).map(({ answer }) => answer);
  const requirements = listAnswers(unaskedIds);
  const told = [...listAnswers(statedFacts), ...requirements].join('\n').toLowerCase();
  const newFigures = Object.values(figures).flatMap(({ text }) =>
    told.includes(text.toLowerCase()) ? [] : text,
  );
  const formatList = (title: string, items: readonly string[]) =>
    items.length === 0 ? [] : [[title, ...items.map((item) => `- ${item}`)].join('\n')];
  return [
    ...formatList('You’ll also need these requirements:', requirements),
    ...formatList(
      `Here are the figures to work with${newFigures.length < Object.keys(figures).length ? ', besides those above' : ''}:`,
      newFigures,
    ),
  ];
}

/**
 * Asks the candidate to predict the effect of a fault on a protocol. Returns undefined if the problem has none, the
 * learner has seen it, or their own design gives something to ask about.
 */
function startFaultRun(interview: InterviewState, problem: Problem): InterviewTransition | undefined {
  const { probes, history } = interview;
  if (problem.protocols.length === 0 || probes || history?.seenKeys.includes('prediction')) return undefined;
  return {
    interview: { ...openQuestion(interview, { kind: 'prediction' }), faultRun: { isRevealed: false } },
    effects: [
      ...say(
        'Here is a run of a protocol that systems like this one depend on. Now I’m going to inject a fault.',
      ),
      { type: 'show-fault-run', stopAtFault: true },
    ],
  };
}

/** Checks whether the rest of the simulation has yet to be shown. */
export const isFaultRunHidden = ({ faultRun }: InterviewState): boolean => faultRun?.isRevealed === false;

export const revealFaultRun = (interview: InterviewState): InterviewTransition => ({
  interview: {
    ...interview,
    openQuestion: undefined,
    reminderCount: undefined,
    faultRun: { isRevealed: true },
  },
  effects: [...say('Here is what happened.'), { type: 'show-fault-run', stopAtFault: false }],
});

function askBehavioralQuestion(interview: InterviewState, problem: Problem): InterviewTransition {
  const { name, question } = getPrincipleQuestion(interview.seed, problem);
  return {
    interview: {
      ...openQuestion(interview, { kind: 'principle' }),
      behavioralAnswer: { principle: name, question },
    },
    effects: say(
      `Let’s finish with a behavioral question. ${question}\n*This question is about ${name} and is not scored. Describe the situation, what you did and the measurable result.*`,
    ),
  };
}

export function markInterviewOver(
  interview: InterviewState,
  now: number,
  reason: 'done' | 'ended' | 'left',
): InterviewTransition {
  return {
    interview: {
      ...interview,
      clock: {
        status: 'over',
        elapsedMs: getInterviewElapsedMs(interview, now),
        since: now,
        endReason: reason,
      },
    },
    effects: say('That’s the end of the interview. Thank you for your time.'),
  };
}
