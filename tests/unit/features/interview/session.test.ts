import { InvalidInputError } from '@quorum/util';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  INTERVIEW_LEVELS,
  INTERVIEW_STAGE_IDS,
  type InterviewLevel,
  type InterviewStageId,
} from '../../../../src/content/problems/index.ts';
import type { SubmissionResult } from '../../../../src/features/interview/api.ts';
import { detectIntent, parseChoice } from '../../../../src/features/interview/conversation/intents.ts';
import {
  formatOpenQuestion,
  getChoiceQuestion,
} from '../../../../src/features/interview/conversation/questions.ts';
import { formatReplyText } from '../../../../src/features/interview/effects.ts';
import {
  createInterviewState,
  getInterviewTimeLeft,
  getQuestionKey,
  type InterviewState,
  isInterviewOver,
} from '../../../../src/features/interview/interview.ts';
import type { MessageReading } from '../../../../src/features/interview/reading/index.ts';
import { planSoloInterview } from '../../../../src/features/interview/retakes.ts';
import { countUnjudgedPoints, scoreInterview, scoreStage } from '../../../../src/features/interview/score.ts';
import {
  findRubricPoint,
  INTERVIEW_STAGES,
  listExpectedPoints,
} from '../../../../src/features/interview/stages.ts';
import { applyInterviewMove, type InterviewMove } from '../../../../src/features/interview/state-machine.ts';
import { applyInterviewTick } from '../../../../src/features/interview/tick.ts';
import type { InterviewTransition } from '../../../../src/features/interview/transitions.ts';
import { findOptionLetter, getProblem, getRequirement, VAGUE_ANSWER } from '../../../support/interviews.ts';

/** These tests say what was found in each message, so they do not depend on how well the matchers work. */

const problem = getProblem('payments');
const requirement = getRequirement(problem.id);
const MINUTE_MS = 60_000;

const say = (message: string, found: Partial<MessageReading> = {}) =>
  ({
    type: 'answer',
    message,
    reading: { method: 'keywords', mentions: [], possiblyCoveredPoints: [], questions: [], ...found },
  }) as const;
const mention = (message: string, ...ids: string[]) =>
  say(message, { mentions: ids.map((point) => ({ point, quote: message })), possiblyCoveredPoints: ids });
const askForFact = (leadIn = '') =>
  say(`${leadIn}${requirement.question}`, {
    questions: [{ quote: requirement.question, factIds: [requirement.factId] }],
  });
/** Each submission has a text of its own, unless it is given one. */
const submitDesign =
  (result: SubmissionResult, design?: string) =>
  ({ submissions: { length: id } }: InterviewState): InterviewMove => ({
    type: 'enter-design',
    design: design ?? `design ${id}`,
    designId: design ?? `d${id}`,
    note: 'The judge ran.',
    submission: { id, result },
  });
const next: InterviewMove = { type: 'next' };
const hint: InterviewMove = { type: 'hint' };

/** A step is a move, a message in which nothing was found, or a function that chooses one from the state. */
type Step = InterviewMove | string | ((interview: InterviewState) => InterviewMove | string);
const answerRight = (interview: InterviewState) => findOptionLetter(interview, true);
const answerWrong = (interview: InterviewState) => findOptionLetter(interview, false);
const pressRightOption = (interview: InterviewState): InterviewMove => ({
  ...say(answerRight(interview)),
  questionNumber: interview.askedQuestionKeys.length,
});

/** Applies the steps in order, one minute apart. */
function play(initial: InterviewState, ...steps: Step[]): InterviewTransition & { replyText: string } {
  const transition = steps.reduce<InterviewTransition>(
    ({ interview }, step) => {
      const move = typeof step === 'function' ? step(interview) : step;
      const now = interview.lastSeenAt + MINUTE_MS;
      return applyInterviewMove(interview, problem, typeof move === 'string' ? say(move) : move, now);
    },
    { interview: initial, effects: [] },
  );
  return { ...transition, replyText: formatReplyText(transition.effects) };
}

const startAt = (stage: InterviewStageId, level: InterviewLevel = 3) =>
  play(
    createInterviewState({ problem: problem.id, level, seed: 1 }, 0),
    ...Array<Step>(INTERVIEW_STAGE_IDS.indexOf(stage)).fill(next),
  ).interview;

/** Returns an interview in which the stage's first check has just been asked. */
const startAtCheck = (stage: InterviewStageId = 'dive') => play(startAt(stage), VAGUE_ANSWER).interview;

const getOpenPoint = ({ openQuestion }: InterviewState) =>
  findRubricPoint(problem, openQuestion && 'point' in openQuestion ? openQuestion.point : '')!;

/** Answers every question of the current stage, and returns the state after it. */
function finishStage(initial: InterviewState, openAnswer: Step = VAGUE_ANSWER): InterviewState {
  let interview = initial;
  while (interview.stage === initial.stage) {
    const otherAnswer = interview.reminderCount ? 'Skip.' : openAnswer;
    ({ interview } = play(interview, getChoiceQuestion(interview, problem) ? answerRight : otherAnswer));
  }
  return interview;
}

describe('clarifying questions', () => {
  it('get their answers from the fact sheet, or an admission that there is none', () => {
    expect(play(startAt('clarify'), askForFact()).replyText).toContain(requirement.answer);
    const offTopic = say('Is it raining?', { questions: [{ quote: 'Is it raining?', factIds: [] }] });
    expect(play(startAt('clarify'), offTopic).replyText).toMatch(/^I couldn’t match that to a requirement/);
  });

  it('are answered when the candidate admits to not knowing', () => {
    const { replyText, interview } = play(startAt('clarify'), askForFact('I don’t know. '));
    expect([replyText, interview.stage]).toEqual([expect.stringContaining(requirement.answer), 'clarify']);
  });

  it('earn credit only at the start, and later leave the open question as it is', () => {
    expect(play(startAt('clarify'), askForFact(), askForFact()).interview.checks).toMatchObject([
      { point: requirement.point.id, outcome: 'right' },
    ]);
    const before = startAtCheck();
    const { interview, replyText } = play(before, askForFact());
    expect(replyText).toBe(
      `${requirement.answer}\n\nLet’s get back to where we were.\n${formatOpenQuestion(before, problem)}`,
    );
    expect(interview).toMatchObject({ openQuestion: before.openQuestion, checks: [] });
  });

  it('are followed by the requirements that were not asked for, and by every figure', () => {
    const { replyText } = play(startAt('clarify'), next);
    for (const given of [
      requirement.answer,
      ...Object.values(problem.factSheet.figures).map(({ text }) => text),
    ])
      expect(replyText).toContain(given);
  });
});

describe('a check', () => {
  it('does not depend on the candidate’s claims, which earn nothing and get no approval', () => {
    const points = listExpectedPoints(problem, 'dive', 3);
    const claim = `I would rely on ${points.map(({ term }) => term).join(' and ')}.`;
    const { interview, replyText } = play(startAt('dive'), mention(claim, ...points.map(({ id }) => id)));
    expect(replyText).toMatch(/^Here is a general question, apart from your own design/);
    expect(interview.openQuestion).toEqual(startAtCheck().openQuestion);
    expect(scoreInterview(interview, problem).score).toBe(0);
  });

  it.each([
    ['right', answerRight, 'That’s right.', 1],
    ['wrong', answerWrong, 'I’d challenge that.', -1 / 3],
    ['skipped', 'I’m not sure.', 'No problem.', 0],
  ] as const)('explains a %s answer and gives it its credit', (outcome, answer, leadIn, credit) => {
    const before = startAtCheck('api');
    const { interview, replyText } = play(before, answer);
    expect(replyText.startsWith(leadIn)).toBe(true);
    expect(replyText).toContain(getOpenPoint(before).check!.explanation);
    expect(interview.checks).toMatchObject([{ outcome }]);
    expect(scoreStage(interview, problem, 'api').scoreFraction).toBeCloseTo(credit);
  });

  it('keeps asking for a letter, and never guesses which option was meant', () => {
    const reminded = play(startAtCheck(), VAGUE_ANSWER);
    expect(reminded).toMatchObject({
      replyText: expect.stringMatching(/^Which option/),
      interview: { checks: [] },
    });
    expect(play(reminded.interview, VAGUE_ANSWER, VAGUE_ANSWER, 'No.').interview).toMatchObject({
      openQuestion: reminded.interview.openQuestion,
      checks: [],
    });
  });

  it('loses a quarter of its credit for each of at most three hints', () => {
    const takeHints = (count: number) => play(startAtCheck('api'), ...Array<Step>(count).fill(hint));
    const shares = [0, 1, 2, 3].map(
      (count) =>
        scoreStage(play(takeHints(count).interview, answerRight).interview, problem, 'api').scoreFraction,
    );
    expect(shares).toEqual([1, 0.75, 0.5, 0.25]);
    expect(takeHints(3).replyText).toContain(getOpenPoint(startAtCheck('api')).text);
    expect(() => takeHints(4)).toThrow('You’ve used all the hints');
  });

  it('cannot be answered by the button of an earlier question', () => {
    const before = startAtCheck();
    const press = pressRightOption(before);
    expect(() => play(before, press, press)).toThrow('That question is closed');
    expect(() => play(before, next, press)).toThrow('That question is closed');
  });

  it('takes the button that was pressed over a message that is still waiting for its reply', () => {
    const before = startAtCheck();
    const thought: InterviewMove = { ...say(`${answerWrong(before)}, or maybe not`), type: 'partial-answer' };
    expect(play(before, thought, pressRightOption).interview.checks).toMatchObject([{ outcome: 'right' }]);
  });

  it.each([
    ['b', 1],
    ['**C**', 2],
    ['I think D, because it scales.', 3],
    ['I’d go with option B.', 1],
    ['I wouldn’t pick A. I’d go with C.', 2],
    ['Second option!', 1],
    ['A cache would help.', undefined],
    ['A or B', undefined],
    ['E', undefined],
  ])('reads “%s” as option %s', (message, index) => {
    const options = ['First', 'Second', 'Third', 'Fourth'].map((name) => ({
      text: `${name} option`,
      isCorrect: false,
    }));
    expect(parseChoice(message, { options })).toBe(index);
  });
});

describe('an option that is named', () => {
  const RECOVERY = ['Yes, it recovers', 'No, requests or background work keep failing'];
  const RULES = ['Both always hold', 'Only 1 can break', 'Only 2 can break', 'Both can break'];
  const COSTS = ['`db` (postgres)', '`memory` (redis)'];

  it.each([
    ["Yes, the standby takes over and it's the same size.", RECOVERY, 0],
    ['yeah the standby takes over', RECOVERY, 0],
    ['I think it recovers, since there is a standby.', RECOVERY, 0],
    ['No.', RECOVERY, 1],
    ['No, it recovers.', RECOVERY, undefined],
    ['No idea.', RECOVERY, undefined],
    ['No requests are lost.', RECOVERY, undefined],
    ['Yes and no.', RECOVERY, undefined],
    ['Yeah, I’m not sure.', RECOVERY, undefined],
    ['Yes, that makes sense.', RECOVERY, undefined],
    ['Yes.', ['Yes, because it is fast', 'Yes, because it is cheap', 'No, never'], undefined],
    ['Both hold, because it is one transaction.', RULES, 0],
    ['I don’t think both can break.', RULES, undefined],
    ['Probably Redis.', COSTS, 1],
    ['Redis, or maybe Postgres', COSTS, undefined],
  ])('in “%s” among %j is %s', (message, texts, index) => {
    expect(parseChoice(message, { options: texts.map((text) => ({ text })) })).toBe(index);
  });
});

describe('an estimate with several numbers', () => {
  const HEDGE = 'maybe 2 per second, 230 per second or 30,000 per second';
  const ask = () => {
    const openQuestion = problem.rubric.points.flatMap(({ id, estimates }) =>
      estimates.flatMap(({ name }, index) =>
        name === 'average purchase rate' ? [{ kind: 'estimate' as const, point: id, index }] : [],
      ),
    )[0]!;
    return { ...startAt('estimate'), openQuestion, askedQuestionKeys: [getQuestionKey(openQuestion)] };
  };

  it('gets a request to choose one, and no result yet', () => {
    const { replyText, interview } = play(ask(), HEDGE);
    expect(replyText).toMatch(/Which of these[\s\S]*\*\*B\.\*\* 230 per second/);
    expect(interview.checks).toEqual([]);
  });

  it.each([
    ['B', 'right'],
    ['230', 'right'],
    ['C', 'wrong'],
    ['2 or 230', 'wrong'],
  ])('followed by “%s” is %s', (answer, outcome) => {
    expect(play(ask(), HEDGE, answer).interview.checks).toMatchObject([{ outcome }]);
  });
});

describe('the conversation', () => {
  it.each([
    ['Can you rephrase that?', 'rephrase'],
    ['Sorry, I don’t follow.', 'rephrase'],
    ['Can we come back to that?', 'defer'],
    ['Let’s table this for now.', 'defer'],
    ['i dont understand', 'rephrase'],
    ['i dont know', 'unsure'],
    ['lets move on', 'done'],
    ['ok ready', 'done'],
    ['alright i think thats all', 'done'],
    ['im good', 'done'],
    ['No more questions from me, thanks!', 'done'],
    ['No, we shard by user.', undefined],
    ['Wrong passwords are rate limited.', undefined],
    ['I disagree, because reads can be stale.', 'pushback'],
    ['I really don’t know.', 'unsure'],
    ['OK, we can continue.', 'done'],
    ['One table that maps the short code to the long URL.', undefined],
    ['I’ll defer it to a queue, and a worker will do it later.', undefined],
    ['Some clients don’t follow redirects.', undefined],
    ['We don’t know whether the write succeeded, so we retry.', undefined],
    ['If Redis is down, we can continue serving from the database.', undefined],
  ])('takes “%s” as the intent %s', (message, intent) => {
    expect(detectIntent(message)).toBe(intent);
  });

  it.each(['why 13% and not 6%? its 1 of 16', 'wait i thought pricing was out of scope?', 'how so'])(
    'never takes “%s” for an answer',
    (question) => {
      for (const before of [startAt('dive'), startAtCheck()]) {
        const { interview, replyText } = play(before, question);
        expect(replyText).toMatch(/^I can’t answer that/);
        expect([interview.openQuestion, interview.checks]).toEqual([before.openQuestion, []]);
      }
    },
  );

  it('credits estimates that come early, and does not ask for them again', () => {
    const early = play(
      startAt('clarify'),
      'That is 230 purchases per second on average, and 1,200 per second at the peak.',
    );
    expect(early.replyText).toMatch(/^Your figures are right for average purchase rate and peak/);
    expect(play(early.interview, next).replyText).toMatch(/stored per day[^\n]*$/);
  });

  it('states a fact again only when asked for it', () => {
    const remark = say('Noting that.', {
      questions: [{ quote: 'Noting that.', factIds: [requirement.factId], isRemark: true }],
    });
    for (const step of [remark, next])
      expect(play(startAt('clarify'), askForFact(), step).replyText).not.toContain(requirement.answer);
    expect(play(startAt('clarify'), askForFact(), askForFact()).replyText).toContain(requirement.answer);
  });

  it('rephrases an opening question', () => {
    expect(play(startAt('dive'), 'Can you rephrase?').replyText).toContain(
      INTERVIEW_STAGES.dive.openingPrompts[1],
    );
  });

  it('does not take a question about an option for an answer', () => {
    const before = startAtCheck();
    const { interview } = play(before, 'What do you mean by option B?');
    expect(interview).toMatchObject({ openQuestion: before.openQuestion, checks: [] });
  });

  it('comes back to a deferred check before the wrap-up, where only its own buttons answer it', () => {
    const before = startAtCheck();
    const lastCheck = play(before, 'Can we come back to that?', next, VAGUE_ANSWER);
    const { interview, replyText } = play(lastCheck.interview, next);
    expect(replyText).toContain(`from earlier.\n${formatOpenQuestion(before, problem)}`);
    expect(() => play(interview, pressRightOption(lastCheck.interview))).toThrow('That question is closed');
    expect(play(interview, 'Can we come back to that?').replyText).toMatch(/^This one can’t wait/);
    const after = play(interview, pressRightOption, next).interview;
    expect(after.stage).toBe('wrap');
    expect(after.checks.at(-1)).toMatchObject({
      key: getQuestionKey(before.openQuestion!),
      outcome: 'right',
    });
  });

  it('does not come back to a deferred design that has since been entered', () => {
    const deferred = play(
      startAtCheck('design'),
      answerRight,
      answerRight,
      'Can we come back to that?',
    ).interview;
    expect(deferred.deferred).toEqual([{ stage: 'design', openQuestion: { kind: 'design' } }]);
    expect(play(deferred, submitDesign('accepted'), next, next).interview.stage).toBe('wrap');
  });

  it('records pushback without changing the result or taking it for the next answer', () => {
    const before = play(startAtCheck(), answerWrong).interview;
    expect(before.openQuestion?.kind).toBe('check');
    const { interview, replyText } = play(before, 'I disagree. The answer is B, because reads can be stale.');
    expect(replyText).toMatch(/^It’s fair to push back/);
    expect(interview).toMatchObject({
      openQuestion: before.openQuestion,
      checks: [{ outcome: 'wrong', isDisputed: true }],
    });
  });

  it.each([VAGUE_ANSWER, 'Skip.'])('ends when the behavioral question is answered with “%s”', (answer) => {
    expect(isInterviewOver(play(startAt('wrap'), next, answer).interview)).toBe(true);
  });
});

it('asks more at a higher level, and only about points up to that level', () => {
  const [sde2, , principal] = INTERVIEW_LEVELS.map((level) => {
    const { checks } = finishStage(startAt('dive', level));
    for (const { point } of checks)
      expect(findRubricPoint(problem, point!)!.level).toBeLessThanOrEqual(level);
    return checks.length;
  });
  expect(principal).toBeGreaterThan(sde2!);
});

describe('a retake', () => {
  const retake = async (earlier: InterviewState[], stage: InterviewStageId) => {
    const { history } = await planSoloInterview(problem, earlier);
    const started = createInterviewState({ problem: problem.id, level: 3, seed: 1, history }, 0);
    return play(started, ...Array<Step>(INTERVIEW_STAGE_IDS.indexOf(stage)).fill(next)).interview;
  };

  it('never asks a check again, and leaves a section out of the score once none are left', async () => {
    const earlier: InterviewState[] = [];
    let asked = play(await retake(earlier, 'api'), VAGUE_ANSWER);
    while (asked.interview.stage === 'api') {
      const key = getQuestionKey(asked.interview.openQuestion!);
      expect(earlier.flatMap(({ askedQuestionKeys }) => askedQuestionKeys)).not.toContain(key);
      earlier.push(asked.interview);
      asked = play(await retake(earlier, 'api'), VAGUE_ANSWER);
    }
    expect(asked.replyText).toMatch(/^You’ve seen my other questions/);
    expect(scoreStage(asked.interview, problem, 'api').total).toBe(0);
  });

  it('changes a figure in each estimate, so that the remembered answer is wrong', async () => {
    const asked = await retake([startAt('estimate')], 'estimate');
    expect(formatOpenQuestion(asked, problem)).toContain('**60 million per day**');
    expect(play(asked, '230 per second').interview.checks).toMatchObject([{ outcome: 'wrong' }]);
    expect(play(asked, 'about 700 per second').interview.checks).toMatchObject([{ outcome: 'right' }]);
  });
});

it.each<[SubmissionResult[], number, boolean]>([
  [[], 0, false],
  [['accepted'], 1, false],
  [['sized'], 1, false],
  [['rejected'], 0, false],
  [['rejected', 'accepted'], 0.8, false],
  [['rejected', 'rejected', 'sized'], 0.6, false],
  [[...Array(10).fill('rejected'), 'accepted'], 0.4, false],
  [['accepted', 'rejected', 'not-judged'], 1, false],
  [['not-judged'], 0, true],
  [['not-judged', 'not-judged', 'accepted'], 1, false],
  [['rejected', 'not-judged'], 0, true],
  [['rejected', 'not-judged', 'accepted'], 0.8, false],
])('gives the submissions %j a share of %d of the design’s credit', (results, credit, hasUnjudgedPoints) => {
  // The checks are the other half of this stage, and all of them are answered correctly.
  const { interview } = play(
    finishStage(startAt('design')),
    ...results.map((result) => submitDesign(result)),
  );
  expect(scoreStage(interview, problem, 'design').scoreFraction).toBeCloseTo(0.5 + credit / 2);
  expect(countUnjudgedPoints(interview, problem) > 0).toBe(hasUnjudgedPoints);
});

it('counts a rejected text once, however often it is submitted', () => {
  const steps = [
    submitDesign('rejected', 'same'),
    submitDesign('rejected', 'same'),
    submitDesign('accepted'),
  ];
  expect(play(startAt('design'), ...steps).interview.checks).toMatchObject([{ rejections: 1 }]);
});

it('scores a problem that the judge does not have without a design', () => {
  const answered = finishStage(startAt('design'));
  expect(scoreStage(answered, { ...problem, id: 'unspecified' }, 'design').scoreFraction).toBe(1);
});

it('stops the timer during a pause and allows extensions', () => {
  const paused = play(startAt('clarify'), { type: 'pause' }).interview;
  expect(getInterviewTimeLeft(paused, 500 * MINUTE_MS)).toEqual({
    stageMs: 4 * MINUTE_MS,
    totalMs: 44 * MINUTE_MS,
  });
  const resumed = applyInterviewMove(paused, problem, { type: 'resume' }, 500 * MINUTE_MS).interview;
  const longer = applyInterviewMove(resumed, problem, { type: 'extend' }, 501 * MINUTE_MS).interview;
  expect(getInterviewTimeLeft(longer, 501 * MINUTE_MS)).toEqual({
    stageMs: 8 * MINUTE_MS,
    totalMs: 48 * MINUTE_MS,
  });
  expect(applyInterviewTick(longer, 502 * MINUTE_MS).effects).toEqual([]);
});

it('always replies, never repeats a graded check and keeps the score in range, whatever the candidate does', {
  tags: 'slow',
}, () => {
  const { points } = problem.rubric;
  const message = fc.oneof(
    { weight: 4, arbitrary: fc.constantFrom('A', 'B', 'C', 'D', VAGUE_ANSWER) },
    fc.constantFrom(
      'Can you rephrase?',
      'I disagree.',
      'I already said that.',
      'Not sure.',
      'Let’s move on.',
    ),
    fc.constant('Can we come back to that?'),
    fc.constantFrom(...points.flatMap(({ estimates }) => estimates.map(({ calculation }) => calculation))),
    fc.string({ unit: 'binary' }),
  );
  const spoken = fc.oneof(
    { weight: 8, arbitrary: message.map((text) => say(text)) },
    fc.constant(askForFact()),
    fc.constantFrom(...points).map(({ id: point, text: quote }) => mention(quote, point)),
  );
  const move = fc.oneof(
    { weight: 12, arbitrary: spoken },
    spoken.map((one) => ({ ...one, type: 'partial-answer' as const })),
    fc.nat(30).map((questionNumber) => ({ ...say('A'), questionNumber })),
    fc.constantFrom(
      ...(['accepted', 'rejected', 'not-judged'] as const).map((result) => submitDesign(result)),
    ),
    fc.constantFrom(next, hint),
    fc
      .constantFrom(...(['reply', 'begin', 'reveal', 'pause', 'resume', 'extend', 'forgive'] as const))
      .map((type) => ({ type })),
  );
  const setup = fc.record({
    level: fc.constantFrom(...INTERVIEW_LEVELS),
    seed: fc.nat(9999),
    format: fc.constantFrom(undefined, undefined, undefined, 'pair' as const),
  });

  fc.assert(
    fc.property(setup, fc.array(move, { maxLength: 120, size: 'max' }), (options, moves) => {
      let interview = createInterviewState({ problem: problem.id, ...options }, 0);
      for (const step of [...moves, { type: 'end' } as const]) {
        const before = interview;
        let replyText: string;
        try {
          ({ interview, replyText } = play(before, step));
        } catch (error) {
          if (error instanceof InvalidInputError) continue;
          throw error;
        }
        if ('type' in step && step.type === 'answer' && !interview.format)
          expect(replyText.trim()).not.toBe('');
        const openKey =
          interview.openQuestion &&
          interview.openQuestion.kind !== 'design' &&
          getQuestionKey(interview.openQuestion);
        if (!isInterviewOver(interview))
          expect(interview.checks.map(({ key }) => key)).not.toContain(openKey);
        // Only a question that was put off may be asked again.
        if (
          interview.askedQuestionKeys.length > before.askedQuestionKeys.length &&
          /^(check|estimate):/.test(openKey || '')
        )
          expect(before.askedQuestionKeys.includes(openKey || '') && !interview.isRevisiting).toBe(false);
      }
      const { score: estimate = 0, reviewedScores } = scoreInterview(interview, problem);
      for (const score of [estimate, reviewedScores?.model ?? 0])
        expect(score >= 0 && score <= 100).toBe(true);
    }),
    { numRuns: 1000 },
  );
});
