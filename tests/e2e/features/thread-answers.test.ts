// @module-tag slow

import { expect, it } from 'vitest';
import { TestDeployment } from '../../load/deployment.ts';
import type { UserAction } from '../../load/platforms.ts';
import { query } from '../../support/database/used-database.ts';
import { DiscordRejectionError } from '../../support/discord/rules.ts';
import type { VisibleMessage } from '../../support/platforms/test-chat.ts';
import { waitFor } from '../../support/runner/wait.ts';

const WRITERS = ['Ana', 'Ben', 'Cho', 'Dev', 'Eve'];

/** Starts the bot at this time on a Monday, whose question is a single choice with a follow-up. */
const startAt = (deployment: TestDeployment, time: string) =>
  deployment.start(1, {
    NODE_OPTIONS: `--import=${new URL('../../support/processes/frozen-clock.ts', import.meta.url)}`,
    FROZEN_TIME: `2025-01-06T${time}:00Z`,
  });

/** Has each writer share an answer, and stops the bot with their post due to close. */
async function shareAnswers(deployment: TestDeployment, platformName: string, writers: readonly string[]) {
  const channel = deployment.platforms.find(({ name }) => name === platformName)!.channel('Mia');
  const members = new Map(['Mia', ...writers].map((name) => [name, channel.member(name)]));
  const listMessages = () =>
    [...members.values()].flatMap((one) => one.listDirectMessages()).concat(channel.listMessages());

  /** Waits for a new or changed message with this text. */
  async function act(name: string, action: UserAction, expected: string): Promise<VisibleMessage> {
    const member = members.get(name)!;
    const listMatches = () =>
      listMessages().filter(({ text, only = member.id }) => only === member.id && text.includes(expected));
    const earlierIds = listMatches().map(({ id }) => id);
    await member.perform(action);
    return waitFor(expected, () => listMatches().find(({ id }) => !earlierIds.includes(id)));
  }
  const run = (name: string, line: string, expected: string) =>
    act(name, (client) => client.command(line), expected);
  const press = (name: string, message: VisibleMessage, label: string, expected: string) =>
    act(name, (client) => client.press(message, label), expected);
  const write = (name: string, message: VisibleMessage, label: string, answer: string) =>
    act(
      name,
      async (client) => {
        await client.press(message, label);
        await client.getOpenForm();
        await client.submit({ answer, audience: 'channel' });
      },
      'A strong answer',
    );

  await startAt(deployment, '10:00');
  await run('Mia', '/daily post at=09:00 timezone=UTC content=season', 'Schedule created');
  const post = await run('Mia', '/daily now', 'Play privately');
  const receipts = new Map<string, VisibleMessage>();
  const mentions = `@everyone @here <!channel> <@${members.get('Mia')!.id}> https://example.org`;
  for (const name of writers) {
    const verdict = await press(name, post, 'A', 'An interviewer might ask');
    receipts.set(
      name,
      await write(
        name,
        verdict,
        'Say it in two sentences',
        `${name} says so, and tells all of you. ${mentions}`,
      ),
    );
  }
  await deployment.stop();
  await query(deployment.url, 'update daily_posts set "closesAt" = at');

  const listAnswers = () => channel.listMessages().filter(({ only, text }) => !only && text.includes('says'));
  const readAnswers = () => listAnswers().map(({ text }) => /\w+ says \w+/.exec(text)?.[0]);
  return { post, receipts, run, press, write, listAnswers, readAnswers };
}

it.each([
  { name: 'Discord', arrives: false },
  { name: 'Discord', arrives: true },
  { name: 'Slack', arrives: false },
  { name: 'Slack', arrives: true },
])(
  'posts five answers once and in order on $name, with kill -9 at the third (it arrived: $arrives)',
  ({ name, arrives }) =>
    TestDeployment.run('sqlite', async (deployment) => {
      const { discord, slack } = deployment;
      const { post, listAnswers, readAnswers } = await shareAnswers(deployment, name, WRITERS);
      let sendCount = 0;
      let killed: Promise<void> | undefined;
      const isLost = () => {
        // The thread's first message comes before the answers.
        if (++sendCount !== 4) return false;
        killed = deployment.stop('SIGKILL');
        return !arrives;
      };
      discord.rest.chooseRefusal = ({ method, path }) =>
        method === 'POST' && path.endsWith(`${post.id}/messages`) && isLost()
          ? new DiscordRejectionError(500, 0, 'Internal Server Error')
          : undefined;
      slack.chooseFault = (path) =>
        path.endsWith('chat.postMessage') && isLost() ? { status: 'closed', done: false } : undefined;
      // The bot may die before it is ready.
      await startAt(deployment, '10:01').catch((error) => killed ?? Promise.reject(error));
      await waitFor('the kill', () => killed !== undefined);
      await killed;
      await expect.poll(readAnswers).toHaveLength(arrives ? 3 : 2);

      // The third answer's retry isn't due yet, so the last two have to wait for it.
      await startAt(deployment, '10:01');
      const listDue = `select 1 from outbox where kind = 'thread-answer' and "dueAt" = 0`;
      await expect.poll(() => query(deployment.url, listDue), { timeout: 30_000 }).toEqual([[]]);
      await deployment.stop();
      expect(readAnswers()).toHaveLength(arrives ? 3 : 2);

      await startAt(deployment, '10:02');
      await waitFor('the last answer', () => readAnswers().includes('Eve says so'));
      expect(readAnswers()).toEqual(WRITERS.map((writer) => `${writer} says so`));
      // Discord would hide a repeat that came this soon.
      expect(sendCount).toBe(arrives ? 6 : 7);
      for (const { thread, notified, raw, text } of listAnswers()) {
        expect([thread, notified]).toEqual([expect.any(String), []]);
        expect(JSON.stringify(raw)).not.toMatch(/(?<!\\)<(?:!channel|@\w|https)/);
        expect(text.replaceAll('\\', '')).toMatch(/@everyone @here <!channel> <@\w+> https:\/\/example\.org/);
      }
    }),
);

it.each(['Discord', 'Slack'])('edits and erases answers on %s, even in a thread that was archived', (name) =>
  TestDeployment.run('sqlite', async (deployment) => {
    const { discord, slack } = deployment;
    const { post, receipts, run, press, write, listAnswers, readAnswers } = await shareAnswers(
      deployment,
      name,
      WRITERS.slice(0, 3),
    );
    const erase = async (member: string) =>
      press(
        member,
        await run(member, '/privacy erase', 'This erases'),
        'Erase everything',
        'has been erased',
      );
    await startAt(deployment, '10:01');
    await waitFor('the answers', () => listAnswers().length === 3);
    // An edit removes each answer's deduplication key. While it is under way, a member's change has to wait.
    const listUnsettled = 'select 1 from outbox where "dueAt" = 0 or "attemptCount" > 0';
    await expect.poll(() => query(deployment.url, listUnsettled), { timeout: 30_000 }).toEqual([[]]);
    // Slack doesn't archive threads.
    const thread = name === 'Discord' ? discord.world.channels.get(post.id)! : {};

    Object.assign(thread, { archived: true });
    await write('Ana', receipts.get('Ana')!, 'Edit mine', 'Ana says otherwise.');
    expect(readAnswers()).toEqual(['Ana says otherwise', 'Ben says so', 'Cho says so']);

    Object.assign(thread, { archived: true });
    expect((await erase('Ben')).text).not.toContain('moderator');
    expect(readAnswers()).toEqual(['Ana says otherwise', 'Cho says so']);

    Object.assign(thread, { archived: true, locked: true });
    if (name === 'Slack') slack.failNext('chat.delete', { status: 200, error: 'cant_delete_message' });
    expect((await erase('Cho')).text).toContain('ask a moderator');
    expect(readAnswers()).toContain('Cho says so');
  }),
);
