import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { listOpenFollowUps } from '../../../../src/features/interview/behavioral/follow-ups.ts';
import {
  findQuestion,
  getPrinciples,
  parseQuestionBank,
  searchPrinciples,
} from '../../../../src/features/interview/behavioral/question-bank.ts';
import {
  type BehavioralRoundState,
  createRound,
  getCurrentStory,
  requireQuestion,
} from '../../../../src/features/interview/behavioral/round.ts';
import { findStoryEvidence } from '../../../../src/features/interview/behavioral/star.ts';
import {
  applyRoundMove,
  type BehavioralRoundInput,
} from '../../../../src/features/interview/behavioral/state-machine.ts';
import { parseTypedControl } from '../../../../src/features/interview/behavioral/turn.ts';

const SITUATION = 'Last spring, checkout errors at my company increased by 30%.';
const TASK = 'I was responsible for the payment service.';
const ACTION = 'I rewrote the retry logic.';
const DATA = 'The logs showed that most failures were timeouts.';
const RESULT = 'As a result, errors fell from 4% to 0.2%.';
const REFLECTION = 'In hindsight, I should have added an alarm first.';
const STORY = [SITUATION, TASK, DATA, ACTION, RESULT, REFLECTION];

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
  const replace = (sentence: string, other: string) => STORY.map((one) => (one === sentence ? other : one));

  it('quotes the sentence that holds each part', () => {
    expect(findStoryEvidence([STORY.join(' ')])).toEqual({
      situation: SITUATION,
      task: TASK,
      data: DATA,
      action: ACTION,
      result: RESULT,
      metric: RESULT,
      reflection: REFLECTION,
    });
  });

  it.each([
    ['nothing', STORY, []],
    ['the candidate’s own actions', replace(ACTION, 'We rewrote the retry logic.'), ['action']],
    ['the data', replace(DATA, ''), ['data']],
    ['the result', replace(RESULT, ''), ['result']],
    ['a number', replace(RESULT, 'In the end, checkout was much more reliable.'), ['metric']],
    ['a reflection', replace(REFLECTION, ''), ['reflection']],
    [
      'a real occasion',
      ['I would talk to the team first.'],
      ['situation', 'action', 'data', 'result', 'reflection'],
    ],
  ])('asks a story that lacks %s for only that', (_, messages, expected) => {
    expect(listOpenFollowUps(messages, ['probe-0'], question, 3)).toEqual(expected);
  });

  it('remembers the result when the candidate’s own actions come in a later answer', () => {
    const messages = [...replace(ACTION, 'We rewrote the retry logic.'), 'I designed the change.'];
    expect(listOpenFollowUps(messages, ['probe-0', 'action'], question, 3)).toEqual([]);
  });

  it('reads labeled notes', () => {
    const notes = [
      'S: Slow builds',
      '**Action:**\n1. Profiled the build',
      'Result - 45 min → 7 min',
      'Learned: Measure first',
    ];
    expect(listOpenFollowUps(notes, ['probe-0'], question, 3)).toEqual([]);
  });

  it('skips a probe that the story already answers', () => {
    expect(listOpenFollowUps(STORY, [], question, 3)).toEqual(['probe-0']);
    expect(listOpenFollowUps([...STORY, 'It was behind a feature flag.'], [], question, 3)).toEqual([
      'probe-1',
    ]);
  });

  it('expects reach beyond the team from level 4', () => {
    expect(listOpenFollowUps(STORY, ['probe-0'], question, 4)).toEqual(['scope']);
    expect(listOpenFollowUps([...STORY, 'Three other teams use it.'], ['probe-0'], question, 4)).toEqual([]);
  });
});

describe('a round', () => {
  const start = (pastRounds: BehavioralRoundState[] = []) =>
    createRound({ level: 3, pastRounds, random: () => 0.5 }, 'start', 0);
  let eventCount = 0;
  const apply = (state: BehavioralRoundState, move: BehavioralRoundInput, eventKey = `e${++eventCount}`) =>
    applyRoundMove(state, move, { eventKey, now: 0, hasPartner: false });
  const answer = (state: BehavioralRoundState, text: string) =>
    apply(state, { type: 'answer', text, storyIndex: state.stories.length - 1 }).state;

  it('covers every principle before it repeats one', () => {
    const rounds: BehavioralRoundState[] = [];
    while (rounds.length < 6) {
      let state = start(rounds);
      while (!state.isEnded) state = apply(answer(state, ACTION), { type: 'next' }).state;
      rounds.push(state);
    }
    const stories = rounds.flatMap((round) => round.stories);
    expect(new Set(stories.slice(0, 16).map((story) => requireQuestion(story).principle)).size).toBe(16);
    expect(new Set(stories.map(({ questionId }) => questionId)).size).toBe(18);
  });

  it('never repeats a follow-up, however unhelpful the answers are', () => {
    let state = start();
    for (let i = 0; i < 10; i++) state = answer(state, 'No idea.');
    expect(getCurrentStory(state)).toMatchObject({
      phase: 'finished',
      askedFollowUps: ['situation', 'action', 'data', 'result', 'probe-0', 'reflection'],
    });
  });

  it('responds only to the last message of a burst', () => {
    const first = apply(start(), { type: 'partial-answer', text: SITUATION }, 'a').state;
    const second = apply(first, { type: 'partial-answer', text: STORY.slice(1).join(' ') }, 'b').state;
    expect(apply(second, { type: 'pause', messageKey: 'a' }).replyText).toBe('');
    expect(getCurrentStory(apply(second, { type: 'pause', messageKey: 'b' }).state).phase).toBe('probing');
  });

  it('repeats an open follow-up when the candidate says that the story is done', () => {
    const state = answer(start(), SITUATION);
    expect(apply(state, { type: 'done' }).replyText).toContain('personally');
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

it.each([
  ['Sorry, can you rephrase that?', 'rephrase'],
  ['That’s it.', 'done'],
  ['I can’t think of one', 'another'],
  ['Skip this one, please', 'skip'],
  ['Next I called the vendor.', undefined],
  ['We were done by Friday.', undefined],
])('reads “%s” as %s', (message, control) => {
  expect(parseTypedControl(message)).toBe(control);
});
