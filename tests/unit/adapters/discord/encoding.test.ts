import fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { encodeDiscordReply, parseDiscordCustomId } from '../../../../adapters/discord/encode.ts';
import { DISCORD_LIMITS } from '../../../../adapters/discord/limits.ts';
import { getDiscordMessageText } from '../../../../adapters/discord/message.ts';
import { renderBlocksAsDiscordTexts, truncateAtSentence } from '../../../../adapters/discord/text.ts';
import type { MessageBlock } from '../../../../src/chat/index.ts';
import { buttons, code, footnote, heading, privateReply, reply, text } from '../../../../src/chat/index.ts';
import {
  closeOpenResources,
  filterByText,
  getMainDiscordChannel,
  setUpDiscordTest,
} from '../../../support/discord/scripted-bot.ts';
import { containsText } from '../../../support/runner/wait.ts';

afterEach(closeOpenResources);

describe('messages on Discord', () => {
  it('show nothing publicly when the reply turns out to be private [DATA-2]', async () => {
    const { ana, ben } = await setUpDiscordTest({ handle: () => privateReply(text('for Ana alone')) });
    await ana.command('/ask for trouble');
    expect(filterByText(await ana.waitForMessages(containsText('alone')), 'alone')).toMatchObject([
      { private: true },
    ]);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
    expect(ben.countLoadingMessages()).toBe(0);
  });

  it('carry a file of 20 MiB, and name that limit in the place of a larger one', async () => {
    const createFile = (name: string, size: number): MessageBlock => ({
      kind: 'file',
      name,
      bytes: new Uint8Array(size),
    });
    const { ana } = await setUpDiscordTest({
      handle: () => reply(createFile('fits.txt', 20 * 2 ** 20), createFile('over.txt', 21 * 2 ** 20)),
    });
    await ana.command('/ask for files');
    const [seen] = await ana.waitForMessages(containsText('over.txt'));
    expect(seen?.text).toContain("over.txt is 21.0 MB, which is over Discord's 20.0 MB limit.");
    expect(seen?.text).not.toContain('fits.txt is');
  });

  it('render malicious text literally and ping nobody [IDENT-4]', async () => {
    const { server, ana } = await setUpDiscordTest({
      handle: () =>
        reply(
          heading('# <@1> @everyone'),
          text('@everyone <@!42> <#7> ||x|| __y__\n# big\n-# small `@here <@42>`'),
          footnote('@here'),
        ),
    });
    await ana.command('/ask nicely');
    const [seen] = await ana.waitForMessages((s) => s.length > 0);
    const { message } = server.world.messages.get(seen!.id)!;
    expect([message.mention_everyone, message.mentions]).toEqual([false, []]);
    const body = server.requests.find((r) => r.method === 'PATCH')!.body;
    expect(body.allowed_mentions).toEqual({ parse: [] });
    const outsideCode = seen!.text.replace(/`[^`]*`/g, '');
    expect(outsideCode).not.toMatch(/(?<!\\)(?:<[@#]|@everyone|@here)|(?<!\\)\|\||(?<!\\)__|^# /m);
    expect(seen!.text).toContain('`@here <@42>`');
  });

  it('deliver a long answer completely and in order, with images and buttons on the last part', async () => {
    const story = Array.from({ length: 300 }, (_, i) => `Sentence ${i} tells what node n${i % 5} did then.`);
    const source = Array.from({ length: 200 }, (_, i) => `    line(${i}); // deep`).join('\n');
    const image: MessageBlock = {
      kind: 'image',
      name: 'a.png',
      bytes: Buffer.from('png'),
      mime: 'image/png',
      alt: story.join(' '),
    };
    const { ana } = await setUpDiscordTest({
      handle: () =>
        reply(
          heading('Story'),
          text(story.slice(0, 150).join(' ')),
          text(story.slice(150).join(' ')),
          code(source, 'ts'),
          image,
          buttons({ action: 'a:b', label: 'Next' }),
        ),
    });
    await ana.command('/ask at-length');
    const seen = await ana.waitForMessages((s) => s.some((m) => m.buttons.length > 0));
    const all = seen.map((m) => m.text).join('\n');
    for (const s of story) expect(all).toContain(s);
    expect([...all.matchAll(/line\((\d+)\)/g)].map((m) => Number(m[1]))).toEqual(
      Array.from({ length: 200 }, (_, i) => i),
    );
    for (const m of seen) expect((m.text.match(/```/g) ?? []).length % 2, 'fences are closed').toBe(0);
    expect(seen.map((m) => [m.images.length, m.buttons.length])).toEqual([
      ...seen.slice(1).map(() => [0, 0]),
      [1, 1],
    ]);
    const { alt } = seen.at(-1)!.images[0]!;
    expect(alt).toMatch(/^Sentence 0 .* then\. …$/);
    expect(alt.length).toBeLessThanOrEqual(DISCORD_LIMITS.altText);
  });

  it('support more buttons, options and duplicate actions than fit in one message', async () => {
    const manyButtons = Array.from({ length: 37 }, (_, i) => ({ action: 'same:action', label: `B${i}` }));
    const options = Array.from({ length: 30 }, (_, i) => ({ value: `v${i}`, label: `O${i}` }));
    const { ana, bot } = await setUpDiscordTest({
      handle: (i) =>
        i.kind === 'command'
          ? reply(buttons(...manyButtons), { kind: 'select', action: 'pick', placeholder: 'Pick', options })
          : privateReply(text(`did ${i.kind}`)),
    });
    await ana.command('/ask much');
    const seen = await ana.waitForMessages((s) => s.flatMap((m) => m.options).length === 30);
    expect(seen.flatMap((m) => m.buttons)).toEqual(manyButtons.map((b) => b.label));
    await ana.press(seen[0]!, 'B7');
    await ana.choose(seen.find((m) => m.options.includes('O29'))!, ['v29']);
    await ana.waitForMessages((s) => containsText('did press')(s) && containsText('did choose')(s));
    expect(bot.received.slice(1)).toMatchObject([
      { action: 'same:action' },
      { action: 'pick', values: ['v29'] },
    ]);
  });

  it('support forms with preselected choices and explain when a form is too large', async () => {
    const options = [
      { value: 'a', label: 'First' },
      { value: 'b', label: 'Second' },
      { value: 'c', label: 'Third' },
    ];
    const createLineField = (name: string) => ({ kind: 'line', name, label: name }) as const;
    const { ana, bot } = await setUpDiscordTest({
      plan: (i) => {
        if (i.kind === 'press' && i.action === 'big')
          return {
            type: 'form',
            form: { action: 'big', title: 'Big', fields: [...'abcdef'].map(createLineField) },
          };
        if (i.kind === 'press')
          return {
            type: 'form',
            form: {
              action: 'form',
              title: 'How is it? '.repeat(10),
              fields: [
                { kind: 'one', name: 'level', label: 'Level', options, required: true },
                { kind: 'several', name: 'topics', label: 'Topics', options, value: ['b', 'c'] },
                { kind: 'line', name: 'why', label: 'Why', hint: 'In a few words', maxLength: 20 },
              ],
            },
          };
        return { type: 'reply', private: false };
      },
      handle: (i) =>
        i.kind === 'submit'
          ? privateReply(text('thanks'))
          : reply(text('?'), buttons({ action: 'small', label: 'Small' }, { action: 'big', label: 'Big' })),
    });
    await ana.command('/ask me');
    const [message] = await ana.waitForMessages((s) => s.length > 0);
    await ana.press(message!, 'Small');
    expect(await ana.getOpenForm()).toMatchObject({ fields: ['level', 'topics', 'why'] });
    await ana.submit({ level: 'a', why: 'because' });
    await ana.waitForMessages(containsText('thanks'));
    expect(bot.received.at(-1)).toMatchObject({
      action: 'form',
      fields: { level: 'a', topics: ['b', 'c'], why: 'because' },
    });
    await ana.press(message!, 'Big');
    await ana.waitForMessages((s) => s.some((m) => m.private && m.text.includes("couldn't open this form")));
  });
});

describe('encoding', () => {
  it('round-trips the action of every component, even when components share an action', () => {
    const action = fc.string({ minLength: 1, maxLength: 80, unit: fc.constantFrom(...'ab:~01%') });
    fc.assert(
      fc.property(
        fc.array(action, { minLength: 1, maxLength: 25 }),
        fc.option(fc.string({ minLength: 1, maxLength: 25, unit: 'grapheme-ascii' }), { nil: undefined }),
        (actions, dedupeKey) => {
          const { parts, mainPartIndex } = encodeDiscordReply(
            [buttons(...actions.map((a) => ({ action: a, label: 'x' })))],
            {
              extras: 'last',
              dedupeKey,
            },
          );
          const ids = parts.flatMap((p) =>
            p.body.components.flatMap((r) =>
              ('components' in r ? r.components : []).map((c) => ('custom_id' in c ? c.custom_id : '')),
            ),
          );
          expect(new Set(ids).size).toBe(ids.length);
          expect(ids.every((id) => id.length <= DISCORD_LIMITS.customId)).toBe(true);
          expect(ids.map((id) => parseDiscordCustomId(id).action)).toEqual(actions);
          const decodedKeys = ids
            .map((id) => parseDiscordCustomId(id).dedupeKey)
            .filter((m) => m !== undefined);
          expect(decodedKeys).toEqual(dedupeKey === undefined ? [] : [dedupeKey]);
          expect(mainPartIndex).toBe(0);
        },
      ),
      { numRuns: 200 },
    );
  });

  it('loses no text and exceeds no length limit', () => {
    const textArbitrary = fc
      .array(fc.constantFrom('raft ', 'leader\n', 'n1. ', '\n\n', 'ünïcödé🙂 ', 'x'.repeat(700), '`code` '), {
        maxLength: 60,
      })
      .map((w) => w.join(''));
    const block = fc.oneof(
      textArbitrary.map(text),
      textArbitrary.map((w) => code(w)),
      textArbitrary.map(footnote),
    );
    fc.assert(
      fc.property(fc.array(block, { maxLength: 5 }), (blocks) => {
        const encodedPages = renderBlocksAsDiscordTexts(blocks);
        expect(
          encodedPages.every((p) => p.length <= DISCORD_LIMITS.componentText && !/[\ud800-\udbff]$/.test(p)),
        ).toBe(true);
        const stripFormatting = (s: string) => s.replace(/-# |```|\s/g, '');
        expect(stripFormatting(encodedPages.join(''))).toBe(
          stripFormatting(
            blocks.map((b) => ('markdown' in b ? b.markdown : 'source' in b ? b.source : '')).join(''),
          ),
        );
      }),
      { numRuns: 100 },
    );
  });

  it.each([
    ['**b**, *i*, `a__b @here`, a_b', '**b**, *i*, `a__b @here`, a_b'],
    [
      '[the paper](https://x.org/a__b), https://y.org/~~z.',
      '[the paper](<https://x.org/a__b>), <https://y.org/~~z>.',
    ],
    ['- one\n> two\n# three', '- one\n> two\n\\# three'],
    ['<b> </b> <t:1:R> <https://x.org>', '<b> \\</b> \\<t:1:R> <https://x.org>'],
  ])('preserves Markdown and escapes only Discord-specific syntax: %s', (markdown, expected) => {
    expect(renderBlocksAsDiscordTexts([text(markdown)])).toEqual([expected]);
  });

  it('truncates at a sentence boundary if possible, otherwise at a word boundary', () => {
    expect(truncateAtSentence('One. Two three four five six.', 15)).toBe('One. Two…');
    expect(truncateAtSentence('A first sentence here. And more.', 26)).toBe('A first sentence here. …');
    expect(truncateAtSentence('short', 5)).toBe('short');
  });
});

describe('a message with a dedupe key', () => {
  it.each<[string, MessageBlock[]]>([
    ['with a button', [text('q'), buttons({ action: 'daily:1', label: 'Answer' })]],
    ['with words only', [text('q')]],
  ])('keeps its key after an edit (%s)', async (_, blocks) => {
    const { adapter, server } = await setUpDiscordTest();
    const posted = await adapter.post(getMainDiscordChannel(server), {
      blocks,
      dedupeKey: 'daily-2026-11-22',
    });
    await adapter.edit(posted, { blocks });
    expect(await adapter.findByDedupeKey(getMainDiscordChannel(server), 'daily-2026-11-22')).toEqual(posted);
    expect(await adapter.findByDedupeKey(getMainDiscordChannel(server), 'daily-2026-11-23')).toBeUndefined();
  });

  it.each([1, 2])(
    'posted in %i parts shows each part exactly once as it grows and shrinks',
    async (partCount) => {
      const { adapter, server } = await setUpDiscordTest();
      const createParagraphs = (n: number, version: number) =>
        Array.from({ length: n }, (_, i) => `${version}${i}`.repeat(1400));
      const createReplyWithKey = (paragraphs: string[]) => ({
        blocks: [
          ...paragraphs.map((content) => text(content)),
          buttons({ action: 'daily:1', label: 'Answer' }),
        ],
        dedupeKey: 'long',
      });
      const posted = await adapter.post(
        getMainDiscordChannel(server),
        createReplyWithKey(createParagraphs(partCount, 9)),
      );
      await adapter.post(getMainDiscordChannel(server), reply(text('another')));
      for (const [version, n] of [3, 3, 1].entries()) {
        await adapter.edit(posted, createReplyWithKey(createParagraphs(n, version)));
        const shown = [...server.world.messages.values()].map(({ message }) =>
          getDiscordMessageText(message),
        );
        expect(shown.filter((content) => content !== 'another')).toEqual(createParagraphs(n, version));
        expect(shown).toContain('another');
        expect(await adapter.findByDedupeKey(getMainDiscordChannel(server), 'long')).toEqual(posted);
      }
    },
  );
});
