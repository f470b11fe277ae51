// @module-tag slow

import { expect, it, onTestFinished } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { createDailyScheduler } from '../../../src/features/daily/flows/scheduler/scheduler.ts';
import { createRecordingLog } from '../../support/app/daily.ts';
import { createTestCore } from '../../support/app/test-app.ts';
import {
  GUEST_PLATFORMS,
  listMessages,
  press,
  run,
  waitForChange,
} from '../../support/platforms/guest-bot.ts';

it.each(GUEST_PLATFORMS)(
  'plays a season’s prediction in %s without leaving the channel',
  async (name, start) => {
    let now = Date.parse('2027-03-01T08:00Z');
    const messenger = (): PlatformAdapter => adapter;
    const app = await createTestCore({ now: () => now, messenger });
    onTestFinished(async () => void (await app.close()));
    const { adapter, organizer, member } = await start(app.services);
    const log = createRecordingLog();
    const scheduler = createDailyScheduler({ ...app.services, log, getPlatforms: () => [adapter.platform] });
    await run(organizer, '/daily post at=09:00 timezone=UTC content=season', /season/i);
    const post = await waitForChange(member, /What if reads are coalesced/, async () => {
      for (const day of [1, 2, 3, 4]) {
        now = Date.parse(`2027-03-0${day}T09:00Z`);
        await scheduler.tick();
      }
    });
    expect(post).toMatchObject({
      images: [{}],
      buttons: ['A', 'B', 'C', 'Previous', 'Interview each other'],
    });

    const verdict = await press(member, post, 'A', /orrect\./);
    expect(verdict.private).toBe(true);
    expect((await listMessages(member)).filter(({ text }) => /I sent you/.test(text))).toEqual([]);
    const runs = name === 'Slack' ? await press(member, verdict, 'See both runs', /Trade-off/) : verdict;
    expect(runs.images).toHaveLength(1);
    expect([...log.errors, ...app.errors]).toEqual([]);
  },
);
