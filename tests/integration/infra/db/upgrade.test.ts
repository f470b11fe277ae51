// @module-tag slow

/** Upgrades a used 2.0 database. Rows are read with the drivers alone, so that no table can be missed. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { difference } from 'es-toolkit/array';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase } from '../../../../src/app/store/move.ts';
import { convertDesigns } from '../../../../src/app/store/upgrade-2.0/designs.ts';
import { verifyCertificateFile } from '../../../../src/features/exam/certificate/verify.ts';
import { loadInterviewDrawing } from '../../../../src/features/interview/drawing/load.ts';
import { isCompletedInterview } from '../../../../src/features/interview/interview.ts';
import { createBackup, restoreBackup } from '../../../../src/infra/backup/index.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { listTableNames, MIGRATIONS_TABLE, readMigrations } from '../../../../src/infra/db/sql/migrations.ts';
import { OLD_DESIGN, UPGRADED_DESIGN } from '../../../support/old-design.ts';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../../../support/postgres.ts';
import { runCliAsync } from '../../../support/process.ts';
import {
  createEmptyDatabase,
  createUsedDatabase,
  PATH,
  query,
  readSchema,
  readTables,
} from '../../../support/used-database.ts';

const TOO_OLD = 'start commit 93c149558 on it first';
/** These tables have the names that they had in 2.0. */
const ENDED_FEATURE_TABLES = [
  'boards',
  'standings',
  'tallies',
  'meetings',
  'guests',
  'notices',
  'partners',
  'memories',
  'rounds',
  'plays',
  'weeks',
  'week_entries',
  'week_posts',
  'week_schedules',
];
const listUpgradeBackups = (folder: string) => globSync(`${folder}/backups/*-before-upgrade/quorum.db`);
const upgrade = async (url: string) => (await openStore(url)).close();

/** Lists a row's values, including those inside its JSON, without the names that an upgrade may change. */
function listValues(value: unknown): unknown[] {
  if (typeof value === 'string' && /^(\{["}]|\[.*\]$)/.test(value)) return listValues(JSON.parse(value));
  return typeof value === 'object' ? Object.values(value ?? {}).flatMap(listValues) : [value];
}

describe.each(['SQLite', 'Postgres'])('a 2.0 database on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  it('gives learners their counts of tokens, which cap concurrent requests', async () => {
    const { url } = await createUsedDatabase(engine);
    await query(url, "insert into model_usage values ('translation:1:7', 50, 0)");
    const store = await openStore(url);
    try {
      const counters = {
        shared: { counter: 'day:7', cap: 1000 },
        learner: 1,
        personal: [{ counter: 'translation:7', cap: 100 }],
      };
      const granted = await Promise.all([1, 2, 3, 4].map(() => store.modelUsage.reserve(counters, 20, 0)));
      expect(granted.filter(Boolean)).toHaveLength(2);
      await store.modelUsage.adjust(counters, -5, 0);
      expect((await store.learners.exportData(1)).learnerModelUsage).toMatchObject([{ tokens: 85 }]);
      for (const event of ['a', 'b', 'a'])
        expect(await store.modelUsage.claimNotice(1, 'day:7', event, 0)).toBe(event === 'a');
    } finally {
      await store.close();
    }
  });

  it('returns an interview from a single estimate to its topic', async () => {
    const { url } = await createUsedDatabase(engine);
    const step = JSON.stringify({
      kind: 'which-number',
      index: 0,
      message: '4 or 40\0',
      options: ['4', '40'],
    });
    await query(url, `update interviews set state = replace(state, '{"kind":"question"}', '${step}')`);
    const store = await openStore(url);
    const record = await store.interviews.get(1).finally(() => store.close());
    expect(record?.state).toMatchObject({ topic: 'estimate', step: { kind: 'question' } });
  });

  it('rewrites each design once, and marks the open exam', async () => {
    const { url } = await createUsedDatabase(engine);
    await upgrade(url);
    const createContent = (text: string) => ({
      'design_submissions.text': text,
      'drafts.text': `${text}  update (`,
      'designs.runConfig': JSON.stringify({ text }),
      'design_translations.content': JSON.stringify({
        design: text,
        previousDesign: text,
        shownDesign: text,
      }),
      'interviews.state': JSON.stringify({ design: { latest: { text }, awaiting: { text } } }),
      'inbox.event': JSON.stringify({ fields: { design: text }, text: `Here:\n~~~\n${text}~~~` }),
    });
    // The conversion runs before this column is renamed.
    await query(url, 'alter table designs rename column text to "runConfig"');
    await query(
      url,
      `insert into design_translations (learner, problem, "followUp", content) values (1, 'payments', 0, '{}')`,
      ...Object.entries(createContent(OLD_DESIGN)).map(
        ([place, value]) => `update ${place.replace('.', ' set "')}" = '${value}'`,
      ),
      `insert into drafts (learner, name, version, at, size, text) values (5, 'sketch/chat', 'a', 0, 0, '${OLD_DESIGN}')`,
      'delete from exam_design_submissions',
      `insert into exam_design_submissions (learner, at, text, seed, passed, task) values (1, 0, '', 0, null, '{}'), (2, 0, '', 0, 1, '{}'), (3, 0, '', 0, null, null)`,
    );
    const database = await openDatabase(url, async () => {});
    await database.transaction(convertDesigns).finally(() => database.close());
    await upgrade(url);
    const tables = await readTables(url);
    for (const [place, value] of Object.entries(createContent(UPGRADED_DESIGN))) {
      const [table, column] = place.split('.');
      expect(tables[table!]![0]![column!], place).toBe(value);
    }
    expect(tables.drafts!.at(-1)).toMatchObject({ name: 'sketch/chat', text: OLD_DESIGN });
    expect(tables.exam_design_submissions!.map(({ task }) => task)).toEqual([
      '{"predatesUpgrade":true}',
      '{}',
      null,
    ]);
  });

  it('keeps a solution’s meaning and status through a move and a restart', async () => {
    const [source, { url }] = [await createUsedDatabase('SQLite'), await createEmptyDatabase(engine)];
    await query(source.url, `update design_submissions set text = '${OLD_DESIGN}'`);
    await copyStoreToDatabase(source.url, url);
    const store = await openStore(url);
    const solutions = await store.designSubmissions.listSolutions(1).finally(() => store.close());
    expect(solutions).toMatchObject([{ text: UPGRADED_DESIGN, verdict: { verdict: 'accepted' } }]);
  });

  it.runIf(engine === 'Postgres')('rewrites a design once if several bots start together', async () => {
    const { url } = await createUsedDatabase(engine);
    await query(url, `update drafts set text = '${OLD_DESIGN}'`);
    await Promise.all([url, url, url].map(upgrade));
    expect((await readTables(url)).drafts![0]!.text).toBe(UPGRADED_DESIGN);
  });

  it('gives no days off after the last post of a stopped schedule', async () => {
    const { url } = await createUsedDatabase(engine);
    await query(url, 'update schedules set next = null');
    await upgrade(url);
    const [rows] = await query(url, 'select at, "daysOffEndAt" from daily_posts where id = 1');
    expect(rows![0]!.daysOffEndAt).toBe(rows![0]!.at);
  });

  it('keeps every row and value, and gets the schema of a new database', async () => {
    const [{ url }, fresh] = [await createUsedDatabase(engine), await createEmptyDatabase(engine)];
    // The two columns of bookkeeping that are dropped get values that the row also has elsewhere.
    await query(url, 'update slots set graded = at, sealed = tries', 'update interviews set draft = null');
    // Forecasts, requests for peer review and a design's run options have ended.
    await query(url, 'update reviews set predicted = null', 'update asks set shared = null');
    const before = await readTables(url);
    before.designs = before.designs!.map((row) => ({ ...row, recipe: JSON.parse(String(row.recipe)).text }));
    await upgrade(url);
    const after = await readTables(url);
    const renames = readMigrations('postgres')
      .flatMap(({ sql }) => sql)
      .join();
    for (const [name, rows] of Object.entries(before)) {
      if (ENDED_FEATURE_TABLES.includes(name)) continue;
      const kept = after[new RegExp(`TABLE "${name}" RENAME TO "(\\w+)"`).exec(renames)?.[1] ?? name];
      expect(kept, name).toHaveLength(rows.length);
      expect(difference(listValues(rows).map(String), listValues(kept).map(String)), name).toEqual([]);
    }

    await upgrade(fresh.url);
    const schema = await readSchema(url);
    expect(schema.join()).toContain('daily_posts');
    expect(schema).toEqual(await readSchema(fresh.url));
    if (engine === 'SQLite') {
      expect(schema.filter((sql) => sql.endsWith('WITHOUTROWID'))).toHaveLength(6);
      expect(await query(url, 'pragma foreign_key_check')).toEqual([[]]);
    }
  });

  it('converts what version 1 wrote, and keeps IDs and certificates', async () => {
    const { url } = await createUsedDatabase(engine);
    const run = {
      scenario: 'raft',
      preset: 'power-cut',
      seed: 1,
      twin: 'equal-waits',
      set: { patience: 5 },
      interventions: [],
    };
    const reply = {
      blocks: [{ kind: 'aside' }, { kind: 'mention', people: [] }],
      refused: true,
      marker: 'm',
    };
    await query(
      url,
      // These fill more than one page.
      `insert into runs values ${Array.from({ length: 250 }, (_, i) => `('old${i}', '${JSON.stringify(run)}', 0)`)}`,
      `update inbox set answer = '${JSON.stringify({ reply })}'`,
      `update reviews set given = '{"kind":"number","written":"2 s"}'`,
      `update learners set rhythm = '{"limit":7,"rests":[{"from":"2026-01-01"}]}'`,
      "update meetings set stage = 'half', ended = 'missed'",
      "update attempts set property = 'at most three calls each'",
      'update slots set graded = null, calls = null',
      `update interviews set state = replace(state, '"messages":2', '"messages":5')`,
      "insert into learners (name, since) values ('Erased', 0)",
      "delete from learners where name = 'Erased'",
    );
    const store = await openStore(url);
    onTestFinished(() => store.close());
    expect(await store.runs.get('old99')).toEqual({
      scenario: 'raft',
      preset: 'power-outage',
      seed: 1,
      mutant: 'fixed-election-timeout',
      settings: { clientTimeout: 5 },
      interventions: [],
    });
    const tables = await readTables(url);
    expect(Object.fromEntries(Object.entries(tables).map(([name, [first]]) => [name, first]))).toMatchObject({
      inbox: {
        storedReply:
          '{"reply":{"blocks":[{"kind":"footnote"},{"kind":"mention","users":[]}],"isRejection":true,"dedupeKey":"m"}}',
      },
      reviews: { response: '{"kind":"number","rawText":"2 s"}' },
      learners: { preferences: '{"maxDailyReviews":7,"daysOffSchedules":[{"effectiveFrom":"2026-01-01"}]}' },
      lobbies: { stage: 'waiting', startsAt: null },
      exercise_attempts: { violatedProperty: 'at most 3 calls per service' },
      daily_posts: { refreshAt: tables.daily_posts![0]!.at },
    });
    expect(JSON.stringify(tables)).not.toMatch(/\\"(space|recipe|trouble|worth|doubt|given)\\":/);

    const scored = (await store.interviews.get(2))!;
    expect(isCompletedInterview(scored)).toBe(true);
    expect(await store.drafts.listVersions(scored.learner, 'whiteboard/interview/2')).toMatchObject([
      { text: 'An unfinished design' },
    ]);
    const whiteboard = { positions: [], notes: [{ id: 'note', text: 'From before', x: 0, y: 0 }] };
    await store.drafts.save(
      scored.learner,
      { name: 'whiteboard/interview/2', version: 'notes', replaces: [], whiteboard },
      Date.now(),
    );
    const learner = await store.learners.get(scored.learner);
    expect((await loadInterviewDrawing(scored, { store, learner })).drawing.notes).toEqual(whiteboard.notes);
    expect(
      (await loadInterviewDrawing(scored, { store })).drawing.notes,
      'only the candidate sees old notes',
    ).toEqual([]);
    const newcomer = { platform: 'page', workspaceId: 'page', id: 'new', name: 'Newcomer' } as const;
    expect((await store.learners.getOrCreate(newcomer, 0)).id, 'an erased learner’s ID is skipped').toBe(7);
    const credential = (await store.certificates.get('earlier'))!.credential!;
    const issuer = { keys: [JSON.parse(credential).issuer.id], revoked: {}, asOf: '' };
    expect((await verifyCertificateFile(Buffer.from(credential), issuer)).status).toBe('valid');
  });

  it('is unchanged by an upgrade that is killed, and the next one completes', async () => {
    const [{ url, folder }, control] = [await createUsedDatabase(engine), await createUsedDatabase(engine)];
    const before = await readTables(url);
    const { signal } = spawnSync(process.execPath, [
      join(import.meta.dirname, '../../../support/killed-upgrade.ts'),
      url,
    ]);
    expect(signal).toBe('SIGKILL');
    expect(await readTables(url)).toEqual(before);

    for (const one of [url, url, control.url]) await upgrade(one);
    expect(await readTables(url)).toEqual(await readTables(control.url));
    if (engine === 'SQLite')
      expect(await readTables(`file:${listUpgradeBackups(folder)[0]}`)).toEqual(before);
  });

  it('has the same rows after a backup and a restore, before and after its upgrade', async () => {
    const source = await createUsedDatabase(engine);
    for (const name of ['before', 'after']) {
      const target = await createEmptyDatabase(engine);
      await createBackup(source.storage, join(source.folder, name), 0);
      await restoreBackup(target.storage, join(source.folder, name));
      for (const { url } of [source, target]) await upgrade(url);
      expect(await readTables(target.url)).toEqual(await readTables(source.url));
    }
  });

  it('is upgraded when it is moved', async () => {
    const [source, target] = [await createUsedDatabase('SQLite'), await createEmptyDatabase(engine)];
    expect(await copyStoreToDatabase(source.url, target.url)).toContainEqual(
      expect.objectContaining({ table: 'daily_posts', rowCount: 1 }),
    );
    expect(statSync(listUpgradeBackups(source.folder)[0]!).mode & 0o077).toBe(0);
  });

  it('is not upgraded by a maintenance command while a bot or an MCP server is using it', async () => {
    const [{ url, file, folder }, target] = [
      await createUsedDatabase(engine),
      await createEmptyDatabase(engine),
    ];
    const bot =
      engine === 'SQLite'
        ? new Database(`${file}.lock`).exec('begin; select * from sqlite_schema')
        : await openDatabase(url, async (database) => void (await database.read(listTableNames)));
    onTestFinished(async () => void (await bot.close()));
    await expect(copyStoreToDatabase(url, target.url)).rejects.toThrow('is in use');
    // An idle connection to Postgres would be closed after a while, so only SQLite's lock outlasts a process's start.
    if (engine === 'SQLite')
      expect((await runCliAsync('reports', [], { DATABASE_URL: url }, folder)).stderr).toContain('is in use');
    expect(await readTables(url)).toHaveProperty('slots');
  });

  it('says which row is too damaged to convert', async () => {
    const { url, folder } = await createUsedDatabase(engine);
    await query(url, "update learners set rhythm = '{' where id = 2");
    await expect(openStore(url)).rejects.toThrow('learners.preferences is damaged in the row with the key 2');
    await expect(openStore(url)).rejects.toThrow('is damaged');
    expect(listUpgradeBackups(folder)).toHaveLength(engine === 'SQLite' ? 1 : 0);
    expect(await readTables(url)).toHaveProperty('slots');
  });

  it('is refused and left untouched if it lacks the last migration of 2.0', async () => {
    const [{ url, file, folder, storage }, target] = [
      await createUsedDatabase(engine),
      await createEmptyDatabase(engine),
    ];
    await query(url, `update ${MIGRATIONS_TABLE} set created_at = created_at - 1`);
    const readContent = async () => (engine === 'SQLite' ? readFileSync(file, 'base64') : readTables(url));
    const before = await readContent();
    await expect(openStore(url)).rejects.toThrow(TOO_OLD);
    await expect(copyStoreToDatabase(url, target.url)).rejects.toThrow(TOO_OLD);
    expect((await runCliAsync('doctor', [], { DATABASE_URL: url }, folder)).stdout).toContain(TOO_OLD);
    const backup = join(folder, 'backup');
    await createBackup(storage, backup, 0);
    expect(
      await runCliAsync('restore', [backup], { PATH, DATABASE_URL: target.url }, target.folder),
    ).toMatchObject({ status: 2, stderr: expect.stringContaining(TOO_OLD) });
    expect(await readContent()).toEqual(before);
  });
});
