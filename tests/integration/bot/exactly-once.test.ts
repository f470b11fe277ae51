import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import * as z from 'zod';
import { startDiscordAdapter } from '../../../adapters/discord/index.ts';
import { createInteractionHandler } from '../../../adapters/discord/interaction.ts';
import { POSSIBLE_DUPLICATE_NOTICE } from '../../../adapters/slack/answer.ts';
import type { AppServices } from '../../../src/app/services.ts';
import { adminsOnlyPolicy } from '../../../src/bot/access.ts';
import { bindActionHandlers } from '../../../src/bot/action-handlers.ts';
import { defineActions, noArgs } from '../../../src/bot/action-id.ts';
import {
  allowAll,
  type Command,
  defineCommand,
  type RequestContext,
  UserError,
} from '../../../src/bot/command.ts';
import type { Inbox } from '../../../src/chat/adapter.ts';
import { createNonDurableInbox } from '../../../src/chat/inbox.ts';
import {
  type AckMode,
  buttons,
  type ChatEvent,
  getChatEventKey,
  privateReply,
  type Reply,
  reply,
  text,
  toPlainText,
} from '../../../src/chat/index.ts';
import { createConversationQueue } from '../../../src/chat/ordering.ts';
import { getCurrentRequester, type Requester } from '../../../src/chat/request-context.ts';
import { createStandaloneAppCluster } from '../../../src/infra/cluster/index.ts';
import { createInbox } from '../../../src/pipeline/inbox.ts';
import { createBot } from '../../../src/pipeline/index.ts';
import { storeOrphanedEvent } from '../../support/app/orphaned-event.ts';
import { openStore } from '../../support/database/engine.ts';
import { buildCommandEvent } from '../../support/database/store.ts';
import { startFakeDiscord } from '../../support/discord/index.ts';
import { silentLog } from '../../support/runner/log.ts';
import { createImageBlock } from '../../support/slack/scripted-bot.ts';
import { manifestScopes, startSlackOverSocket } from '../../support/slack/start.ts';

/**
 * Checks that each event gets exactly one reply, even if its command makes no effort to be idempotent. Each
 * bot in this file represents a new process.
 */
const folder = mkdtempSync(join(tmpdir(), 'quorum-once-'));
const store = await openStore(`file:${join(folder, 'q.db')}`);
afterAll(() => store.close().then(() => rmSync(folder, { recursive: true })));
const tools = { store, now: Date.now, random: () => 0.5 } as AppServices;

const HOUR_MS = 3_600_000;

type TestHandler = (context: RequestContext & AppServices) => Reply | Promise<Reply>;
function createBotThat(handler: TestHandler, may = allowAll) {
  const run = (_: unknown, context: RequestContext & AppServices) => handler(context);
  const form = () => ({
    action: 'do:form',
    title: 'Form',
    fields: [{ kind: 'line' as const, name: 'a', label: 'A' }],
  });
  const doCommand: Command<AppServices> = defineCommand({
    name: 'do',
    summary: 'Does it.',
    policy: may,
    input: z.object({}),
    run,
    actions: bindActionHandlers(defineActions('do', { change: noArgs, form: noArgs }), {
      change: { policy: may, ackMode: 'update', run },
      form: { policy: may, ackMode: 'form', form, run },
    }),
  });
  return createBot([doCommand], tools, silentLog);
}
const repliesWith = (message: string) => () => reply(text(message));
const failsWith = (message: string) => () => Promise.reject(new UserError(message));
const getReplyText = async (answer: Promise<Reply | undefined>) => toPlainText((await answer)?.blocks ?? []);
async function createPendingEvent(overrides: object = {}, userName = 'Ana'): Promise<ChatEvent> {
  const incoming = { ...buildCommandEvent(userName, 'do', ''), ...overrides };
  await storeOrphanedEvent(store, incoming);
  return incoming;
}

describe('a recovered event', () => {
  it.each<[string, TestHandler, object?]>([
    ['text and an image', () => privateReply(text('a \0 question'), createImageBlock('its run'))],
    ['a rejection', failsWith('not now')],
    ['no reply', () => reply()],
    [
      'an update to a private message',
      repliesWith('next'),
      { kind: 'press', action: 'do:change', private: true },
    ],
  ])('replays the stored reply without running the command again: %s', async (_, handler, overrides) => {
    const incoming = await createPendingEvent(overrides);
    const first = await createBotThat(handler).handle(incoming);
    const secondHandler = vi.fn(repliesWith('another'));
    for (const crashedAttemptCount of [1, 7])
      expect(await createBotThat(secondHandler).handle({ ...incoming, crashedAttemptCount })).toEqual(first);
    expect(secondHandler).not.toHaveBeenCalled();
    expect(
      await getReplyText(createBotThat(secondHandler).handle({ ...incoming, crashedAttemptCount: 8 })),
    ).toContain('so I gave up on it');
  });

  it('does not write stale state to a message that other users also update', async () => {
    const incoming = await createPendingEvent({ kind: 'press', action: 'do:change' });
    await createBotThat(repliesWith('Ana comes')).handle(incoming);
    const redeliver = (handler: TestHandler) =>
      getReplyText(createBotThat(handler).handle({ ...incoming, crashedAttemptCount: 1 }));
    expect(await redeliver(repliesWith('Ana and Ben come'))).toBe('Ana and Ben come');
    expect(await redeliver(failsWith('it is over'))).toContain('your request was completed');
  });

  it('keeps the first reply when a process that was declared dead finishes with another', async () => {
    const incoming = await createPendingEvent();
    await createBotThat(async () => {
      await createBotThat(repliesWith('counted')).handle({ ...incoming, crashedAttemptCount: 1 });
      throw new UserError('too late');
    }).handle(incoming);
    expect(
      await getReplyText(
        createBotThat(repliesWith('another')).handle({ ...incoming, crashedAttemptCount: 2 }),
      ),
    ).toBe('counted');
  });

  it('is not restarted by a redelivery after it was dead-lettered', async () => {
    const [incoming, bot] = [await createPendingEvent(), createBotThat(repliesWith('anew'))];
    await bot.handle({ ...incoming, crashedAttemptCount: 8 });
    expect(await bot.handle(incoming)).toBeUndefined();
  });

  it('is marked as done when its process died after saving the reply', async () => {
    const [incoming, bot] = [await createPendingEvent(), createBotThat(repliesWith('anew'))];
    const answerSpy = vi.spyOn(store.deliveries, 'getStoredReply');
    onTestFinished(() => answerSpy.mockRestore());
    answerSpy.mockResolvedValueOnce(JSON.stringify({ reply: reply(text('kept')) }));
    expect(await getReplyText(bot.handle({ ...incoming, crashedAttemptCount: 1 }))).toBe('kept');
    expect(await bot.handle(incoming)).toBeUndefined();
  });

  it('puts its reply where its progress was shown', async () => {
    const [incoming, onProgress] = [await createPendingEvent(), vi.fn()];
    await createBotThat(() => {
      getCurrentRequester().onProgress?.([text('half')]);
      return reply(text('whole'));
    }).handle(incoming);
    await createBotThat(repliesWith('another')).handle({ ...incoming, crashedAttemptCount: 1 }, onProgress);
    expect(onProgress.mock.calls).toMatchObject([[{ progress: true }]]);
  });

  it('is dead-lettered if it crashes processes, while events that crashed alongside it are answered', async () => {
    const events = [await createPendingEvent({}, 'Eve'), await createPendingEvent()];
    await new Promise((dead) => {
      const third = createBotThat(() => new Promise(dead));
      for (const incoming of events) void third.handle({ ...incoming, crashedAttemptCount: 2 });
    });
    const fourth = createBotThat(repliesWith('answered'));
    const replies = await Promise.all(
      events.map((incoming) => getReplyText(fourth.handle({ ...incoming, crashedAttemptCount: 3 }))),
    );
    expect(replies.sort()).toEqual([expect.stringContaining('so I gave up on it'), 'answered']);
  });

  it.each<[string, (requester: Requester) => void, string]>([
    ['in the judge’s queue', (requester) => requester.onQueued?.(4), 'answered'],
    [
      'behind other long runs',
      (requester) => requester.onLongWait?.({ budgetMs: 1, jobsAhead: 2 }),
      'answered',
    ],
    ['alone', (requester) => requester.onLongWait?.({ budgetMs: 1, jobsAhead: 0 }), 'so I gave up on it'],
  ])('is blamed for a crash only if no job was ahead of it: %s', async (_, announce, expected) => {
    const incoming = await createPendingEvent();
    await new Promise((dead) => {
      const third = createBotThat(() => {
        announce(getCurrentRequester());
        return new Promise(() => store.deliveries.markHandled('a later write', 0).then(dead));
      });
      void third.handle({ ...incoming, crashedAttemptCount: 2 });
    });
    const fourth = createBotThat(repliesWith('answered'));
    expect(await getReplyText(fourth.handle({ ...incoming, crashedAttemptCount: 3 }))).toContain(expected);
  });
});

it('exports and erases a stored reply along with its user', async () => {
  const incoming = await createPendingEvent({}, 'Cy');
  await createBotThat(repliesWith('for Cy')).handle(incoming);
  const { id } = (await store.learners.find(incoming.user))!;
  expect(JSON.stringify((await store.learners.exportData(id)).inbox)).toContain('for Cy');
  await store.learners.erase(id);
  expect(await store.deliveries.getStoredReply(getChatEventKey(incoming))).toBeUndefined();
});

describe('a request in flight when its learner is removed', () => {
  /**
   * Runs a command that saves learner data at the end, as grading does. While it runs, the learner is removed
   * and a new one is created.
   */
  async function runWhileLearnerLeaves(name: string, removeLearner: (learner: number) => Promise<unknown>) {
    const thread = { ...buildCommandEvent(name, 'do', '').channelRef, thread: name };
    const removeOnce = vi.fn<typeof removeLearner>().mockImplementationOnce(removeLearner);
    const bot = createBotThat(async ({ learner }) => {
      await removeOnce(learner.id);
      await getLearnerId(`after ${name}`);
      await store.threads.assign(thread, { command: 'do', subject: '', learner: learner.id, at: 0 });
      return reply(text('graded'));
    });
    const form = { kind: 'submit', action: 'do:form', fields: { a: 'my code' } };
    return [
      await getReplyText(bot.handle(await createPendingEvent(form, name))),
      (await store.threads.getOwner(thread))?.learner,
    ];
  }
  const getLearnerId = async (name: string) =>
    (await store.learners.getOrCreate(buildCommandEvent(name, 'do', '').user, 0)).id;

  it('saves nothing and does not echo the input after an erasure', async () => {
    expect(await runWhileLearnerLeaves('Di', (id) => store.learners.erase(id))).toEqual([
      expect.stringMatching(/^You erased your data.*$/),
      undefined,
    ]);
  });

  it('is credited to the linked account', async () => {
    const older = await getLearnerId('Ed at work');
    await store.accountLinks.issueCode(older, 'code', 1, 0);
    const link = (id: number) =>
      store.accountLinks.redeemCode(id, 'code', 0, () => ({ reviews: [] }), String);
    expect(await runWhileLearnerLeaves('Ed', link)).toEqual(['graded', older]);
  });
});

it('prunes inbox entries older than a day while running, even for a platform that is no longer served', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const key = getChatEventKey(await createPendingEvent());
  let now = Date.now() + 23 * HOUR_MS;
  await createInbox({ store, now: () => now, log: silentLog }).resume('mcp', vi.fn());
  expect(await store.deliveries.isKnown(key)).toBe(true);
  now += HOUR_MS + 1;
  vi.advanceTimersByTime(HOUR_MS);
  await vi.waitFor(async () => expect(await store.deliveries.isKnown(key)).toBe(false), 10_000);
});

it('repeats a reply whose completion a database crash undid before it answers the next event', async () => {
  const [first, next] = [buildCommandEvent('Bo', 'do', ''), buildCommandEvent('Bo', 'do', '')];
  const ackMode: AckMode = { type: 'reply', private: true };
  const cluster = createStandaloneAppCluster();
  const { consume } = cluster.queue;
  // Postgres's queue is polled, so a job starts later than a new event can.
  cluster.queue.consume = (name, handle) => consume(name, (job) => sleep(200).then(() => handle(job)));
  const inbox = createInbox({ ...tools, log: silentLog }, cluster);
  const shown = [];
  const show = async ({ id }) => void shown.push(id);
  const removal = vi.spyOn(store.deliveries, 'removeAnswered').mockResolvedValueOnce();
  onTestFinished(() => cluster.close().then(() => removal.mockRestore()));

  await inbox.accept(first, ackMode, {}, () => show(first)).done;
  await inbox.resume(first.channelRef.platform, ({ event }) => show(event));
  await inbox.accept(next, ackMode, {}, () => show(next)).done;
  expect(shown.filter((id) => id === first.id || id === next.id)).toEqual([first.id, first.id, next.id]);
});

describe('an event that meets a full disk', () => {
  function failOnce(method: 'markHandled' | 'saveAndClaim') {
    const spy = vi.spyOn(store.deliveries, method);
    onTestFinished(() => spy.mockRestore());
    spy.mockRejectedValueOnce(Object.assign(new Error('full'), { code: 'SQLITE_FULL' }));
  }

  it('is not answered again when it is redelivered', async () => {
    const [incoming, bot] = [buildCommandEvent('Ana', 'do', ''), createBotThat(repliesWith('done'))];
    failOnce('markHandled');
    expect(await getReplyText(bot.handle(incoming))).toBe('done');
    expect(await bot.handle(incoming)).toBeUndefined();
  });

  it('has no effect when it is redelivered after the user was asked to try again', async () => {
    const handler = vi
      .fn<TestHandler>(repliesWith('done'))
      .mockRejectedValueOnce(Object.assign(new Error('full'), { code: 'SQLITE_FULL' }));
    const [incoming, bot] = [buildCommandEvent('Ana', 'do', ''), createBotThat(handler)];
    expect(await getReplyText(bot.handle(incoming))).toContain('Please try again');
    expect(await bot.handle(incoming)).toBeUndefined();
    // The inbox recovers an event whose reply never reached the user.
    expect(await getReplyText(bot.handle({ ...incoming, crashedAttemptCount: 1 }))).toBe('done');
  });

  it('is stored as soon as there is room, for as long as it is unanswered', async () => {
    const incoming = buildCommandEvent('Ana', 'do', '');
    const isStored = () => store.deliveries.isKnown(getChatEventKey(incoming));
    failOnce('saveAndClaim');
    const answer = vi.fn(() => vi.waitUntil(isStored, 10_000).then(() => undefined));
    await createInbox({ ...tools, log: silentLog }).accept(
      incoming,
      { type: 'reply', private: true },
      {},
      answer,
    ).done;
    expect(answer).toHaveResolvedTimes(1);
    expect(await isStored()).toBe(false);
  });

  it('leaves no row behind if it is answered while it is being stored', async () => {
    const incoming = buildCommandEvent('Ana', 'do', '');
    const answered = Promise.withResolvers<void>();
    const saveAndClaim = vi
      .fn<typeof store.deliveries.saveAndClaim>(async (delivery) => {
        answered.resolve();
        await sleep(100);
        return store.deliveries.saveAndClaim(delivery);
      })
      .mockRejectedValueOnce(new Error('disk full'));
    const slowStore = { ...store, deliveries: { ...store.deliveries, saveAndClaim } };
    const inbox = createInbox({ ...tools, store: slowStore, log: silentLog });
    await inbox.accept(incoming, { type: 'reply', private: true }, {}, () => answered.promise).done;
    expect(saveAndClaim).toHaveResolvedTimes(1);
    expect(await store.deliveries.isKnown(getChatEventKey(incoming))).toBe(false);
  });
});

it('waits for a slow permission lookup only when the command would be denied without it', async () => {
  const { user } = buildCommandEvent('Ana', 'do', '');
  const handleWithRank = (
    ranked: ChatEvent['resolvePermissions'],
    bot = createBotThat(repliesWith('done'), adminsOnlyPolicy),
  ) => getReplyText(bot.handle({ ...buildCommandEvent('Ana', 'do', ''), resolvePermissions: ranked }));
  expect(await handleWithRank(async () => ({ ...user, isManager: true }))).toBe('done');
  expect(await handleWithRank(async () => user)).toMatch(/^This command is only for admin.*$/);
  expect(await handleWithRank(async () => undefined)).toContain('couldn’t check your permissions');
  expect(await handleWithRank(() => new Promise(() => {}), createBotThat(failsWith('no')))).toBe('no');
});

it("clears Discord's loading state when the reply to a recovered event is empty", async () => {
  const deleteOriginal = vi.fn();
  const api = { acknowledge: async () => 'already-acknowledged', deleteOriginal };
  const parts = {
    api,
    bot: createBotThat(() => reply()),
    enqueue: createConversationQueue(),
    openAttachments() {},
    log: silentLog,
  };
  const raw = { id: '1', type: 2, data: { type: 1, name: 'do' }, channel: { id: '2' }, user: { id: '3' } };
  await createInteractionHandler(parts as never)(raw as never, {
    event: await createPendingEvent({ crashedAttemptCount: 1 }),
    replyContext: {},
    at: 0,
  });
  expect(deleteOriginal).toHaveBeenCalledOnce();
});

describe('a click on Discord whose form is in the memory of only some processes', () => {
  const withoutForm: AckMode = { type: 'reply', private: true, replacesForm: true };
  /** The first process chooses the given acknowledgment, and leaves a reply that it owes to `recover`. */
  async function clickInFirstProcess(chooseAckMode: (usual: AckMode) => AckMode) {
    const server = await startFakeDiscord();
    const bot = createBotThat(() => reply(buttons({ action: 'do:form', label: 'Open' })));
    const state = { chooseAckMode, recover: async () => {} };
    const resume = vi.fn<Inbox['resume']>();
    const adapter = await startDiscordAdapter({
      bot: {
        ...bot,
        getAckMode: (event) =>
          event.kind === 'press' ? state.chooseAckMode(bot.getAckMode(event)) : bot.getAckMode(event),
      },
      inbox: {
        ...createNonDurableInbox(silentLog),
        resume,
        accept(event, _, replyContext, answer) {
          const recovered = { event: { ...event, crashedAttemptCount: 1 }, replyContext, at: Date.now() };
          state.recover = () => resume.mock.calls[0]![1](recovered);
          const persisted = Promise.resolve(true);
          return { persisted, done: event.kind === 'press' ? Promise.resolve() : persisted.then(answer) };
        },
      },
      log: silentLog,
      token: server.token,
      apiUrl: server.apiUrl,
    });
    onTestFinished(() => adapter.close().then(() => server.close()));
    await adapter.resume();
    const ana = server.person('Ana');
    await ana.command('/do');
    const seen = await ana.waitForMessages((all) => all.some((m) => m.buttons.includes('Open')));
    await ana.press(seen[0]!, 'Open');
    await expect.poll(() => [...server.world.interactions.values()].at(-1)!.acked).toBeDefined();
    const listReplies = async () => (await ana.waitForMessages(() => true)).slice(1).map((m) => m.text);
    return { ana, state, listReplies };
  }

  it('gets a button that opens the form if it was acknowledged without it', async () => {
    const { state, listReplies } = await clickInFirstProcess(() => withoutForm);
    state.chooseAckMode = (usual) => usual;
    await state.recover();
    expect(await listReplies()).toEqual(['One more step:']);
  });

  it('gets no reply if it is replayed after the form has opened', async () => {
    const { ana, state, listReplies } = await clickInFirstProcess((usual) => usual);
    const { recover } = state;
    state.chooseAckMode = () => withoutForm;
    await ana.redeliver!();
    await expect.poll(() => state.recover).not.toBe(recover);
    await state.recover();
    expect(await listReplies()).toEqual([]);
  });
});

describe('exactly-once replies on Slack', () => {
  async function setUpSlack(handler: TestHandler, may = allowAll) {
    const deliveries: Promise<void>[] = [];
    const createFreshInbox = () =>
      createInbox({ ...tools, log: silentLog }, { ...createStandaloneAppCluster(), isMultiProcess: true });
    // The two deliveries share nothing in memory.
    const take: Inbox['accept'] = (...args) => {
      const delivery = createFreshInbox().accept(...args);
      deliveries.push(delivery.done);
      return delivery;
    };
    const chat = await startSlackOverSocket(createBotThat(handler, may), silentLog, manifestScopes, {
      ...createFreshInbox(),
      accept: take,
    });
    onTestFinished(() => chat.close());
    const ana = chat.person('Ana');
    const seen = () => Promise.all(deliveries).then(() => ana.waitForMessages(() => true));
    return { server: chat.server, ana, seen };
  }

  it.each(['response_url', 'chat.postEphemeral'])(
    'flags a private message as a possible duplicate when the outcome of %s is unknown',
    async (method) => {
      const { server, ana, seen } = await setUpSlack(() => privateReply(text('yours')));
      server.failNext(method, { status: 500, done: true });
      await (method === 'response_url' ? ana.command('/do') : ana.mention('do'));
      const privateMessages = (await seen()).filter((m) => m.private);
      expect(privateMessages.map((m) => m.text.includes(POSSIBLE_DUPLICATE_NOTICE))).toEqual([false, true]);
    },
  );

  it.each(['response_url', 'chat.postEphemeral'])(
    'does not retry %s while its success could not be recorded',
    async (method) => {
      const { server, ana, seen } = await setUpSlack(() => privateReply(text('yours')));
      const outageError = Object.assign(new Error('away'), { code: 'POSTGRES_AWAY' });
      const privateCounts: number[] = [];
      const recordPrivateCount = () => privateCounts.push(server.world.messages.filter((m) => m.only).length);
      const done = vi
        .spyOn(store.deliveries, 'isHandled')
        .mockImplementation(async () => recordPrivateCount() === 1 && Promise.reject(outageError));
      onTestFinished(() => done.mockRestore());
      server.failNext(method, { status: 500, done: false });
      await (method === 'response_url' ? ana.command('/do') : ana.mention('do'));
      await seen().then(recordPrivateCount);
      expect(privateCounts).toEqual([0, 0, 1]);
    },
  );

  it('links to a direct message whose response was lost, and does not repeat it in the channel', {
    tags: 'slow',
  }, async () => {
    const { server, ana, seen } = await setUpSlack(() =>
      privateReply(text('yours'), createImageBlock('a run')),
    );
    server.chooseFault = (path) =>
      path.endsWith('chat.postMessage') ? { status: 500, done: true } : undefined;
    await ana.command('/do');
    const texts = (await seen()).map((message) => message.text).join('\n');
    expect(texts.match(/yours|I sent you a/g)).toEqual(['yours', 'I sent you a']);
    expect(server.calls).toContainEqual({ method: 'chat.getPermalink' });
  });

  it('reports an expired form trigger once, whichever process receives the press', async () => {
    const { server, ana, seen } = await setUpSlack(() =>
      reply(buttons({ action: 'do:form', label: 'Open' })),
    );
    await ana.command('/do');
    server.world.triggerLifetimeMs = 0;
    await ana.press((await seen()).at(-1)!, 'Open');
    await ana.redeliver!();
    await seen();
    await ana.redeliver!();
    expect((await seen()).filter((m) => m.text.includes('Please click the button again'))).toHaveLength(1);
  });

  it("does not deny an administrator because Slack's user lookup failed once", async () => {
    const { server, ana, seen } = await setUpSlack(repliesWith('done'), adminsOnlyPolicy);
    Object.assign(ana.user, { admin: true });
    server.failNext('users.info', { status: 200, error: 'internal_error' });
    await ana.command('/do');
    expect((await seen()).at(-1)?.text).toMatch(/^done\n/);
  });
});
