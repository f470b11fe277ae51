/** These tests say what was found in each message, so they do not depend on how well the lookup works. */

import { readFileSync } from 'node:fs';
import { InvalidInputError, MINUTE_MS } from '@quorum/util';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getProblemCatalog, listAgendaQuestions } from '../../../../src/content/problems/index.ts';
import type { MessageReading } from '../../../../src/features/interview/jobs.ts';
import { formatBrief } from '../../../../src/features/interview/language-model/brief.ts';
import {
  chooseDeepDives,
  describeExpectations,
  formatPoint,
  getTopic,
  listEstimates,
  listTopicIds,
  SECTIONS,
} from '../../../../src/features/interview/rules/agenda.ts';
import { getTimeLeft, tickClock } from '../../../../src/features/interview/rules/clock.ts';
import { isDesignCompleted } from '../../../../src/features/interview/rules/credit-rules.ts';
import {
  createInterviewState,
  getPosition,
  type Interviewer,
  type InterviewState,
  isInterviewOver,
} from '../../../../src/features/interview/rules/design.ts';
import {
  applyInterviewMove,
  type InterviewMove,
} from '../../../../src/features/interview/rules/design-machine.ts';
import { formatReplyText, type Transition } from '../../../../src/features/interview/rules/effects.ts';
import { UNKNOWN_FACT_REPLY } from '../../../../src/features/interview/rules/facts.ts';
import { getProblem, getRequirement, VAGUE_ANSWER } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const problem = getProblem('payments');
const requirement = getRequirement(problem.id);
const api = getTopic(problem, 'api');

const say = (text: string, found: Partial<MessageReading> = {}): InterviewMove => ({
  type: 'message',
  text,
  eventKey: text,
  reading: { questions: [], ...found },
});
const askForFact = () =>
  say(requirement.question, {
    questions: [{ quote: requirement.question, factIds: [requirement.factId] }],
  });
const submit = (challenge?: string): InterviewMove => ({
  type: 'enter-design',
  text: 'design',
  cacheId: 'id',
  outcome: { kind: 'judged', submissionId: 1, challenge },
});
const next: InterviewMove = { type: 'next' };
const done: InterviewMove = { type: 'done' };

/** Applies moves and messages one minute apart, each with Quorum's reply, and returns the result of the last. */
function play(initial: InterviewState, ...steps: (InterviewMove | string)[]) {
  const subject = getProblem(initial.problem);
  const transition = steps.reduce<Transition>(
    ({ interview }, step) => {
      const now = interview.clock.lastSeenAt + MINUTE_MS;
      return applyInterviewMove(interview, subject, typeof step === 'string' ? say(step) : step, now);
    },
    { interview: initial, effects: [] },
  );
  return { ...transition, replyText: formatReplyText(transition.effects) };
}

function startAt(topic: string, subject = problem, interviewer: Interviewer = { kind: 'quorum' }) {
  const first = createInterviewState(
    { problem: subject.id, level: 3, interviewer, deepDives: chooseDeepDives(subject, []) },
    0,
  );
  return play(first, ...Array(listTopicIds(first).indexOf(topic)).fill(next)).interview;
}

/** Answers every question, and returns everything that was asked or shown. */
function talkThrough(initial: InterviewState) {
  let interview = initial;
  let shown = '';
  for (let turn = 0; turn < 40 && !isInterviewOver(interview); turn++) {
    const { topic, step } = interview;
    const result = play(interview, VAGUE_ANSWER, done);
    const { answer = '', points } = getTopic(getProblem(interview.problem), topic);
    shown += [
      result.replyText,
      ...(step.kind === 'self-assessment'
        ? [answer, ...points.map((point) => formatPoint(point, interview.level))]
        : []),
      '',
    ].join('\n');
    interview = result.interview;
  }
  return { interview, shown };
}

describe('the agenda', () => {
  it.each(sampleSweep(getProblemCatalog().problems, 6))(
    'of $id reaches its central question and rules nothing out',
    async (subject) => {
      const { interview, shown } = talkThrough(startAt('clarify', subject));
      const questions = listAgendaQuestions(subject);
      const central = questions.find(({ section }) => section === 'dive');
      const required = questions.filter((one) => one === central || one.section !== 'dive');
      expect(shown).toMatch(inOrder(...required.flatMap(({ question, pushback }) => [question, pushback])));
      expect(subject.prompt + shown).not.toMatch(/out of scope|<!--|\bundefined\b/i);
      expect(await formatBrief(interview, subject)).not.toContain('<!--');
      expect(describeExpectations(subject, 5)).toContain('Principal');
      expect(isDesignCompleted(interview)).toBe(true);
    },
  );

  it.each([
    ['amazon-locker', 'offline-kiosk'],
    ['url-shortener', 'codes'],
  ])('of %s asks about %s after an accepted design, although the judge can’t test that', (id, topic) => {
    const { interview } = play(startAt('design', getProblem(id)), submit());
    expect(interview.topic).toBe('design');
    expect(talkThrough(interview).shown).toContain(getTopic(getProblem(id), topic).question);
  });

  it('keeps the central question in a retake, and prefers deep dives that weren’t asked', () => {
    const shortener = getProblem('url-shortener');
    const first = startAt('failure', shortener);
    const [central, further] = chooseDeepDives(shortener, [first]);
    expect(central).toBe('codes');
    expect(first.discussions).not.toHaveProperty(further!);
  });

  it('has the times that the lesson on the method states', () => {
    const minutes = Object.values(SECTIONS).map((section) => section.minutes);
    const lesson = readFileSync(
      new URL('../../../../content/lessons/interview-method.md', import.meta.url),
      'utf8',
    );
    expect(lesson).toContain(`${minutes.slice(0, -1).join(', ')} and ${minutes.at(-1)} minutes`);
  });
});

describe('clarifying questions', () => {
  it('get an admission if the fact sheet has no answer', () => {
    const offTopic = say('Is it raining?', { questions: [{ quote: 'Is it raining?', factIds: [] }] });
    expect(play(startAt('clarify'), offTopic).replyText).toContain(UNKNOWN_FACT_REPLY);
  });

  it.each(['clarify', 'estimate', 'design'])('are answered, and leave the question on %s open', (topic) => {
    const { question: text, factId } = requirement;
    const reading = { questions: [{ quote: text, factIds: [factId] }] };
    const { interview, replyText } = play(startAt(topic), { type: 'ask', text, reading });
    expect([replyText, getPosition(interview)]).toEqual([requirement.answer, topic]);
  });

  it('are followed by the requirements that were not asked for, and by every figure', () => {
    const { replyText } = play(startAt('clarify'), next);
    for (const given of [
      requirement.answer,
      ...Object.values(problem.factSheet.figures).map(({ text }) => text),
    ])
      expect(replyText).toContain(given);
  });

  it('get a fact again only when they ask for it', () => {
    const remark = say('Noting that.', {
      questions: [{ quote: 'Noting that.', factIds: [requirement.factId], isRemark: true }],
    });
    for (const step of [remark, next])
      expect(play(startAt('clarify'), askForFact(), step).replyText).not.toContain(requirement.answer);
    expect(play(startAt('clarify'), askForFact(), askForFact()).replyText).toContain(requirement.answer);
  });
});

describe('an estimate', () => {
  const { calculation } = listEstimates(problem)[0]!;

  it('is not graded once the worked figures have been shown', () => {
    const { interview } = play(startAt('estimate'), done, { type: 'go-to', topic: 'estimate' });
    expect(interview.estimates).toEqual([]);
    expect(() => play(interview, { type: 'figures', entries: ['230'] })).toThrow(InvalidInputError);
  });

  it('stays hidden from a candidate who skips the topic', () => {
    expect(play(startAt('estimate'), next).replyText).not.toContain(calculation);
  });
});

describe('an open question', () => {
  it.each([
    VAGUE_ANSWER,
    'That’s authorization, not authentication: the server has to check that the site in the path belongs to the caller. So C.',
    'It’s the cell boundary problem, you need to query the eight neighbors too.',
  ])('takes “%s” without approving it, pushes back and then compares', (answer) => {
    const { interview, replyText } = play(startAt('api'), answer, done);
    expect([replyText, interview.discussions.api]).toEqual([api.pushback, { answer, hintCount: 0 }]);
    expect(play(interview, answer, done).effects).toContainEqual({ type: 'show-comparison', topic: 'api' });
  });

  it.each([
    ['1 and 2', 2],
    ['all', api.points.length],
    ['None.', 0],
  ])('takes “%s” as %i ticks, and misses only what the level expects', (ticks, count) => {
    const { topic, discussions } = play(
      startAt('api'),
      VAGUE_ANSWER,
      done,
      done,
      'I knew every word of that.',
      ticks,
    ).interview;
    const made = api.points.slice(0, count).map(({ id }) => id);
    const missed = api.points.slice(count).flatMap(({ id, level }) => (level === 3 ? id : []));
    expect([topic, discussions.api]).toMatchObject([
      'design',
      { answer: VAGUE_ANSWER, assessment: { assessor: 'candidate', made, missed } },
    ]);
  });

  it('moves on once if the ticks arrive twice, and takes none before it is asked', () => {
    const ticks: InterviewMove = { type: 'assess', topic: 'api', indexes: [0] };
    expect(play(startAt('api'), VAGUE_ANSWER, done, done, ticks, ticks).interview.topic).toBe('design');
    expect(() => play(startAt('clarify'), ticks)).toThrow(InvalidInputError);
  });

  it('reveals nothing if Done is pressed twice', () => {
    const press = { ...done, position: 'api' };
    expect(getPosition(play(startAt('api'), VAGUE_ANSWER, press, press).interview)).toBe('api.pushback');
  });

  it('keeps a message that was waiting for its reply', () => {
    const pending = { text: VAGUE_ANSWER, questions: [], lastEventKey: 'earlier', at: 0 };
    for (const step of [done, 'And more.'])
      expect(play({ ...startAt('api'), pending }, step).interview.discussions.api?.answer).toContain(
        VAGUE_ANSWER,
      );
  });
});

it('stops the timer during a pause and allows extensions', () => {
  const paused = play(startAt('clarify'), { type: 'pause' }).interview;
  expect(getTimeLeft(paused.clock, 500 * MINUTE_MS)).toEqual({
    sectionMs: 4 * MINUTE_MS,
    totalMs: 44 * MINUTE_MS,
  });
  const resumed = applyInterviewMove(paused, problem, { type: 'resume' }, 500 * MINUTE_MS).interview;
  const { clock } = play(resumed, { type: 'extend' }).interview;
  expect(getTimeLeft(clock, 501 * MINUTE_MS)).toEqual({ sectionMs: 8 * MINUTE_MS, totalMs: 48 * MINUTE_MS });
  expect(tickClock(clock, 'clarify', 502 * MINUTE_MS).call).toBeUndefined();
});

it('answers every press, revises no estimate and never skips the central question, whatever the candidate does', {
  tags: 'slow',
}, () => {
  const step = fc.oneof(
    {
      weight: 4,
      arbitrary: fc.constantFrom(
        VAGUE_ANSWER,
        'Can you rephrase?',
        'Not sure.',
        'Let’s move on.',
        '1',
        '2 or 230',
      ),
    },
    fc.constantFrom('230', '2', '').map((entry): InterviewMove => ({ type: 'figures', entries: [entry] })),
    fc.string({ unit: 'binary' }),
    fc.constantFrom(askForFact(), submit(), submit('What happens?')),
    fc.constantFrom('done', 'next', 'hint', 'pause', 'resume', 'extend', 'forgive').map((type) => ({ type })),
  );
  const interviewers = fc.constantFrom<Interviewer>({ kind: 'quorum' }, { kind: 'pair', cardPosts: {} });
  fc.assert(
    fc.property(interviewers, fc.array(step, { maxLength: 120, size: 'max' }), (interviewer, steps) => {
      let before = startAt('clarify', problem, interviewer);
      for (const one of steps) {
        try {
          const { interview, replyText } = play(before, one);
          const isPress = typeof one !== 'string' && one.type !== 'message';
          if (interviewer.kind === 'quorum' && isPress) expect(replyText.trim()).not.toBe('');
          expect(interview.estimates.slice(0, before.estimates.length)).toEqual(before.estimates);
          if (isInterviewOver(interview))
            expect(interview.discussions).toHaveProperty(interview.deepDives[0]!);
          before = interview;
        } catch (error) {
          if (!(error instanceof InvalidInputError)) throw error;
        }
      }
    }),
    { numRuns: 200 },
  );
});
