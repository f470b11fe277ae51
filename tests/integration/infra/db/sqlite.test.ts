import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openStore } from '../../../../src/app/store/index.ts';
import { allTables } from '../../../../src/app/store/schema.ts';
import { postgresSchemaBuilder } from '../../../../src/infra/db/postgres/schema-builder.ts';
import { readMigrations } from '../../../../src/infra/db/sql/migrations.ts';
import { sqliteSchemaBuilder } from '../../../../src/infra/db/sqlite/schema-builder.ts';
import { describeStoreContract } from '../../../contracts/store.ts';
import { openStoreFixture } from '../../../support/database/store.ts';

let folder: string;
let fileCount = 0;
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-store-'));
  await (await openStore(`file:${join(folder, 'migrated.db')}`)).close();
});
afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
});

describeStoreContract({
  name: 'SQLite',
  createFixture() {
    const path = join(folder, `${++fileCount}.db`);
    cpSync(join(folder, 'migrated.db'), path);
    return openStoreFixture(`file:${path}`);
  },
});

describe('opening a SQLite store', () => {
  it('creates the folder and a consistent database in WAL mode', async () => {
    const path = join(folder, 'deep/er/quorum.db');
    const store = await openStore(`file:${path}`);
    await store.deliveries.markHandled('x', 1);
    await store.close();
    const db = new Database(path, { readonly: true });
    expect(db.pragma('journal_mode', { simple: true })).toBe('wal');
    expect(db.pragma('foreign_key_check')).toEqual([]);
    db.close();
  });

  const cases: readonly [name: string, url: () => string, says: RegExp][] = [
    ['a URL without a scheme', () => './data/quorum.db', /^must be file:<path>.*got `\.\/data\/quorum\.db`$/],
    ['an unsupported database engine', () => 'mysql://ana:se=cr@t@db/q?password=x', /got `mysql:\/\/db\/q`$/],
    ['a password with an unescaped slash', () => 'postgres://ana:12/secret@db/q', /^(?!.*secret).*%2F/],
    ['a folder', () => `file:${folder}`, /cannot open .*: the path is a folder or is not writable$/],
    [
      'a file where a folder should be',
      () => {
        writeFileSync(join(folder, 'plain'), 'x');
        return `file:${join(folder, 'plain/q.db')}`;
      },
      /part of the path is a file, not a folder$/,
    ],
    [
      'a file that is not a database',
      () => {
        writeFileSync(join(folder, 'letter.db'), 'Dear reader, '.repeat(500));
        return `file:${join(folder, 'letter.db')}`;
      },
      /the file is not a SQLite database; .*`quorum restore`/,
    ],
    [
      'a database from a newer version',
      () => {
        const path = join(folder, 'newer.db');
        const db = new Database(path);
        db.exec('create table __drizzle_migrations (id integer primary key, hash text, created_at numeric)');
        db.exec("insert into __drizzle_migrations values (1, 'x', 99999999999999)");
        db.close();
        return `file:${path}`;
      },
      /written by a newer version of Quorum/,
    ],
  ];
  it.each(cases)('rejects %s with a one-line error', async (_name, url, expectedMessage) => {
    const error = await openStore(url()).then(
      () => undefined,
      (e: unknown) => e,
    );
    expect(error).toBeInstanceOf(Error);
    expect((error as Error).message).toMatch(expectedMessage);
    expect((error as Error).message).not.toContain('\n');
  });

  it('reports a folder that is not writable', async ({ skip }) => {
    skip(process.platform === 'win32', 'Windows has no POSIX file modes');
    skip(process.getuid?.() === 0, 'file modes do not restrict root');
    const locked = join(folder, 'locked');
    mkdirSync(locked);
    chmodSync(locked, 0o500);
    await expect(openStore(`file:${locked}/a/q.db`)).rejects.toThrow(/permission denied$/);
  });
});

describe.each(['sqlite', 'postgres'] as const)('migrations for %s', (dialect) => {
  it('have increasing timestamps, because one older than the last applied would be skipped', () => {
    const dates = readMigrations(dialect).map(({ folderMillis }) => folderMillis);
    expect(dates).toEqual([...new Set(dates)].sort((a, b) => a - b));
  });

  it('produce the columns and indexes of src/app/store/schema.ts (otherwise run `npm run task -- migrations`)', () => {
    const last = String(readMigrations(dialect).length - 1).padStart(4, '0');
    const path = join(import.meta.dirname, `../../../../migrations/${dialect}/meta/${last}_snapshot.json`);
    const snapshotTables = JSON.parse(readFileSync(path, 'utf8')).tables;
    const schema = dialect === 'sqlite' ? sqliteSchemaBuilder : postgresSchemaBuilder;
    for (const { name, columns, indexes } of Object.values(allTables(schema)).map(schema.getTableConfig))
      expect(snapshotTables[name] ?? snapshotTables[`public.${name}`], name).toMatchObject({
        columns: Object.fromEntries(columns.map((column) => [column.name, { notNull: column.notNull }])),
        indexes: Object.fromEntries(
          indexes.map(({ config }) => [String(config.name), { isUnique: config.unique }]),
        ),
      });
  });
});
