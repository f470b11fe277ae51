import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import mock from '../../src/features/interview/commands/index.ts';
import { createSampleCore, type TestCore } from '../support/app/test-app.ts';
import type { TestChat, TestChatUser, VisibleMessage } from '../support/platforms/test-chat.ts';
import type { AdapterUnderTest } from './adapter.ts';

/**
 * Defines the adapter tests in which two users agree on a time and meet in a thread at the agreed
 * time.
 */
export function describeMeetingContract({ name, start }: Pick<AdapterUnderTest, 'name' | 'start'>): void {
  describe(`a partner for a mock interview: ${name}`, () => {
    let site: TestCore;
    let chat: TestChat;
    /** How far the bot's clock is ahead of real time. */
    let clockOffsetMs = 0;
    const now = () => Date.now() + clockOffsetMs;
    const messenger = () => chat.adapter;
    beforeAll(async () => {
      site = await createSampleCore({ commands: [mock], now, messenger });
      chat = await start(site.bot);
    }, 60_000);
    afterAll(async () => {
      await chat?.close();
      await site?.close();
    });

    const waitForText = async (person: TestChatUser, content: string): Promise<VisibleMessage> => {
      const matches = (m: VisibleMessage) => m.text.includes(content);
      return (await person.waitForMessages((all) => all.some(matches))).findLast(matches)!;
    };
    const advanceTo = (at: number) => {
      clockOffsetMs = at - Date.now();
      return mock.onTick?.(site.services);
    };

    it('lets two members in different time zones agree on a time, meet and swap roles', async () => {
      const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
      await ana.command('/mock start');
      await ben.press(await waitForText(ben, 'is setting up'), 'Join');
      const card = await waitForText(ben, 'will interview');
      const { learner, interviewers, channelRef } = (await site.store.lobbies.get(1))!;
      expect(chat.adapter.getChannelUrl?.(channelRef)).toMatch(
        new RegExp(`^https?://.*${channelRef.channel}$`),
      );
      await site.store.learners.setTimezone(learner, 'America/New_York');
      await site.store.learners.setTimezone(interviewers[0]!, 'Asia/Kolkata');
      // Ben has direct messages turned off.
      const { sendDirect } = chat.adapter;
      chat.adapter.sendDirect = async (user, ...rest) =>
        user.name === 'Ben' ? undefined : sendDirect(user, ...rest);

      await ben.press(card, 'Propose a time');
      await ben.press(await waitForText(ben, 'Enter the time'), 'Choose a time');
      const day = new Date(now() + 2 * 86_400_000).toISOString().slice(0, 10);
      await ben.submit({ day, time: '20:30' });
      await ana.press(await waitForText(ana, ' work?'), 'Accept');
      expect((await waitForText(ben, 'is booked for')).private).toBeFalsy();

      const startsAt = Date.parse(`${day}T15:00:00Z`);
      await advanceTo(startsAt - 3_600_000);
      expect((await waitForText(ben, 'Reminder')).buttons).toContain('Prep sheet');
      await advanceTo(startsAt);
      const call = await waitForText(ana, 'It’s time to start.');
      expect(call.thread).toBeTruthy();
      await ana.press(call, 'Start');
      expect((await waitForText(ben, 'This section ends')).buttons).toContain('Interviewer guide');

      await ana.command('/mock end');
      const canSwap = ({ buttons }: VisibleMessage) => buttons.includes('Swap roles');
      await ben.press(
        (await ben.waitForMessages((all) => all.some(canSwap))).findLast(canSwap)!,
        'Swap roles',
      );
      await ben.press(await waitForText(ben, 'It’s your turn'), 'Start');
      const second = await vi.waitUntil(() => site.store.interviews.get(2), 30_000);
      expect(second.state.problem).not.toBe((await site.store.interviews.get(1))!.state.problem);
      await ana.waitForMessages((all) => all.some(({ buttons }) => buttons.includes('Next topic')));
      expect(site.errors).toEqual([]);
    }, 120_000);
  });
}
