import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import * as z from 'zod';
import type { Command } from '../../src/bot/command.ts';
import { allowAll, defineCommand } from '../../src/bot/command.ts';
import type { Bot } from '../../src/chat/adapter.ts';
import { type ChannelRef, type ChatUser, mention, type Reply, reply, text } from '../../src/chat/index.ts';
import type { BotStore } from '../../src/pipeline/services.ts';
import { createSampleCore, type TestCore } from '../support/app/test-app.ts';
import type { TestChat, TestChatUser } from '../support/platforms/test-chat.ts';
import { containsText } from '../support/runner/wait.ts';
import type { AdapterUnderTest } from './adapter.ts';
import { describeInterviewContract } from './interviews.ts';
import { describeMeetingContract } from './meetings.ts';
import { describePanelContract } from './panels.ts';

/** A command that opens a thread and listens only there, until a user says goodbye. */
const talkCommand: Command<{ readonly store: Pick<BotStore, 'threads'> }> = defineCommand({
  name: 'talk',
  summary: 'Talks about something.',
  policy: allowAll,
  input: z.object({ about: z.string().describe('About what') }),
  run: ({ about }, { createThread }) => ({
    blocks: [text(`let us talk about ${about}`)],
    thread: createThread(`On ${about}`, [text('what do you think?')], about),
  }),
  async onThreadMessage({ text: content, threadSubject }, { user, channelRef, store }) {
    if (content === 'goodbye') {
      await store.threads.release(channelRef);
      return reply(text('it was a pleasure'));
    }
    return content.endsWith('?') ? undefined : reply(text(`${user.name} on ${threadSubject}: ${content}`));
  },
});

/**
 * Defines the adapter tests in which a command of the real bot receives messages in a thread that it opened.
 */
export function describeThreadContract({ name, start }: Pick<AdapterUnderTest, 'name' | 'start'>): void {
  describe(`a thread in which a command listens: ${name}`, () => {
    let site: TestCore;
    let chat: TestChat;
    let thread = '';
    const eventChannels: ChannelRef[] = [];
    const people = new Map<string, ChatUser>();
    /** Writes in the thread, mentioning the bot only if the platform requires it. */
    const writeInThread = (person: TestChatUser, content: string) =>
      person.writeInThread ? person.writeInThread(content, thread) : person.mention(content, thread);

    beforeAll(async () => {
      site = await createSampleCore({ commands: [talkCommand] });
      const bot: Bot = {
        ...site.bot,
        async handle(event, onProgress) {
          eventChannels.push(event.channelRef);
          people.set(event.user.name, event.user);
          return site.bot.handle(event, onProgress);
        },
      };
      chat = await start(bot);
    }, 60_000);
    afterAll(async () => {
      await chat?.close();
      await site?.close();
    });

    it("receives every user's messages in the thread and replies there", async () => {
      const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
      await ana.command('/talk rain');
      const first = (await ana.waitForMessages(containsText('what do you think'))).find((m) =>
        m.text.includes('what do you'),
      );
      thread = first?.thread ?? '';
      expect(thread).not.toBe('');
      await writeInThread(ana, 'it pours');
      await ben.waitForMessages(containsText('what do you think'));
      await writeInThread(ben, 'daily, & for hours');
      const seen = await ana.waitForMessages(
        (s) => containsText('Ana on rain')(s) && containsText('Ben on rain')(s),
      );
      const answers = seen.filter((m) => m.text.includes('on rain:'));
      expect(answers.map((m) => m.text.trim())).toEqual([
        'Ana on rain: it pours',
        'Ben on rain: daily, & for hours',
      ]);
      for (const { thread: at, private: isPrivate } of answers)
        expect([at, isPrivate]).toEqual([thread, false]);
    }, 60_000);

    it('stays silent when it has no reply and stops listening after it leaves', async () => {
      const ana = chat.person('Ana');
      if (ana.writeInThread) await ana.writeInThread('Ben, do you agree?', thread);
      await writeInThread(ana, 'goodbye');
      const seen = await ana.waitForMessages(containsText('it was a pleasure'));
      expect(seen.at(-1)?.text).toContain('it was a pleasure');
      expect(seen.filter((m) => m.thread === thread)).toHaveLength(4);
      const place = eventChannels.at(-1)!;
      expect(place.thread).toBe(thread);
      expect(await site.bot.isListening(place)).toBe(false);
    }, 60_000);

    it('says in private why a thread stays empty if the disk fills up as it opens', async () => {
      const error = Object.assign(new Error('full'), { code: 'SQLITE_FULL' });
      vi.spyOn(site.store.threads, 'assign').mockRejectedValueOnce(error);
      const cleo = chat.person('Cleo');
      await cleo.command('/talk snow');
      const seen = await cleo.waitForMessages(containsText('the disk is full'));
      expect(seen.filter((m) => /snow|disk/.test(m.text)).map((m) => m.private)).toEqual([false, true]);
    }, 60_000);

    it('mentions users, does not repeat a retried direct message, and adds a thread later', async () => {
      const { adapter } = chat;
      const ana = people.get('Ana')!;
      const whisper: Reply = { blocks: [text('between us')], dedupeKey: 'whisper 1' };
      const first = await adapter.sendDirect(ana, whisper);
      expect((await adapter.sendDirect(ana, whisper, true))?.messageId).toBe(first!.messageId);

      const { platform, workspaceId, channel } = eventChannels[0]!;
      const mentionReply = reply(mention(ana), text('it is time'));
      const posted = await adapter.post({ platform, workspaceId, channel }, mentionReply);
      const late = { title: 'Late', firstMessage: [text('a thread that came later')] };
      await adapter.edit(posted, { ...mentionReply, thread: late });
      const seen = await chat.person('Ana').waitForMessages(containsText('a thread that came later'));
      const findByText = (content: string) => seen.find((m) => m.text.includes(content))!;
      expect(findByText('it is time').text).toMatch(new RegExp(`@(${ana.name}|${ana.id})`));
      expect(findByText('a thread that came later').thread).toBeTruthy();
    }, 60_000);
  });
}

/** The suites for the kinds of interview, which every adapter with threads must also pass. */
export const INTERVIEW_CONTRACTS = [
  describeInterviewContract,
  describePanelContract,
  describeMeetingContract,
];
