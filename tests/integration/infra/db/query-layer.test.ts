import { inspect } from 'node:util';
import { sql } from 'drizzle-orm';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { openDatabase } from '../../../../src/infra/db/open.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  insertBatchInto,
  pipelineQueries,
  prepareBatchQuery,
  prepareQuery,
  type Transaction,
} from '../../../../src/infra/db/sql/index.ts';
import {
  createTestDatabase,
  isPostgresUnavailable,
  POSTGRES_REQUIRED_MESSAGE,
} from '../../../support/database/postgres.ts';

const noteTables = defineTables(({ table, integer, real, text, json }) => ({
  notes: table('notes', {
    key: integer().primaryKey(),
    text: text(),
    weight: real(),
    tags: json<string[]>(),
  }),
}));
const insertNotes = prepareBatchQuery((db) => insertBatchInto(db, noteTables(db).notes));
const selectNote = prepareQuery((db) => {
  const { notes } = noteTables(db);
  return db.select().from(notes).where(equalsPlaceholder(notes.key));
});

describe.each(['sqlite', 'postgres'] as const)('the query layer on %s', (dialect) => {
  let database: Database;
  const listNotes = () => database.read((db) => db.select().from(noteTables(db).notes).orderBy(sql`key`));

  beforeEach(async ({ skip }) => {
    skip(dialect === 'postgres' && isPostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
    const server = dialect === 'postgres' ? await createTestDatabase({ empty: true }) : undefined;
    database = await openDatabase(server?.url ?? 'file::memory:', async () => {});
    onTestFinished(() => database.close().then(server?.drop));
    await database.write((db) =>
      db.execute(
        sql`create table notes (key bigint primary key, text text, weight double precision, tags text)`,
      ),
    );
  });

  it('keeps parameter values out of errors', async () => {
    const note = { key: 1, text: 'a private answer' };
    await database.write((db) => insertNotes(db, [note]));
    const errors = [
      await database.write((db) => db.insert(noteTables(db).notes).values(note)).catch(inspect),
      await database.transaction((tx) => insertNotes(tx, [note])).catch(inspect),
    ];
    for (const error of errors) {
      expect(error).toMatch(/unique constraint/i);
      expect(error).not.toContain(note.text);
    }
  });

  it('rolls back the other branches of a pipeline that fails', async () => {
    const insertOneByOne = async (tx: Transaction) => {
      for (const key of [1, 2, 3]) await insertNotes(tx, [{ key }]);
    };
    const failure = database.transaction((tx) =>
      pipelineQueries([insertOneByOne(tx), Promise.reject(new Error('failed'))]),
    );
    await expect(failure).rejects.toThrow('failed');
    expect(await listNotes()).toEqual([]);
  });

  it('rejects the use of a connection after its callback has ended', async () => {
    const leaked = await database.transaction(async (tx) => tx);
    await expect(insertNotes(leaked, [{ key: 1 }])).rejects.toThrow('after its callback had ended');
  });

  it('hides uncommitted writes from concurrent reads', async () => {
    let concurrentRead: Promise<unknown> | undefined;
    const rolledBack = database.transaction(async (tx) => {
      await insertNotes(tx, [{ key: 1 }]);
      concurrentRead = listNotes();
      await insertNotes(tx, [{ key: 2 }]);
      throw new Error('failed');
    });
    await expect(rolledBack).rejects.toThrow('failed');
    expect(await concurrentRead).toEqual([]);
  });

  it('cleans text, rounds integers and stores a missing value as NULL', async () => {
    const note = { text: 'a\0b\ud800', weight: Number.NaN, tags: null };
    await database.write(async (db) => {
      await insertNotes(db, [{ ...note, key: 1.4 }]);
      await db.insert(noteTables(db).notes).values({ ...note, key: 1.5 });
    });
    expect(await listNotes()).toEqual(
      [1, 2].map((key) => ({ key, text: 'a\uFFFDb\uFFFD', weight: null, tags: null })),
    );
    expect(
      await database.read((db) => db.execute(sql`select key from notes where tags is not null`)),
    ).toEqual([]);
  });

  it('keeps every digit of the numbers in a batch', async () => {
    const notes = Array.from({ length: 5000 }, (_, index) => ({
      key: Number.MAX_SAFE_INTEGER - 5000 + index,
      weight: Math.sqrt(index + 2) * 10 ** ((index % 61) - 30),
    }));
    await database.write((db) => insertNotes(db, notes));
    expect(await listNotes()).toMatchObject(notes);
  });

  it('finds no row for an ID that is not a safe integer', async () => {
    await database.write((db) => insertNotes(db, [{ key: 1 }, { key: 2 }]));
    for (const key of [1.5, 1e99, Number.NaN])
      expect(await database.read((db) => selectNote(db, { key }))).toEqual([]);
  });
});

it('reports the error that aborted a transaction, even if a later query rejects first', async () => {
  const createQueryError = (code: string) =>
    new Error('query failed', { cause: Object.assign(new Error(code), { code }) });
  const deadlock = createQueryError('40P01');
  const slowRejection = Promise.resolve().then(() => Promise.reject(deadlock));
  await expect(pipelineQueries([slowRejection, Promise.reject(createQueryError('25P02'))])).rejects.toBe(
    deadlock,
  );
});
