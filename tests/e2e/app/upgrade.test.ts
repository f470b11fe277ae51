/**
 * Starts the current server on a database that commit 1566209 left behind when it was killed. The fixture comes from
 * tools/create-upgrade-fixture.ts. Each user's cookie and every button pressed here were issued by the old server.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { ANSWER_OPTIONS_CHANGED_MESSAGE } from '../../../src/content/questions/index.ts';
import fixture from '../../fixtures/upgrade/1566209.json' with { type: 'json' };
import finished from '../../fixtures/upgrade/1566209-finished-interview.json' with { type: 'json' };
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../../support/process.ts';
import { WebUser } from '../../support/web-user.ts';

/** The server's clock is frozen this long after the kill, so the interview, the exam and the round never expire. */
const DOWNTIME_MS = 15_000;

const folder = mkdtempSync(join(tmpdir(), 'quorum-upgrade-'));
const db = new Database(join(folder, 'quorum.db'));
let server: BotProcess;
let pendingKeys: unknown[];

const selectColumn = (sql: string, ...params: unknown[]) =>
  db
    .prepare(sql)
    .pluck()
    .all(...params);
const signIn = (name: keyof typeof fixture.sessions) => new WebUser(server.url, fixture.sessions[name]);
const waitForReplies = () =>
  vi.waitUntil(() => selectColumn('select key from inbox').length === 0, { timeout: 60_000, interval: 20 });

async function pressAndWait(
  user: WebUser,
  actionPrefix: string,
  fields?: Record<string, string>,
): Promise<void> {
  await user.press(actionPrefix, fields);
  await waitForReplies();
}

beforeAll(async () => {
  db.exec(readFileSync(new URL('../../fixtures/upgrade/1566209.sql', import.meta.url), 'utf8'));
  db.pragma('journal_mode = WAL');
  pendingKeys = selectColumn('select key from inbox');
  server = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL: `file:${db.name}`,
    NODE_OPTIONS: `--import=${new URL('../../support/frozen-clock.ts', import.meta.url)}`,
    FROZEN_TIME: new Date(Date.parse(fixture.killedAt) + DOWNTIME_MS).toISOString(),
  });
  await server.start();
  await waitForReplies();
});

afterEach(() => expect(server.output).not.toContain('"err":'));

afterAll(async () => {
  await server?.kill();
  db.close();
  rmSync(folder, { recursive: true });
});

describe('a database created by 1566209', () => {
  it('answers each pending delivery exactly once, even after another restart', async () => {
    const readState = async () => ({
      simulation: await signIn('latecomer').readMessages(),
      interview: await signIn('candidate').readMessages(),
      speakers: selectColumn('select "by" from utterances order by position'),
    });
    const state = await readState();
    expect(pendingKeys).toHaveLength(2);
    expect(state.simulation).toMatchObject([{ typed: '/simulate paxos seed=3' }, { from: { bot: true } }]);
    expect(JSON.stringify(state.simulation)).toContain('simulate:step:');
    expect(state.interview.slice(-2)).toMatchObject([
      { typed: 'What latency do we need for a redirect?' },
      { from: { bot: true } },
    ]);
    expect(state.speakers).toEqual(['interviewer', 'candidate', 'interviewer', 'candidate', 'interviewer']);

    await server.kill();
    await server.start();
    await waitForReplies();
    expect(await readState()).toEqual(state);
  });

  it('continues the running interview without holding the sections before the upgrade against it', async () => {
    const candidate = signIn('candidate');
    const readStage = () => selectColumn("select state ->> 'stage' from interviews");
    expect(readStage()).toEqual(['clarify']);
    await pressAndWait(candidate, 'mock:answer:1:url-shortener:clarify.2', { words: 'Do links expire?' });
    await pressAndWait(candidate, 'mock:next:1');
    expect(readStage()).toEqual(['estimate']);

    await pressAndWait(candidate, 'mock:end:1');
    expect(selectColumn("select value from interviews, json_each(state, '$.uncheckedStages')")).toEqual([
      'clarify',
    ]);
    expect(selectColumn("select atom from interviews, json_tree(state) where key = 'quote'")).toContain(
      'How many new links do we expect each month',
    );
    await pressAndWait(candidate, 'mock:card:1');
    expect(JSON.stringify(await candidate.readMessages())).toContain(
      'The score counts only verified answers',
    );
  });

  it('opens a scorecard that was based on keywords, and says so', async () => {
    // The same commit's state machine produced this finished interview.
    db.prepare('update interviews set state = ?, card = ?').run(
      JSON.stringify(finished.state),
      JSON.stringify(finished.card),
    );
    const candidate = signIn('candidate');
    await pressAndWait(candidate, 'mock:card:1');
    const card = (await candidate.readMessages())
      .map((message) => JSON.stringify(message))
      .find((json) => json.includes('(keyword estimate)'));
    expect(card).toMatch(/12 out of 100 \(keyword estimate\).*Next steps.*don’t rely on the score/);
    expect(card).not.toMatch(/checks? passed/);
  });

  it.each([
    { user: 'learner', action: 'simulate:step:7tfaj3s:9:', shows: 'simulate:fault:7tfaj3s:9' },
    { user: 'learner', action: 'design:text:', shows: 'flowchart' },
    {
      user: 'learner',
      action: 'learn:read:raft:terms-and-votes',
      // That page no longer exists, so the button opens the lesson's first page.
      shows: 'That problem is called consensus',
    },
    { user: 'learner', action: 'exercise:hint:bulkhead', shows: 'exercise:more:bulkhead' },
    // A quiz button holds a hash of its option's text. The first option was reworded later, and the second was not.
    { user: 'learner', action: 'quiz:answer:1:0:Y4gWOr', shows: ANSWER_OPTIONS_CHANGED_MESSAGE },
    { user: 'learner', action: 'quiz:answer:1:0:hzXeKY', shows: 'quiz:next:1:0' },
    { user: 'examinee', action: 'assess:none:1:1', shows: 'assess:none:1:2' },
  ] as const)('responds to the old button $action', async ({ user, action, shows }) => {
    const readAll = async () => JSON.stringify(await signIn(user).readMessages());
    expect(await readAll()).not.toContain(shows);
    await pressAndWait(signIn(user), action);
    expect(await readAll()).toContain(shows);
  });

  it('accepts an answer to the posted daily question', async () => {
    const words = 'Use the customer id as the partition key and the order date as the sort key.';
    await pressAndWait(signIn('learner').inChannel('general'), 'daily:write:1:', { words });
    expect(selectColumn('select given from replies where slot = 1')).toEqual([
      expect.stringContaining(words),
    ]);
  });

  it('counts votes in the open round and finishes it', async () => {
    await pressAndWait(signIn('learner').inChannel('raft'), 'round:vote:1:3');
    await pressAndWait(signIn('latecomer').inChannel('raft'), 'round:vote:1:0');
    await pressAndWait(signIn('learner').inChannel('raft'), 'round:reveal:1');
    expect(selectColumn("select option from plays where did = 'vote' order by learner")).toEqual([3, 0]);
    await expect.poll(() => selectColumn('select ended from rounds')).toEqual(['played']);
  });
});
