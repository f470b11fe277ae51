// @module-tag slow

/** Upgrades used 4.0 databases. Rows are read with the drivers alone, so that no table can be missed. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createAppCore } from '../../../../src/app/create-core.ts';
import { openStore } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase } from '../../../../src/app/store/move.ts';
import type { ChatUser } from '../../../../src/chat/index.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { prepareDailyPost } from '../../../../src/features/daily/post.ts';
import { verifyCertificateFile } from '../../../../src/features/exam/certificate/verify.ts';
import { buildIssuerKeysAndRevocations } from '../../../../src/features/exam/cli.ts';
import type { ProgressOverview } from '../../../../src/features/plan/api.ts';
import { listQuestionsOnMissedConcepts } from '../../../../src/features/practice/missed.ts';
import { createBackup, restoreBackup } from '../../../../src/infra/backup/index.ts';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import { listTableNames, MIGRATIONS_TABLE } from '../../../../src/infra/db/sql/migrations.ts';
import from2 from '../../../fixtures/upgrade/from-2.0.json' with { type: 'json' };
import played from '../../../fixtures/upgrade/played.json' with { type: 'json' };
import {
  isPrivatePostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import {
  createEmptyDatabase,
  createUsedDatabase,
  PATH,
  query,
  readSchema,
  readTables,
} from '../../../support/database/used-database.ts';
import { fullBank, TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';
import { runCliAsync } from '../../../support/processes/process.ts';
import { silentLog } from '../../../support/runner/log.ts';

const TOO_OLD = '52b8efd11';
const listUpgradeBackups = (folder: string) => globSync(`${folder}/backups/*-before-upgrade/quorum.db`);
const upgrade = async (url: string) => (await openStore(url)).close();

async function startApp(url: string, time: string) {
  const core = await createAppCore(url, silentLog, { now: () => Date.parse(time), outbox: () => undefined });
  const { store, workers } = core.services;
  onTestFinished(
    async () => void (await Promise.all([core.cluster.close(), workers.close(), store.close()])),
  );
  return { ...core, store };
}

describe.each(['SQLite', 'Postgres'])('a 4.0 database on %s', (engine) => {
  beforeEach(({ skip }) =>
    skip(engine === 'Postgres' && isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE),
  );

  it.each([
    ['from-2.0', from2],
    ['played', played],
  ] as const)(
    'shows each member of %s what 4.0 showed, and verifies its certificate',
    async (name, recorded) => {
      const { url } = await createUsedDatabase(engine, name);
      const before = await readTables(url);
      const { bot, store, issuer } = await startApp(url, recorded.stoppedAt);
      for (const member of recorded.members) {
        const user = member.user as ChatUser;
        const channelRef = { platform: user.platform, workspaceId: user.workspaceId, channel: 'general' };
        const call = { endpoint: 'progress/overview', input: {}, id: user.id, user, channelRef };
        const { output } = (await bot.callEndpoint(call)) as { output: ProgressOverview };
        const marks = output.units.flatMap((unit) =>
          unit.marks.flatMap(({ kind, share }) => (share > 0 ? `${unit.number} ${kind} ${share}` : [])),
        );
        const learner = (await store.learners.find(user))!.id;
        const cards = await store.cards.listByLearner(learner);
        // The same marks are a smaller share of a course that has gained units since.
        const earned = member.shown.marks
          .map((mark) => Number(mark.split(' ')[2]))
          .reduce((a, b) => a + b, 0);
        const percent = output.caption.endsWith('units')
          ? Math.floor((100 * earned) / (5 * output.units.length))
          : member.shown.percent;
        // A retired question is no longer due, whether it has a card or a failed exercise recommended it.
        const retiredCount = [
          ...cards.flatMap(({ question, due }) => (due <= Date.parse(recorded.stoppedAt) ? question : [])),
          ...(await listQuestionsOnMissedConcepts(learner, store, () => true)),
        ].filter((question) => fullBank.get(question)?.retired).length;
        expect
          .soft({ ...output, marks, cardCount: cards.length }, user.name)
          .toMatchObject({ ...member.shown, percent, due: member.shown.due - retiredCount });
      }

      const after = await readTables(url);
      for (const table of ['cards', 'reviews', 'activity'])
        expect(after[table]).toMatchObject(before[table]!);
      for (const [table, rows] of Object.entries(before))
        expect(after[table]!.length, table).toBeGreaterThanOrEqual(rows.length);

      const credential = (await store.certificates.get(String(before.certificates![0]!.code)))!.credential!;
      const published = await buildIssuerKeysAndRevocations(issuer, store.certificates, 0);
      // The older fixture has a certificate from version 0.1, whose private key was not kept.
      const keys = name === 'played' ? published.keys : [JSON.parse(credential).issuer.id];
      expect((await verifyCertificateFile(Buffer.from(credential), { ...published, keys })).status).toBe(
        'valid',
      );
    },
  );

  it('pauses an invitation that has been waiting since version 2.0', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    await query(
      url,
      `update interviews set state = replace(state, '"status":"running"', '"status":"waiting"')`,
    );
    const store = await openStore(url);
    const record = await store.interviews.get(9).finally(() => store.close());
    expect(record?.state.clock.status).toBe('paused');
  });

  it('stops a season that had ended, with its board and mixed questions, until it is restarted', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    await query(
      url,
      `update seasons set "endedAt" = ${Date.parse('2026-12-21')}`,
      "update schedules set topic = 'consensus'",
    );
    const store = await openStore(url);
    const group = await TestGroup.open({ store, platform: 'slack', startsAt: '2026-12-22T08:59Z' });
    const ana = group.join('Ana', { isManager: true });
    expect(await ana.run('/season')).toContain('season is stopped');
    expect(await ana.run('/leaderboard season')).toMatch(/Final.*Ana.*December 17 to 20/s);
    expect(await store.schedules.get(1)).not.toHaveProperty('topic');
    const prepare = async () =>
      (await prepareDailyPost((await store.schedules.get(1))!, group.services, true)).post;
    expect(await prepare()).toHaveProperty('question');
    expect(await prepare()).not.toHaveProperty('season');
    await play(ana, '/setup schedules', 'Restart the season', 'Restart from unit 1');
    expect(await prepare()).toMatchObject({
      season: { number: 1, isFirst: true, usesTwins: true, ending: undefined },
    });
  });

  it('carries out a pending restart in place of an ending that was never sent', async () => {
    const { url } = await createUsedDatabase(engine, 'played');
    const at = Date.parse('2026-12-21');
    const season = { unitId: 'consensus', number: 12, slot: 0, ending: { from: 0, to: at } };
    await query(
      url,
      `update seasons set "endedAt" = ${at}`,
      `update schedules set "seasonChoice" = '{}' where id = 1`,
      `insert into daily_posts (schedule, day, at, "leaseExpiresAt", season) values (1, '2026-12-22', ${at}, 0, '${JSON.stringify(season)}')`,
    );
    const store = await openStore(url);
    const { services } = await TestGroup.open({ store, platform: 'slack', startsAt: '2026-12-22T08:59Z' });
    expect((await prepareDailyPost((await store.schedules.get(1))!, services, true)).post).toMatchObject({
      day: '2026-12-22',
      season: { number: 1, isFirst: true, usesTwins: true },
    });
  });

  it('goes ahead with a running interview and a booking, on the cards that they had', async () => {
    const store = await openStore((await createUsedDatabase(engine, 'played')).url);
    const group = await TestGroup.open({ store, platform: 'slack', startsAt: played.stoppedAt });
    const [wes, yan] = [group.join('Wes'), group.join('Yan')];
    for (const messageId of ['m164', 'under m170'])
      await group.chat.add(wes.channelRef, { blocks: [] }, { messageId });
    await yan.run('/mock end');
    await group.advance({ hours: 7 });
    await wes.press('Start');
    const cards = wes.messages.filter(({ channelRef }) => !channelRef.thread && !channelRef.isDirect);
    expect(cards.map(({ blocks }) => toPlainText(blocks))).toEqual([
      expect.stringMatching(/Wes.*Xia.*in progress/),
      expect.stringMatching(/Yan.*Zoe.*has ended/),
    ]);
  });

  it('gets the schema of a new database, even if several bots start together', async () => {
    const [{ url }, fresh] = [await createUsedDatabase(engine, 'played'), await createEmptyDatabase(engine)];
    await Promise.all([fresh.url, url, ...(engine === 'Postgres' ? [url, url] : [])].map(upgrade));
    const schema = await readSchema(url);
    expect(schema.join()).toContain('daily_posts');
    expect(schema).toEqual(await readSchema(fresh.url));
    if (engine === 'SQLite') {
      expect(schema.filter((sql) => sql.endsWith('WITHOUTROWID'))).toHaveLength(6);
      expect(await query(url, 'pragma foreign_key_check')).toEqual([[]]);
    }
  });

  it('is unchanged by an upgrade that is killed, and the next one completes', async () => {
    const [{ url, folder }, control] = [await createUsedDatabase(engine), await createUsedDatabase(engine)];
    const before = await readTables(url);
    const script = `
      import { openDatabase } from './src/infra/db/open.ts';
      import { applyPendingMigrations } from './src/infra/db/sql/migrations.ts';
      await openDatabase(process.argv[1], (database) =>
        applyPendingMigrations(database, { 1: () => process.kill(process.pid, 'SIGKILL') }));`;
    expect(spawnSync(process.execPath, ['--eval', script, url]).signal).toBe('SIGKILL');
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
    expect(await readTables(url)).toHaveProperty('learners.0.retention');
  });

  it('says which row is too damaged to convert', async () => {
    const { url, folder } = await createUsedDatabase(engine);
    await query(url, "update interviews set state = '{' where id = 2");
    await expect(openStore(url)).rejects.toThrow('interviews.state is damaged in the row with the key 2');
    await expect(openStore(url)).rejects.toThrow('is damaged');
    expect(listUpgradeBackups(folder)).toHaveLength(engine === 'SQLite' ? 1 : 0);
    expect(await readTables(url)).toHaveProperty('learners.0.retention');
  });

  it('is refused and left untouched if it lacks the last migration of 4.0', async () => {
    const [{ url, file, folder, storage }, target] = [
      await createUsedDatabase(engine),
      await createEmptyDatabase(engine),
    ];
    await query(url, `update ${MIGRATIONS_TABLE} set created_at = created_at - 1`);
    const env = { PATH, DATABASE_URL: url };
    const readContent = async () => (engine === 'SQLite' ? readFileSync(file, 'base64') : readTables(url));
    const before = await readContent();
    await expect(openStore(url)).rejects.toThrow(TOO_OLD);
    await expect(copyStoreToDatabase(url, target.url)).rejects.toThrow(TOO_OLD);
    expect((await runCliAsync('doctor', [], env, folder)).stdout).toContain(TOO_OLD);
    const backup = join(folder, 'backup');
    expect((await runCliAsync('backup', [backup], env, folder)).stderr).toContain(TOO_OLD);
    await createBackup(storage, backup, 0);
    expect(
      await runCliAsync('restore', [backup], { PATH, DATABASE_URL: target.url }, target.folder),
    ).toMatchObject({ status: 2, stderr: expect.stringContaining(TOO_OLD) });
    await expect(restoreBackup(storage, backup)).rejects.toThrow(TOO_OLD);
    expect(await readContent()).toEqual(before);
    expect(await readTables(target.url)).toEqual({});
  });

  it('is not replaced by a backup from a newer version', async () => {
    const [source, target] = [await createUsedDatabase(engine), await createUsedDatabase(engine)];
    await query(source.url, `update ${MIGRATIONS_TABLE} set created_at = 2 * created_at`);
    const backup = join(source.folder, 'backup');
    await createBackup(source.storage, backup, 0);
    await expect(restoreBackup(target.storage, backup)).rejects.toThrow('newer version');
  });
});
