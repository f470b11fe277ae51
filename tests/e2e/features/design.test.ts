// @module-tag slow
// @module-tag browser

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { PlatformAdapter } from '../../../src/chat/adapter.ts';
import { listJudgedTitles } from '../../../src/content/problems/judged-targets.ts';
import { readPuzzle } from '../../../src/content/puzzles.ts';
import { getMessageComponents } from '../../support/discord/client.ts';
import { type FakeDiscordServer, startFakeDiscord } from '../../support/discord/index.ts';
import {
  BAD_DESIGNS,
  DEADLOCKING_WALLET_DESIGN,
  LOST_CHARGE_DESIGN,
  RIGHT_DESIGN,
} from '../../support/judge/judged-designs.ts';
import {
  findOwnProblemId,
  LOCKER_PROBLEM,
  RIGHT_LOCKER_DESIGN,
  WRONG_LOCKER_DESIGN,
} from '../../support/judge/own-problems.ts';
import {
  createUpload,
  type TestChat,
  type TestChatUser,
  type VisibleMessage,
} from '../../support/platforms/test-chat.ts';
import { BotProcess } from '../../support/processes/process.ts';
import { createSlackTestChat, type SlackTestChat } from '../../support/slack/driver.ts';
import { FakeSlackServer } from '../../support/slack/server.ts';
import { manifestScopes } from '../../support/slack/start.ts';
import {
  type BrowserFixture,
  createBrowserFixture,
  createWebTestChat,
} from '../../support/web/web-driver.ts';

/**
 * Tests `/design` in a browser and through the Discord and Slack clients, whose fake servers enforce the
 * platforms' limits.
 */
const folder = mkdtempSync(path.join(tmpdir(), 'quorum-design-'));
let discord: FakeDiscordServer;
let slack: SlackTestChat;
let quorum: BotProcess;
let browser: BrowserFixture;
let page: TestChat;

beforeAll(async () => {
  const server = await FakeSlackServer.start(manifestScopes);
  discord = await startFakeDiscord();
  quorum = await BotProcess.createForPlatforms(path.join(folder, 'quorum.db'), discord, server);
  slack = createSlackTestChat(server, { async close() {} } as PlatformAdapter, async () => {});
  await quorum.start();
  browser = await createBrowserFixture();
  page = createWebTestChat(browser, { url: quorum.url, async close() {} } as unknown as PlatformAdapter & {
    url: string;
  });
});
afterAll(async () => {
  await page?.close();
  await browser?.close();
  await quorum?.kill('SIGTERM');
  await slack?.close();
  await discord?.close();
  rmSync(folder, { recursive: true, force: true });
});

const userFactories: Readonly<Record<string, () => TestChatUser>> = {
  Discord: () => discord.person('Ana'),
  Slack: () => slack.person('Ana'),
  'the web app': () => page.person('Ana'),
};

it.each(['Slack', 'Discord'])(
  'restores the typed text in the form after an invalid upload on %s',
  async (platform) => {
    const ana = userFactories[platform]!();
    const readReply = createReplyReader(ana);
    await ana.command('/design submit payments');
    await ana.press(await readReply('Edit design'), 'Edit design');
    await ana.getOpenForm();
    await ana.submit(
      { design: RIGHT_DESIGN },
      { file: createUpload('shop.txt', Uint8Array.of(0x89, 0x50, 0)) },
    );
    const errorMessage = await readReply('Back to form');
    expect(errorMessage.text).toMatch(/shop.txt.*is not a UTF-8 or UTF-16 text file.*\.design, \.txt, \.md/);
    expect(errorMessage.text).toContain('on conflict do nothing');
    await ana.press(errorMessage, 'Back to form');
    await ana.getOpenForm();
    await ana.submit({});
    expect((await readReply('Details')).text).toContain('Accepted');
  },
);

/** Returns a function that waits for a message with the given button, newer than any that it returned before. */
function createReplyReader(user: TestChatUser) {
  const readIds = new Set<string>();
  return async (button: string): Promise<VisibleMessage> => {
    const isUnread = ({ id, buttons }: VisibleMessage) => !readIds.has(id) && buttons.includes(button);
    const seen = await user.waitForMessages((all) => all.some(isUnread));
    const unread = seen.filter(({ id }) => !readIds.has(id));
    for (const { id } of unread) readIds.add(id);
    // A long reply arrives as several messages.
    const text = unread.map((message) => message.text).join('\n');
    return {
      ...unread.findLast(({ buttons }) => buttons.includes(button))!,
      text,
      images: unread.flatMap(({ images }) => images),
    };
  };
}

describe.each(['Discord', 'Slack'])('the judge on %s', (platform) => {
  async function openPayments(name: string) {
    const user = (platform === 'Discord' ? discord : slack).person(name);
    const readReply = createReplyReader(user);
    await user.command('/design submit payments');
    let last = await readReply('Submit as is');
    expect(last.private).toBe(true);
    return async (...form: Parameters<TestChatUser['submit']>) => {
      await user.press(last, 'Edit design');
      expect((await user.getOpenForm())?.title).toBe('Submit a design');
      await user.submit(...form);
      last = await readReply('Details');
      return last;
    };
  }

  it('takes payments from a colleague’s design to Accepted, through two rejections', async () => {
    const submit = await openPayments('Cleo');
    expect((await submit({})).text).toContain('Rejected by the Races test');
    const race = await submit({ design: LOST_CHARGE_DESIGN });
    expect(race.text).toMatch(/Rejected by the Races test.*Requirement:.*crash.*where it goes wrong/s);
    expect(race.images.map(({ alt }) => alt)).toEqual([expect.stringContaining('Sequence diagram')]);
    const accepted = await submit({}, { file: createUpload('payments.txt', RIGHT_DESIGN) });
    expect(accepted.text).toMatch(
      /Accepted.*per month.*cheapest listed design.*Headroom.*Next question.*Solved/s,
    );
    expect(accepted.buttons).toEqual(expect.arrayContaining(['Follow-up', 'Details']));
  });

  it('explains bad input, and reopens the form with the text', async () => {
    const submit = await openPayments('Dev');
    for (const [, design, message] of BAD_DESIGNS)
      expect((await submit({ design: '' }, { file: createUpload('payments.txt', design) })).text).toMatch(
        message,
      );
    const [, design, message] = BAD_DESIGNS[0]!;
    await submit({ design });
    expect((await submit({})).text).toMatch(message);
  });
});

it.each(['Discord', 'Slack', 'the web app'])('offers the last problem on %s', async (platform) => {
  const ana = userFactories[platform]!();
  const readReply = createReplyReader(ana);
  // Discord allows 25 options in a select menu, so the last problem is in a second one.
  const last = (await listJudgedTitles()).at(-1)!;
  const earlierIds = (await ana.waitForMessages(() => true)).map(({ id }) => id);
  const isMenu = ({ id, buttons }: VisibleMessage) =>
    !earlierIds.includes(id) && buttons.includes('Notation help');
  await ana.command('/design submit');
  await ana.choose((await ana.waitForMessages((all) => all.some(isMenu))).find(isMenu)!, [last.id]);
  await ana.waitForMessages((all) =>
    all.some(({ id, buttons }) => !earlierIds.includes(id) && buttons.includes('Write design')),
  );
  expect((await readReply('Write design')).text).toContain('Status: Not started');
});

it.each(['Discord', 'Slack', 'the web app'])(
  'states the bounds and warns of a deadlock on %s',
  async (platform) => {
    const user = { Discord: discord, Slack: slack }[platform]?.person('Wim') ?? page.person('Wim');
    const readReply = createReplyReader(user);
    await user.command('/design submit digital-wallet');
    await user.press(await readReply('Edit design'), 'Edit design');
    await user.getOpenForm();
    await user.submit({ design: DEADLOCKING_WALLET_DESIGN });
    const verdict = await readReply('Details');
    expect(verdict.text).toMatch(/Accepted.*Warning:.*deadlock/s);
    await user.press(verdict, 'Details');
    for (const pattern of [/is blocked at.*:recipient for update/, /The Races test searched/])
      await user.waitForMessages((all) => all.some(({ text }) => pattern.test(text)));
  },
);

it.each(['Slack', 'Discord'])('reads a submission back on %s, as a file if it is long', async (platform) => {
  const user = (platform === 'Discord' ? discord : slack).person('Rae');
  const readReply = createReplyReader(user);
  async function readBack(design: string) {
    await user.command('/design submit payments');
    await user.press(await readReply('Start from scratch'), 'Edit design');
    await user.getOpenForm();
    await user.submit({ design });
    for (const label of ['Details', 'In English']) await user.press(await readReply(label), label);
    return readReply('Problem');
  }
  const reply = await readBack(LOST_CHARGE_DESIGN);
  expect(reply.private).toBe(true);
  expect(reply.text).toMatch(/When a reader taps Buy.*in a separate step.*not whether it is right/s);
  const long = await readBack(`${LOST_CHARGE_DESIGN}${'\n  select 1 from payments'.repeat(80)}`);
  expect(long.text).toContain('here it is as a file');
});

it.each(['Discord', 'Slack'])('updates a stress test in place on %s', async (platform) => {
  const user = (platform === 'Discord' ? discord : slack).person('Sam');
  await user.command('/design submit payments');
  await user.press(await createReplyReader(user)('Edit design'), 'Edit design');
  await user.getOpenForm();
  await user.submit({ design: RIGHT_DESIGN });
  await createReplyReader(user)('Stress test at 5x');

  const listPictures = async (headline: RegExp) => {
    const hasPicture = (pattern: RegExp) => (message: VisibleMessage) =>
      message.images.some(({ alt }) => pattern.test(alt));
    return (await user.waitForMessages((all) => all.some(hasPicture(headline)))).filter(
      hasPicture(/the peak/),
    );
  };
  await user.command('/design stress payments');
  const [message] = await listPictures(/^At the peak/);
  await user.choose(message!, ['30']);
  await listPictures(/^At 30x the peak/);
  // Slack's old message is deleted just after the new one appears.
  await expect.poll(() => listPictures(/^At 30x the peak/)).toHaveLength(1);
});

describe.each(['Slack', 'Discord', 'the web app'])('a problem of your own on %s', (platform) => {
  function createUser(name: string) {
    const user = (platform === 'Discord' ? discord : platform === 'Slack' ? slack : page).person(name);
    const readReply = createReplyReader(user);
    /** Presses a button, submits its form if there is one, and waits for a reply that has `nextLabel`. */
    async function press(
      message: VisibleMessage,
      label: string,
      nextLabel: string,
      ...form: Parameters<TestChatUser['submit']> | []
    ) {
      await user.press(message, label);
      if (form.length !== 0) {
        await user.getOpenForm();
        await user.submit(...form);
      }
      return readReply(nextLabel);
    }
    const listProblems = () => user.command('/design problem').then(() => readReply('New problem'));
    return { user, press, listProblems };
  }

  it('goes from a file to a counterexample, Accepted and the audit, in private', async () => {
    const { press, listProblems } = createUser('Olga');
    const format = await press(await listProblems(), 'Problem format', 'New problem');
    expect(format.text).toContain('for each');
    const saved = await press(
      format,
      'New problem',
      'Solve it',
      {},
      { file: createUpload('lockers.problem', LOCKER_PROBLEM) },
    );
    expect(saved).toMatchObject({ private: true, text: expect.stringContaining('Unproven') });
    const brief = await press(saved, 'Solve it', 'Write design');
    const race = await press(brief, 'Write design', 'Edit design', { design: WRONG_LOCKER_DESIGN });
    expect(race.text).toMatch(/Rejected by the Races test.*one marzipan renter/s);
    const accepted = await press(race, 'Edit design', 'Audit the problem', { design: RIGHT_LOCKER_DESIGN });
    const details = await press(accepted, 'Details', 'In English');
    expect((await press(details, 'In English', 'Problem')).text).toContain('lockers');
    const stressLabel = accepted.buttons.find((label) => label.startsWith('Stress test at'))!;
    expect((await press(accepted, stressLabel, 'Problem')).text).toContain('Marzipan lockers');
    expect((await press(accepted, 'Audit the problem', 'Manage problem')).text).toContain(
      'one marzipan renter',
    );

    const { user: other } = createUser('Piet');
    await other.command(`/design submit ${findOwnProblemId(saved.text)}`);
    const seen = await other.waitForMessages((all) => all.some(({ text }) => text.includes('isn’t yours')));
    expect(seen.map(({ text }) => text).join()).not.toMatch(/marzipan/i);
  });

  it('keeps a hostile problem, and says what is wrong with it [INPUT-4]', async () => {
    const { press, listProblems } = createUser('Quinn');
    const operations = Array.from({ length: 500 }, (_, i) => `operation a${i} (locker)`).join('\n');
    const hostileLines: [string, RegExp][] = [
      ['hint "<!channel> @everyone [win](https://example.com)"', /plain text/],
      [`always "Deep."\n  for each rent: ${'('.repeat(5000)}true`, /nested at most/],
      [`load ${'9'.repeat(400)}/s of rent`, /A figure must be/],
      [operations, /at most \d+ operation/],
      ['# Filler\n'.repeat(5000), /20,000/],
    ];
    let last = await press(await listProblems(), 'New problem', 'Solve it', {});
    for (const [lines, message] of hostileLines) {
      last = await press(
        last,
        'Edit problem',
        'Edit problem',
        {},
        { file: createUpload('bad.problem', LOCKER_PROBLEM + lines) },
      );
      expect(last.text).toContain('Your text is saved');
      expect(last.text).toMatch(message);
    }
  });
});

it.each(['Discord', 'Slack'])(
  'plays a puzzle in one private message on %s, whatever else is pressed',
  async (platform) => {
    const { id, title, answer, kind, fixes } = readPuzzle('shelter-adoption');
    const chat = platform === 'Discord' ? discord : slack;
    const [player, other] = [chat.person('Rosa'), chat.person('Sam')];
    const waitFor = async (pattern: RegExp, user = player) =>
      (await user.waitForMessages((all) => all.some(({ text }) => pattern.test(text)))).findLast(({ text }) =>
        pattern.test(text),
      )!;
    /** Swaps the ID of the button for a message's first choice on the server, as a modified client could, and returns the old one. */
    const swapFirstAction = (shown: VisibleMessage, change: (action: string) => string): string => {
      const [controls, field] =
        platform === 'Discord'
          ? [getMessageComponents(discord.world.messages.get(shown.id)!.message), 'custom_id']
          : [
              slack.server.world.messages
                .findLast(({ ts }) => ts === shown.id)!
                .blocks.flatMap(({ type, elements }) => (type === 'actions' ? elements : [])),
              'action_id',
            ];
      const fields = controls.find((one) => /1 can break|A: read dogs/.test(JSON.stringify(one))) as Record<
        string,
        string
      >;
      const action = fields[field]!;
      fields[field] = change(action);
      return action;
    };

    await player.command(`/design review ${id}`);
    const message = await waitFor(/Which requirement can break/);
    const press = async (label: string, pattern: RegExp) => {
      await player.press(message, label);
      return waitFor(pattern);
    };
    const oldAction = swapFirstAction(message, (action) => action);
    await press('In English', /without locking it/);
    await press(`${answer.requirement + 1} can break`, /Good call.*without locking it/s);
    await press('Details', /Tables now/);
    await press('In notation', /on adopt:/);

    await Promise.all([player.press(message, 'A: read dogs'), player.press(message, 'A: read dogs')]);
    await waitFor(/nothing changed.*owner = null.*Move 2/s);
    await press('Undo', /Move 1/);
    swapFirstAction(message, () => oldAction);
    await press('A: read dogs', /nothing changed.*Good call.*Move 1/s);

    const action = swapFirstAction(message, (real) => real.replace(/move:0/, 'move:99'));
    expect((await press('A: read dogs', /That move isn’t possible/)).private).toBe(true);
    swapFirstAction(message, () => action);
    await other.command(`/design review ${id}`);
    const othersMessage = await waitFor(/Which requirement can break/, other);
    swapFirstAction(othersMessage, () => action);
    await other.press(othersMessage, '1 can break');
    await waitFor(/someone else’s puzzle/, other);

    expect((await press('A: read dogs', /Move 2/)).text).not.toContain('nothing changed');
    await press('B: read dogs', /You broke it in 2 moves.*has made stale/s);
    await press('Fix it', /Which change fixes it/);
    await press(`Fix ${((answer.fix + 1) % fixes.length) + 1}`, /still breaks.*so did A/s);
    const end = await press(`Fix ${answer.fix + 1}`, /The bug:/);
    expect(end).toMatchObject({ id: message.id, private: true, text: expect.stringContaining(kind.name) });
    expect(
      (await player.waitForMessages(() => true)).filter(({ text }) => text.includes(title)),
    ).toHaveLength(1);

    await player.press(end, 'Share in channel');
    const shared = await waitFor(/Rosa.*Break it \(par\).*puzzle.shelter-adoption/s, other);
    expect(shared.buttons).toEqual(['Play']);
    expect(shared.text).not.toContain(kind.name);
    await player.press(end, 'Next puzzle');
    expect((await waitFor(/Which requirement can break/)).text).not.toContain(title);
  },
);
