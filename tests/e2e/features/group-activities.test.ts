// @module-tag slow

import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { encodeDiscordReply as encodeForDiscord } from '../../../adapters/discord/encode.ts';
import { encodeSlackBlocks as encodeForSlack } from '../../../adapters/slack/encode.ts';
import { createAppCore } from '../../../src/app/create-core.ts';
import { type Platform, toPlainText } from '../../../src/chat/index.ts';
import { createQuestionGeneratorRegistry } from '../../../src/content/questions/generated.ts';
import { createWorkerQuestionGenerator } from '../../../src/content/questions/jobs.ts';
import { listUnits } from '../../../src/content/syllabus.ts';
import { createDailyScheduler } from '../../../src/features/daily/flows/scheduler/scheduler.ts';
import { buildRoutine } from '../../../src/features/help/index.ts';
import { createLearningService } from '../../../src/features/practice/flows/learning.ts';
import { getWorkspaceScope } from '../../../src/infra/db/index.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { withWelcomeMessage } from '../../../src/pipeline/welcome.ts';
import { createDailySchedule, createRecordingLog } from '../../support/app/daily.ts';
import { expandReply } from '../../support/app/replies.ts';
import { createFakeWorkers } from '../../support/app/workers.ts';
import { FakePlatform } from '../../support/group/chat.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { TestChat, TestChatUser, VisibleMessage } from '../../support/platforms/test-chat.ts';
import { sampleSweep } from '../../support/runner/sweep.ts';
import { createBrowserFixture, openUserPage, sendComposerMessage } from '../../support/web/web-driver.ts';

const HOUR_MS = 3_600_000;
const log = createRecordingLog();
let now = Date.UTC(2025, 0, 6, 9);
let currentMessenger: TestChat['adapter'] | FakePlatform | undefined;
const core = await createAppCore('file::memory:', log, { now: () => now, messenger: () => currentMessenger });
await core.services.workers.close();
const { store, scenarios } = core.services;
const workers = createFakeWorkers(scenarios);
const learning = createLearningService({
  store,
  bank: core.services.learning.bank,
  generators: createQuestionGeneratorRegistry(scenarios, createWorkerQuestionGenerator(workers)),
});
const services = { ...core.services, workers, learning };
const bot = withWelcomeMessage(createBot(core.commands, services, log), store, (event) =>
  buildRoutine({ ...services, ...event }),
);
const scheduler = createDailyScheduler({
  ...services,
  log,
  getPlatforms: () => [currentMessenger!.platform],
});
afterAll(async () => {
  await Promise.all([services.grading.close(), store.close()]);
  expect([...log.errors, ...log.warnings]).toEqual([]);
});

async function waitForText(user: TestChatUser, expectedText: string): Promise<VisibleMessage> {
  const isMatch = ({ text }: VisibleMessage) => text.includes(expectedText);
  const seen = await user.waitForMessages((all) => all.some(isMatch));
  return seen.findLast(isMatch)!;
}

describe.each(['Slack', 'Discord', 'the web app'])('group activities on %s', (platform) => {
  it('shares a private comparison, grades a daily answer at once, and posts written answers at closing', async () => {
    let channelRef = createDailySchedule('', 0, 'UTC', 0).channelRef;
    const platformChat = await platformStarters[platform]!({
      ...bot,
      handle(event, onProgress) {
        if (event.kind === 'command') channelRef = event.channelRef;
        return bot.handle(event, onProgress);
      },
    });
    onTestFinished(() => platformChat.close());
    currentMessenger = platformChat.adapter;
    const [ana, ben] = [platformChat.person('Ana'), platformChat.person('Ben')];
    await ana.command('/simulate raft preset=partition');
    await ana.press(await expandReply(ana, await waitForText(ana, 'Raft')), 'Compare');
    await ana.choose(await waitForText(ana, 'What do you want to compare it with?'), ['half-is-enough']);
    const found = await waitForText(ana, 'In the buggy variant');
    expect(found.private).toBe(true);
    await ana.press(found, 'Share with channel');
    const shown = await waitForText(ben, 'Shared by');
    expect(shown).toMatchObject({
      private: false,
      images: [{}],
      text: expect.stringContaining('In the buggy variant'),
    });
    expect(shown.buttons).not.toContain('Share with channel');
    await ana.press(found, 'Share with channel');
    await waitForText(ana, 'shared in');
    expect(
      (await ben.waitForMessages(() => true)).filter(({ text }) => text.includes('Shared by')),
    ).toHaveLength(1);

    const advanceHours = async (hours: number) => {
      now += hours * HOUR_MS;
      await scheduler.tick();
      await scheduler.tick();
    };
    now = Math.ceil(now / (24 * HOUR_MS)) * 24 * HOUR_MS + 9 * HOUR_MS;
    const { id } = await services.store.schedules.save(
      createDailySchedule('', 540, 'UTC', now, {
        channelRef,
        topic: 'consistency',
        minLevel: 3,
        maxLevel: 3,
        generatedPercent: 100,
      }),
      now,
    );
    onTestFinished(() => services.store.schedules.updateDueTimes([{ id, nextDueAt: undefined }]));
    await advanceHours(0);
    await ana.press(await waitForText(ana, 'Play privately'), 'A');
    expect(await waitForText(ana, 'You earned')).toMatchObject({ private: true });
    await advanceHours(0);
    expect(await waitForText(ben, '1 played')).toMatchObject({ private: false, images: [{}] });
    await ben.press(await waitForText(ben, '1 played'), 'A');
    await waitForText(ben, 'You earned');
    await advanceHours(24);
    expect(await waitForText(ben, 'Closed · 2 played')).toMatchObject({ private: false, images: [{}] });
    expect((await waitForText(ben, 'to an interviewer in two')).thread).toBeDefined();
    await advanceHours(10);
    const next = await waitForText(ben, 'Play privately');
    const seen = (await ben.waitForMessages(() => true)).filter((m) => !m.private && !m.thread);
    expect(seen.slice(-3)).toMatchObject([
      { id: shown.id },
      { text: expect.stringContaining('Closed') },
      { id: next.id },
    ]);

    // A season that starts on a Monday opens with a single choice.
    do now += 24 * HOUR_MS;
    while (new Date(now).getUTCDay() !== 1);
    await store.seasons.create(getWorkspaceScope(channelRef), id, listUnits()[0]!.id);
    await store.schedules.setContent(id, 'season');
    await advanceHours(0);
    for (const [member, answer] of [
      [ana, 'I would fail over, and then tell @everyone what was lost.'],
      [ben, 'I would wait for the Region, and so lose no writes.'],
    ] as const) {
      await member.press(await waitForText(member, 'One more question to ask'), 'A');
      await member.press(await waitForText(member, 'An interviewer might ask'), 'Say it in two sentences');
      expect((await member.getOpenForm())?.about).toContain('You tell me');
      await member.submit({ answer, audience: 'channel' });
      await waitForText(member, 'A strong answer');
    }
    const comparison = await waitForText(ben, 'I would fail over');
    expect([comparison.private, comparison.notified ?? []]).toEqual([true, []]);
    await advanceHours(24);
    const opening = await waitForText(ana, 'Where do you disagree?');
    expect(opening.text).toContain('You tell me');
    const listAnswers = (all: readonly VisibleMessage[]) =>
      all.filter((m) => !m.private && m.text.includes('I would'));
    const posted = listAnswers(await ana.waitForMessages((all) => listAnswers(all).length === 2));
    expect(
      posted.map(({ text, thread, notified = [] }) => [/Ana|Ben/.exec(text)?.[0], thread, notified]),
    ).toEqual([
      ['Ana', opening.thread, []],
      ['Ben', opening.thread, []],
    ]);
    await ana.press(opening, 'Read the answers');
    const isInThread = (m: VisibleMessage) =>
      m.thread === opening.thread && m.buttons.includes('Delete mine');
    await ana.press(
      (await ana.waitForMessages((all) => all.some(isInThread))).find(isInThread)!,
      'Delete mine',
    );
    await ben.waitForMessages((all) => listAnswers(all).length === 1);
  });
});

it.each([
  ['discord', '<@&42>', '"roles":["42"]'],
  ['slack', '<!subteam^S42|@study>', '<!subteam^S42>'],
] as const)(
  'mentions a user group on %s and rejects any other mention',
  async (platform: Platform, mention, expectedPayload) => {
    const fake = new FakePlatform(() => now, platform);
    currentMessenger = fake;
    const runDailyCommand = async (argumentText: string) => {
      const [channelRef, user] = [
        { platform, workspaceId: '1', channel: 'c' },
        { platform, workspaceId: '1', id: 'b', name: 'Bo', isManager: true },
      ] as const;
      return toPlainText(
        (await bot.handle({
          kind: 'command',
          id: argumentText,
          name: 'daily',
          argumentText,
          channelRef,
          user,
        }))!.blocks,
      );
    };
    expect(await runDailyCommand('post at=09:00 mention=@everyone')).toContain('choose one from the list');
    expect(await runDailyCommand(`post at=09:00 runs=0 mention=${mention}`)).toContain('mentions a');
    await runDailyCommand('now');
    const blocks = fake.posts[0]!.reply.blocks.slice(0, 1);
    expect(
      JSON.stringify(
        platform === 'slack'
          ? encodeForSlack(blocks, () => 'F1')
          : encodeForDiscord(blocks, { extras: 'last' }),
      ),
    ).toContain(expectedPayload);
    expect(await runDailyCommand('post mention=none')).not.toContain('mentions a');
  },
);

describe('newcomers to a busy channel', () => {
  const NAMES = ['Cy', 'Di', 'Ed', 'Flo', 'Gil', 'Hal', 'Ida', 'Jo', 'Kim', 'Lu'];

  it.each(['Discord', 'Slack'])(
    'each see the welcome message and a one-click question on %s',
    async (platform) => {
      const platformChat = await platformStarters[platform]!(bot);
      onTestFinished(() => platformChat.close());
      for (const name of ['Ana', 'Ben']) await platformChat.person(name).command('/simulate');
      for (const [i, name] of NAMES.entries()) {
        const user = platformChat.person(name);
        await user.command(['/design', '/learn', '/quiz', '/review', '/plan'][i % 5]!);
        const isWelcome = (m: VisibleMessage) => m.private && m.text.includes('Welcome!');
        const seen = (await user.waitForMessages((all) => all.some(isWelcome))).filter((m) => m.private);
        expect(seen.filter(isWelcome)).toHaveLength(1);
        await user.press(seen.find(isWelcome)!, 'Today’s question');
        await user.waitForMessages((all) => all.some((m) => m.private && m.buttons.includes('A')));
      }
    },
  );

  it('each see the welcome message and an easy one-click question in the web app', {
    tags: 'browser',
  }, async () => {
    const browser = await createBrowserFixture();
    onTestFinished(() => browser.close());
    const { url } = await browser.serve(bot);
    const existingUser = await openUserPage(browser.browser, url, 'Ana');
    // The bot would answer Ana's messages if she were alone.
    await openUserPage(browser.browser, url, 'Zed');
    for (let i = 0; i < 3; i++)
      await sendComposerMessage(existingUser, 'We have been talking for a while.\n\n'.repeat(15));
    for (const name of sampleSweep(NAMES, 2)) {
      const page = await openUserPage(browser.browser, url, name);
      await page.getByText('We have been talking').last().waitFor();
      const title = page.getByRole('heading', { name: `Welcome, ${name}` });
      await expect
        .poll(async () => (await title.boundingBox())?.y, { timeout: 30_000 })
        .toSatisfy((y) => y > 0 && y < 700);
      await page.getByRole('region', { name: 'Welcome' }).getByText('/daily').waitFor();
      await sendComposerMessage(page, '/quiz count=1');
      await page.getByText('level 1').last().waitFor();
      await page.getByRole('button', { name: 'A', exact: true }).waitFor();
      await page.close();
    }
  });
});
