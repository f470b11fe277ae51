import { afterEach, describe, expect, it } from 'vitest';
import { SLOW_REPLY_NOTE } from '../../../../adapters/slack/status.ts';
import { buttons, privateReply, type Reply, text } from '../../../../src/chat/index.ts';
import type { VisibleMessage } from '../../../support/platforms/test-chat.ts';
import { containsText } from '../../../support/runner/wait.ts';
import type { SlackTestChat } from '../../../support/slack/driver.ts';
import { createImageBlock, createScriptedSlackBot } from '../../../support/slack/scripted-bot.ts';
import { startSlackOverSocket } from '../../../support/slack/start.ts';
import { stepThroughRuns } from '../../../support/slack/stepping.ts';
import type { FakeSlackMessage } from '../../../support/slack/workspace.ts';

/**
 * Slack processes images slowly and rate-limits calls. These tests cover what users see while they wait, and
 * check that one user does not delay another.
 */

let chat: SlackTestChat | undefined;
afterEach(async () => {
  await chat?.close();
  chat = undefined;
});
const replyAfterDelay = (reply: Reply) => () => new Promise<Reply>((r) => setTimeout(() => r(reply), 1500));
const WORKING = 'Working on it';
const countCalls = (method: string) => chat!.server.calls.filter((c) => c.method === method).length;
/** Returns every text that the bot's messages have had, in order, with `gone` for a deletion. */
const getTextHistory = (isIncluded: (m: FakeSlackMessage) => boolean = () => true) =>
  chat!.server.world.changes
    .filter(({ message }) => message.byBot && isIncluded(message))
    .map(({ text }) => text?.replaceAll('\n\n', ' ') ?? 'gone');

describe('progress indicator on Slack', () => {
  it.each([
    ['a command', (c: SlackTestChat) => c.person('Ana').command('/run')],
    ['a mention', (c: SlackTestChat) => c.person('Ana').mention('run')],
  ])('is private after %s in a channel', { tags: 'slow' }, async (_, sendRequest) => {
    const { promise, resolve } = Promise.withResolvers<Reply>();
    chat = await startSlackOverSocket(createScriptedSlackBot({ run: () => promise }));
    await sendRequest(chat);
    await expect
      .poll(() => chat?.server.world.messages.find(({ text }) => text === SLOW_REPLY_NOTE)?.only, {
        timeout: 30_000,
      })
      .toBe(chat.person('Ana').user.id);
    resolve({ blocks: [text('it ran')] });
    await chat.person('Ana').waitForMessages(containsText('it ran'));
    expect(getTextHistory(({ only }) => !only)).toEqual(['it ran']);
  });

  it('gives only the first place in a queue', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket({
      ...createScriptedSlackBot({ run: privateReply(text('it ran')) }),
      getAckMode: () => ({ type: 'reply', private: true }),
      async handle(_event, onProgress) {
        for (const place of [3, 2]) onProgress?.({ blocks: [text(`number ${place}`)], isQueueNotice: true });
        return privateReply(text('it ran'));
      },
    });
    await chat.person('Ana').command('/run');
    const readTexts = () => chat!.server.world.messages.map(({ text }) => text).join();
    await expect.poll(readTexts).toContain('it ran');
    await expect.poll(() => readTexts().match(/number \d/g)).toEqual(['number 3']);
  });

  it('appears after a direct message and is removed before the reply', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({ run: { blocks: [text('it ran'), createImageBlock('the story')] } }),
    );
    await chat.person('Ana').writeInThread('run');
    await chat.person('Ana').waitForMessages(containsText('it ran'));
    expect(getTextHistory()).toEqual([`⏳ ${WORKING}…`, 'gone', 'it ran the story']);
  });

  it('appears in the direct message being updated, which is restored when the reply is private', {
    tags: 'slow',
  }, async () => {
    const first = [
      text('step 1'),
      createImageBlock('one'),
      buttons({ action: 'update:next', label: 'Next' }),
    ];
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        open: { blocks: [...first, buttons({ action: 'update:refuse', label: 'Refuse' })] },
        'update:refuse': replyAfterDelay(privateReply(text('not now'))),
        'update:next': { blocks: [text('step 2'), createImageBlock('two', '2')] },
      }),
    );
    const ana = chat.person('Ana');
    await ana.writeInThread('open');
    const [message] = await ana.waitForMessages(containsText('step 1'));
    await ana.press(message!, 'Refuse');
    await ana.waitForMessages((seen) => containsText('not now')(seen) && !containsText(WORKING)(seen));
    await ana.press(message!, 'Next');
    const seen = await ana.waitForMessages((all) => !containsText('step 1')(all));
    expect(getTextHistory(({ ts }) => ts === message?.id)).toEqual([
      'step 1 one',
      `step 1 one ⏳ ${WORKING}…`,
      'step 1 one',
      `step 1 one ⏳ ${WORKING}…`,
      'gone',
    ]);
    expect(seen).toMatchObject([
      { text: 'not now', private: true },
      { text: 'step 2', images: [{ alt: 'two' }] },
    ]);
  });

  it('shows App Home as text until its image is ready', async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        home: { blocks: [text('your progress'), createImageBlock('three of four')] },
      }),
    );
    const ana = chat.person('Ana');
    const opened = ana.openHome();
    await expect.poll(() => ana.home()).toBeDefined();
    expect(ana.home()?.text).toContain('three of four');
    await opened;
    await expect.poll(() => JSON.stringify(ana.user.home)).toContain('slack_file');
    expect(JSON.stringify(ana.user.home)).toContain('slack_file');
  });

  it('falls back to plain text when Slack rejects the App Home view', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        home: { blocks: [text('your progress'), createImageBlock('three of four')] },
      }),
    );
    chat.server.world.processing = [60_000, 60_000];
    chat.server.failNext('views.publish', { status: 200, error: 'invalid_arguments' });
    const ana = chat.person('Ana');
    await ana.openHome();
    await expect.poll(() => ana.home()).toBeDefined();
    expect(ana.home()?.text).toBe('your progress\n\n*Image*\nthree of four');
  });
});

describe('Slack rate limits', () => {
  it('delay only the method that was throttled', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        open: { blocks: [text('step 1'), buttons({ action: 'update:next', label: 'Next' })] },
        'update:next': { blocks: [text('step 2')] },
        run: { blocks: [text('it ran')] },
      }),
    );
    const [ana, ben] = [chat.person('Ana'), chat.person('Ben')];
    await ana.command('/open');
    const [message] = await ana.waitForMessages(containsText('step 1'));
    chat.server.failNext('chat.update', { status: 429, retryAfter: 4 });
    const pressedAt = Date.now();
    await ana.press(message!, 'Next');
    await ben.command('/run');
    await ben.waitForMessages(containsText('it ran'));
    await ana.waitForMessages(containsText('step 2'));
    expect(getTextHistory()).toEqual(['step 1', 'it ran', 'step 2']);
    expect(Date.now() - pressedAt).toBeGreaterThan(3900);
  });

  it('delay the update of a private message for as long as Slack asks', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({
        open: privateReply(text('step 1'), buttons({ action: 'update:next', label: 'Next' })),
        'update:next': { blocks: [text('step 2')] },
      }),
    );
    const ana = chat.person('Ana');
    await ana.command('/open');
    const message = (await ana.waitForMessages(containsText('step 1'))).at(-1)!;
    chat.server.failNext('response_url', { status: 429, retryAfter: 2 });
    const pressedAt = performance.now();
    await ana.press(message, 'Next');
    const seen = await ana.waitForMessages(containsText('step 2'));
    expect(performance.now() - pressedAt).toBeGreaterThan(1900);
    expect(seen.filter((m) => m.text.includes('step'))).toMatchObject([{ id: message.id, private: true }]);
  });

  it('are not reached by users stepping through runs', { tags: 'slow' }, async () => {
    const { limited, lost } = await stepThroughRuns(8, 2, 2000);
    expect({ limited, lost }).toEqual({ limited: 0, lost: 0 });
  });

  it('are conserved by reusing an uploaded image until Slack deletes it', { tags: 'slow' }, async () => {
    chat = await startSlackOverSocket(
      createScriptedSlackBot({ run: { blocks: [text('it ran'), createImageBlock('the story')] } }),
    );
    const ana = chat.person('Ana');
    const hasImageCount = (times: number) => (seen: readonly VisibleMessage[]) =>
      seen.filter((m) => m.images.length > 0).length === times;
    await Promise.all([ana.command('/run'), chat.person('Ben').command('/run')]);
    await ana.waitForMessages(hasImageCount(2));
    await ana.command('/run');
    await ana.waitForMessages(hasImageCount(3));
    expect(countCalls('files.completeUploadExternal')).toBe(1);

    for (const file of chat.server.world.files.values()) file.deleted = true;
    await ana.command('/run');
    await ana.waitForMessages(hasImageCount(4));
    expect(countCalls('files.completeUploadExternal')).toBe(2);
  });
});
