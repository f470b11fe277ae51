/** Attacks the score with lazy inputs, and checks that it says what it leaves out. */

import { afterEach, beforeEach, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { isInterviewOver } from '../../../../src/features/interview/interview.ts';
import { scoreStage } from '../../../../src/features/interview/score.ts';
import { listExpectedPoints } from '../../../../src/features/interview/stages.ts';
import {
  findOptionLetter,
  finishPredictions,
  getListedDesign,
  getProblem,
  loadOwnInterview,
  skipToStage,
  startMockInterview,
  writeInThread,
} from '../../../support/interviews.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [mock, design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

const HOTEL_SCOPE = /Judged parts.*reserve.*pay.*status.*\n.*Out of scope:.* search;/;
const loadState = async () => (await loadOwnInterview(ana)).state;

async function handIn(text: string): Promise<string> {
  const { id } = await loadOwnInterview(ana);
  return ana.sendEvent({ kind: 'submit', action: `mock:drawn:${id}`, fields: { text, next: ['submit'] } });
}

async function predictCorrectly(): Promise<string> {
  while ((await loadState()).openQuestion?.kind === 'probe')
    await ana.press(findOptionLetter(await loadState(), true));
  return ana.replyText;
}

async function openScorecard(): Promise<string> {
  await ana.runCommand('/mock end');
  return ana.press('My scorecard');
}

async function attempt(problemId: string, text: string): Promise<string> {
  await ana.runCommand('/mock end');
  await startMockInterview(ana, problemId);
  await skipToStage(ana, 'design');
  await handIn(text);
  return finishPredictions(ana);
}

/** Renames the tables, drops the comments and changes the layout. */
const disguise = (text: string) =>
  [...text.matchAll(/^table (\w+)/gm)]
    .reduce(
      (renamed, [, name]) =>
        renamed.replace(new RegExp(`\\b(table|into|from|update|in|of) ${name}\\b`, 'g'), `$1 my_${name}`),
      text,
    )
    .replace(/^#.*/gm, '\n')
    .replace(/^ +/gm, '$&$&');

it('names the judged parts at the start, beside the score and in exports, even for an old interview', async () => {
  await startMockInterview(ana, 'hotel-booking');
  expect(ana.replyText).toMatch(HOTEL_SCOPE);
  expect(await openScorecard()).toMatch(HOTEL_SCOPE);
  const { id, learner } = await loadOwnInterview(ana);
  expect(JSON.stringify(await site.store.learners.exportData(learner))).toContain('"notJudged":["search"');
  await ana.press('Transcript');
  const [file] = ana.reply!.blocks;
  expect(file?.kind === 'file' && new TextDecoder().decode(file.bytes)).toMatch(HOTEL_SCOPE);
  expect(await ana.runCommand('/mock history')).toContain('(judged parts only)');
  await site.store.interviews.applyUpdate(id, 'old', ({ state: { scope: _none, ...state } }) => ({
    state,
    lines: [],
  }));
  expect(await ana.sendEvent({ kind: 'press', action: `mock:share:${id}` })).toMatch(HOTEL_SCOPE);
});

it('lists what was said apart from what was missed', async () => {
  const problem = getProblem('hotel-booking');
  const { text, term } = listExpectedPoints(problem, 'design', problem.level)[0]!;
  await startMockInterview(ana, problem.id);
  await skipToStage(ana, 'design');
  await writeInThread(ana, text);
  const card = await openScorecard();
  expect(card.match(/Mentioned, not verified.*/g)?.join()).toContain(term);
  expect(card.match(/Missed.*/g)?.join()).not.toContain(term);
});

it.each(['Do whatever is correct.', 'Purple tomatoes hum quietly under the sofa all day long.'])(
  'gives nothing for the starter and “%s” throughout',
  { tags: 'slow' },
  async (message) => {
    await startMockInterview(ana, 'hotel-booking');
    for (let turn = 0; turn < 20 && !isInterviewOver(await loadState()); turn++) {
      const { id, state } = await loadOwnInterview(ana);
      if (state.stage === 'design') await handIn(String(ana.form('Enter design').fields[0]?.value));
      for (let i = 0; i < 4 && (await loadState()).stage === state.stage; i++)
        await writeInThread(ana, message);
      if ((await loadState()).stage === state.stage)
        await ana.sendEvent({ kind: 'press', action: `mock:next:${id}:${state.stage}` });
    }
    expect((await loadOwnInterview(ana)).scorecard?.score).toBe(0);
  },
);

it('scores no what-if about a rejected design, and asks new ones after a repair', {
  tags: 'slow',
}, async () => {
  const getShare = async () => scoreStage(await loadState(), getProblem('payments'), 'failure').scoreFraction;
  const accepted = await getListedDesign('payments', 'accepted');
  expect(await attempt('payments', `api: service, 1 instance\n${accepted}`)).toContain(
    'What-ifs don’t score',
  );
  await skipToStage(ana, 'failure');
  for (let i = 0; i < 2; i++)
    expect(await ana.press(findOptionLetter(await loadState(), true))).toContain('isn’t scored');
  expect(await getShare()).toBe(0);
  await handIn(accepted);
  await predictCorrectly();
  expect(await getShare()).toBe(1);
});

it.each([
  ['payments', 'accepted', 'follow-up'],
  ['key-value-store', 'sized', 'sized'],
])(
  'gives nothing for a disguised copy on the third attempt at %s',
  { tags: 'slow' },
  async (id, firstFolder, secondFolder) => {
    const solution = await getListedDesign(id, secondFolder);
    expect(await attempt(id, await getListedDesign(id, firstFolder))).toContain('earned 100%');
    expect(await attempt(id, solution)).toContain('earned 100%');
    await ana.runCommand('/mock end');
    await startMockInterview(ana, id);
    expect(ana.replyText).toContain('only a new design earns credit');
    await skipToStage(ana, 'design');
    await handIn(disguise(solution));
    expect(await predictCorrectly()).toMatch(/a copy earns nothing.*another way/s);
    await skipToStage(ana, 'failure');
    await predictCorrectly();
    expect(await openScorecard()).toMatch(/: 0 out of 100.*Copied design/s);
  },
);

it('credits a task that is first solved on the third attempt, although it extends an earlier design', {
  tags: 'slow',
}, async () => {
  await attempt('payments', await getListedDesign('payments', 'accepted'));
  await attempt('payments', '# Nothing');
  expect(await attempt('payments', disguise(await getListedDesign('payments', 'follow-up')))).toContain(
    'earned 100%',
  );
});
