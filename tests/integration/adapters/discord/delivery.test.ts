import { MessageFlags, PermissionFlagsBits } from 'discord.js';
import { afterEach, describe, expect, it } from 'vitest';
import { encodeDiscordForm } from '../../../../adapters/discord/form.ts';
import { parseDiscordFormId } from '../../../../adapters/discord/form-id.ts';
import { buttons, code, privateReply, reply, text } from '../../../../src/chat/index.ts';
import type { DiscordRestCall } from '../../../support/discord/http.ts';
import { createInvalidFormError, DiscordRejectionError } from '../../../support/discord/rules.ts';
import {
  closeOpenResources,
  getMainDiscordChannel,
  setUpDiscordTest,
  waitBriefly,
} from '../../../support/discord/scripted-bot.ts';
import { containsText } from '../../../support/runner/wait.ts';
import { createImageBlock } from '../../../support/slack/scripted-bot.ts';

afterEach(closeOpenResources);

it.each([{ connectMs: 1100 }, { responseMs: 1000 }, { connectMs: 1600 }])(
  'acknowledges and answers once with %o',
  async (latency) => {
    const { server, ana } = await setUpDiscordTest({
      handle() {
        server.rest.latency = {};
        return reply(text('done'));
      },
    });
    server.rest.latency = latency;
    await ana.command('/ask anything');
    expect(await ana.waitForMessages(containsText('done'))).toHaveLength(1);
    const acks = server.requests.filter(({ path }) => path.endsWith('/callback'));
    expect(acks[0]?.status).toBe(204);
    expect(acks.length).toBeLessThanOrEqual(3);
  },
);

it.each([13, 89, 90, 99, 100])(
  'gives a form’s contents their own ID, with an action of %i characters',
  (length) => {
    const action = 'daily:setup:1'.padEnd(length, ':é%~design-of-a-payment-system');
    const [morning, again, evening] = ['09:00', '09:00', '18:00'].map(
      (value) =>
        encodeDiscordForm({
          action,
          title: 'Setup',
          fields: [{ kind: 'line', name: 'time', label: 'Time', value }],
        }).custom_id,
    );
    expect(again).toBe(morning);
    expect(evening).not.toBe(morning);
    expect(evening!.length).toBeLessThanOrEqual(100);
    expect([morning!, evening!, action].map(parseDiscordFormId)).toEqual([action, action, action]);
  },
);

describe('a message that Discord refuses', () => {
  const blocks = [text('Result'), createImageBlock('the story'), buttons({ action: 'next', label: 'Next' })];
  const simplified = { text: 'Result\nthe story', images: [], buttons: ['Next'] };
  const refusal = createInvalidFormError({
    components: { 0: { content: { _errors: [{ code: 'BASE_TYPE_INVALID', message: 'canary' }] } } },
  });
  const refuseRichMessages = ({ files, body }: DiscordRestCall) =>
    files.length > 0 || Number(body.flags) & MessageFlags.IsComponentsV2 ? refusal : undefined;

  it.each([
    ['command', false],
    ['command', true],
    ['mention', false],
    ['mention', true],
  ] as const)('answers a %s as text (private: %s)', async (route, isPrivate) => {
    const { server, ana, ben, lines } = await setUpDiscordTest({
      handle: () => ({ blocks, private: isPrivate }),
    });
    server.rest.chooseRefusal = refuseRichMessages;
    await ana[route]('/ask anything');
    await ana.waitForMessages(containsText('the story'));
    await waitBriefly();
    expect(await ana.waitForMessages(() => true)).toMatchObject([{ ...simplified, private: isPrivate }]);
    expect(await ben.waitForMessages(() => true)).toHaveLength(isPrivate ? 0 : 1);
    expect(lines.join()).toContain('"code":50035,"fields":["components[0].content: BASE_TYPE_INVALID"]');
    expect(lines.join()).not.toContain('canary');
  });

  it('is posted once, edited and found again', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    const channel = getMainDiscordChannel(server);
    server.deny(PermissionFlagsBits.AttachFiles);
    const posted = await adapter.post(channel, { blocks, dedupeKey: 'daily-1' });
    await adapter.post(channel, { blocks, dedupeKey: 'daily-1' });
    expect(await ana.waitForMessages(() => true)).toMatchObject([simplified]);
    server.rest.chooseRefusal = refuseRichMessages;
    await adapter.edit(posted, reply(createImageBlock('the ending')));
    expect(await ana.waitForMessages(containsText('the ending'))).toHaveLength(1);
    expect(await adapter.findByDedupeKey(channel, 'daily-1')).toEqual(posted);
  });

  it('arrives without its buttons if they are the reason, and is found again', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    const channel = getMainDiscordChannel(server);
    server.rest.chooseRefusal = ({ body }) => (JSON.stringify(body).includes('Next') ? refusal : undefined);
    const posted = await adapter.post(channel, { blocks, dedupeKey: 'daily-1' });
    expect(await ana.waitForMessages(containsText('the story'))).toMatchObject([{ buttons: [] }]);
    expect(await adapter.findByDedupeKey(channel, 'daily-1')).toEqual(posted);
  });

  const long = reply(text('a'.repeat(1500)), text('b'.repeat(1500)));

  it('posts no overflow for an edit', async () => {
    const { server, adapter, ana } = await setUpDiscordTest();
    const posted = await adapter.post(getMainDiscordChannel(server), reply(text('Open')));
    server.rest.chooseRefusal = refuseRichMessages;
    await adapter.edit(posted, long);
    expect(await ana.waitForMessages(containsText('aaa'))).toMatchObject([
      { text: expect.stringContaining('rejected the rest') },
    ]);
  });

  it('sends only the rejected overflow by the next route', async () => {
    const { server, ana } = await setUpDiscordTest({
      plan: () => ({ type: 'reply', private: true }),
      handle: () => long,
    });
    server.rest.chooseRefusal = (call) =>
      call.method === 'POST' && call.path.startsWith('/webhooks')
        ? new DiscordRejectionError(403, 50001, 'Missing Access')
        : refuseRichMessages(call);
    await ana.command('/ask anything');
    const seen = await ana.waitForMessages(containsText('bbb'));
    expect(seen.map((m) => [m.text[0], m.private])).toEqual([
      ['a', true],
      ['b', true],
    ]);
  });

  it('loses, repeats and reveals nothing of a long private reply', async () => {
    const steps = Array.from({ length: 600 }, (_, i) => `step ${i}`);
    const { server, ana, ben } = await setUpDiscordTest({
      plan: () => ({ type: 'reply', private: true }),
      handle: () => reply(code(steps.join('\n')), ...blocks),
    });
    server.rest.chooseRefusal = refuseRichMessages;
    await ana.command('/ask anything');
    const seen = await ana.waitForMessages(containsText('the story'));
    expect(seen.flatMap((m) => m.text.match(/step \d+/g) ?? [])).toEqual(steps);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
  });
});

describe('a private reply whose route fails on Discord', () => {
  it.each(['DELETE', 'POST'])('comes as a direct message after a rejected %s', async (failing) => {
    const { server, ana, ben } = await setUpDiscordTest({ handle: () => privateReply(text('secret')) });
    server.rest.chooseRefusal = ({ method, path }) =>
      method === failing && path.startsWith('/webhooks')
        ? new DiscordRejectionError(403, 50001, 'Missing Access')
        : undefined;
    await ana.command('/ask anything');
    expect(await ana.waitForMessages(containsText('secret'))).toMatchObject([{ private: true }]);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
  });

  it('keeps its later messages private if the interaction expires midway', async () => {
    const { server, ana, ben } = await setUpDiscordTest({
      plan: () => ({ type: 'reply', private: true }),
      handle: () => ({
        blocks: [text('one')],
        thread: { title: 'T', firstMessage: [text('two')] },
        privateFollowUp: [text('three')],
      }),
    });
    server.rest.chooseRefusal = ({ method, path }) => {
      if (method === 'POST' && path.startsWith('/webhooks')) server.expireInteractions();
      return undefined;
    };
    await ana.command('/ask anything');
    expect((await ana.waitForMessages(containsText('three'))).map((m) => m.text)).toEqual([
      'one',
      'two',
      'three',
    ]);
    expect(await ben.waitForMessages(() => true)).toEqual([]);
  });
});
