import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { getPrinciples, parseQuestionBank } from '../../../../src/content/behavioral-questions.ts';
import {
  type BehavioralRoundState,
  createRound,
  getCurrentStory,
  requireQuestion,
} from '../../../../src/features/interview/rules/behavioral.ts';
import {
  applyRoundMove,
  type BehavioralRoundInput,
} from '../../../../src/features/interview/rules/behavioral-machine.ts';
import {
  findQuestion,
  listOpenFollowUps,
  searchPrinciples,
} from '../../../../src/features/interview/rules/behavioral-questions.ts';
import { recordSelfAssessment } from '../../../../src/features/interview/rules/story-assessment.ts';

const SITUATION = 'Last spring, checkout errors at my company increased by 30%.';
const ACTION = 'I rewrote the retry logic.';

describe('the question bank', () => {
  it('is valid, and rejects a missing principle or a repeated id', () => {
    expect(getPrinciples()).toHaveLength(16);
    const source = readFileSync('questions/behavioral.yaml', 'utf8');
    expect(() => parseQuestionBank(source.replace('name: Frugality', 'name: Ownership'))).toThrow(
      'all the Leadership',
    );
    expect(() => parseQuestionBank(source.replace('deep-hard-bug', 'big-direction'))).toThrow('duplicate');
  });

  it.each([
    ['are right a lot', 'Are Right, A Lot'],
    ['backbone', 'Have Backbone; Disagree and Commit'],
    ["earth's best", 'Strive to be Earth’s Best Employer'],
    ['ownrship', 'Ownership'],
  ])('finds %s', (query, name) => {
    expect(searchPrinciples(query)).toMatchObject([{ name }]);
  });
});

describe('follow-ups', () => {
  const question = findQuestion('action-incident')!;

  it('expects reach beyond the team from level 4', () => {
    expect(listOpenFollowUps([], question, 3)).not.toContain('scope');
    expect(listOpenFollowUps([], question, 4)).toContain('scope');
  });

  it('varies the probe with the question', () => {
    expect(listOpenFollowUps([], question, 3)).toContain('probe-0');
    expect(listOpenFollowUps([], findQuestion('action-too-slow')!, 3)).toContain('probe-1');
  });

  it('takes over from a model without repeating a follow-up', () => {
    expect(listOpenFollowUps(['model-0', 'result'], question, 3)).toEqual(['probe-0', 'reflection']);
  });
});

describe('a round', () => {
  const start = (pastRounds: BehavioralRoundState[] = []) =>
    createRound({ level: 3, pastRounds, random: () => 0.5 }, 'start', 0);
  let eventCount = 0;
  const apply = (state: BehavioralRoundState, move: BehavioralRoundInput, eventKey = `e${++eventCount}`) =>
    applyRoundMove(state, move, { eventKey, now: 0, hasPartner: false, hasModel: false });
  const answer = (state: BehavioralRoundState, text: string) =>
    apply(apply(state, { type: 'answer', text, storyIndex: state.stories.length - 1 }).state, {
      type: 'done',
    }).state;

  it('retells the six most common principles with new questions, and then covers all the others', () => {
    const rounds: BehavioralRoundState[] = [];
    while (rounds.length < 15) {
      let state = start(rounds);
      while (!state.isEnded) state = apply(answer(state, ACTION), { type: 'next' }).state;
      rounds.push(state);
    }
    const stories = rounds.flatMap((round) => round.stories);
    const principles = stories.map((story) => requireQuestion(story).principle);
    expect(principles.slice(6, 12)).toEqual(principles.slice(0, 6));
    expect(new Set(principles).size).toBe(16);
    expect(new Set(stories.slice(0, 18).map(({ questionId }) => questionId)).size).toBe(18);
  });

  it('never repeats a follow-up, however unhelpful the answers are', () => {
    let state = start();
    for (let i = 0; i < 10; i++) state = answer(state, 'No idea.');
    expect(getCurrentStory(state)).toMatchObject({
      phase: 'finished',
      askedFollowUps: ['situation', 'action', 'probe-0', 'result', 'reflection'],
    });
  });

  it('counts a story as ready only when the candidate finds no gaps, and then asks about other principles', () => {
    const told = answer(start(), ACTION);
    const { principle } = requireQuestion(getCurrentStory(told));
    const partly = recordSelfAssessment(told, 0, ['situation', 'forged']);
    const ready = recordSelfAssessment(partly, 0, ['situation', ...getCurrentStory(partly).gaps!]);
    expect([told, partly, ready].map((state) => getCurrentStory(state).gaps?.length)).toEqual([
      undefined,
      7,
      0,
    ]);
    expect(() => recordSelfAssessment(told, 1, [])).toThrow('not part of this round');

    const drafts = getPrinciples()
      .slice(1)
      .map((other) =>
        answer(
          createRound({ level: 3, principle: other, pastRounds: [], random: () => 0.5 }, 'start', 0),
          ACTION,
        ),
      );
    expect(requireQuestion(getCurrentStory(start([ready, ...drafts, ...drafts]))).principle).not.toBe(
      principle,
    );
  });

  it('drops a model’s question that arrives after the candidate has moved on', () => {
    const context = { eventKey: 'story', now: 0, hasPartner: false, hasModel: true };
    const waiting = applyRoundMove(start(), { type: 'answer', text: ACTION, storyIndex: 0 }, context).state;
    const { state } = apply(waiting, { type: 'next' });
    expect(apply(state, { type: 'model-turn', messageKey: 'story', text: 'Why?' })).toEqual({
      state,
      replyText: '',
    });
  });

  it('has a model respond only to the last message of a burst', () => {
    const send = (state: BehavioralRoundState, move: BehavioralRoundInput, eventKey: string) =>
      applyRoundMove(state, move, { eventKey, now: 0, hasPartner: false, hasModel: true }).state;
    const first = send(start(), { type: 'partial-answer', text: SITUATION }, 'a');
    const second = send(first, { type: 'partial-answer', text: `${ACTION} `.repeat(20) }, 'b');
    expect(send(second, { type: 'pause', messageKey: 'a' }, 'c')).toBe(second);
    expect(send(second, { type: 'pause', messageKey: 'b' }, 'd').pendingKey).toBe('d');
  });

  it('doesn’t count a model’s time against the stories of an Amazon round', () => {
    const round = createRound({ level: 3, problem: 'chat', pastRounds: [], random: () => 0.5 }, 'start', 0);
    const context = { eventKey: 'story', now: 1000, hasPartner: false, hasModel: true };
    const waiting = applyRoundMove(round, { type: 'answer', text: ACTION, storyIndex: 0 }, context).state;
    const turn = { type: 'model-turn', messageKey: 'story', text: 'Why?' } as const;
    const { state } = applyRoundMove(waiting, turn, { ...context, eventKey: 'turn', now: 9000 });
    expect(state.amazon?.storiesEndAt).toBe(25 * 60_000 + 8000);
  });

  it('repeats an open follow-up when the candidate says that the story is done', () => {
    const state = answer(start(), SITUATION);
    expect(apply(state, { type: 'done' }).replyText).toContain('back to the start');
  });

  it('ignores a double click, and files a late form under its own story', () => {
    const { state } = apply(start(), { type: 'skip', step: 0 });
    expect(() => apply(state, { type: 'skip', step: 0 })).toThrow('earlier question');
    const { stories } = apply(state, { type: 'answer', text: ACTION, storyIndex: 0 }).state;
    expect(stories.map(({ messages }) => messages.length)).toEqual([1, 0]);
  });

  it('says so when it runs out of questions or a story is too long', () => {
    let state = start();
    for (let i = 0; i < 3; i++) state = apply(state, { type: 'another' }).state;
    expect(apply(state, { type: 'another' }).replyText).toContain('no other questions');
    expect(() => answer(state, 'x'.repeat(20_001))).toThrow('up to 20,000 characters');
  });
});
