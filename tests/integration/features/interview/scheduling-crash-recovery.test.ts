// @module-tag slow

import { expect, it } from 'vitest';
import type { AppServices } from '../../../../src/app/services.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { bookTime } from '../../../../src/features/interview/rules/lobby-rules.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import { openStore } from '../../../support/database/engine.ts';
import { FakePlatform } from '../../../support/group/chat.ts';

const MINUTE_MS = 60_000;
/** This is a Thursday. The two partners meet a day later. */
const START = Date.parse('2026-12-17T19:00:00Z');
const MEETING_TIME = START + 24 * 60 * MINUTE_MS;
const PLACE = { platform: 'page', workspaceId: 'page', channel: 'general' } as const;
/**
 * The windows (start time and minutes) in which something is due: the booking, the reminder, and the meeting
 * with its no-show.
 */
const ACTIVE_WINDOWS = [
  [START, 6],
  [MEETING_TIME - 60 * MINUTE_MS, 6],
  [MEETING_TIME, 6],
  [MEETING_TIME + 120 * MINUTE_MS, 6],
] as const;

/**
 * Runs from the booking to a no-show, crashing at the given step. Returns the messages sent and the
 * number of steps taken.
 */
async function runWithCrash(crash?: { readonly at: number; readonly after: boolean }) {
  const store = await openStore('file::memory:');
  let now = START;
  const platform = new FakePlatform(() => now);
  const ids: number[] = [];
  for (const name of ['Ana', 'Ben']) {
    const user = { platform: 'page', workspaceId: 'page', id: name, name } as const;
    const { id } = await store.learners.getOrCreate(user, now, () => 'UTC');
    ids.push(id);
  }
  const lobby = await store.lobbies.open({
    learner: ids[0]!,
    interviewers: ids.slice(1),
    channelRef: PLACE,
    setup: { round: 'design', level: 4, problem: 'chat' },
    dedupeKey: 'a',
    openEvent: 'a',
    card: {},
    at: now,
  });
  await store.lobbies.update(lobby.id, bookTime(lobby, MEETING_TIME, now));
  let incarnation = createCrashInjector(crash);
  const firstIncarnation = incarnation;
  for (const [from, minutes] of ACTIVE_WINDOWS)
    for (now = from; now < from + minutes * MINUTE_MS; now += MINUTE_MS) {
      const messenger = incarnation.wrap(platform);
      const lobbies = incarnation.wrap(store.lobbies, ['update']);
      const outbox = incarnation.wrap(store.outbox, ['enqueue', 'claim', 'finish', 'remove']);
      const tools = { store: { ...store, lobbies, outbox }, now: () => now, messenger: () => messenger };
      await mock.onTick?.(tools as unknown as AppServices).catch(() => undefined);
      if (incarnation.dead) incarnation = createCrashInjector(undefined);
    }
  await store.close();
  const messages = platform.posts.map(
    ({ channelRef, reply }) =>
      `${channelRef.thread ? 'thread' : channelRef.channel}: ${toPlainText(reply.blocks).slice(0, 40)}`,
  );
  return { told: messages.sort(), steps: firstIncarnation.steps };
}

it('sends every notification exactly once, whichever step the process crashes at', async () => {
  const baseline = await runWithCrash();
  expect(baseline.told).toHaveLength(8);
  const crashSteps = Array.from({ length: baseline.steps }, (_, at) => at);
  for (const at of crashSteps)
    for (const after of [false, true])
      expect(
        (await runWithCrash({ at, after })).told,
        `dies ${after ? 'after' : 'before'} step ${at}`,
      ).toEqual(baseline.told);
}, 300_000);
