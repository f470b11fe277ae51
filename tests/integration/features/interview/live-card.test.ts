import { MINUTE_MS } from '@quorum/util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createBot } from '../../../../src/bot/index.ts';
import { type ChatEvent, toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import {
  getProblem,
  loadOwnInterview,
  startMockInterview,
  startTeamInterview,
  TeamMember,
  writeInThread,
} from '../../../support/app/interviews.ts';
import { createTestApp } from '../../../support/app/test-app.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { silentLog } from '../../../support/runner/log.ts';

const DISK_FULL = Object.assign(new Error('The disk is full'), { code: 'SQLITE_FULL' });

async function openApp(url = 'file::memory:') {
  let now = Date.parse('2026-12-17T18:00:00Z');
  const platform = new FakePlatform(() => now, 'discord');
  const site = await createTestApp(
    url,
    [mock],
    () => now,
    () => platform,
  );
  onTestFinished(async () => {
    await site.store.close();
    expect(site.errors).toEqual([]);
  });
  const createMember = (name: string) =>
    Object.assign(new TeamMember(() => site, name, 'discord'), { thread: 'of Ana' });
  return {
    site,
    platform,
    ana: createMember('Ana'),
    ben: createMember('Ben'),
    /** Returns the text of the only message that has buttons. */
    readCard() {
      const live = platform.messages
        .map(({ blocks }) => blocks)
        .filter((blocks) => blocks.some(({ kind }) => kind === 'buttons'));
      expect(live).toHaveLength(1);
      return toPlainText(live[0]!);
    },
    async passMinutes(count: number) {
      for (let i = 0; i < count; i++) {
        now += MINUTE_MS;
        await mock.onTick?.(site.services);
      }
    },
  };
}

async function startPair() {
  const app = await openApp();
  await startTeamInterview(app.ana, 'payments', app.ben);
  return app;
}

it('posts the card again when time is up, and edits it for any other change', async () => {
  const { site, platform, ana, ben, readCard, passMinutes } = await startPair();
  const { length } = platform.posts;
  await passMinutes(6);
  expect(readCard()).toContain('Time is up for this section.');
  expect(await ben.press('Add 5 minutes')).toContain('ends at 2026-12-17 18:11 UTC');
  expect(await ben.press('Pause')).toContain('[Resume]');
  await passMinutes(2);
  await writeInThread(ana, 'I am back.');
  expect(readCard()).toContain('ends at 2026-12-17 18:13 UTC');
  await site.store.learners.erase((await ben.learner()).id);
  await passMinutes(1);
  expect(readCard() + JSON.stringify(await loadOwnInterview(ana))).not.toMatch(/\bBen\b/);
  expect(platform.posts).toHaveLength(length + 1);
});

it('edits a lobby that was a reply without erasing the metadata by which a retry finds it', async () => {
  const { platform, ana, ben } = await openApp();
  const edit = vi.spyOn(platform, 'edit').mockResolvedValue();
  platform.blockedChannels.set('general', 'I may not post here.');
  await ana.runCommand('/mock start');
  platform.blockedChannels.clear();
  await ben.sendEvent({ kind: 'press', action: ana.button('Join').action, message: 'reply' });
  const edits = edit.mock.calls.filter(([{ messageId }]) => messageId === 'reply');
  expect(edits.map(([, { dedupeKey }]) => dedupeKey)).toEqual([undefined, undefined]);
});

it('opens one interview when Start is pressed again after the disk filled up halfway', async () => {
  const { site, platform, ana, ben, passMinutes } = await openApp();
  await ana.runCommand('/mock start');
  await ben.sendEvent({ kind: 'press', action: 'mock:lobby-join:1' });
  const start = { kind: 'press', action: 'mock:lobby-alone:1' };
  vi.spyOn(site.store.lobbies, 'update').mockRejectedValueOnce(DISK_FULL);
  expect(await ana.sendEvent(start)).toContain('try again');
  site.errors.length = 0;
  const { id } = await loadOwnInterview(ana);
  await passMinutes(1);
  await ana.sendEvent(start);
  expect(await site.store.lobbies.get(1)).toMatchObject({ stage: 'started', roundKey: String(id) });
  expect(platform.posts.filter(({ blocks }) => blocks[0]?.kind === 'heading')).toHaveLength(1);
});

it('starts in the card’s thread if the disk filled up just after the card was posted', async () => {
  const { site, ana } = await openApp();
  const { update } = site.store.lobbies;
  vi.spyOn(site.store.lobbies, 'update').mockImplementationOnce(update).mockRejectedValueOnce(DISK_FULL);
  expect(await ana.runCommand('/mock start')).toContain('in a minute');
  await ana.sendEvent({ kind: 'press', action: 'mock:lobby-alone:1' });
  const { card } = (await site.store.lobbies.get(1))!;
  expect(card).toMatchObject({ postCount: 1, thread: (await loadOwnInterview(ana)).channelRef });
});

it('posts the opening if the disk fills up just after the interview was saved', async () => {
  const { site, platform, ana } = await openApp();
  await ana.runCommand('/mock start');
  vi.spyOn(site.store.interviews, 'setChannel').mockRejectedValueOnce(DISK_FULL);
  await ana.sendEvent({ kind: 'press', action: 'mock:lobby-alone:1' });
  expect(toPlainText(platform.posts.at(-1)!.blocks)).toContain('interview takes');
});

it('confirms an end that was saved although the channel’s card can’t show it yet', async () => {
  const { site, ana, passMinutes } = await openApp();
  await ana.runCommand('/mock start');
  await ana.sendEvent({ kind: 'press', action: 'mock:lobby-alone:1' });
  vi.spyOn(site.store.lobbies, 'update').mockRejectedValueOnce(DISK_FULL);
  expect(await ana.runCommand('/mock end')).toContain('[My debrief]');
  await passMinutes(1);
  expect(await site.store.lobbies.get(1)).toMatchObject({ stage: 'ended' });
});

it('gives the figures to a candidate who starts with the design', async () => {
  const { ana, readCard } = await startPair();
  await ana.press('More');
  const agenda = ana.reply?.blocks.find((block) => block.kind === 'select');
  await ana.sendEvent({ kind: 'choose', action: agenda?.action, values: ['design'] });
  expect(readCard()).toContain('**Design**');
  for (const { text } of Object.values(getProblem('payments').factSheet.figures))
    expect(readCard()).toContain(text);
});

it('posts one card for two presses at once, and replaces a card that it can’t edit', async () => {
  const { platform, ana, ben, readCard } = await startPair();
  const { length } = platform.posts;
  await Promise.all([ana.press('Next topic'), ben.press('Next topic')]);
  expect(readCard()).toContain('Estimation');
  expect(platform.posts).toHaveLength(length + 1);
  vi.spyOn(platform, 'edit').mockRejectedValueOnce(new Error('Unknown Message'));
  await ben.press('Pause');
  expect(readCard()).toContain('[Resume]');
});

it.each([true, false])(
  'posts one card if a crash interrupts any step (after it: %s)',
  { tags: 'slow' },
  async (after) => {
    for (let at = 0; ; at++) {
      const { site, platform, ben, readCard } = await startPair();
      const { length } = platform.posts;
      const injector = createCrashInjector({ at, after });
      const store = injector.store(site.store, ['interviews']);
      const dying = createBot(
        [mock],
        { ...site.services, store, messenger: () => injector.wrap(platform) },
        silentLog,
      );
      const event = { ...ben.lastEvent, id: 'next', action: ben.button('Next topic').action } as ChatEvent;
      await dying.handle(event);
      await site.bot.handle({ ...event, crashedAttemptCount: 1 });
      expect(readCard()).toContain('Estimation');
      expect(platform.posts).toHaveLength(length + 1);
      if (!injector.dead) return;
    }
  },
);

it('keeps one card in a behavioral round whose stories are told on a call', async () => {
  const { ana, ben, readCard } = await openApp();
  await startMockInterview(ana, 'behavioral');
  expect(await ben.press('Join as partner')).toContain('@Ana @Ben');
  expect(await ana.sendEvent({ kind: 'message', text: '', overheard: true, ignoredContent: 'text' })).toBe(
    '',
  );
  await ben.press('Partner guide');
  await ben.choose('Ask a follow-up', 'situation');
  expect(readCard()).toContain('back to the start');
  await ben.press('Next story');
  expect(readCard()).toContain('Story 2 of 3');
  await ben.press('End round');
  await ben.press('End now');
  expect(readCard()).toContain('[Give feedback]');
  expect(await ana.runCommand('/mock history')).not.toContain('0 stories');
});

it.each([
  ['payments', 'interview', false],
  ['chat', 'interview', true],
  ['behavioral', 'round', false],
])('ends a %s %s with buttons alone (with a partner: %s)', async (args, noun, hasPartner) => {
  const { ana, ben } = await openApp();
  await (hasPartner ? startTeamInterview(ana, args, ben) : startMockInterview(ana, args));
  await ana.runCommand('/mock history');
  await ana.press(`Continue or end ${noun}`);
  await ana.press(`End ${noun}`);
  await ana.press('End now');
  expect(await ana.runCommand('/mock history')).not.toContain('in progress');
});

it.each(['text', 'attachment'])('holds no unread %s against a solo candidate', async (ignoredContent) => {
  const { ana } = await openApp();
  await startMockInterview(ana, 'payments');
  expect(await ana.sendEvent({ kind: 'message', text: '', overheard: true, ignoredContent })).toContain(
    'can’t read',
  );
  await ana.runCommand('/mock end');
  expect(await ana.press('My debrief')).not.toMatch(/✗|Assessed/);
});
