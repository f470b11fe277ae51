// @module-tag slow

/** These tests kill, stop and freeze real processes. */

import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { startFromLobby } from '../../support/app/interviews.ts';
import { isPrivatePostgresUnavailable } from '../../support/database/postgres.ts';
import { createUnpublishedSolution } from '../../support/grader/grading.ts';
import { createUpload } from '../../support/platforms/test-chat.ts';
import { getQuorumMain } from '../../support/processes/process.ts';
import { createTwoProcessCluster, waitForOnlyMessage } from '../../support/processes/two-process-cluster.ts';

const EVENT_OWNER_QUERY = 'select owner as id from inbox';
const buildLeaseHolderQuery = (name: string) =>
  `select holder as id from cluster.leases where name like '${name}%'`;

let cluster: Awaited<ReturnType<typeof createTwoProcessCluster>>;
beforeAll(async () => {
  if (!isPrivatePostgresUnavailable) cluster = await createTwoProcessCluster();
});
beforeEach(async ({ onTestFailed }) => {
  onTestFailed(() => console.log(cluster.both.map(({ output }) => output.slice(-3000)).join('\n\n')));
  await cluster.startAll();
});
afterAll(() => cluster?.close());

async function startInterviewAs(name: string, platform: 'slack' | 'discord') {
  const user = cluster[platform].person(name);
  const fromClause = `from interviews i join learners l on l.id = i.learner and l.name = '${name}'`;
  const findThread = async () =>
    (
      await cluster.database.query<{ thread?: string }>(
        `select "channelRef"::json->>'thread' as thread ${fromClause}`,
      )
    )[0]?.thread;
  await user.command('/mock start problem=ticket-sales');
  await startFromLobby(user, name);
  await expect.poll(findThread).toBeTruthy();
  await cluster.waitForEmptyInbox();
  const thread = (await findThread())!;
  const sentMessages: string[] = [];
  return {
    person: user,
    async sendMessage() {
      sentMessages.push(`Thought ${sentMessages.length}: a queue before the database.`);
      await user.mention(sentMessages.at(-1)!, thread);
    },
    /**
     * Asserts that every message was stored once and in order, that the interviewer spoke last, and that each
     * reply was shown once.
     */
    async expectCompleteTranscript() {
      const loadLines = () =>
        cluster.database.query<{ speaker: string; text: string }>(
          `select speaker, text ${fromClause} join transcript_lines u on u.interview = i.id order by position`,
        );
      const listTextBy = async (speaker: string) =>
        (await loadLines()).filter((line) => line.speaker === speaker).map(({ text }) => text);
      await expect.poll(() => listTextBy('candidate')).toEqual(sentMessages);
      await cluster.waitForEmptyInbox();
      expect((await loadLines()).at(-1)?.speaker).toBe('interviewer');
      const shown = (await user.waitForMessages(() => true)).filter((m) => m.thread === thread);
      expect(shown).toHaveLength((await listTextBy('interviewer')).length);
    },
  };
}

describe.skipIf(isPrivatePostgresUnavailable)('a cluster of two processes (needs Postgres)', () => {
  it('answers each message once and in order, whichever process receives the delivery or its retry', async () => {
    const ana = cluster.slack.person('Ana');
    const names = ['quiz', 'review', 'daily', 'mock', 'learn'];
    for (const name of names) {
      await ana.command(`/help ${name}`);
      await ana.redeliver?.();
      await ana.redeliver?.();
    }
    await cluster.waitForEmptyInbox();
    expect(
      (await ana.waitForMessages(() => true)).map(({ text }) => new RegExp(names.join('|')).exec(text)?.[0]),
    ).toEqual(names);
  });

  it('continues Slack and Discord interviews when one process is killed before the interviewer replies', async () => {
    const [ben, cem] = [await startInterviewAs('Ben', 'slack'), await startInterviewAs('Cem', 'discord')];
    await Promise.all([ben.sendMessage().then(ben.sendMessage), cem.sendMessage()]);
    const [victim, other] = await cluster.findOwner(buildLeaseHolderQuery('discord shard'));
    cluster.balance(victim);
    await ben.sendMessage();
    await victim.kill();
    cluster.balance(other);
    await ben.sendMessage();
    await Promise.all([ben.expectCompleteTranscript(), cem.expectCompleteTranscript()]);
  });
});

describe.skipIf(isPrivatePostgresUnavailable)('failover (needs Postgres)', () => {
  it('answers once when a frozen process is declared dead, and lets that process rejoin', async () => {
    const dan = await startInterviewAs('Dan', 'slack');
    await dan.sendMessage();
    const [frozen] = await cluster.findOwner(`${EVENT_OWNER_QUERY} where "isNonBlocking" = 1`);
    process.kill(frozen.pid!, 'SIGSTOP');
    await dan.expectCompleteTranscript().finally(() => process.kill(frozen.pid!, 'SIGCONT'));
    cluster.balance(frozen);
    await dan.sendMessage();
    await dan.expectCompleteTranscript();
    expect(frozen.output).toContain('this process was evicted');
  });

  it('answers once when a process loses the database but can still reach Slack', async () => {
    const dee = await startInterviewAs('Dee', 'slack');
    cluster.balance(cluster.both[0]);
    await dee.sendMessage();
    cluster.cable.cut = true;
    await dee.expectCompleteTranscript().finally(() => {
      cluster.cable.cut = false;
    });
    await dee.sendMessage();
    await dee.expectCompleteTranscript();
  });

  it('handles messages sent before and during a database crash', async () => {
    const [eve, fay] = [await startInterviewAs('Eve', 'slack'), await startInterviewAs('Fay', 'discord')];
    const listProcesses = () => cluster.database.query('select id from cluster.processes order by id');
    const before = await listProcesses();
    await Promise.all([eve.sendMessage(), fay.sendMessage()]);
    await cluster.postgres.stop('immediate');
    const sentDuringOutage = Promise.all([eve.sendMessage(), fay.sendMessage()]);
    await sleep(9000);
    await cluster.postgres.start();
    await sentDuringOutage;
    await Promise.all([eve.expectCompleteTranscript(), fay.expectCompleteTranscript()]);
    expect(await listProcesses()).toEqual(before);
  });

  it.each(['SIGKILL', 'SIGTERM'] as const)('finishes grading a submission after %s', async (signal) => {
    const gil = cluster.discord.person(`Gil ${signal}`);
    await gil.command('/exercise submit id=vector-clock');
    await gil.press(await waitForOnlyMessage(gil, /^Submit$/), 'Submit');
    await gil.getOpenForm();
    await cluster.waitForEmptyInbox();
    await gil.submit({}, { file: createUpload('clock.ts', await createUnpublishedSolution('vector-clock')) });
    await (await cluster.findOwner(`${EVENT_OWNER_QUERY} where "isNonBlocking" = 1`))[0].kill(signal);
    await cluster.waitForEmptyInbox();
    await waitForOnlyMessage(gil, /solved.*attempt 1/s);
  });

  it('continues an exam when the process that just acknowledged an answer dies', async () => {
    const hal = cluster.slack.person('Hal');
    await hal.command('/assess start');
    await hal.press(await waitForOnlyMessage(hal, /^Start exam$/), 'Start exam');
    const first = await waitForOnlyMessage(hal, /Question 1\b/);
    await cluster.waitForEmptyInbox();
    // A faster click would be treated as meant for the previous question.
    await sleep(2100);
    cluster.balance(cluster.both[0]);
    await hal.press(first, 'I don’t know');
    await cluster.both[0].kill();
    await cluster.waitForEmptyInbox();
    await waitForOnlyMessage(hal, /Question 2\b/);
  });

  it('posts the daily question when the process that claimed it dies', async () => {
    const kim = cluster.slack.person('Admin');
    const at = new Date(Date.now() + 70_000).toISOString().slice(11, 16);
    await kim.command(`/daily post at=${at} timezone=UTC days=mon-sun`);
    await cluster.waitForEmptyInbox();
    const [leader] = await cluster.findOwner(buildLeaseHolderQuery('clock slack'));
    await new Promise<void>((resolve) => {
      cluster.slack.server.chooseFault = (path) =>
        void (path.endsWith('postMessage') && resolve(leader.kill()));
    });
    await expect
      .poll(() => cluster.database.query('select id from daily_posts where "messageId" is not null'))
      .toHaveLength(1);
    cluster.slack.server.chooseFault = () => undefined;
    await waitForOnlyMessage(cluster.slack.person('Lou'), /Play privately/);
  });
});

describe.skipIf(isPrivatePostgresUnavailable)(
  'a process that did not start the request (needs Postgres)',
  () => {
    it('cancels a long run only for the user who requested it', async () => {
      const [max, ned] = [cluster.slack.person('Max'), cluster.slack.person('Ned')];
      cluster.balance(cluster.both[0]);
      await max.command('/simulate raft election set="duration=3600000 nodes=15 clients=9 think=fixed:1"');
      const notice = await waitForOnlyMessage(max, /^Cancel$/);
      cluster.balance(cluster.both[1]);
      await ned.press(notice, 'Cancel');
      await waitForOnlyMessage(ned, /Only the person who started/);
      await max.press(notice, 'Cancel');
      expect([notice.private, (await waitForOnlyMessage(max, /^Canceled/)).private]).toEqual([true, true]);
    });

    it('reopens a form whose submission was rejected', async () => {
      const oda = cluster.slack.person('Oda');
      await oda.command('/exercise submit id=raft');
      await oda.press(await waitForOnlyMessage(oda, /^Submit$/), 'Submit');
      const form = await oda.getOpenForm();
      await oda.submit({});
      await oda.press(await waitForOnlyMessage(oda, /^Back to form$/), 'Back to form');
      expect(await oda.getOpenForm()).toEqual(form);
    });

    it('retries a failed Slack post, moves it to the dead-letter queue and retries it again on request', async () => {
      const env = { DATABASE_URL: cluster.database.url };
      const runQueueCommand = async (...args: string[]) =>
        (await promisify(execFile)(process.execPath, [getQuorumMain(), 'queue', ...args], { env })).stdout;
      const [pia, rob] = [cluster.slack.person('Pia'), cluster.slack.person('Rob')];
      cluster.slack.server.chooseFault = (path) =>
        path.includes('chat.post') ? { status: 200, error: 'fatal_error' } : undefined;
      await Promise.all([pia.mention('help privacy'), rob.mention('help privacy')]);
      await expect
        .poll(runQueueCommand, { timeout: 420_000, interval: 10_000 })
        .toMatch(/slack: 0 waiting, 0 active, 2 failed/);
      cluster.slack.server.chooseFault = () => undefined;
      const [, id] = /^(\S{36}) .*fatal_error/m.exec(await runQueueCommand())!;
      await expect(runQueueCommand('drop', 'x')).rejects.toMatchObject({ code: 2 });
      expect(await runQueueCommand('drop', id!)).toContain('Dropped 1 job');
      expect(await runQueueCommand('retry', 'all')).toContain('Requeued 1 job');
      await cluster.waitForEmptyInbox();
      const seen = [...(await pia.waitForMessages(() => true)), ...(await rob.waitForMessages(() => true))];
      expect(seen.filter(({ text }) => text.includes('privacy erase'))).toHaveLength(1);
      expect(await runQueueCommand()).toContain('No failed jobs');
    });
  },
);
