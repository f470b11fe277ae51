import { expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createBot } from '../../../../src/pipeline/index.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import { getProblem } from '../../../support/app/interviews.ts';
import { listControls } from '../../../support/group/chat.ts';
import { allCommands, type Member, openSampleGroup } from '../../../support/group/index.ts';
import {
  eraseData,
  loadOwnInterview,
  play,
  startInterview,
  visitThread,
} from '../../../support/group/steps.ts';
import { silentLog } from '../../../support/runner/log.ts';

const DISK_FULL = Object.assign(new Error('The disk is full'), { code: 'SQLITE_FULL' });

async function openGroup() {
  const group = await openSampleGroup({ platform: 'discord' });
  return { group, ana: group.join('Ana'), ben: group.join('Ben') };
}

async function startPair() {
  const { group, ana, ben } = await openGroup();
  await startInterview(ana, 'payments', ben);
  return { group, ana, ben, postCount: group.chat.posts.length };
}

/** Returns the text of the only post that has the card’s buttons. A notice may have More alone. */
function readCard({ messages }: Member): string {
  const live = messages.filter((message) => message.isPost && listControls(message).length > 1);
  expect(live).toHaveLength(1);
  return toPlainText(live[0]!.blocks);
}

/** Sends a message in the thread that has only content that the bot can't read, and returns the reply's text. */
async function sendUnreadable(member: Member, ignoredContent: string): Promise<string> {
  const reply = await visitThread(member).forge({
    kind: 'message',
    text: '',
    overheard: true,
    ignoredContent,
  });
  return toPlainText(reply?.blocks ?? []);
}

it('posts the card again when time is up, and edits it for any other change', async () => {
  const { group, ana, ben, postCount } = await startPair();
  await group.advance({ minutes: 6 });
  expect(readCard(ana)).toContain('Time is up for this section.');
  expect(await ben.press('Add 5 minutes')).toContain('ends at 2026-12-17 18:11 UTC');
  expect(await play(ben, 'More', 'Pause')).toContain('[Resume]');
  await group.advance({ minutes: 2 });
  await ana.say('I am back.');
  expect(readCard(ana)).toContain('ends at 2026-12-17 18:13 UTC');
  await eraseData(ben);
  await group.advance({ minutes: 1 });
  expect(readCard(ana) + JSON.stringify(await loadOwnInterview(ana))).not.toMatch(/\bBen\b/);
  expect(group.chat.posts.slice(postCount).map(({ reply }) => toPlainText(reply.blocks))).toEqual([
    expect.stringContaining('Time is up'),
    expect.stringContaining('An interviewer has left'),
  ]);
});

it('edits a lobby that was a reply without erasing the metadata by which a retry finds it', async () => {
  const { group, ana, ben } = await openGroup();
  group.chat.blockedChannels.set('general', 'I may not post here.');
  await ana.run('/mock start');
  group.chat.blockedChannels.clear();
  const { message } = ben.findControl('Join');
  await ben.press('Join');
  expect(message.isPost).toBeUndefined();
  expect(message.edits.map(({ dedupeKey }) => dedupeKey)).toEqual([undefined, undefined]);
});

it('opens one interview when Start is pressed again after the disk filled up halfway', async () => {
  const { group, ana, ben } = await openGroup();
  await ana.run('/mock start');
  await ben.press('Join');
  await ana.press('More');
  vi.spyOn(group.store.lobbies, 'update').mockRejectedValueOnce(DISK_FULL);
  await expect(ana.press('Start alone')).rejects.toThrow('try again');
  expect(group.errors.splice(0)).toHaveLength(1);
  const { id } = await loadOwnInterview(ana);
  await group.advance({ minutes: 1 });
  await ana.press('Start alone');
  expect(await group.store.lobbies.get(1)).toMatchObject({ stage: 'started', roundKey: String(id) });
  expect(group.chat.posts.filter(({ blocks }) => blocks[0]?.kind === 'heading')).toHaveLength(1);
});

it('starts in the card’s thread if the disk filled up just after the card was posted', async () => {
  const { group, ana } = await openGroup();
  vi.spyOn(group.store.lobbies, 'update').mockRejectedValueOnce(DISK_FULL);
  expect(await ana.run('/mock start')).toContain('in a minute');
  await ana.press('Start');
  const { card } = (await group.store.lobbies.get(1))!;
  expect(card).toMatchObject({ thread: (await loadOwnInterview(ana)).channelRef });
  expect(group.chat.posts.filter(({ channelRef }) => !channelRef.thread)).toHaveLength(1);
});

it('posts the opening if the disk fills up just after the interview was saved', async () => {
  const { group, ana, ben } = await openGroup();
  await ana.run('/mock start');
  vi.spyOn(group.store.interviews, 'setChannel').mockRejectedValueOnce(DISK_FULL);
  await ana.press('Start');
  expect(ben.read().at(-1)).toContain('interview takes');
});

it('confirms an end that was saved although the channel’s card can’t show it yet', async () => {
  const { group, ana } = await openGroup();
  await startInterview(ana, '');
  vi.spyOn(group.store.lobbies, 'update').mockRejectedValueOnce(DISK_FULL);
  expect(await ana.run('/mock end')).toContain('[My debrief]');
  await group.advance({ minutes: 1 });
  expect(await group.store.lobbies.get(1)).toMatchObject({ stage: 'ended' });
});

it('gives the figures to a candidate who starts with the design', async () => {
  const { ana } = await startPair();
  await ana.press('More');
  await ana.choose('Go to a topic', 'design');
  expect(readCard(ana)).toContain('**Design**');
  for (const { text } of Object.values(getProblem('payments').factSheet.figures))
    expect(readCard(ana)).toContain(text);
});

it('posts one card for two presses at once, and replaces a card that it can’t edit', async () => {
  const { group, ana, ben, postCount } = await startPair();
  await Promise.all([ana.press('Next topic'), ben.press('Next topic')]);
  expect(readCard(ana)).toContain('Estimation');
  expect(group.chat.posts).toHaveLength(postCount + 1);
  vi.spyOn(group.chat, 'edit').mockRejectedValueOnce(new Error('Unknown Message'));
  await play(ben, 'More', 'Pause');
  expect(readCard(ana)).toContain('[Resume]');
});

it.each([true, false])(
  'posts one card if a crash interrupts any step (after it: %s)',
  { tags: 'slow' },
  async (after) => {
    for (let at = 0; ; at++) {
      const { group, ana, ben, postCount } = await startPair();
      const injector = createCrashInjector({ at, after });
      const store = injector.store(group.store, ['interviews']);
      const messenger = () => injector.wrap(group.chat);
      const event = visitThread(ben).createEvent({
        kind: 'press',
        action: ben.findControl('Next topic').action,
      });
      await createBot(allCommands, { ...group.services, store, messenger }, silentLog).handle(event);
      await group.bot.handle({ ...event, crashedAttemptCount: 1 });
      expect(readCard(ana)).toContain('Estimation');
      expect(group.chat.posts).toHaveLength(postCount + 1);
      if (!injector.dead) return;
    }
  },
);

it('keeps one card in a behavioral round whose stories are told on a call', async () => {
  const { ana, ben } = await openGroup();
  await startInterview(ana, 'behavioral');
  expect(await ben.press('Join as partner')).toContain('@Ana @Ben');
  expect(await sendUnreadable(ana, 'text')).toBe('');
  await ben.press('Partner guide');
  await ben.choose('Ask a follow-up', 'situation');
  expect(readCard(ana)).toContain('back to the start');
  await ben.press('Next story');
  expect(readCard(ana)).toContain('Story 2 of 3');
  await play(ben, 'End round', 'End now');
  expect(readCard(ana)).toContain('[Give feedback]');
  expect(await ana.run('/mock history')).not.toContain('0 stories');
});

it.each([
  ['payments', 'interview', false],
  ['chat', 'interview', true],
  ['behavioral', 'round', false],
])('ends a %s %s with buttons alone (with a partner: %s)', async (args, noun, hasPartner) => {
  const { ana, ben } = await openGroup();
  await startInterview(ana, args, ...(hasPartner ? [ben] : []));
  await play(ana, '/mock history', `Continue or end ${noun}`, `End ${noun}`, 'End now');
  expect(await ana.run('/mock history')).not.toContain('in progress');
});

it.each(['text', 'attachment'])('holds no unread %s against a solo candidate', async (ignoredContent) => {
  const { ana } = await openGroup();
  await startInterview(ana, 'payments');
  expect(await sendUnreadable(ana, ignoredContent)).toContain('can’t read');
  expect(await play(ana, '/mock end', 'My debrief')).not.toMatch(/✗|Assessed/);
});
