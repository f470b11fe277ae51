import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { defineActions, integerArg, noArgs, splitActionId } from '../../../src/bot/action-id.ts';
import { getProblemCatalog } from '../../../src/content/problems/index.ts';
import { settingsActions } from '../../../src/features/account/actions.ts';
import { learnActions } from '../../../src/features/course/actions.ts';
import { dailyActions } from '../../../src/features/daily/actions.ts';
import { examActions } from '../../../src/features/exam/actions.ts';
import { exerciseActions } from '../../../src/features/exercises/actions.ts';
import { mockInterviewActions } from '../../../src/features/interview/actions.ts';
import { createInterviewState } from '../../../src/features/interview/rules/design.ts';
import { buildInterviewStatusBlocks } from '../../../src/features/interview/views/design.ts';
import { quizActions } from '../../../src/features/practice/actions.ts';
import { simulateActions } from '../../../src/features/run-view/actions.ts';
import { toShownControls } from '../../integration/bot/flows.ts';

const pollActions = defineActions('poll', {
  list: noArgs,
  vote: z.object({
    pollId: integerArg,
    comment: z.string().optional(),
    choice: z.enum(['yes', 'no']).optional(),
  }),
  merge: z.object({ targetId: integerArg, sourceIds: z.array(z.string()) }),
});

describe('an action id', () => {
  it('lists the arguments in the order of the schema', () => {
    expect(pollActions.list.id()).toBe('poll:list');
    expect(pollActions.vote.id({ choice: 'no', comment: 'late', pollId: 7 })).toBe('poll:vote:7:late:no');
  });

  it('keeps the position of a missing argument, except at the end', () => {
    expect(pollActions.vote.id({ pollId: 7 })).toBe('poll:vote:7');
    expect(pollActions.vote.id({ pollId: 7, choice: 'yes' })).toBe('poll:vote:7::yes');
    expect(pollActions.vote.parse(['7', '', 'yes'])).toEqual({ pollId: 7, choice: 'yes' });
  });

  it('gives the remaining segments to a final array, and otherwise ignores them', () => {
    expect(pollActions.merge.id({ targetId: 1, sourceIds: ['a', 'b'] })).toBe('poll:merge:1:a:b');
    expect(pollActions.merge.parse(['1', 'a', 'b'])).toEqual({ targetId: 1, sourceIds: ['a', 'b'] });
    expect(pollActions.list.parse(['surplus'])).toEqual({});
  });

  it.each(['', 'x', '-1', '1.5', '1e99', '7::maybe'])('is rejected with the arguments "%s"', (segments) => {
    expect(pollActions.vote.parse(segments.split(':'))).toBeUndefined();
  });

  it('has at most 100 characters', () => {
    const withLength = (length: number) => ({
      pollId: 7,
      comment: 'x'.repeat(length - 'poll:vote:7:'.length),
    });
    expect(pollActions.vote.id(withLength(100))).toHaveLength(100);
    expect(pollActions.vote.canFit(withLength(100))).toBe(true);
    expect(pollActions.vote.canFit(withLength(101))).toBe(false);
    expect(() => pollActions.vote.id(withLength(101))).toThrow('at most 100 characters');
  });
});

it('fits the longest interview buttons of every problem', { tags: 'slow' }, () => {
  const place = { platform: 'page', workspaceId: 'page', channel: 'general' } as const;
  for (const problem of getProblemCatalog().problems) {
    const deepDives = Object.keys(problem.rubric.agenda.deepDives);
    const initial = createInterviewState(
      { problem: problem.id, level: 5, interviewer: { kind: 'quorum' }, deepDives },
      0,
    );
    for (const topic of deepDives)
      for (const kind of ['pushback', 'self-assessment'] as const) {
        const state = { ...initial, topic, step: { kind } };
        const record = { id: Number.MAX_SAFE_INTEGER, learner: 1, channelRef: place, at: 0, state };
        for (const { action } of buildInterviewStatusBlocks(record, problem, 0).flatMap(toShownControls))
          expect(action.length).toBeLessThanOrEqual(100);
      }
  }
});

// These ids are in messages that were already posted. A failure here means that those buttons would break.
it.each([
  [
    'settings:edit:Europe/Lisbon:0830::2027-03-14:67',
    settingsActions.edit,
    {
      timezone: 'Europe/Lisbon',
      reminderTime: '0830',
      dailyTime: '',
      interviewDate: '2027-03-14',
      easyDays: '67',
    },
  ],
  ['learn:read:raft:elections', learnActions.read, { lessonId: 'raft', pageId: 'elections' }],
  ['daily:answer:17:Zm9vYg', dailyActions.answer, { postId: 17, optionKey: 'Zm9vYg' }],
  [
    'daily:setup:0900:UTC:12345:2-4::',
    dailyActions.setup.opener,
    { time: '0900', timezone: 'UTC', weekdays: '12345', levelRange: '2-4', topicId: '', scheduleId: '' },
  ],
  ['daily:setup:3', dailyActions.setup, { scheduleId: 3 }],
  [
    'daily:more:3::rising:25:2027-01-07:+',
    dailyActions.more.opener,
    {
      scheduleId: 3,
      difficulty: 'rising',
      generatedPercent: 25,
      pausedUntil: '2027-01-07',
      holidayRanges: '+',
    },
  ],
  ['assess:tap:4:12:Zm9vYg', examActions.tap, { attemptId: 4, questionNumber: 12, optionKey: 'Zm9vYg' }],
  [
    'exercise:move:same-token:m-7.1:1500:0',
    exerciseActions.move,
    { taskId: 'same-token', encodedMoves: 'm-7.1', atUs: 1500, listIndex: 0 },
  ],
  [
    'mock:draw:5:-:9f3k2x7q',
    mockInterviewActions.draw,
    { interviewId: 5, unused: '-', designId: '9f3k2x7q' },
  ],
  [
    'quiz:order:8:2:Zm9vYg:CA',
    quizActions.order,
    { sessionId: 8, position: 2, listKey: 'Zm9vYg', letters: 'CA' },
  ],
  ['quiz:grade:8:2:3', quizActions.grade, { sessionId: 8, position: 2, grade: 3 }],
  ['simulate:step:9f3k2x7q:41:Step ▶', simulateActions.step, { runId: '9f3k2x7q', step: 41, tag: 'Step ▶' }],
])('%s keeps its meaning', (id, definition, args) => {
  expect(definition.parse(splitActionId(id).segments)).toEqual(args);
  expect(definition.id(args as never)).toBe(id);
});
