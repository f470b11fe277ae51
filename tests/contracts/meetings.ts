import { createRandomStream } from '@quorum/sim';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { AppServices } from '../../src/app/services.ts';
import mock from '../../src/features/interview/commands/index.ts';
import { TEST_SEED } from '../support/seed.ts';
import { createTestApp, type TestApp } from '../support/test-app.ts';
import type { AdapterUnderTest, TestChat, TestChatUser, VisibleMessage } from './adapter.ts';

/**
 * Defines the adapter tests in which two users are matched as partners and meet in a thread at the agreed
 * time.
 */
export function describeMeetingContract({ name, start }: Pick<AdapterUnderTest, 'name' | 'start'>): void {
  describe(`a partner for a mock interview: ${name}`, () => {
    let site: TestApp;
    let chat: TestChat;
    /** How far the bot's clock is ahead of real time. */
    let clockOffsetMs = 0;
    const now = () => Date.now() + clockOffsetMs;
    const outbox = () => chat.adapter;
    beforeAll(async () => {
      site = await createTestApp('file::memory:', [mock], now, outbox);
      chat = await start(site.bot);
    }, 60_000);
    afterAll(async () => {
      await chat?.close();
      await site?.store.close();
    });

    const waitForText = async (person: TestChatUser, content: string): Promise<VisibleMessage> => {
      const matches = (m: VisibleMessage) => m.text.includes(content);
      return (await person.waitForMessages((all) => all.some(matches))).findLast(matches)!;
    };
    /** Signs the user up as available at every hour of every day. */
    const joinPartnerPool = async (person: TestChatUser): Promise<void> => {
      await person.command('/mock pair');
      const offer = await waitForText(person, 'match you with a partner');
      expect(offer.private).toBe(true);
      // Discord does not report a user's time zone, so the bot asks for it.
      if (offer.options.length > 0) await person.choose(offer, ['Europe/London']);
      await person.press(await waitForText(person, 'Practice with a partner'), 'Set availability');
      expect((await person.getOpenForm())?.fields).toHaveLength(4);
      // Multiple values of one field are separated by commas.
      const hours = Array.from({ length: 24 }, (_, hour) => hour).join(',');
      await person.submit({ workdays: hours, weekend: hours, level: '4' });
    };

    it('offers a solo interview to a waiting user and matches them with the next one', async () => {
      const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
      await joinPartnerPool(ana);
      expect((await waitForText(ana, 'No one else is looking for a partner yet')).buttons).toContain(
        'Go solo in a public thread',
      );
      await joinPartnerPool(ben);
      await waitForText(ben, 'matched with Ana');
      // The web app shows direct messages in a separate channel.
      await ana.command('/mock pair');
      const notice = await waitForText(ana, 'You have a partner');
      expect(notice.private).toBe(true);
      expect(notice.text).toContain('Calendar invitation');

      const [meeting] = await site.store.meetings.listActive();
      expect(chat.adapter.getChannelUrl?.(meeting!.channelRef)).toMatch(
        new RegExp(`^https?://.*${meeting!.channelRef.channel}$`),
      );
      clockOffsetMs = meeting!.at - Date.now();
      const services = {
        store: site.store,
        now,
        outbox,
        random: createRandomStream(TEST_SEED, 'meetings'),
      } as unknown as AppServices;
      await mock.onTick?.(services);
      for (const person of [ana, ben]) {
        const invitation = await waitForText(person, 'It’s time to start.');
        expect(invitation.thread).toBeTruthy();
        await person.press(invitation, 'Check in');
      }
      const opening = await waitForText(ana, 'This section ends');
      expect(opening.buttons).toContain('Interviewer guide');
      expect((await waitForText(ana, 'Both partners checked in')).buttons).toEqual([]);
      expect((await waitForText(ana, 'It is in progress')).thread).toBeUndefined();
      expect(site.errors).toEqual([]);
    }, 120_000);

    it('schedules a team interview, mentions the invitees, and records their responses', async () => {
      const [ana, eva] = [chat.person('Ana'), chat.person('Eva')];
      // The web app can only invite users who have posted in a shared channel.
      await eva.command('/mock start payments');
      await waitForText(ana, 'Eva');
      await ana.command('/mock schedule payments');
      await ana.press(await waitForText(ana, 'One person is the candidate'), 'Choose a time');
      expect((await ana.getOpenForm())?.fields).toHaveLength(4);
      const day = new Date(now() + 86_400_000).toISOString().slice(0, 10);
      await ana.submit({ day, hour: '12', past: '30', invited: 'Eva' });
      const invitation = await waitForText(eva, 'Team mock interview');
      expect(invitation.text).toMatch(/@(Eva|\w+)[>)]?\s+Can you attend\?/);
      await eva.press(invitation, 'Attend');
      await waitForText(ana, 'Ana, Eva');
      expect(site.errors).toEqual([]);
    }, 120_000);
  });
}
