import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import mock from '../../src/features/interview/commands/index.ts';
import { confirmEnd, getRequirement, startFromLobby } from '../support/app/interviews.ts';
import { createSampleCore, type TestCore } from '../support/app/test-app.ts';
import type { TestChat, TestChatUser, VisibleMessage } from '../support/platforms/test-chat.ts';
import type { AdapterUnderTest } from './adapter.ts';

/**
 * Defines the adapter tests for a panel interview, from joining to the feedback, as each participant sees it.
 */
export function describePanelContract({ name, start }: Pick<AdapterUnderTest, 'name' | 'start'>): void {
  describe(`a panel interview: ${name}`, () => {
    let site: TestCore;
    let chat: TestChat;
    beforeAll(async () => {
      site = await createSampleCore({ commands: [mock], messenger: () => chat.adapter });
      chat = await start(site.bot);
    }, 60_000);
    afterAll(async () => {
      await chat?.close();
      await site?.close();
    });

    const waitForMatch = async (person: TestChatUser, pattern: RegExp): Promise<VisibleMessage> => {
      const matches = (m: VisibleMessage) => pattern.test(m.text);
      return (await person.waitForMessages((all) => all.some(matches))).findLast(matches)!;
    };
    const writeFullBox = (ending: string) => ending.padStart(1500, 'So it went. ');
    const giveFeedback = async (person: TestChatUser, index: number) => {
      await person.press(await waitForMatch(person, /I’m waiting for/), 'Give feedback');
      await person.getOpenForm();
      await person.submit({
        hire: 'no',
        worked: writeFullBox(`praise${index}`),
        change: writeFullBox(`advice${index}`),
      });
      expect((await waitForMatch(person, /Your feedback is in/)).private).toBe(true);
    };

    it('runs a full panel with an observer, and gives the candidate every word of its feedback', async () => {
      const [ana, ben, eva, ina] = ['Ana', 'Ben', 'Eva', 'Ina'].map((userName) => chat.person(userName)) as [
        TestChatUser,
        TestChatUser,
        TestChatUser,
        TestChatUser,
      ];
      await ana.command('/mock start problem=payments');
      const panel = [ben, eva, ...['Tom', 'Uma', 'Vic'].map((userName) => chat.person(userName))];
      await startFromLobby(ana, 'Ana', ...panel);
      await ina.press(await waitForMatch(ina, /This is question 1/), 'More');
      const isOffer = ({ buttons }: VisibleMessage) => buttons.includes('Join as observer');
      await ina.press(
        (await ina.waitForMessages((all) => all.some(isOffer))).find(isOffer)!,
        'Join as observer',
      );
      await waitForMatch(ben, /is observing/);
      const opening = await waitForMatch(ana, /This is question 1/);
      const thread = opening.thread ?? '';
      expect(thread).not.toBe('');

      const writeInThread = (person: TestChatUser, content: string) =>
        person.writeInThread?.(content, thread) ?? person.mention(content, thread);
      await writeInThread(ben, 'What would you like to know?');
      await writeInThread(
        ana,
        `It is worse to charge twice than to be slow. ${getRequirement('payments').question}`,
      );
      await expect.poll(async () => (await site.store.interviews.get(1))?.state.messageCount).toBe(1);
      await ben.press(await waitForMatch(ben, /This is question 1/), 'Interviewer guide');
      await ben.press(await waitForMatch(ben, /Listen for/), 'Full guide');
      const guide = await waitForMatch(ben, /Tick what you hear/);
      const { point } = getRequirement('payments');
      expect([guide.private, guide.text]).toEqual([true, expect.stringContaining(point.text)]);
      await ben.press(guide, guide.buttons.find((label) => label.startsWith('○'))!);
      await expect
        .poll(async () => (await site.store.interviews.get(1))?.state.peerTicks?.clarify)
        .toMatchObject({ made: [point.id] });

      await ana.press(await waitForMatch(ana, /This is question 1/), 'End interview');
      await confirmEnd(ana);
      for (const [index, person] of panel.entries()) await giveFeedback(person, index);
      const closing = await waitForMatch(ana, /has arrived(?!.*waiting)/s);
      expect([closing.private, closing.thread]).toEqual([false, thread]);
      await ana.press(closing, 'My debrief');
      await waitForMatch(ana, /Practice next/);
      const seen = (await ana.waitForMessages(() => true)).map(({ text }) => text).join('\n');
      expect(seen.match(/(?:praise|advice)\d/g)).toHaveLength(2 * panel.length);

      await ana.waitForMessages(
        (all) => all.filter(({ text }) => /end of the interview|has arrived/.test(text)).length === 2,
      );
      await ana.press(closing, 'More');
      await ana.press(await waitForMatch(ana, /how useful did you find this interview/), '5 (great)');
      expect((await waitForMatch(ana, /5 out of 5/)).private).toBe(true);
      const others = await ina.waitForMessages(() => true);
      expect(
        others.filter(({ text }) => /Listen for|Tick what you hear|So it went|No hire|5 out of 5/.test(text)),
      ).toEqual([]);
      expect(site.errors).toEqual([]);
    }, 240_000);
  });
}
