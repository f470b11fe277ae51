// @module-tag slow

/** Starts the server on a used 5.0 database. Every cookie and first button here was issued by version 2.0. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import fixture from '../../fixtures/upgrade/from-2.0.json' with { type: 'json' };
import { loadUsedDatabase } from '../../support/database/used-database.ts';
import { BotProcess, findFreePort, WITHOUT_JAVA } from '../../support/processes/process.ts';
import { type WebFormFields, WebUser } from '../../support/web/web-user.ts';

/** The server's clock is frozen this long after the kill, so the interview and the exam never expire. */
const DOWNTIME_MS = 15_000;

let db: Database.Database;
let server: BotProcess;
let folder: string;
let pendingKeys: unknown[];

const selectColumn = (sql: string, ...params: unknown[]) =>
  db
    .prepare(sql)
    .pluck()
    .all(...params);
const signIn = (name: keyof typeof fixture.sessions) => new WebUser(server.url, fixture.sessions[name]);
const readAll = async (user: WebUser) => JSON.stringify(await user.readMessages());
const waitForReplies = () =>
  vi.waitUntil(() => selectColumn('select key from inbox').length === 0, { timeout: 180_000, interval: 20 });

async function pressAndWait(user: WebUser, action: string | RegExp, fields?: WebFormFields): Promise<void> {
  await user.press(action, fields);
  await waitForReplies();
}

async function sendAndRead(user: WebUser, command: string): Promise<string> {
  await user.send(command);
  await waitForReplies();
  return JSON.stringify((await user.readMessages()).at(-1));
}

async function expectButtonToShow(user: WebUser, action: string | RegExp, content: string): Promise<void> {
  expect(await readAll(user)).not.toContain(content);
  await pressAndWait(user, action);
  expect(await readAll(user)).toContain(content);
}

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-upgrade-'));
  await loadUsedDatabase(`file:${folder}/quorum.db`);
  db = new Database(join(folder, 'quorum.db'));
  db.pragma('journal_mode = WAL');
  pendingKeys = selectColumn('select key from inbox');
  server = new BotProcess({
    ...WITHOUT_JAVA,
    PORT: String(await findFreePort()),
    DATABASE_URL: `file:${db.name}`,
    NODE_OPTIONS: `--import=${new URL('../../support/processes/frozen-clock.ts', import.meta.url)}`,
    FROZEN_TIME: new Date(Date.parse(fixture.stoppedAt) + DOWNTIME_MS).toISOString(),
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

describe('after the upgrade', () => {
  it('answers the pending delivery once, and opens a run that 2.0 saved', async () => {
    expect(pendingKeys).toHaveLength(1);
    const user = signIn('latecomer');
    expect((await user.readMessages()).slice(-2)).toMatchObject([
      { typed: '/simulate gossip seed=3' },
      { from: { bot: true } },
    ]);
    const [runId] = selectColumn("select id from runs where runConfig ->> 'scenario' = 'paxos'");
    await expectButtonToShow(user, `simulate:explore:${runId}`, 'simulate:step:');
  });

  it('keeps solved problems, and judges an earlier judge’s solution again', async () => {
    const problem = { problem: 'payments', followUp: 0 };
    expect(await signIn('learner').call('design/submit', { ...problem, text: 'db: postgres' })).toMatchObject(
      { submission: { id: 3 }, status: 'solved' },
    );
    expect(await sendAndRead(signIn('latecomer'), '/design submit')).toContain('The judge has changed');
  });

  it('continues the running interview with its estimates', async () => {
    const candidate = signIn('candidate');
    await pressAndWait(candidate, 'mock:answer:', { words: 'About 40 writes per second.' });
    await pressAndWait(candidate, 'mock:figures:', { figure0: '40' });
    await pressAndWait(candidate, 'mock:end:');
    await pressAndWait(candidate, 'mock:quit:');
    expect(
      selectColumn(
        "select value ->> 'outcome' from interviews, json_each(state, '$.estimates') where interviews.id = 1",
      ),
    ).toEqual(['right']);
    await pressAndWait(candidate, 'mock:card:');
    expect(JSON.stringify(await candidate.call('mock/debrief', { interviewId: 1 }))).toMatch(
      /Estimated correctly.*About 40 writes per second.*A strong answer/,
    );
    expect(await readAll(candidate)).not.toMatch(/NaN|undefined/);
  });

  it('continues the behavioral round, and saves its story', async () => {
    await pressAndWait(signIn('storyteller'), 'mock:star-answer:', {
      words: 'Deployments had failed 4 times a week.',
    });
    expect(
      selectColumn("select json_array_length(state, '$.stories[0].messages') from behavioral_rounds"),
    ).toEqual([2]);
    expect(await signIn('storyteller').call('mock/save-told-story', { roundId: 1, page: 0 })).toMatchObject({
      text: expect.stringMatching(/.\n.*failed 4 times/s),
    });
  });

  it('continues the exam and keeps its first answer', async () => {
    await expectButtonToShow(signIn('examinee'), 'assess:none:1:2', 'assess:none:1:3');
    expect(
      selectColumn("select value ->> '$.answer.response.kind' from exam_attempts, json_each(items)"),
    ).toEqual(['none', 'none', null]);
  });

  it.each([
    { saved: 'run', action: /^simulate:step:.*Key moment/, shows: 'simulate:fault:' },
    { saved: 'exercise attempt', action: /^exercise:step:.*Key moment/, shows: ':15:Step' },
    {
      saved: 'open bug hunt',
      action: /^exercise:moment:two-leaders:.*:S$/,
      shows: 'exercise:move:two-leaders:m:150871',
    },
    { saved: 'quiz', action: 'quiz:next:1:0', shows: 'quiz:skip:1:1' },
  ])('responds to an old button of the $saved', ({ action, shows }) =>
    expectButtonToShow(signIn('learner'), action, shows),
  );

  it('keeps the settings and the bug hunt score', async () => {
    expect(await sendAndRead(signIn('learner'), '/settings')).toMatch(/03:00/);
    expect(await sendAndRead(signIn('learner'), '/exercise break')).toContain('✓ 1 move');
  });

  it('accepts an answer to the daily question, and keeps the booked interview', async () => {
    const member = signIn('latecomer').inChannel('general');
    await pressAndWait(member, 'daily:answer:1:');
    expect(
      selectColumn(
        'select count(*) from daily_answers union all select count(*) from lobbies where startsAt is not null',
      ),
    ).toEqual([1, 1]);
  });

  it('says that the button of a removed feature has expired', async () => {
    const player = signIn('learner').inChannel('raft');
    await pressAndWait(player, 'round:reveal:1');
    await expect.poll(() => readAll(player)).toContain('This button has expired');
  });

  it('fails on no record of a removed feature, and exports and erases them', async () => {
    const user = signIn('storyteller');
    expect(await sendAndRead(user, '/mock history')).toContain('didn’t count');
    await user.choose('mock:card', '2');
    await waitForReplies();
    for (const action of ['mock:details:2', 'mock:transcript:2']) await pressAndWait(user, action);
    expect(await readAll(user)).toContain('Debrief:');
    expect(await readAll(user)).not.toMatch(/NaN|undefined/);
    expect(await user.call('mock/room', { interviewId: 2 })).toMatchObject({
      draft: { text: 'An unfinished design' },
    });

    await sendAndRead(user, '/privacy export');
    expect(await user.download('.json')).toMatch(/^(?=.*4 boxes x 8 cores)(?=.*"archive")/s);
    await sendAndRead(user, '/privacy erase');
    await pressAndWait(user, 'privacy:erased');
    expect(
      selectColumn(
        "select id from designs where id = '6y678p0' union all select id from interviews where id = 2",
      ),
    ).toEqual([]);
  });
});
