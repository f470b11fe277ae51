// @module-tag slow

/** Whole seasons on the strict local Discord and Slack servers. */

import { DAY_MS } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../../src/chat/adapter.ts';
import { createDailyScheduler } from '../../../../src/features/daily/index.ts';
import { TestGroup } from '../../../support/group/index.ts';
import {
  fill,
  GUEST_PLATFORMS,
  listMessages,
  press,
  run,
  waitForChange,
} from '../../../support/platforms/guest-bot.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { chooseSweepSize } from '../../../support/runner/sweep.ts';

describe.each(GUEST_PLATFORMS)('on %s', (name, start) => {
  it.each(
    [
      { weeks: 2, first: 'in 1 week', off: '2027-03-09', units: [3, 6] },
      { weeks: 4, first: 'in 6 weeks', off: '2027-03-10', units: [1, 3, 6, 10] },
      // The holiday leaves the second week two posts, so its unit takes the third week too.
      { weeks: 6, first: 'in 4 weeks', off: '2027-03-08..2027-03-10', units: [1, 3, 6, 10, 12] },
    ].slice(0, chooseSweepSize({ quick: 1, full: 3 })),
  )(
    'plays $weeks weeks to the end, with a holiday and a changed date',
    async ({ weeks, first, off, units }) => {
      const platform = name === 'Discord' ? 'discord' : 'slack';
      let connected: PlatformAdapter | undefined;
      const group = await TestGroup.open({
        platform,
        startsAt: '2027-03-01T10:00Z',
        messenger: () => connected,
      });
      const { adapter, organizer, member } = await start(group.services);
      connected = adapter;
      const log = createErrorCollectingLog(group.errors);
      const scheduler = createDailyScheduler({ ...group.services, log, getPlatforms: () => [platform] });

      const question = await waitForChange(organizer, /last interview\?/, async () => {
        await organizer.command('/setup');
        await organizer.getOpenForm();
        await organizer.submit({ at: '09:00', timezone: 'UTC' });
      });
      const plan = await fill(organizer, question, 'Set the date', { date: first }, /season ends on/);
      const receipt = await press(organizer, plan, 'Start the season', /You’re set up/);
      const settings = await press(organizer, receipt, 'Edit', /The season is at/);
      const schedule = await fill(organizer, settings, 'Days off and more', { off }, /Schedule updated/);
      const page = await press(organizer, schedule, 'Dates and units', /to go/);
      await fill(organizer, page, 'Date and points', { date: `in ${weeks} weeks` }, /to go/);

      const played = new Set<string>();
      for (let day = 0; day < 7 * weeks + 2; day++) {
        const open = (await listMessages(member)).find(({ text }) => text.includes('Play privately'));
        // Playing twice a week keeps the posts from pausing.
        if ([0, 4].includes(day % 7) && open?.buttons.includes('A') && !played.has(open.id)) {
          played.add(open.id);
          for (const player of [organizer, member]) await press(player, open, 'A', /You earned 10 points/);
        }
        group.now += DAY_MS;
        await scheduler.tick();
      }
      const posts = (await listMessages(member)).filter((one) => !one.private && !one.thread);
      expect(posts.flatMap(({ text }) => /Unit (\d+)/.exec(text)?.[1] ?? []).map(Number)).toEqual(units);
      const finale = posts.at(-1)!;
      expect(finale.text).toMatch(/season is complete.*Winners.*Weak spots/s);
      await run(member, '/progress group', /Finished units/);
      await press(member, finale, 'My season', new RegExp(`season’s ${units.length} units`));
      await press(organizer, finale, 'Start another season', /last interview\?/);
    },
  );
});
