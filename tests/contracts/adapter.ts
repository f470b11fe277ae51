import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Bot, MessageNotFoundError } from '../../src/chat/adapter.ts';
import { buttons, reply, text } from '../../src/chat/index.ts';
import { createEchoBot, PIXEL_PNG } from '../support/platforms/echo.ts';
import { createUpload, type TestChat, type VisibleMessage } from '../support/platforms/test-chat.ts';
import { containsText } from '../support/runner/wait.ts';

/**
 * An adapter to run the shared contract suite against. In each case a user acts through the platform's client
 * or fake server, and the test checks what that user then sees.
 */
export interface AdapterUnderTest {
  readonly name: string;
  /** Starts the adapter with the given bot against the platform's fake server. */
  start(bot: Bot): Promise<TestChat>;
  /**
   * Why the platform has no second user and no threads. If set, every case skips its assertions about them.
   */
  readonly singleUserReason?: string;
  /** Slack can't remove the private notice that a request is slow, so it stays beside the reply. */
  readonly keepsProgressNotice?: boolean;
  /** The reason for skipping a case on this platform, by case name. */
  readonly skip?: Readonly<Record<string, string>>;
}

export function describeAdapterContract(subject: AdapterUnderTest): void {
  describe(`adapter contract: ${subject.name}`, () => {
    const bot = createEchoBot();
    let chat: TestChat;
    beforeAll(async () => {
      chat = await subject.start(bot);
    });
    afterAll(async () => {
      await chat?.close();
    });
    const defineCase = (name: string, body: () => Promise<void>) =>
      subject.skip?.[name] ? it.skip(`${name} (${subject.skip[name]})`, body) : it(name, body);
    const findOnly = (seen: readonly VisibleMessage[], content: string) => {
      const found = seen.filter((m) => m.text.includes(content));
      expect(found, `exactly one message with “${content}”`).toHaveLength(1);
      return found[0]!;
    };

    defineCase('answers a command where everybody sees it', async () => {
      const ana = chat.person('Ana');
      await ana.command('/echo hello');
      const seen = findOnly(await ana.waitForMessages(containsText('you said hello')), 'you said hello');
      if (subject.singleUserReason) return;
      expect(seen.private).toBe(false);
      await chat.person('Ben').waitForMessages(containsText('you said hello'));
    });

    defineCase('answers privately what is private, and what is pressed there', async () => {
      const ana = chat.person('Ana');
      await ana.command('/whisper secret');
      expect(
        findOnly(await ana.waitForMessages(containsText('you said secret')), 'you said secret').private,
      ).toBe(true);
      await ana.press(
        findOnly(await ana.waitForMessages(containsText('you said secret')), 'you said secret'),
        'Tell more',
      );
      expect(
        findOnly(await ana.waitForMessages(containsText('more of the secret')), 'more of the secret').private,
      ).toBe(true);
      if (subject.singleUserReason) return;
      expect(
        (await chat.person('Ben').waitForMessages(() => true)).filter((m) => m.text.includes('secret')),
      ).toEqual([]);
    });

    defineCase('changes a private message in place, but never for a refusal', async () => {
      const ana = chat.person('Ana');
      await ana.command('/whisper page-one');
      const message = findOnly(await ana.waitForMessages(containsText('page-one')), 'page-one');
      await ana.press(message, 'Forget it');
      const refused = await ana.waitForMessages(containsText('that cannot be forgotten'));
      expect(findOnly(refused, 'that cannot be forgotten').private).toBe(true);
      expect(findOnly(refused, 'page-one')).toEqual(message);
      await ana.press(message, 'Turn over');
      const updated = findOnly(await ana.waitForMessages(containsText('the other side')), 'the other side');
      expect(updated).toMatchObject({ id: message.id, private: true });
    });

    defineCase('shows every kind of block, escapes what is not markup, and opens a thread', async () => {
      const ana = chat.person('Ana');
      await ana.command('/show');
      const all = await ana.waitForMessages(
        (s) =>
          containsText('A heading')(s) &&
          containsText('in the thread')(s) &&
          s.some((m) => m.images.length > 0),
      );
      const seen = findOnly(all, 'A heading');
      expect(seen.text).toContain('let x = 1;');
      expect(seen.text).toContain('small print');
      expect(seen.text).toContain('<b>');
      expect(seen.buttons).toEqual(['Press me', 'Change', 'Write']);
      expect(seen.options).toEqual(['First', 'Second']);
      const image = all.flatMap((m) => m.images).at(-1)!;
      expect(image.alt).toBe('one dot, and its story');
      expect(Buffer.from(image.bytes).equals(PIXEL_PNG)).toBe(true);
      if (!subject.singleUserReason) expect(findOnly(all, 'in the thread').thread).toBeTruthy();
    });

    defineCase('carries a button, a select and a form', async () => {
      const ana = chat.person('Ana');
      const message = findOnly(await ana.waitForMessages(containsText('A heading')), 'A heading');
      await ana.press(message, 'Press me');
      expect(
        findOnly(await ana.waitForMessages(containsText('pressed echo:press:1')), 'pressed echo:press:1')
          .private,
      ).toBe(true);
      await ana.choose(message, ['b']);
      await ana.waitForMessages(containsText('chose b'));
      await ana.press(message, 'Write');
      const form = await ana.getOpenForm();
      expect(form?.title).toBe('Say it');
      expect(form?.about).toMatch(/Everybody waits for \W*your\W* words/);
      await ana.submit({ words: 'two lines\nof words' });
      await ana.waitForMessages(containsText('wrote two lines'));
      await ana.press(message, 'Write');
      await ana.getOpenForm();
      await ana.submit({ words: 'one' }, { notes: createUpload('notes ü.TXT', 'two – three') });
      findOnly(
        await ana.waitForMessages(containsText('wrote one, noted two – three')),
        'wrote one, noted two – three',
      );
    });

    defineCase('changes a message in place', async () => {
      const ana = chat.person('Ana');
      const message = findOnly(await ana.waitForMessages(containsText('A heading')), 'A heading');
      await ana.press(message, 'Change');
      const changed = findOnly(
        await ana.waitForMessages(containsText('changed in place')),
        'changed in place',
      );
      expect(changed.id).toBe(message.id);
      expect(changed.buttons).toEqual(['Press again']);
    });

    defineCase('tells what takes long, goes on meanwhile, and hears its button at once', async () => {
      const ana = chat.person('Ana');
      const pendingCommand = ana.command('/echo for-long');
      const notice = findOnly(await ana.waitForMessages(containsText('this takes long')), 'this takes long');
      expect(notice.buttons).toEqual(['Stop']);
      await ana.command('/echo something-else');
      await ana.waitForMessages(containsText('you said something-else'));
      await ana.press(notice, 'Stop');
      const after = await ana.waitForMessages(
        (seen) =>
          containsText('stopped')(seen) &&
          containsText('this takes long')(seen) === Boolean(subject.keepsProgressNotice),
      );
      expect(findOnly(after, 'stopped').buttons).toEqual([]);
      await pendingCommand;
    });

    defineCase('hears a mention', async () => {
      const ana = chat.person('Ana');
      await ana.mention('hint please');
      await ana.waitForMessages(containsText('heard hint please'));
    });

    defineCase('recognizes a delivery it has seen', async () => {
      const ana = chat.person('Ana');
      await ana.command('/echo only-once');
      await ana.waitForMessages(containsText('you said only-once'));
      await ana.redeliver!();
      await new Promise((r) => setTimeout(r, 300));
      expect(
        (await ana.waitForMessages(() => true)).filter((m) => m.text.includes('you said only-once')),
      ).toHaveLength(1);
    });

    defineCase('posts, finds by marker, edits and deletes without being asked', async () => {
      const { adapter } = chat;
      const channelRef = bot.received.find((h) => h.kind === 'command')!.channelRef;
      const channel = {
        platform: channelRef.platform,
        workspaceId: channelRef.workspaceId,
        channel: channelRef.channel,
      };
      const posted = await adapter.post(channel, {
        blocks: [text('good morning')],
        dedupeKey: 'daily-2026-11-22',
      });
      expect((await adapter.findByDedupeKey(channel, 'daily-2026-11-22'))?.messageId).toBe(posted.messageId);
      expect(await adapter.findByDedupeKey(channel, 'daily-1999-01-01')).toBeUndefined();
      await adapter.edit(posted, reply(text('good evening')));
      const seen = await chat.person('Ana').waitForMessages(containsText('good evening'));
      expect(containsText('good morning')(seen)).toBe(false);
      expect(await adapter.checkCanPost(channel)).toBeUndefined();
      expect(await adapter.checkCanPost({ ...channel, channel: '999999999999999999' })).toBeTruthy();

      const mistake = await adapter.post(channel, {
        blocks: [text('good grief'), buttons({ action: 'echo:form', label: 'Write' })],
        dedupeKey: 'mistake',
      });
      const ana = chat.person('Ana');
      // An assistant keeps whatever it has read, so there the message is deleted unread.
      if (!subject.singleUserReason) {
        await ana.press(
          findOnly(await ana.waitForMessages(containsText('good grief')), 'good grief'),
          'Write',
        );
        await ana.getOpenForm();
      }
      await adapter.delete(mistake);
      await adapter.delete(mistake);
      if (!subject.singleUserReason) {
        await expect(adapter.edit(mistake, reply(text('good grief')))).rejects.toThrow(MessageNotFoundError);
        await ana.submit({ words: 'after the deletion' });
        await ana.waitForMessages(containsText('wrote after the deletion'));
      }
      await adapter.post(channel, reply(text('good night')));
      const remaining = await ana.waitForMessages(containsText('good night'));
      expect(containsText('good grief')(remaining)).toBe(false);
      expect(await adapter.findByDedupeKey(channel, 'mistake')).toBeUndefined();
    });
  });
}
