// @module-tag slow

/** Weekly pairs and a team's own question, through a real process on the strict local Discord and Slack servers. */

import { range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { TestDeployment } from '../../load/deployment.ts';
import type { LoadTestChannel, PostedBotMessage, UserAction } from '../../load/platforms.ts';
import { query } from '../../support/database/used-database.ts';
import { DiscordRejectionError } from '../../support/discord/rules.ts';
import { waitFor } from '../../support/runner/wait.ts';

const NAMES = ['Mia', 'Ana', 'Ben', 'Cy', 'Di', 'Silent', 'Leaver'];
const MARKUP = '@everyone <@U123> <!channel> **bold** [x](https://evil.example) {time:1} 3*4*5';

const listPublic = (channel: LoadTestChannel) => channel.listMessages().filter(({ only }) => !only);
const listPairings = (channel: LoadTestChannel) =>
  listPublic(channel).filter(({ text }) => text.includes('interview pairs'));

/** Returns the new or changed message that matches. */
async function act(
  channel: LoadTestChannel,
  name: string,
  action: UserAction,
  expected: RegExp,
): Promise<PostedBotMessage> {
  const member = channel.member(name);
  const list = () =>
    [...channel.listMessages(), ...member.listDirectMessages()].filter(
      ({ only = member.id }) => only === member.id,
    );
  const before = new Set(list().map(({ id, text }) => id + text));
  const listNew = () => list().filter(({ id, text }) => !before.has(id + text));
  await member.perform(action);
  return waitFor(
    () => `${expected} in ${listNew().map(({ text }) => text)}`,
    () => listNew().findLast(({ text }) => expected.test(text)),
    { timeoutMs: 30_000 },
  );
}

const press = (
  channel: LoadTestChannel,
  name: string,
  message: PostedBotMessage,
  label: string,
  expected: RegExp,
) => act(channel, name, (user) => user.press(message, label), expected);

const fill =
  (open: UserAction, fields: Record<string, string>): UserAction =>
  async (user) => {
    await open(user);
    await user.getOpenForm();
    await user.submit(fields);
  };

it.each(['Discord', 'Slack'])('pairs seven members for four weeks on %s, once each despite kill -9', (name) =>
  TestDeployment.run('sqlite', async (deployment) => {
    const { discord, slack, platforms, url } = deployment;
    const channel = platforms.find((platform) => platform.name === name)!.channel('Mia');
    const getId = (member: string) => channel.member(member).id;
    await deployment.start();
    await act(
      channel,
      'Mia',
      (user) => user.command('/daily post at=09:00 timezone=UTC content=season'),
      /Schedule created/,
    );
    const opening = await act(channel, 'Mia', (user) => user.command('/daily now'), /Unit 1/);
    for (const member of NAMES) await press(channel, member, opening, 'Pair me every week', /You’re in/);
    // Slack has no way to block an app's messages.
    discord.world.usersBlockingDms.add(getId('Silent'));

    for (const week of range(4)) {
      await deployment.stop('SIGKILL');
      if (week === 1) {
        discord.world.home.members.delete(getId('Leaver'));
        slack.world.user('Leaver').deactivated = true;
      }
      // A process keeps real time, so this stands for the next unit's opening.
      await query(url, `update seasons set "unitOpenedAt" = ${Date.now()}`);
      if (week < 2) {
        // The bot dies as it posts the pairs, which arrive in the first week and are lost in the second.
        let killed: Promise<void> | undefined;
        const isLost = () => {
          if (killed) return false;
          killed = deployment.stop('SIGKILL');
          return week === 1;
        };
        discord.rest.chooseRefusal = ({ method, path }) =>
          method === 'POST' && path.endsWith(`${channel.id}/messages`) && isLost()
            ? new DiscordRejectionError(500, 0, 'Internal Server Error')
            : undefined;
        slack.chooseFault = (path) =>
          path.endsWith('chat.postMessage') && isLost() ? { status: 'closed', done: false } : undefined;
        await deployment.start().catch(() => undefined);
        await waitFor('the kill', () => killed !== undefined);
        await killed;
        expect(listPairings(channel)).toHaveLength(1);
        // This saves waiting for the retry.
        await query(url, 'update outbox set "dueAt" = 0 where "dueAt" is not null');
      }
      await deployment.start();
      await waitFor('the pairs', async () => {
        const [sent] = await query(
          url,
          `select 1 from outbox where kind = 'weekly-pairs' and "dueAt" is null`,
        );
        return sent!.length > week;
      });
      for (const member of NAMES.slice(0, 5))
        await press(channel, member, listPairings(channel).at(-1)!, 'My pair', /Your partner is/);
    }

    expect(listPairings(channel).map(({ notified }) => notified!.toSorted())).toEqual(
      [7, 6, 5, 5].map((count) => NAMES.slice(0, count).map(getId).sort()),
    );
    const notices = [...listPublic(channel), ...channel.member('Silent').listDirectMessages()];
    expect(notices.filter(({ text }) => text.includes('stopped pairing you'))).toHaveLength(1);

    await act(channel, 'Ana', (user) => user.command('/settings timezone=Europe/Lisbon'), /Lisbon/);
    const own = await press(channel, 'Ana', listPairings(channel).at(-1)!, 'My pair', /Your partner is/);
    const link = 'https://meet.example/a)[b](*c*)|<!channel>?d=@everyone';
    const receipt = await act(
      channel,
      'Ana',
      fill((user) => user.press(own, 'Propose a time'), { link }),
      /You proposed/,
    );
    expect(JSON.stringify(receipt.raw)).toContain(
      'https://meet.example/a%29%5Bb%5D%28%2Ac%2A%29%7C%3C!channel%3E?d=@everyone',
    );
    expect(JSON.stringify(listPublic(channel))).not.toContain('meet.example');

    // Discord's picker leaves out the subcommand, which in Slack supplies the question.
    const [line, label, typed] =
      name === 'Slack'
        ? ['/daily add Why twice?', 'Write the question', {}]
        : ['/setup questions', 'Add a question', { prompt: 'Why twice?' }];
    const offer = await act(channel, 'Mia', (user) => user.command(line), /strong answer|own questions/);
    const first = await act(
      channel,
      'Mia',
      fill((user) => user.press(offer, label), { ...typed, strong: 'A retry.' }),
      /saved it.*Why twice/s,
    );
    const fields = { prompt: `${MARKUP}\n  indented`, strong: MARKUP, choices: `${MARKUP}\nNo`, right: 'B' };
    const saved = await act(
      channel,
      'Mia',
      fill((user) => user.press(first, 'Edit'), fields),
      /saved your changes.*\u00a0{2}indented/s,
    );
    const post = await press(channel, 'Mia', saved, 'Post', /Answer privately/);
    const result = await press(channel, 'Ben', post, 'A', /Incorrect/);
    const strong = await press(channel, 'Ben', result, 'Show a strong answer', /A strong answer/);
    for (const { text, notified = [] } of [saved, post, result, strong]) {
      expect(text.replaceAll('\\', '')).toContain(MARKUP);
      expect(notified).toEqual([]);
    }
  }),
);
