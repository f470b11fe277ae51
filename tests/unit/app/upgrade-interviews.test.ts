import { MINUTE_MS } from '@quorum/util';
import { expect, it } from 'vitest';
import { convertInterviewState } from '../../../src/app/store/upgrade-2.0/interviews.ts';
import { getProblemCatalog } from '../../../src/content/problems/index.ts';

const VERSION_1_STATE = {
  problem: 'payments',
  clock: { status: 'running', elapsedMs: 5, since: 9 },
  stage: 'design',
  stageStartMs: 1,
  stageDurationMs: 2,
  extensionMs: 0,
  lastSeenAt: 9,
  messageCount: 6,
  design: 'db: postgres',
  designId: 'cached',
};
const convert = (fields: object, hasScorecard = false) =>
  convertInterviewState({ ...VERSION_1_STATE, ...fields }, hasScorecard);

it('continues a panel with its clock and design, and changes nothing the second time', () => {
  const state = convert({ format: 'panel', submissions: [{ id: 7 }] });
  expect(state).toMatchObject({
    interviewer: { kind: 'panel', cardPosts: {} },
    clock: { ...VERSION_1_STATE.clock, sectionStartMs: 1, sectionEndMs: 3 },
    topic: 'design',
    design: {
      latest: { text: 'db: postgres', cacheId: 'cached' },
      submissions: [{ id: 7, topic: 'design' }],
    },
    archive: VERSION_1_STATE,
  });
  expect(convertInterviewState(state, false)).toEqual(state);
});

it.each([
  { stage: 'dive', fields: { submissions: [] }, latest: { text: 'db: postgres', cacheId: 'cached' } },
  {
    stage: 'failure',
    fields: { designSource: 'api -> db' },
    latest: { text: 'api -> db', cacheId: undefined },
  },
])('continues the $stage stage at the central question, with its design', ({ stage, fields, latest }) => {
  const central = Object.keys(getProblemCatalog().find('payments')!.rubric.agenda.deepDives)[0]!;
  expect(convert({ stage, ...fields })).toMatchObject({
    interviewer: { kind: 'quorum' },
    topic: central,
    step: { kind: 'question' },
    discussions: { [central]: { answer: '' } },
    design: { latest },
  });
});

it.each([
  { fields: { messageCount: 5 }, countsAsCompleted: true },
  { fields: { messageCount: 4 }, countsAsCompleted: false },
  { fields: { messageCount: 0, format: 'pair' }, countsAsCompleted: true },
])(
  'counts a scored interview that ended early as version 1 did: $fields',
  ({ fields, countsAsCompleted }) => {
    const clock = { status: 'over', elapsedMs: 15 * MINUTE_MS, since: 9, endReason: 'ended' };
    expect(convert({ clock, ...fields }, true)).toMatchObject({ countsAsCompleted });
  },
);
