// @module-tag slow

import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type AppCore, createAppCore } from '../../../src/app/create-core.ts';
import type { Messenger } from '../../../src/chat/adapter.ts';
import { listJudgedTitles } from '../../../src/content/problems/judged-targets.ts';
import { getListedDesign } from '../../support/app/interviews.ts';
import { platformStarters } from '../../support/platforms/platforms.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { createErrorCollectingLog } from '../../support/runner/log.ts';

const errors: string[] = [];
/** The clock starts in the morning, so that the number of days left can't change during a test. */
const clockOffsetMs = Date.parse('2027-01-05T10:00:00Z') - Date.now();
let core: AppCore;
let messenger: Messenger | undefined;
beforeAll(async () => {
  core = await createAppCore('file::memory:', createErrorCollectingLog(errors), {
    now: () => Date.now() + clockOffsetMs,
    messenger: () => messenger,
  });
});
afterAll(async () => {
  const { store, workers, grading } = core.services;
  await Promise.all([core.cluster.close(), store.close(), workers.close(), grading.close()]);
  expect(errors).toEqual([]);
});

it.each(['the web app', 'Discord', 'Slack'])(
  'takes a newcomer on %s to a plan, a lesson and a booked mock interview without a command, and through a tutorial',
  async (platform) => {
    const chat = await platformStarters[platform]!(core.bot);
    messenger = chat.adapter;
    onTestFinished(() => chat.close());
    const ana = chat.person('Ana');
    const waitFor = async (isMatch: (message: VisibleMessage) => boolean) =>
      (await ana.waitForMessages((seen) => seen.some(isMatch))).findLast(isMatch)!;
    const waitForText = (expected: string) => waitFor(({ text }) => text.includes(expected));
    const press = async (prefix: string) => {
      const findLabel = ({ buttons }: VisibleMessage) => buttons.find((label) => label.startsWith(prefix));
      const message = await waitFor((one) => findLabel(one) !== undefined);
      await ana.press(message, findLabel(message)!);
    };

    await ana.mention('I have an Amazon interview in 4 weeks, where do I start?');
    await waitForText('You have 28 days');
    await press('Set up study plan');
    await ana.submit({ level: '4', hours: '12' });
    const today = await waitForText('28 days until your interview');
    expect(today.private).toBe(true);
    // Discord doesn't report a user's time zone.
    if (platform === 'Discord') {
      await ana.choose(today, ['Asia/Kolkata']);
      await waitFor(({ text }) => text.includes('Today: ') && !text.includes('What time is it'));
    }

    await press('Book mock interview');
    for (const label of ['Book a time', 'Propose a time', 'Choose a time']) await press(label);
    await ana.submit({ time: '18:30' });
    await waitForText('It’s booked for');
    await ana.command('/plan');
    await waitForText('Your next mock interview is booked for');
    await press('Start the next task');
    await waitForText('page 1 of');
    await ana.press(await waitForText('has scheduled'), 'Start');
    await ana.press(await waitForText('Start it now instead?'), 'Start now');
    expect((await waitForText('This Senior SDE interview takes')).text).not.toContain('open a thread');

    // The plan has a button only for its next task, which is still the lesson.
    const { id, title } = (await listJudgedTitles()).find(({ isTutorial }) => isTutorial)!;
    await ana.command(`/design submit ${id}`);
    await waitFor(({ text, buttons }) => text.includes(title) && buttons.includes('Write design'));
    await press('Write design');
    await ana.submit({ design: await getListedDesign(id, 'accepted') });
    await waitForText(`${title} · Solved`);
  },
);
