import { beforeEach, expect, it } from 'vitest';
import { getTopic } from '../../../../src/features/interview/rules/agenda.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { loadOwnInterview, play, startInterview } from '../../../support/group/steps.ts';
import { fill, GUEST_PLATFORMS, press, waitForChange } from '../../../support/platforms/guest-bot.ts';
import type { VisibleMessage } from '../../../support/platforms/test-chat.ts';

const problem = getProblem('uber');
const topic = getTopic(problem, Object.keys(problem.rubric.agenda.deepDives)[0]!);
const strongAnswer = topic.answer!;
const WORDS = 'The offer has a version, and only the current one can be accepted.';
const ROW = { interviewId: 1, rowId: topic.id };

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup({ platform: 'discord' });
  ana = group.join('Ana');
  await startInterview(ana, `${problem.id} level=3`);
  await play(ana, '/mock end', 'My debrief');
});

const openTopic = () => ana.choose('Review an answer', topic.id);
const listAnswers = async () => group.store.answers.listByLearner(await ana.getLearnerId());

it('asks a topic that was never reached before it shows the strong answer, and keeps what was written', async () => {
  const before = await loadOwnInterview(ana);
  expect(await openTopic()).toMatch(inOrder('wasn’t asked', 'level 3', topic.question));
  expect(ana.replyText).not.toContain(strongAnswer);
  expect(ana.buttons.map(({ label }) => label)).toEqual([
    'Answer',
    'Hint',
    'Show the strong answer',
    'Report',
  ]);
  expect(await ana.fill('Answer', { words: WORDS })).toMatch(inOrder(WORDS, strongAnswer, 'Which points'));

  expect(await openTopic()).toMatch(inOrder(WORDS, strongAnswer, 'Which points'));
  expect(await ana.press('None of these')).toContain('Not recalled yet');
  expect(await ana.press('My debrief')).not.toMatch(/missed/i);
  expect(await openTopic()).toMatch(inOrder('You answered afterward', WORDS, strongAnswer));
  expect(await loadOwnInterview(ana)).toEqual(before);
  expect(await listAnswers()).toMatchObject([{ mode: 'drill', points: 0 }]);
  await ana.run('/privacy export');
  expect(ana.readFile('.json')).toContain(WORDS);
});

it('records nothing for a skip, and still asks the next time', async () => {
  await openTopic();
  expect(await ana.press('Show the strong answer')).toContain(strongAnswer);
  expect(await openTopic()).not.toContain(strongAnswer);
  expect(await listAnswers()).toEqual([]);
  await group.advance({ days: 1 });
  expect(await ana.run('/progress')).not.toMatch(/Review \d+ due/);
});

it('gives the browser the question that chat opened, and only for a topic that wasn’t asked', async () => {
  await openTopic();
  await ana.fill('Answer', { words: WORDS });
  const item = await ana.callEndpoint('mock/late-question', ROW);
  expect(await ana.callEndpoint('quiz/question', item)).toMatchObject({ written: { text: WORDS } });
  await expect(ana.callEndpoint('mock/late-question', { ...ROW, rowId: 'clarify' })).rejects.toThrow(
    'already asked',
  );
  await expect(group.join('Ben').callEndpoint('mock/late-question', ROW)).rejects.toThrow('someone else');
});

it('asks again in the debrief of a later interview', async () => {
  await openTopic();
  await ana.fill('Answer', { words: WORDS });
  await startInterview(ana, problem.id);
  await play(ana, '/mock end', 'My debrief');
  expect(await openTopic()).not.toContain(strongAnswer);
});

it.for(GUEST_PLATFORMS)('takes the answer in private on %s', { tags: 'slow' }, async ([, start]) => {
  const { member } = await start((await openSampleGroup()).services);
  const waitForButton = async (label: string) => {
    const hasButton = ({ buttons }: VisibleMessage) => buttons.includes(label);
    return (await member.waitForMessages((all) => all.some(hasButton))).findLast(hasButton)!;
  };
  await member.command(`/mock start ${problem.id}`);
  await member.press(await waitForButton('Start'), 'Start');
  await waitForButton('Done');
  await member.command('/mock end');
  const end = await waitForButton('My debrief');
  const debrief = await press(member, end, 'My debrief', /Practice next/);
  const question = await waitForChange(member, /wasn’t asked/, () => member.choose(debrief, [topic.id]));
  const comparison = await fill(member, question, 'Answer', { words: WORDS }, /A strong answer/);
  const result = await press(member, comparison, 'None of these', /Not recalled yet/);
  expect([question, comparison, result].map((message) => message.private)).toEqual([true, true, true]);
  expect(comparison.text).toContain(WORDS);
  expect(result.buttons).toContain('My debrief');
});
