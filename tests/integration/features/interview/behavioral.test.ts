import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { createBot } from '../../../../src/bot/index.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import settings from '../../../../src/features/account/commands/settings/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { FakePlatform } from '../../../support/daily.ts';
import { silentLog } from '../../../support/log.ts';
import { platformStarters } from '../../../support/platforms.ts';
import { expectRejection } from '../../../support/replies.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const HOUR_MS = 3_600_000;
const START = '/mock start format=behavioral principle=bias for action';
const TEAM_STORY = 'Our checkout was timing out. We added a cache. In the end, the pages were much faster.';

let site: TestApp;
let now: number;
let platform: FakePlatform;
let ana: TestUser;
let ben: TestUser;

beforeEach(async () => {
  now = Date.now();
  platform = new FakePlatform(() => now, 'slack');
  site = await createTestApp(
    'file::memory:',
    [mock, settings],
    () => now,
    () => platform,
  );
  [ana, ben] = [new TestUser(() => site, 'Ana', 'slack'), new TestUser(() => site, 'Ben', 'slack')];
});
afterEach(async () => {
  await site.store.close();
  expect(site.errors).toEqual([]);
});

/** Starts Ana's round, moves both users into its thread and returns the opening message. */
async function startRound(line = START): Promise<string> {
  await ana.runCommand(line);
  const { onOpened, firstMessage } = ana.reply!.thread!;
  await onOpened?.({ ...ana.lastEvent!.channelRef, thread: 't' });
  for (const user of [ana, ben]) Object.assign(user, { thread: 't', reply: { blocks: firstMessage } });
  return ana.replyText;
}
const write = (user: TestUser, text: string) => user.sendEvent({ kind: 'message', text, overheard: true });
const exportData = async (user: TestUser) =>
  JSON.stringify(await site.store.learners.exportData((await user.learner()).id));

it('follows up on what a story left out and summarizes it privately', async () => {
  expect(await startRound()).toMatch(/Anyone in this channel can read[\s\S]*Story 1 of 3: Bias for Action/);
  expect(await write(ana, 'Can you rephrase that?')).toContain('couldn’t wait');
  expect(await write(ana, 'Our checkout was timing out.')).toContain('I’m listening');
  expect(await write(ben, 'Good luck!')).toBe('');
  expect(await write(ana, 'We added a cache. In the end, the pages were much faster.')).toContain(
    'I’m listening',
  );
  expect(await ana.press('Done')).toContain('personally');
  expect(ana.form('Answer').about).toContain('personally');
  // This answer also supplies the data, so that follow-up is dropped.
  expect(await ana.fill('Answer', { words: 'I profiled the service and wrote the cache.' })).toContain(
    'a number',
  );
  expect(await write(ana, 'The p99 went from 3 s to 400 ms.')).toContain('turned out to be wrong');
  expect(await write(ana, 'skip')).toContain('differently');
  expect(await ana.runCommand('/mock status')).toContain('differently');
  expect(await write(ana, 'Add an alarm first.')).toContain('no more follow-ups');
  expect(await ana.press('Next question')).toContain('Story 2 of 3');
  await ana.runCommand('/mock end');

  const summary = await ana.press('Show my summary');
  expect(ana.reply?.private).toBe(true);
  expect(summary).toMatch(
    /noticed[\s\S]*timing out[\s\S]*ask for[\s\S]*400 ms[\s\S]*alarm first[\s\S]*didn’t find\*\*\n- \*\*Task/,
  );
  expect(summary).toMatch(/A strong answer for Bias for Action[\s\S]*no score/);
  expect(await ana.runCommand('/mock history')).toContain('**Bias for Action** 1 story');
  expect(await ana.choose('Open a behavioral summary', '1')).toBe(summary);
  expect(await exportData(ana)).not.toContain('Good luck');
});

it('lets a partner drive the round and leave feedback, which follows its author’s data', async () => {
  await startRound();
  const joinAction = ben.button('Join as partner').action;
  await ben.press('Join as partner');
  const cem = new TestUser(() => site, 'Cem', 'slack');
  await cem.sendEvent({ kind: 'press', action: joinAction });
  expectRejection(cem.reply, 'partner');
  expect(await ana.sendEvent({ kind: 'press', action: ben.button('Partner guide').action })).toContain(
    'Only the',
  );
  expect(await write(ana, TEAM_STORY)).toBe('');
  expect(await ben.press('Partner guide')).toContain('personally');

  const pressInGuide = (label: string) =>
    ben.sendEvent({ kind: 'press', action: ben.button(label).action, private: true });
  expect(await pressInGuide('Ask follow-up')).not.toContain('personally');
  expect(toPlainText(platform.posts.at(-1)!.reply.blocks)).toContain('personally');
  await write(ben, 'end');
  expect(await ben.fill('Leave feedback', { feedback: 'Lead with the stakes.' })).not.toContain('stakes');
  const summaryAction = ben.button('Show my summary').action;
  await ben.press('Show my summary');
  expectRejection(ben.reply, 'candidate');
  expect(await ana.sendEvent({ kind: 'press', action: summaryAction })).toMatch(
    /Feedback from Ben.*\n> Lead with/,
  );

  expect(await exportData(ana)).toMatch(/timing out[\s\S]*Lead with/);
  expect(await exportData(ben)).toContain('Lead with');
  expect(await exportData(ben)).not.toContain('timing out');
  await site.store.learners.erase((await ben.learner()).id);
  expect(await exportData(ana)).toContain('timing out');
  expect(await exportData(ana)).not.toContain('Lead with');
  await site.store.learners.erase((await ana.learner()).id);
  expect(await site.store.behavioralRounds.get(1)).toBeUndefined();
});

it('takes over when the partner disappears', async () => {
  await startRound();
  await ben.press('Join as partner');
  await write(ana, TEAM_STORY);
  const { action } = ben.button('Continue alone');
  await ben.press('Continue alone');
  expectRejection(ben.reply, 'candidate');
  await ana.sendEvent({ kind: 'press', action });
  expect(await write(ana, 'done')).toContain('personally');
  expect(await ben.sendEvent({ kind: 'press', action: 'mock:star-join:1' })).toContain('on their own');
});

it('gives the same reply and changes nothing when a restart replays an event', async () => {
  await startRound();
  const { store, services } = site;
  const replayLastEvent = async () => {
    const before = await store.behavioralRounds.listByLearner((await ana.learner()).id, 10);
    // This bot has no record of earlier deliveries, like one that crashed just before it stored its reply.
    const empty = await createTestApp('file::memory:', [mock], () => now);
    const restarted = { ...services, store: { ...store, deliveries: empty.store.deliveries } };
    const reply = await createBot([mock], restarted, silentLog).handle({
      ...ana.lastEvent!,
      crashedAttemptCount: 1,
    });
    await empty.store.close();
    expect(toPlainText(reply!.blocks)).toBe(ana.replyText);
    expect(await store.behavioralRounds.listByLearner((await ana.learner()).id, 10)).toEqual(before);
  };
  for (const step of [
    () => write(ana, TEAM_STORY),
    () => ana.press('Done'),
    () => ana.runCommand('/mock end'),
    () => ana.runCommand(START),
    () => write(ana, 'end'),
  ]) {
    await step();
    await replayLastEvent();
  }
});

it('never lets an abandoned round get in the way', async () => {
  await startRound();
  await ben.runCommand(START);
  expectRejection(ben.reply, 'in progress');
  await ben.runCommand('/mock start');
  expectRejection(ben.reply, 'in progress');
  expect(await ana.runCommand(START)).toContain('The previous one has ended');
  now += 2 * HOUR_MS;
  expect(await ben.runCommand(START)).toContain('started a behavioral round');
  now += 25 * HOUR_MS;
  expect(await write(ben, TEAM_STORY)).toContain('after a day without activity');
  await ana.runCommand('/mock status');
  expectRejection(ana.reply, 'in progress');
});

it('ends the round in this thread and leaves a system design interview elsewhere running', async () => {
  await startRound();
  ana.thread = 'other';
  await ana.runCommand('/mock start');
  await ana.runCommand(START);
  expectRejection(ana.reply, 'running');
  ana.thread = 't';
  expect(await ana.runCommand('/mock end')).toContain('end of the behavioral round');
  expect(await site.store.interviews.findActive((await ana.learner()).id)).toBeDefined();
});

it('keeps rounds and feedback when accounts are linked', async () => {
  await startRound();
  await ben.press('Join as partner');
  await write(ana, TEAM_STORY);
  await write(ben, 'end');
  await ben.fill('Leave feedback', { feedback: 'Lead with the stakes.' });
  for (const user of [ana, ben]) {
    const other = new TestUser(() => site, `${user.name} at home`);
    await other.runCommand('/mock history');
    const [code = ''] = /\w{4}-\w{4}/.exec(await other.runCommand('/settings link')) ?? [];
    await user.linkAccount(code);
    expect(await exportData(other)).toContain('Lead with');
  }
});

it('ends a round when the bot is removed from the workspace', async () => {
  await startRound();
  await site.bot.workspaces!.onRemoved(ana.lastEvent!.channelRef);
  expect(await ana.runCommand('/mock history')).toContain('0 stories');
});

it('explains bad options, and neither warns nor invites a partner in a direct message', async () => {
  expect(await ana.runCommand('/mock start behavioral teamwork')).toContain('customer-obsession, ownership');
  expect(await ana.runCommand('/mock start format=panel principle=ownership')).toContain(
    'only for behavioral',
  );
  ana.direct = true;
  const opening = await startRound('/mock start behavioral level=5');
  expect(opening).toContain('several teams');
  expect(opening).not.toMatch(/Anyone in this channel|Join as partner/);
});

it.each(['Discord', 'Slack'])('plays a story on %s', async (name) => {
  const chat = await platformStarters[name]!(site.bot);
  onTestFinished(() => chat.close());
  const ada = chat.person('Ada');
  const waitFor = async (words: string) => {
    const seen = await ada.waitForMessages((all) => all.some(({ text }) => text.includes(words)));
    expect(seen.map(({ text }) => text).join('\n')).toContain(words);
    return seen.findLast(({ text }) => text.includes(words))!;
  };
  await ada.command('/mock start format=behavioral principle=ownership');
  const opening = await waitFor('Story 1 of 3');
  await ada.press(opening, 'Answer');
  await ada.getOpenForm();
  await ada.submit({ words: `${TEAM_STORY} ${'It was a long week. '.repeat(140)}` });
  expect((await waitFor('personally do')).thread).toBe(opening.thread);
  await ada.mention('I profiled the service.', opening.thread);
  await ada.press(await waitFor('put a number'), 'End round');
  await ada.press(await waitFor('end of the behavioral round'), 'Show my summary');
  await waitFor('What I noticed');
});
