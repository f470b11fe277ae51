import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { encodeDiscordReply } from '../../../../adapters/discord/encode.ts';
import type { AppServices } from '../../../../src/app/services.ts';
import { createBot } from '../../../../src/bot/index.ts';
import type { Outbox } from '../../../../src/chat/adapter.ts';
import { type ChatEvent, type Reply, toPlainText } from '../../../../src/chat/index.ts';
import round from '../../../../src/features/rounds/commands/index.ts';
import { loadScenarios } from '../../../../src/infra/content-loader.ts';
import { createRecordingLog } from '../../../support/daily.ts';
import { openStore, waitForIdleStores } from '../../../support/engine.ts';
import { buildCommandEvent } from '../../../support/headless-bot.ts';
import { storeOrphanedEvent } from '../../../support/orphaned-event.ts';
import { createFakeWorkers } from '../../../support/workers.ts';

/** Tests the life cycle of a round on a real database file, with a clock that the test controls. */
const sims = await loadScenarios();
let folder: string;
let tools: AppServices;
let posts: Reply[];
let outbox: Outbox;

async function startServices(): Promise<void> {
  const store = await openStore(`file:${join(folder, 'q.db')}`);
  const partialServices: Partial<AppServices> = {
    store,
    scenarios: sims,
    workers: createFakeWorkers(sims),
    now: () => Date.now(),
    random: () => 0.3,
    outbox: () => outbox,
  };
  tools = partialServices as AppServices;
}

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-round-'));
  posts = [];
  outbox = {
    platform: 'page',
    post: async (channelRef, reply) => ({ channelRef, messageId: String(posts.push(reply) - 1) }),
    edit: async ({ messageId }, reply) => void posts.splice(Number(messageId), 1, reply),
    async findByDedupeKey(channelRef, marker) {
      const index = posts.findIndex((post) => post.dedupeKey === marker);
      return index < 0 ? undefined : { channelRef, messageId: String(index) };
    },
    sendDirect: async () => undefined,
    checkCanPost: async () => undefined,
  };
  await startServices();
  vi.useFakeTimers({ toFake: ['setTimeout', 'Date'] });
});
afterEach(async () => {
  vi.useRealTimers();
  await tools.store.close();
  rmSync(folder, { recursive: true });
});

const sendEvent = async (event: ChatEvent) =>
  toPlainText((await createBot([round], tools, createRecordingLog()).handle(event))?.blocks ?? []);
const runRoundCommand = (userName: string, line: string) =>
  sendEvent(buildCommandEvent(userName, 'round', line));
const tapAction = (userName: string, action: string, ...values: string[]) =>
  sendEvent({ ...buildCommandEvent(userName, '', ''), kind: 'choose', action: `round:${action}`, values });
const castVote = async (userName: string, worth: number, id = 1) =>
  tapAction(
    userName,
    `vote:${id}:${(await tools.store.rounds.get(id))!.puzzle.options.findIndex((option) => option.credit === worth)}`,
  );
async function advanceSeconds(seconds: number) {
  for (let remaining = seconds; remaining > 0; remaining--)
    await vi.advanceTimersByTimeAsync(Math.min(remaining, 1) * 1000).then(waitForIdleStores);
}
const getChannelTexts = () => posts.map(({ blocks }) => toPlainText(blocks));
const getLearnerId = async (userName: string) =>
  (await tools.store.learners.find(buildCommandEvent(userName, '', '').user))!.id;

it('starts one round for two requests, reveals nothing for 60 s, rejects late votes and accumulates points', async () => {
  const startReplies = await Promise.all([
    runRoundCommand('Ana', 'start next raft'),
    runRoundCommand('Ben', 'start next lock'),
  ]);
  expect(startReplies.filter((message) => message.includes('A round is already in progress'))).toHaveLength(
    1,
  );
  const before = getChannelTexts();
  await castVote('Ana', 0);
  await castVote('Ana', 1);
  await castVote('Ben', 0);
  expect(await tapAction('Cy', 'vote:1:9')).toContain('isn’t an option');
  expect(await tapAction('Cy', 'vote:99:0')).toContain('no active round');
  expect(await tapAction('Cy', 'vote:x:0')).toContain('This button is invalid');
  expect(await tapAction('Ana', 'mine:1')).not.toContain('You chose');
  await advanceSeconds(59);
  expect(getChannelTexts()).toEqual(before);
  await advanceSeconds(2);
  expect(await castVote('Ben', 1)).toContain('wasn’t counted');
  expect(getChannelTexts()).toEqual([
    expect.not.stringContaining('[A]'),
    expect.stringContaining('1. Ana 100 · 2. Ben 0'),
  ]);

  await runRoundCommand('Ben', 'start next raft');
  for (const userName of ['Ana', 'Ben'])
    await castVote(
      userName,
      1,
      (await tools.store.rounds.listRecent(buildCommandEvent('', '', '').channelRef, 1))[0]!.id,
    );
  await advanceSeconds(61);
  expect(getChannelTexts()[3]).toContain('1. Ana 200 · 2. Ben 100');
});

it('closes a round at the fiftieth vote and accepts no more', async () => {
  await runRoundCommand('p0', 'start next raft');
  const replies = await Promise.all(Array.from({ length: 55 }, (_, i) => castVote(`p${i}`, 1)));
  expect(replies.filter((message) => message.includes('You voted for'))).toHaveLength(50);
  await advanceSeconds(0.1);
  expect(getChannelTexts().slice(1)).toEqual([expect.stringContaining('50 of 50 correct')]);
  expect(await tapAction('p40', 'mine:1')).toContain('Your total is 100, and you rank 1 of 50');
});

it('replays the replies to leaving and revealing after a restart', async () => {
  await runRoundCommand('Ana', 'start next raft');
  for (const userName of ['Ana', 'Ben']) await castVote(userName, 1);
  const createPress = (userName: string, action: string): ChatEvent => ({
    ...buildCommandEvent(userName, '', ''),
    kind: 'choose',
    action,
    values: [],
  });
  const [leaveEvent, revealEvent] = [
    createPress('Ben', 'round:leave:1'),
    createPress('Ana', 'round:reveal:1'),
  ];
  for (const event of [leaveEvent, revealEvent]) await storeOrphanedEvent(tools.store, event);
  const replies = [await sendEvent(leaveEvent), await sendEvent(revealEvent)];
  await advanceSeconds(1);
  expect(replies[1]).toContain('Voting closed with 1 vote');
  expect([
    await sendEvent({ ...leaveEvent, crashedAttemptCount: 1 }),
    await sendEvent({ ...revealEvent, crashedAttemptCount: 1 }),
  ]).toEqual(replies);
});

it('continues after a restart and does not repeat a post whose response was lost', async () => {
  const start = buildCommandEvent('Ana', 'round', 'start next raft');
  await sendEvent(start);
  await castVote('Ana', 1);
  vi.clearAllTimers();
  await tools.store.close();
  await startServices();
  expect(await sendEvent({ ...start, crashedAttemptCount: 1 })).toContain('Your round has started');
  await castVote('Ben', 0);
  await advanceSeconds(300);
  expect(await castVote('Cy', 1)).toContain('wasn’t counted');
  const { post } = outbox;
  outbox.post = (place, reply) => post(place, reply).then(() => Promise.reject(new Error('connection lost')));
  await expect(round.onTick!(tools)).rejects.toThrow();
  await advanceSeconds(60);
  await Promise.all([round.onTick!(tools), round.onTick!(tools)]);
  expect(getChannelTexts()).toEqual([
    expect.stringContaining('Voting is closed'),
    expect.stringContaining('1. Ana 100, 2. Ben 0'),
  ]);
  expect(await tools.store.rounds.listDue(Number.MAX_SAFE_INTEGER)).toEqual([]);
});

it('keeps the posted question when the database fails while a round is starting', async () => {
  const { rounds } = tools.store;
  const outageError = Object.assign(new Error('away'), { code: 'POSTGRES_AWAY' });
  vi.spyOn(rounds, 'update').mockRejectedValueOnce(outageError);
  expect(await sendEvent(buildCommandEvent('Ana', 'round', 'start next raft'))).toContain(
    'cannot be reached',
  );
  expect(await sendEvent(buildCommandEvent('Ana', 'round', 'start next raft'))).toContain(
    'Your round has started',
  );
  await advanceSeconds(1);
  expect(getChannelTexts()).toEqual([expect.stringContaining('Votes are hidden')]);
});

it('gives the full time to a round whose question is posted just before it would have expired', async () => {
  const { post } = outbox;
  outbox.post = () => Promise.reject(Object.assign(new Error('away'), { code: 'POSTGRES_AWAY' }));
  await runRoundCommand('Ana', 'start next raft');
  await advanceSeconds(59);
  outbox.post = async (place, reply) => {
    vi.advanceTimersByTime(2000);
    await round.onTick!(tools);
    return post(place, reply);
  };
  expect(await runRoundCommand('Ana', 'start next raft')).toContain('Your round has started');
  expect(await castVote('Ben', 0)).toContain('You voted for');
});

it('does not name players who leave, hide or are erased, and keeps the answer out of exports', async () => {
  const { learners } = tools.store;
  await runRoundCommand('Ana', 'start next raft');
  for (const userName of ['Ana', 'Ben', 'Cy', 'Dora', 'Eli']) await castVote(userName, 1);
  const exported = await learners.exportData(await getLearnerId('Ana'));
  expect(exported.playerActions).toMatchObject([{ points: null }, { points: null }]);
  expect(exported.rounds).toBeUndefined();
  await learners.erase(await getLearnerId('Ana'));
  await tapAction('Ben', 'leave:1');
  await learners.setHidden(await getLearnerId('Cy'), true);
  await advanceSeconds(61);
  expect(getChannelTexts()[1]).toContain('Dora, Eli and 1 more');
  await learners.erase(await getLearnerId('Dora'));
  await round.onTick!(tools);
  expect(getChannelTexts().slice(1)).toEqual([expect.not.stringMatching(/Ana|Ben|Cy|Dora/)]);
});

it('lets only the host stop a round and awards no points to a solo player', async () => {
  expect(await runRoundCommand('Ana', 'stop')).toContain('no active round');
  await runRoundCommand('Ana', 'start next raft');
  expect(await runRoundCommand('Ben', 'stop')).toContain('you must be the person who started it');
  const warning = await createBot([round], tools, createRecordingLog()).handle(
    buildCommandEvent('Ana', 'round', 'stop'),
  );
  const [confirmButton] = warning!.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []));
  await tapAction('Ana', confirmButton!.action.replace('round:', ''));
  expect(await castVote('Ben', 1)).toContain('was canceled');
  await runRoundCommand('Ben', 'start next raft');
  await castVote('Ben', 1, 2);
  await advanceSeconds(61);
  expect(getChannelTexts()).toEqual(
    ['This round was canceled', 'Voting is closed', 'No points'].map((message) =>
      expect.stringContaining(message),
    ),
  );
});

it('explains why a round cannot start and leaves the channel free', async () => {
  expect(await runRoundCommand('Ana', 'start duel rafd')).toContain('Did you mean raft');
  expect(await runRoundCommand('Ana', 'start incident raft')).toContain('october-2025');
  const start = buildCommandEvent('Ana', 'round', 'start');
  expect(await sendEvent({ ...start, channelRef: { ...start.channelRef, isDirect: true } })).toContain(
    'in a channel',
  );
  const workingOutbox = { ...outbox };
  outbox.post = async () => {
    outbox.checkCanPost = async () => 'I lack Send Messages.';
    throw new Error('403');
  };
  expect(await runRoundCommand('Ana', 'start next raft')).toContain('I lack Send Messages');
  outbox = workingOutbox;
  expect(await runRoundCommand('Ana', 'start next raft')).toContain('Your round has started');
});

it("charges a minute once per piece of evidence, never the last minute, and shows the group's timeline in the review", async () => {
  await runRoundCommand('Ana', 'start incident october-2025');
  await advanceSeconds(20);
  expect(await tapAction('Ben', 'ask:1', '1')).toMatch(/Logs for e1.*writes plan 2.*8:40 left/s);
  expect(await tapAction('Ana', 'ask:1', '1')).toContain('already posted');
  await advanceSeconds(10);
  await castVote('Ana', 1);
  for (const userName of ['Ben', 'Cy']) await castVote(userName, 0);
  await advanceSeconds(400);
  expect(await tapAction('Ana', 'ask:1', '2')).toContain('enough time');
  await round.onTick!(tools);
  await advanceSeconds(111);
  expect(getChannelTexts().join()).toMatch(
    /0:20` Ben requested “Logs for e1”\n`1:30` Ana proposed.*10:00` Option . won with 2 of 3.*Simplified.*101925.*misses the target.*Ana 95/s,
  );
});

it.each(['x', '_'])(
  'fits the longest review, with names padded by %s, into messages that Discord does not split',
  { tags: 'slow' },
  async (padding) => {
    const buildName = (i: number) => String(i).padEnd(32, padding);
    await runRoundCommand('Ana', 'start incident october-2025');
    for (let i = 0; i < 5; i++) await tapAction(buildName(i), 'ask:1', String(i));
    for (let i = 0; i < 50; i++) await tapAction(buildName(i), `vote:1:${i % 4}`);
    await advanceSeconds(1);
    expect(
      posts.map(
        ({ blocks, dedupeKey }) => encodeDiscordReply(blocks, { extras: 'last', dedupeKey }).parts.length,
      ),
    ).toEqual([1, 1, 1]);
  },
);
