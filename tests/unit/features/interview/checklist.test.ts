import { InvalidInputError, MINUTE_MS } from '@quorum/util';
import { sumBy } from 'es-toolkit';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getProblemCatalog, INTERVIEW_LEVELS } from '../../../../src/content/problems/index.ts';
import { listQuestionResults } from '../../../../src/features/interview/flows/deep-dive-results.ts';
import {
  chooseDeepDives,
  getTopic,
  type InterviewMinutes,
  listAllTopicIds,
  listTopicIds,
  SECTIONS,
} from '../../../../src/features/interview/rules/agenda.ts';
import { listChecklist } from '../../../../src/features/interview/rules/checklist.ts';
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
import { isBriefRevealed } from '../../../../src/features/interview/rules/design-transitions.ts';
import { formatReplyText } from '../../../../src/features/interview/rules/effects.ts';
import { getProblem, getRequirement, VAGUE_ANSWER } from '../../../support/app/interviews.ts';

const problem = getProblem('url-shortener');
const central = getTopic(problem, 'codes');
const next: InterviewMove = { type: 'next' };
const done: InterviewMove = { type: 'done' };
const answer: InterviewMove = {
  type: 'message',
  text: VAGUE_ANSWER,
  eventKey: '',
  reading: { questions: [] },
};
const goTo = (topic: string): InterviewMove => ({ type: 'go-to', topic });

function startInterview(interviewer: Interviewer = { kind: 'quorum' }, length?: InterviewMinutes) {
  let now = 0;
  return {
    state: createInterviewState(
      { problem: problem.id, level: 4, interviewer, deepDives: chooseDeepDives(problem, []) },
      now,
      length,
    ),
    /** Returns everything that Quorum says in reply. */
    play(...moves: InterviewMove[]): string {
      return formatReplyText(
        moves.flatMap((move) => {
          const { interview, effects } = applyInterviewMove(this.state, problem, move, now);
          this.state = interview;
          return effects;
        }),
      );
    },
    wait(minutes: number) {
      for (let i = 0; i < minutes; i++) {
        now += MINUTE_MS;
        this.state = { ...this.state, clock: tickClock(this.state.clock, 'clarify', now).clock };
      }
    },
    /** Presses Next topic to the end, and returns the topics that it left. */
    finish(): string[] {
      const topics: string[] = [];
      while (!isInterviewOver(this.state) && topics.length < 20) {
        topics.push(this.state.topic);
        this.play(next);
      }
      return topics;
    },
    getMinutesLeft(): number {
      return Math.min(...Object.values(getTimeLeft(this.state.clock, now))) / MINUTE_MS;
    },
  };
}

describe('going to a topic', () => {
  it('gives the givens once to someone who starts with the design, and keeps the brief open', () => {
    const interview = startInterview();
    const given = getRequirement(problem.id).answer;
    expect(interview.play(goTo('design'))).toContain(given);
    expect(interview.play(goTo('estimate'))).not.toContain(given);
    expect(isBriefRevealed(interview.state, problem)).toBe(true);
  });

  it('resumes its step, its answer and its time', () => {
    const interview = startInterview();
    interview.play(goTo('design'), answer, done);
    interview.wait(10);
    expect(interview.play(goTo('api'), next)).not.toContain(getTopic(problem, 'design').pushback);
    expect(getPosition(interview.state)).toBe('design.pushback');
    expect(interview.state.discussions.design?.answer).toBe(VAGUE_ANSWER);
    expect(interview.getMinutesLeft()).toBe(3);
  });

  it('asks for no figures after the worked ones, and takes no answer after the strong one', () => {
    const interview = startInterview();
    interview.play(next, done, done, done);
    expect(interview.play(goTo('estimate'), { type: 'pause' }, { type: 'resume' })).not.toContain(
      getTopic(problem, 'estimate').question,
    );
    interview.play(goTo('api'), answer);
    expect(interview.state.discussions.api?.answer).toBe('');
  });

  it.each(['clarify', 'constructor', ''])('refuses “%s” at the start', (topic) => {
    expect(() => startInterview().play(goTo(topic))).toThrow(InvalidInputError);
  });

  it('always leads to the required questions and to an end, and neither completes nor misses anything', () => {
    const topics = fc.constantFrom(...listAllTopicIds(startInterview().state));
    fc.assert(
      fc.property(fc.array(topics), fc.nat(60), (jumps, minutes) => {
        const interview = startInterview();
        for (const topic of jumps) if (topic !== interview.state.topic) interview.play(goTo(topic));
        interview.wait(minutes);
        const rest = interview.finish();
        expect(rest).toEqual([...new Set(rest)]);
        expect([...jumps, ...rest]).toContain(central.id);
        if (minutes <= 35) expect([...jumps, ...rest]).toContain('design-review');
        expect(isDesignCompleted(interview.state)).toBe(false);
        expect(listQuestionResults(interview.state, problem)).toEqual([]);
      }),
    );
  });
});

describe('the deep dives', () => {
  it('are named after the hardest part, and the chosen one replaces another', () => {
    const interview = startInterview();
    const listTitles = () => listChecklist(interview.state, problem).map(({ title }) => title);
    interview.play(goTo('design'), next);
    expect(listTitles()).not.toContain(central.question);
    interview.play(answer);
    expect(listTitles()).not.toContain(central.question);
    expect(interview.play(done)).toContain('go first');
    expect(listTitles()).toContain(central.question);
    interview.play(goTo('alias-race'));
    expect(interview.finish()).toEqual(['alias-race', 'codes', 'design-review', 'failure', 'operations']);
    expect(listTitles()).toContain('A changed requirement');
  });

  it('leave out the design review after a verdict, and end with the changed requirement', () => {
    const interview = startInterview();
    interview.play(
      goTo('design'),
      { type: 'enter-design', text: '', cacheId: '', outcome: { kind: 'judged', submissionId: 1 } },
      next,
      next,
    );
    expect(interview.finish()).toEqual(['codes', 'click-counts', 'follow-up', 'failure', 'operations']);
  });

  it('lose only the third when time has run out', () => {
    const interview = startInterview();
    interview.play(goTo('design'), next, next);
    interview.wait(60);
    expect(interview.finish()).toEqual(['codes', 'click-counts', 'failure', 'operations']);
  });

  it.each([
    { minutesEach: 4, hasReview: true },
    { minutesEach: 5, hasReview: false },
  ])('leave the last section its time if each takes $minutesEach minutes', ({ minutesEach, hasReview }) => {
    const interview = startInterview();
    interview.play(goTo('design'), next);
    // The deep dives are due to start at minute 25.
    for (const minutes of [25 + 2, minutesEach, minutesEach, ...(hasReview ? [3] : [])]) {
      interview.wait(minutes);
      interview.play(next);
    }
    expect('design-review' in interview.state.discussions).toBe(hasReview);
    expect(interview.state.topic).toBe('failure');
    expect(interview.getMinutesLeft()).toBeGreaterThanOrEqual(SECTIONS.failure.minutes);
  });

  it('include two of every problem’s own in a first interview, and its hard part', () => {
    for (const one of getProblemCatalog().problems)
      for (const level of INTERVIEW_LEVELS)
        for (const length of [45, 30] as const) {
          const { deepDives: own, hardPart } = one.rubric.agenda;
          const deepDives = chooseDeepDives(one, []);
          const setup = { problem: one.id, level, deepDives, interviewer: { kind: 'quorum' } } as const;
          const planned = listTopicIds(createInterviewState(setup, 0, length)).filter((id) => id in own);
          expect(planned, one.id).toEqual([Object.keys(own)[0], hardPart ?? expect.any(String)]);
          expect(deepDives, one.id).toContain('follow-up');
        }
  });

  it.each([45, 30] as const)(
    'are all asked in repeated %i-minute interviews with no time to spare',
    (length) => {
      const ids = Object.keys(problem.rubric.agenda.deepDives);
      const earlier: InterviewState[] = [];
      const asked = ids.flatMap(() => {
        const interview = startInterview(undefined, length);
        interview.state = { ...interview.state, deepDives: chooseDeepDives(problem, earlier) };
        interview.wait(length);
        const topics = interview.finish();
        earlier.push(interview.state);
        return topics;
      });
      expect(asked).toEqual(expect.arrayContaining(ids));
    },
  );

  it('are two in 30 minutes', () => {
    expect(sumBy(Object.values(SECTIONS), ({ shortMinutes }) => shortMinutes)).toBe(30);
    expect(startInterview(undefined, 30).finish().join(' ')).toBe(
      'clarify design hardest codes click-counts failure operations',
    );
  });
});

it.each(['estimate', 'api'])(
  'lets a 30-minute interview choose %s, and gives the figures anyway',
  (topic) => {
    const interview = startInterview(undefined, 30);
    expect(listChecklist(interview.state, problem).map(({ id }) => id)).toContain(topic);
    expect(interview.play(next)).toContain('figures to work with');
    interview.play(goTo(topic));
    expect(interview.getMinutesLeft()).toBe(3);
    expect(interview.finish().slice(0, 2)).toEqual([topic, 'design']);
  },
);

describe('the clock', () => {
  it.each([11, 60])('leaves five minutes when they are added at minute %i', (minute) => {
    const interview = startInterview();
    interview.wait(minute);
    interview.play({ type: 'extend' });
    expect(interview.getMinutesLeft()).toBe(5);
  });

  it.each<InterviewMove>([
    answer,
    { type: 'interviewer-message' },
    { type: 'tick', topic: 'clarify', index: 0, isHeard: true },
    { type: 'next', position: 'api' },
  ])('waits through a silent call, and for half an hour after a late $type', (move) => {
    const interview = startInterview({ kind: 'pair', cardPosts: {} });
    interview.wait(75);
    interview.play(move);
    interview.wait(30);
    expect(interview.state.clock.status).toBe('running');
    interview.wait(1);
    expect(interview.state.clock).toMatchObject({ endReason: 'left' });
  });
});
