import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as z from 'zod';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import { getDiscordMessageText } from '../../../adapters/discord/message.ts';
import { startCpuOverloadDetector } from '../../../src/app/event-loop-lag.ts';
import type { AppServices } from '../../../src/app/services.ts';
import { openStore } from '../../../src/app/store/index.ts';
import { bindActionHandlers } from '../../../src/bot/action-handlers.ts';
import { defineActions, noArgs } from '../../../src/bot/action-id.ts';
import { allowAll, type Command, defineCommand } from '../../../src/bot/command.ts';
import { createNonDurableInbox } from '../../../src/chat/inbox.ts';
import { type AckMode, buttons, type ChatEvent, reply, text } from '../../../src/chat/index.ts';
import { subscribeToMeasurements } from '../../../src/chat/metrics.ts';
import { getParkingListener } from '../../../src/chat/request-context.ts';
import { createStandaloneAppCluster } from '../../../src/infra/cluster/index.ts';
import { createPrometheusMetrics } from '../../../src/infra/ops/metrics.ts';
import { DEFAULT_ADMISSION_LIMITS, withAdmissionControl } from '../../../src/pipeline/admission.ts';
import { createInbox } from '../../../src/pipeline/inbox.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import type { TestChatUser } from '../../support/platforms/test-chat.ts';
import { silentLog } from '../../support/runner/log.ts';
import { containsText } from '../../support/runner/wait.ts';
import { manifestScopes, startSlackOverSocket } from '../../support/slack/start.ts';
import { joinWebAppOverHttp } from '../../support/web/web-http-user.ts';
import { startTestWebApp } from '../../support/web/web-server.ts';

/** Blocks work until the test opens the gate, so that nothing depends on the speed of the machine. */
function createGate() {
  let open = () => {};
  const opened = new Promise<void>((done) => (open = done));
  return { open, wait: () => opened };
}

describe('admission control', () => {
  const REPLY: AckMode = { type: 'reply', private: false };
  let lastId = 0;
  const createEventFrom = (workspaceId: string, id = `${++lastId}`, platform = 'discord') =>
    ({ id: `${++lastId}`, channelRef: { platform, workspaceId }, user: { id } }) as ChatEvent;
  function createStalledInbox(isLagging = false, inner = createNonDurableInbox(silentLog)) {
    const [inbox, { open, wait }] = [withAdmissionControl(inner, () => isLagging), createGate()];
    const done: Promise<void>[] = [];
    /** Offers 2,000 events and returns how many were admitted. */
    const flood = (next: () => ChatEvent, plan: AckMode = REPLY) =>
      Array.from({ length: 2000 }, next).filter(
        (event) => !inbox.checkOverload!(event, plan) && done.push(inbox.accept(event, plan, {}, wait).done),
      ).length;
    return { inbox, flood, wait, drain: () => Promise.all([open(), ...done]) };
  }

  it('bounds capacity, lets no user, server or platform exhaust it, and recovers after draining [NET-6]', {
    tags: 'slow',
  }, async () => {
    const metrics = createPrometheusMetrics({} as never, createStandaloneAppCluster());
    onTestFinished(subscribeToMeasurements(metrics.observe));
    const { flood, drain } = createStalledInbox();
    expect(flood(() => createEventFrom('loud', 'Eve'))).toBe(25);
    expect(flood(() => createEventFrom('loud'))).toBe(475);
    expect(flood(() => createEventFrom('second'))).toBe(250);
    expect(flood(() => createEventFrom(`server ${lastId}`))).toBe(250);
    expect(await metrics.registry.metrics()).toContain(
      'turned_away_total{platform="discord",limit="all"} 1750',
    );
    expect(flood(() => createEventFrom('loud', 'Eve', 'slack'))).toBe(25);
    expect(flood(() => createEventFrom('loud', 'Eve'), { type: 'update', skipsQueue: true })).toBe(25);
    await drain();
    expect(flood(() => createEventFrom(`server ${lastId}`))).toBe(1000);
    expect(createStalledInbox(true).flood(() => createEventFrom(`server ${lastId}`))).toBe(100);
  });

  it('does not shed load because of events that are parked in a queue', async () => {
    const { inbox, flood, wait, drain } = createStalledInbox(true);
    const park = () => Promise.resolve(getParkingListener()!()).then(wait);
    for (let i = 0; i < 200; i++) inbox.accept(createEventFrom('group'), REPLY, {}, park);
    await new Promise(setImmediate);
    expect(flood(() => createEventFrom('group'))).toBe(50);
    await drain();
  });

  it('sends a bounded number of busy notices, once per event and never for an event it already accepted', async () => {
    const [old, fresh] = [createEventFrom('a', 'Eve'), createEventFrom('a', 'Eve')];
    const { inbox, flood, wait, drain } = createStalledInbox(false, {
      ...createNonDurableInbox(silentLog),
      hasEvent: async (event) => event === old,
    });
    const sendNotice = vi.fn(wait);
    const notifyBusy = (event: ChatEvent) => inbox.checkOverload!(event, REPLY)!.notifyUser(sendNotice);
    flood(() => createEventFrom('a', 'Eve'));
    expect(await notifyBusy(old)).toBe(true);
    const notices = [fresh, ...Array.from({ length: 99 }, () => createEventFrom('a', 'Eve'))].map(notifyBusy);
    await drain();
    expect((await Promise.all(notices)).filter(Boolean)).toHaveLength(25);
    expect(await notifyBusy(fresh)).toBe(true);
    expect(sendNotice).toHaveBeenCalledTimes(25);
  });

  it('reacts to sustained event loop lag but not to a single stall', () => {
    vi.useFakeTimers({ toFake: ['setInterval'] });
    onTestFinished(() => void vi.useRealTimers());
    let now = 0;
    const isBehind = startCpuOverloadDetector(() => now);
    const sampleLag = (sampleCount: number, ms: number) => {
      for (let i = 0; i < sampleCount; i++) {
        now += ms;
        vi.advanceTimersToNextTimer();
      }
      return isBehind();
    };
    expect([sampleLag(1, 9000), sampleLag(20, 300), sampleLag(3, 500), sampleLag(50, 100)]).toEqual([
      false,
      false,
      true,
      false,
    ]);
  });
});

describe('a user who is rejected under load', () => {
  async function setUpBusyBot() {
    const store = await openStore('file::memory:');
    onTestFinished(() => store.close());
    const tools = { store, now: Date.now, random: () => 0.5 } as AppServices;
    const { open, wait } = createGate();
    const base = { summary: 'Does it.', policy: allowAll, input: z.object({}) };
    const fields = [{ kind: 'paragraph' as const, name: 'words', label: 'Words' }];
    const form = () => ({ action: 'ask:form', title: 'Form', fields });
    const slow = vi.fn(() => wait().then(() => reply(text('done at last'))));
    const commands = [
      defineCommand({ ...base, name: 'slow', run: slow }),
      defineCommand({
        ...base,
        name: 'ask',
        run: () => reply(text('Write'), buttons({ action: 'ask:form', label: 'Open' })),
        actions: bindActionHandlers(defineActions('ask', { form: noArgs }), {
          form: { policy: allowAll, ackMode: 'form', form, run: () => reply(text('handed in')) },
        }),
      }),
    ];
    const inbox = withAdmissionControl(createInbox({ ...tools, log: silentLog }), () => false, {
      ...DEFAULT_ADMISSION_LIMITS,
      maxPerUser: 2,
    });
    const take = vi.spyOn(inbox, 'accept');
    const waitUntilIdle = () => Promise.all(take.mock.results.map(({ value }) => value.done));
    const drain = async () => {
      open();
      await waitUntilIdle();
      expect(slow).toHaveBeenCalledTimes(2);
    };
    /** Uses up Ana's quota and leaves her with an open form. */
    const fill = async (ana: TestChatUser, ben: TestChatUser) => {
      await ben.command('/ask');
      const prompt = (await ana.waitForMessages(containsText('Write'))).at(-1)!;
      await waitUntilIdle();
      for (let i = 0; i < 3; i++) await ana.command('/slow');
      const notices = (await ana.waitForMessages(containsText('I can’t accept this one'))).filter((m) =>
        /can’t accept this one.*try again/.test(m.text),
      );
      expect(notices).toMatchObject([{ private: true }]);
      await ana.press(prompt, 'Open');
      await ana.getOpenForm();
    };
    return { bot: createBot(commands as Command[], tools, silentLog), inbox, store, fill, drain };
  }
  const collectReplies = async (user: TestChatUser) =>
    (await user.waitForMessages(containsText('handed in'))).flatMap(
      (m) => /done at last|handed in/.exec(m.text) ?? [],
    );
  const ALL_REPLIES = ['done at last', 'done at last', 'handed in'];

  it('is notified privately, keeps their form input and gets the accepted replies on Discord', async () => {
    const { bot, inbox, fill, drain } = await setUpBusyBot();
    const server = await startFakeDiscord();
    const adapter = await startDiscordAdapter({ ...server, bot, inbox, log: silentLog });
    onTestFinished(() => adapter.close().then(server.close));
    const ana = server.person('Ana');
    await fill(ana, server.person('Ben'));
    await ana.submit({ words: `${'my long thought '.repeat(240)}ends here` });
    const retryMessage = (
      await ana.waitForMessages((seen) => seen.some((m) => m.buttons.includes('Back to form')))
    ).at(-1)!;
    expect(retryMessage).toMatchObject({ private: true, text: expect.stringContaining('ends here') });
    await ana.mention('slow');
    const getAllContent = () =>
      [...server.world.messages.values()].map(({ message }) => getDiscordMessageText(message)).join();
    await expect
      .poll(getAllContent, { timeout: 60_000 })
      .toMatch(/About your message in <#\d+>: .*I can’t accept this one/);
    await drain();
    await ana.press(retryMessage, 'Back to form');
    await ana.getOpenForm();
    await ana.submit({});
    expect(await collectReplies(ana)).toEqual(ALL_REPLIES);
  });

  it('is notified privately, keeps their form input and gets the accepted replies on Slack', async () => {
    const { bot, inbox, fill, drain } = await setUpBusyBot();
    const chat = await startSlackOverSocket(bot, silentLog, manifestScopes, inbox);
    onTestFinished(() => chat.close());
    const ana = chat.person('Ana');
    await fill(ana, chat.person('Ben'));
    await expect(ana.submit({ words: 'mine' })).rejects.toThrow(
      'the form says: I’m still working on your earlier requests',
    );
    await drain();
    await ana.submit({ words: 'mine' });
    expect(await collectReplies(ana)).toEqual(ALL_REPLIES);
  });

  it('is told to retry and gets the accepted replies in the web app', async () => {
    const { bot, inbox, store, drain } = await setUpBusyBot();
    const page = await startTestWebApp({ bot, inbox, store: store.webChat });
    onTestFinished(() => page.close());
    const ana = await joinWebAppOverHttp(new URL(page.url).origin, 'Ana');
    for (let i = 0; i < 2; i++) await ana.sendOnce('/slow');
    expect(await (await ana.sendOnce('/ask')).json()).toEqual({
      error: expect.stringContaining('I can’t accept this one'),
      retry: 5,
    });
    await drain();
    expect(await ana.messages()).toHaveLength(4);
    expect((await ana.sendOnce('/ask')).ok).toBe(true);
  });
});
