/** Reads PostgreSQL's change stream, through logical decoding with the `test_decoding` plugin that comes with it. */
import type { Fields, Value } from '@quorum/judge/problem';
import { groupBy } from 'es-toolkit';
import type pg from 'pg';
import { withPostgresClient } from '../database/postgres.ts';
import type { TestPostgresServer } from '../database/postgres-server.ts';
import type { TableShape } from './sequences.ts';

const SLOT = 'judge';

/** Restarts the server, so it must have no connections yet. */
export async function enableLogicalDecoding(server: TestPostgresServer): Promise<void> {
  await withPostgresClient(server.url, (client) => client.query('ALTER SYSTEM SET wal_level = logical'));
  await server.stop();
  await server.start();
}

export async function createSlot(client: pg.Client): Promise<void> {
  await client.query("SELECT pg_create_logical_replication_slot($1, 'test_decoding')", [SLOT]);
}

const readValue = (text: string): Value =>
  text === 'null' ? null : text.startsWith("'") ? text.slice(1, -1) : Number(text);

/** Reads a line such as `table public.plain: UPDATE: old-key: id[integer]:1 new-tuple: id[integer]:1 s[text]:'held'`. */
function readRow(line: string, { key, columns }: TableShape): Fields {
  const cells = line.replace(/.*new-tuple:/, '').matchAll(/(\w+)\[\w+\]:(\S+)/g);
  return Object.fromEntries([
    // The null columns of a deleted row are left out.
    ...[...key, ...columns].map((column) => [column, null]),
    ...[...cells].map(([, column, text]) => [column, readValue(text!)]),
  ]);
}

/**
 * Returns the rows that were written or deleted since the last call. As the contract says, the writes of one transaction
 * to one row count as one change, and as none if the row exists neither before nor after.
 */
export async function takeChanges(client: pg.Client, shape: TableShape): Promise<Fields[]> {
  const { rows } = await client.query<{ xid: string; data: string }>(
    'SELECT xid, data FROM pg_logical_slot_get_changes($1, NULL, NULL)',
    [SLOT],
  );
  const records = rows.flatMap(({ xid, data }) => {
    const verb = new RegExp(`^table public.${shape.name}: (INSERT|UPDATE|DELETE):`).exec(data)?.[1];
    return verb ? { xid, verb, data, row: readRow(data, shape) } : [];
  });
  const histories = groupBy(records, ({ xid, row }) => `${xid}|${shape.key.map((column) => row[column])}`);
  return Object.values(histories).flatMap((history): Fields[] => {
    const [first, last] = [history[0]!, history.at(-1)!];
    if (last.verb !== 'DELETE') return [last.row];
    return first.verb === 'INSERT' ? [] : [readRow(first.data.replace(/new-tuple:.*/, ''), shape)];
  });
}
