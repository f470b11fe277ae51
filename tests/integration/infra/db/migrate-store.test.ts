// @module-tag slow

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { copyStoreToDatabase, removeMovedMarker } from '../../../../src/app/store/move.ts';
import { allTables } from '../../../../src/app/store/schema.ts';
import { listSchemasInForeignKeyOrder } from '../../../../src/infra/db/table-copy.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';
import { openSampleGroup } from '../../../support/group/index.ts';
import { earnPoints, play } from '../../../support/group/steps.ts';
import { getQuorumMain, runCliAsync } from '../../../support/processes/process.ts';

let folder = '';
const getFileUrl = (name = 'source') => `file:${join(folder, name)}`;
beforeEach(({ skip }) => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-move-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  skip(isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
});

async function postgres(empty = false) {
  const database = await createTestDatabase({ empty });
  onTestFinished(database.drop);
  return database;
}

function withSqliteFile<T>(name: string, work: (db: Database.Database) => T): T {
  const db = new Database(join(folder, name));
  try {
    return db.transaction(work)(db);
  } finally {
    db.close();
  }
}

/**
 * Inserts rows into every table. Each cell is derived from the row number, so every foreign key finds its
 * row.
 */
async function fillSourceDatabase(): Promise<void> {
  await (await openStore(getFileUrl())).close();
  withSqliteFile('source', (db) => {
    for (const { name, columns } of listSchemasInForeignKeyOrder(allTables))
      for (const [i, text] of ['é "{,}\\', 'Z', 'NULL'].entries()) {
        const cells: Record<string, unknown> = {
          integer: i + 1,
          real: (i + 1) / 7,
          text,
          blob: Buffer.from([0, 92, 255, i]),
        };
        db.prepare(
          `insert into "${name}" (${columns.map((c) => `"${c.name}"`)}) values (${columns.map(() => '?')})`,
        ).run(columns.map((column) => cells[column.type]));
      }
  });
}

const dumpTables = (name: string) =>
  withSqliteFile(name, (db) =>
    listSchemasInForeignKeyOrder(allTables).map((table) =>
      db
        .prepare(`select * from "${table.name}"`)
        .all()
        .map((row) => JSON.stringify(row))
        .sort(),
    ),
  );

it('copies every table to Postgres and back, survives being killed and reuses no ids', async () => {
  await fillSourceDatabase();
  withSqliteFile('source', (db) =>
    db.exec(`delete from outbox where id = 3;
      with recursive n(i) as (select 1 union all select i + 1 from n where i < 4500)
      insert into page_views (learner, lesson, page, at) select 1 + i % 3, char(65 + i % 50), i, i from n`),
  );
  const { url, query } = await postgres(true);
  const spawnMigration = () =>
    spawn(process.execPath, [getQuorumMain(), 'migrate-store', '--from', getFileUrl(), '--to', url]);
  const killed = spawnMigration();
  await once(killed.stderr, 'data');
  killed.kill('SIGKILL');
  await once(killed, 'exit');
  await expect(openStore(url)).rejects.toThrow('a migration into this database did not finish');
  const failInPageViews = (table: string) => table === 'page_views' && Promise.reject(new Error('cut'));
  await expect(copyStoreToDatabase(getFileUrl(), url, failInPageViews)).rejects.toThrow('cut');
  const output = (await spawnMigration().stdout.toArray()).join('');
  expect(output).toMatch(/^page_views +4503 {2}\w{16}$.*counts and checksums match/ms);
  expect(output).not.toContain('@');

  expect(await copyStoreToDatabase(getFileUrl(), url)).toEqual(
    await copyStoreToDatabase(url, getFileUrl('back')),
  );
  const refusal = /was moved to [^@]*migrate-store --reuse/;
  for (const moved of [getFileUrl(), url]) {
    await expect(openStore(moved)).rejects.toThrow(refusal);
    await expect(copyStoreToDatabase(moved, getFileUrl('third'))).rejects.toThrow(refusal);
  }
  expect(await runCliAsync('backup', [], { DATABASE_URL: getFileUrl() }, folder)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(refusal),
  });
  await runCliAsync('migrate-store', ['--reuse', getFileUrl()], {}, folder);
  for (const name of ['source', 'back']) await (await openStore(getFileUrl(name))).close();
  expect(dumpTables('back')).toEqual(dumpTables('source'));
  const insertNoticeSql = `insert into outbox (kind, subject, platform, "workspaceId", "dedupeKey") values ('', '', '', '', '') returning cast(id as int) as id`;
  expect([
    ...(await query(insertNoticeSql)),
    withSqliteFile('back', (db) => db.prepare(insertNoticeSql).get()),
  ]).toEqual([{ id: 4 }, { id: 4 }]);
});

it('reports adjusted values and rejects a non-empty target, a changing source and a mismatched copy', async () => {
  await fillSourceDatabase();
  withSqliteFile('source', (db) =>
    db.exec("update session_items set at = 1.5, draft = 'a' || char(0) where session = 1"),
  );
  const [{ url, query }, other] = [await postgres(), await postgres()];
  expect(
    (await copyStoreToDatabase(getFileUrl(), url)).filter(({ adjustedValueCount }) => adjustedValueCount),
  ).toMatchObject([{ table: 'session_items', adjustedValueCount: 2 }]);
  const rename = "update learners set name = name || '!'";
  const changeDuringCopy = (runQuery: typeof query) => (table: string) =>
    table === 'cards' && runQuery(rename);
  await expect(copyStoreToDatabase(url, getFileUrl('b'), changeDuringCopy(query))).rejects.toThrow(
    'source changed during the copy (learners)',
  );
  await expect(copyStoreToDatabase(url, getFileUrl('b'))).rejects.toThrow(
    'the source has changed (learners)',
  );
  await expect(copyStoreToDatabase(getFileUrl(), url)).rejects.toThrow('was moved to');
  await removeMovedMarker(getFileUrl());
  await expect(copyStoreToDatabase(getFileUrl(), url)).rejects.toThrow('the target is not empty');
  await expect(copyStoreToDatabase(getFileUrl(), other.url, changeDuringCopy(other.query))).rejects.toThrow(
    'copy differs from the source (learners)',
  );
  withSqliteFile('shop', (db) => db.exec('create table orders (id)'));
  await expect(copyStoreToDatabase(getFileUrl(), getFileUrl('shop'))).rejects.toThrow(
    'not empty (table orders)',
  );
  await expect(copyStoreToDatabase(getFileUrl('shop'), url)).rejects.toThrow('is not a Quorum database');
  await expect(copyStoreToDatabase(getFileUrl('typo'), url)).rejects.toThrow('does not exist');
});

it('migrates only a stopped bot, after which a pending question can still be answered', async () => {
  const [{ url }, other] = [await postgres(), await postgres()];
  const group = await openSampleGroup({ platform: 'page', store: await openStore(getFileUrl()) });
  const ana = group.join('Ana');
  await earnPoints(ana);
  await play(ana, '/mock start', 'Start', '/quiz count=1');
  const id = await ana.getLearnerId();
  const exported = await group.store.learners.exportData(id);
  const idleStore = await openStore(other.url);
  onTestFinished(idleStore.close);
  await Promise.all(
    [getFileUrl(), other.url].map((from) =>
      expect(copyStoreToDatabase(from, url)).rejects.toThrow('is in use'),
    ),
  );
  await group.store.close();

  await copyStoreToDatabase(getFileUrl(), url);
  group.store = await openStore(url);
  await group.restart({ store: group.store });
  expect(await group.store.learners.exportData(id)).toEqual(exported);
  await ana.press('I don’t know');
  await earnPoints(group.join('Ben'));
  expect(await group.store.answers.listByLearner(id)).toHaveLength(2);
  expect(await group.store.leaderboards.list({ scope: 'page:page' })).toHaveLength(2);
});
