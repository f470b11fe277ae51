import { ComponentType, MessageFlags } from 'discord.js';
import fc from 'fast-check';
import { afterEach, expect, it } from 'vitest';
import { encodeDiscordReply, extractDedupeKey } from '../../../../adapters/discord/encode.ts';
import { toCreateBody, toEditBody } from '../../../../adapters/discord/message.ts';
import {
  buttons,
  footnote,
  type MessageBlock,
  mention,
  privateReply,
  reply,
  text,
} from '../../../../src/chat/index.ts';
import { flattenComponents } from '../../../support/discord/components.ts';
import { checkDiscordMessage } from '../../../support/discord/rules.ts';
import {
  closeOpenResources,
  getMainDiscordChannel,
  setUpDiscordTest,
} from '../../../support/discord/scripted-bot.ts';
import { containsText } from '../../../support/runner/wait.ts';
import { createImageBlock } from '../../../support/slack/scripted-bot.ts';

afterEach(closeOpenResources);

const { TextDisplay, MediaGallery, ActionRow, File, Button } = ComponentType;
const flags = MessageFlags.IsComponentsV2;
const image = createImageBlock('a run');
const file: MessageBlock = { kind: 'file', name: 'my résumé.txt', bytes: Buffer.from('x') };
const next = buttons({ action: 'a:b', label: 'Next' });

it('shows text, images, buttons and files in their order', async () => {
  const { ana, server } = await setUpDiscordTest({
    handle: () => reply(text('one'), image, text('two'), next, image, file),
  });
  await ana.command('/ask it');
  const [seen] = await ana.waitForMessages((all) => all.length > 0);
  const { components } = server.world.messages.get(seen!.id)!.message;
  expect(components!.map(({ type }) => type)).toEqual([
    TextDisplay,
    MediaGallery,
    TextDisplay,
    ActionRow,
    MediaGallery,
    File,
  ]);
  expect(seen).toMatchObject({ text: 'one\ntwo', images: [{ alt: 'a run' }, { alt: 'a run' }] });
});

it.each<[string, MessageBlock[], boolean]>([
  ['reads the same without components', [text('a'), image, next, footnote('b')], true],
  ['mentions someone', [mention({ id: '1', name: 'Ana' }), image, text('a')], true],
  ['has text below an image', [image, text('a')], false],
  ['has two images', [text('a'), image, image], false],
  ['is long', [text('a'.repeat(2001))], false],
])('chooses the format of a new message that %s', (_, blocks, isPlain) => {
  const { parts } = encodeDiscordReply(blocks, { extras: 'last' });
  expect(parts.map((part) => 'content' in toCreateBody(part))).toEqual([isPlain]);
});

it('edits a plain message, as version 1.1 posted them, and still finds it by its key', async () => {
  const { ana, adapter, server } = await setUpDiscordTest({
    plan: () => ({ type: 'update' }),
    handle: () => reply(image, text('after')),
  });
  const channel = getMainDiscordChannel(server);
  const posted = await adapter.post(channel, { blocks: [text('before'), image, next], dedupeKey: 'key' });
  const { message } = server.world.messages.get(posted.messageId)!;
  expect(message).toMatchObject({ content: 'before', flags: 0, attachments: [{}] });
  await ana.press((await ana.waitForMessages(() => true))[0]!, 'Next');
  expect(await ana.waitForMessages(containsText('after'))).toMatchObject([{ images: [{}], buttons: [] }]);
  expect(message).toMatchObject({ content: '', flags, attachments: [] });
  expect(await adapter.findByDedupeKey(channel, 'key')).toEqual(posted);
});

it('does not repeat a follow-up with an image whose response was lost', async () => {
  const { ana, server } = await setUpDiscordTest({
    handle: () => ({ ...privateReply(image, text('first')), privateFollowUp: [text('second')] }),
  });
  server.fail({ method: 'POST', path: /^\/webhooks\//, status: 502, afterwards: true });
  await ana.command('/ask it');
  expect(await ana.waitForMessages(containsText('second'))).toHaveLength(2);
});

it('keeps any reply within the limits, with every file and button, and its key in the main part', {
  tags: 'slow',
}, () => {
  const block = fc.oneof(
    fc.constantFrom(image, file, next),
    fc.constantFrom(1, 1, 1990, 3995).map((length) => text('x'.repeat(length))),
  );
  fc.assert(
    fc.property(
      fc.array(block, { maxLength: 60, size: 'max' }),
      fc.constantFrom('first', 'last'),
      (blocks, extras) => {
        const { parts, mainPartIndex } = encodeDiscordReply(blocks, { extras, dedupeKey: 'key' });
        for (const toBody of [toCreateBody, toEditBody]) {
          for (const part of parts)
            checkDiscordMessage(
              toBody(part),
              part.files.map(({ name }) => name),
            );
        }
        const keys = parts.map((part) => extractDedupeKey(toCreateBody(part)));
        expect(keys.lastIndexOf('key')).toBe(mainPartIndex);
        const shown = parts
          .flatMap(({ body }) => flattenComponents(body))
          .filter(({ type }) => type === Button || type === File || type === MediaGallery);
        expect(shown).toHaveLength(blocks.filter(({ kind }) => kind !== 'text').length);
      },
    ),
  );
});

const display = (length: number) => ({ type: TextDisplay, content: 'x'.repeat(length) });

it.each<[string, object, string[]]>([
  ['content', { content: 'x' }, []],
  ['no flag', { flags: 0 }, []],
  ['4,001 characters in all', { components: [display(2000), display(2001)] }, []],
  [
    '41 components',
    { components: [{ type: ComponentType.Container, components: Array(40).fill(display(1)) }] },
    [],
  ],
  ['a missing attachment', { components: [{ type: File, file: { url: 'attachment://a.txt' } }] }, []],
  ['an attachment that nothing shows', {}, ['a.txt']],
])('has an emulator that refuses Components V2 with %s', (_, fields, fileNames) => {
  expect(() => checkDiscordMessage({ flags, components: [display(1)], ...fields }, fileNames)).toThrow(
    'Invalid Form Body',
  );
});

it('has an emulator that sets the flag only if the content is cleared, and never removes it', async () => {
  const { adapter, server } = await setUpDiscordTest();
  const { messageId } = await adapter.post(getMainDiscordChannel(server), reply(text('plain')));
  const edit = (body: object) =>
    fetch(`${server.apiUrl}/v10/channels/${server.channelId}/messages/${messageId}`, {
      method: 'PATCH',
      headers: { authorization: `Bot ${server.token}`, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    }).then(({ status }) => status);
  expect(await edit({ flags, components: [display(1)] })).toBe(400);
  expect(await edit({ flags, components: [display(1)], content: null })).toBe(200);
  expect(await edit({ flags: 0, components: [], content: 'plain' })).toBe(400);
});
