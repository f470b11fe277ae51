/** Covers the stored shapes from earlier versions that the fixtures of tests/e2e/app/upgrade.test.ts don't contain. */

import { expect, it } from 'vitest';
import { deserializeReply } from '../../src/bot/reply-serialization.ts';
import { upgradeStoredResponse } from '../../src/content/questions/legacy-responses.ts';
import { isCompletedInterview } from '../../src/features/interview/interview.ts';
import { upgradeInterviewState } from '../../src/features/interview/store/legacy-interviews.ts';
import { upgradeMeetingTag } from '../../src/features/interview/store/legacy-meetings.ts';

it('converts a reply that was stored before it could be sent', () => {
  const users = [{ id: 'u1', name: 'Ana' }];
  const blocks = [
    { kind: 'aside', markdown: 'Note' },
    { kind: 'mention', people: users },
  ];
  const stored = { reply: { blocks, refused: true, marker: 'm' }, progress: false };
  expect(deserializeReply(JSON.stringify(stored)).reply).toEqual({
    blocks: [
      { kind: 'footnote', markdown: 'Note' },
      { kind: 'mention', users },
    ],
    isRejection: true,
    dedupeKey: 'm',
  });
});

it.each([
  [
    { kind: 'text', words: 'A quorum', covered: [] },
    { kind: 'text', text: 'A quorum', covered: [] },
  ],
  [
    { kind: 'number', value: 2, written: '2 s' },
    { kind: 'number', value: 2, rawText: '2 s' },
  ],
  [null, null],
])('converts the response %j and leaves a current one as it is', (stored, current) => {
  expect(upgradeStoredResponse(stored)).toEqual(current);
  expect(upgradeStoredResponse(current)).toEqual(current);
});

it('converts the stages and end reasons of meetings', () => {
  expect(['half', 'missed', 'over'].map(upgradeMeetingTag)).toEqual(['halftime', 'no-show', 'over']);
});

it('converts an interview once, and archives the fields that are no longer read', () => {
  const unread = {
    deferred: [{ stage: 'api', open: { about: 'check', point: 'p' } }],
    modelReview: { judgments: [{ point: 'p', message: 2 }] },
    faultRun: { question: { options: [{ text: 'Yes', why: 'It retries.' }] } },
  };
  const state = upgradeInterviewState({
    problem: 'payments',
    by: 'pair',
    clock: { is: 'over', used: 5, since: 9, why: 'left' },
    stage: 'data',
    from: 1,
    for: 2,
    added: 0,
    seen: 9,
    ...unread,
  } as never);
  expect(state).toMatchObject({
    interviewer: { kind: 'pair' },
    clock: { status: 'over', elapsedMs: 5, since: 9, endReason: 'left', lastSeenAt: 9, sectionEndMs: 3 },
    topic: 'design',
    archive: unread,
  });
  expect(upgradeInterviewState(state)).toEqual(state);
});

it.each([
  [{ messageCount: 5 }, true],
  [{ messageCount: 4 }, false],
  [{ messageCount: 0, format: 'pair' }, true],
])('counts a scored interview that was ended early as its version did: %j', (fields, isCompleted) => {
  const clock = { status: 'over', elapsedMs: 15 * 60_000, since: 9, endReason: 'ended' };
  const state = upgradeInterviewState({ problem: 'payments', stage: 'dive', clock, ...fields } as never);
  expect(isCompletedInterview({ state, scorecard: {} })).toBe(isCompleted);
});
