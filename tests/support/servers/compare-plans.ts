/**
 * Asks the judge and PostgreSQL whether a statement's work grows with its table. Each gets the table after 100 days and
 * after 1,000: the judge as a problem's figures and load, and the server as the rows that such a load leaves.
 */
import { type Specification, START_TIME } from '@quorum/judge/problem';
import { groupBy, mapValues, range, sumBy } from 'es-toolkit';
import pg from 'pg';
import { startPrivatePostgres, withPostgresClient } from '../database/postgres.ts';
import { estimateAccesses, readDesign } from './judge-accesses.ts';
import { createEmptyProblem } from './sequences.ts';

export interface QueryShape {
  readonly title: string;
  /** `CREATE INDEX` statements, each with its semicolon. */
  readonly indexes: string;
  readonly statement: string;
}

/** Reads shapes that each have a line `## TITLE`, any indexes and one statement. */
export function parseShapes(text: string): QueryShape[] {
  const [, ...sections] = text.replace(/^\s*--.*/gm, '').split(/^## */m);
  return sections.map((section) => {
    const [title = '', ...lines] = section.split('\n');
    const parts = lines
      .join(' ')
      .trim()
      .split(/(?<=;)\s*/);
    return { title: title.trim(), indexes: parts.slice(0, -1).join('\n'), statement: parts.at(-1) ?? '' };
  });
}

const SIZES = [10_000, 100_000];
const ROWS_PER_DAY = 100;
const ROWS_PER_CUSTOMER = 10;
const ROWS_PER_SELLER = 50;
const LIST_LENGTH = 20;
const REGIONS = ['north', 'south', 'east', 'west', 'central'];
const AMOUNTS = range(1, 101);

const TABLE = `CREATE TABLE orders (
  id BIGINT PRIMARY KEY, reference TEXT NOT NULL, customer BIGINT NOT NULL, seller BIGINT NOT NULL,
  region TEXT NOT NULL, amount INT NOT NULL, note TEXT, status TEXT NOT NULL,
  created_at TIMESTAMPTZ NOT NULL, due_at TIMESTAMPTZ NOT NULL, closed_at TIMESTAMPTZ, shipped_at TIMESTAMPTZ
);`;

const formatDesign = ({ indexes, statement }: QueryShape) => `${TABLE}
${indexes}
on place:
  INSERT INTO orders VALUES (:id, :reference, :customer, :seller, :region, :amount, :note, 'open',
    now(), now() + INTERVAL '1 day', NULL, NULL);
on cancel:
  UPDATE orders SET status = 'canceled', closed_at = now() WHERE id = :id AND status = 'open';
every 1 min:
  UPDATE orders SET status = 'shipped', closed_at = now(), shipped_at = now() WHERE status = 'open' AND due_at < now();
on run:
  ${statement}`;

function createProblem(rows: number): Specification {
  const spreadEvenly = (values: readonly (string | number)[]) => ({
    distinct: values.length,
    value: values[0],
    shares: Object.fromEntries(values.map((value) => [value, 1 / values.length])),
  });
  const columns = {
    id: { distinct: rows, value: 1 },
    reference: { distinct: rows },
    customer: { distinct: rows / ROWS_PER_CUSTOMER, value: 1 },
    seller: { distinct: rows / ROWS_PER_SELLER, value: 1 },
    region: spreadEvenly(REGIONS),
    amount: spreadEvenly(AMOUNTS),
    note: { distinct: rows },
  };
  const fields = {
    ...columns,
    ids: { ...columns.id, list: { of: 'id', length: LIST_LENGTH } },
    customers: { ...columns.customer, list: { of: 'customer', length: LIST_LENGTH } },
    since: { distinct: rows, value: START_TIME - 3600 },
  };
  const perSecond = ROWS_PER_DAY / 86_400;
  return {
    ...createEmptyProblem([]),
    fields,
    operations: {
      place: { description: '', fields: Object.keys(columns) },
      cancel: { description: '', fields: ['id'] },
      run: { description: '', fields: Object.keys(fields) },
    },
    retentionDays: { amount: rows / ROWS_PER_DAY },
    traffic: [
      { name: 'shipped orders', perSecond: 0.9 * perSecond, clients: [['A', 'place']] },
      { name: 'canceled orders', perSecond: 0.1 * perSecond, clients: [['A', 'place', 'cancel']] },
      { name: 'runs', perSecond, before: [['A', 'place']], clients: [['A', 'run']] },
    ],
  };
}

/**
 * Row `k` is the k-th newest. The golden ratio scatters the IDs. The other choices repeat within each tenth of the
 * table, so that both sizes have the same rows at either end and for `:customer`, and luck doesn't look like growth.
 */
const formatRows = (rows: number) => `
  SELECT k * ${Math.floor(rows * 0.618034) | 1} % ${rows}, 'ref-' || k, k % ${rows / ROWS_PER_CUSTOMER}, k % ${rows / ROWS_PER_SELLER},
    ('{${REGIONS}}'::text[])[1 + luck % ${REGIONS.length}], 1 + luck / 10 % ${AMOUNTS.length}, md5(k::text), status, created_at, due_at,
    CASE status WHEN 'shipped' THEN due_at WHEN 'canceled' THEN created_at END, CASE status WHEN 'shipped' THEN due_at END
  FROM generate_series(${rows}::bigint, 1, -1) AS k,
    LATERAL (SELECT abs(hashint8(k / ${rows / ROWS_PER_CUSTOMER} * 500 + k % 500)) AS luck,
      now() - k * INTERVAL '1 day' / ${ROWS_PER_DAY} AS created_at) AS a,
    LATERAL (SELECT created_at + INTERVAL '1 day' AS due_at,
      CASE WHEN luck / 1000 % 10 = 0 THEN 'canceled' WHEN k <= ${ROWS_PER_DAY} THEN 'open' ELSE 'shipped' END AS status) AS b`;

/** Each value is from the middle of its column, where a scan from either end doesn't find it at once. */
function bindParameters(statement: string, rows: number): string {
  const [id, customer] = [rows / 2, rows / ROWS_PER_CUSTOMER / 2];
  const listFrom = (first: number) => range(first, first + LIST_LENGTH).join();
  const values: Record<string, string | number> = {
    id,
    ids: listFrom(id),
    reference: `'ref-${id}'`,
    customer,
    customers: listFrom(customer),
    seller: rows / ROWS_PER_SELLER / 2,
    region: "'east'",
    amount: AMOUNTS.length / 2,
    note: "'new'",
    since: "(now() - INTERVAL '1 hour')",
  };
  return statement
    .replace(/\b(any|all) *\((:\w+)\)/gi, '$1(ARRAY[$2])')
    .replace(/(?<!:):(\w+)/g, (text, name) => String(values[name] ?? text));
}

/** The statistics cover every row, so that plans don't depend on a random sample. The costs are those of an SSD. */
const SETTINGS = `SET default_statistics_target = 400; SET random_page_cost = 1.1; SET jit = off;
  SET max_parallel_workers_per_gather = 0; SET max_parallel_maintenance_workers = 0; SET TIME ZONE 'UTC';`;

/** A trigger skips every write, because even one that is rolled back leaves dead rows for later statements to pass. */
async function loadTable(client: pg.Client, rows: number): Promise<void> {
  await client.query(`CREATE SCHEMA size_${rows}; SET search_path = size_${rows}; ${SETTINGS} ${TABLE}
    INSERT INTO orders ${formatRows(rows)};
    CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
    CREATE TRIGGER skip BEFORE UPDATE OR DELETE ON orders FOR EACH ROW EXECUTE FUNCTION skip()`);
  await client.query('VACUUM ANALYZE orders');
}

interface PlanNode {
  readonly 'Node Type': string;
  readonly 'Index Name'?: string;
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly 'Shared Hit Blocks': number;
  readonly 'Shared Read Blocks': number;
  readonly Plans?: readonly PlanNode[];
}

const listScans = (node: PlanNode): PlanNode[] => [
  ...(/(Seq|Index|Index Only) Scan$/.test(node['Node Type']) ? [node] : []),
  ...(node.Plans ?? []).flatMap(listScans),
];

/** Reading a page counts as this many rows. */
const PAGE_WEIGHT = 10;

/**
 * Counts the rows that a scan goes through. It doesn't report the entries that it passes inside an index, but those show
 * as pages. Only a plain index scan's pages include those of the table, where each row can take one.
 */
function countWork(scan: PlanNode): number {
  const rows = (scan['Actual Rows'] + (scan['Rows Removed by Filter'] ?? 0)) * scan['Actual Loops'];
  const pages = scan['Shared Hit Blocks'] + scan['Shared Read Blocks'];
  return rows + PAGE_WEIGHT * Math.max(0, pages - (scan['Node Type'] === 'Index Scan' ? rows : 0));
}

/** Shapes that have the same indexes share them, because building those takes most of the time. */
async function explainShapes(client: pg.Client, shapes: readonly QueryShape[], rows: number) {
  await loadTable(client, rows);
  const plans = new Map<QueryShape, PlanNode>();
  for (const [indexes, group] of Object.entries(groupBy(shapes, (shape) => shape.indexes))) {
    await client.query(`BEGIN; ${indexes}`);
    for (const shape of group) {
      const sql = `EXPLAIN (ANALYZE, BUFFERS, TIMING OFF, FORMAT JSON) ${bindParameters(shape.statement, rows)}`;
      plans.set(shape, (await client.query(sql)).rows[0]['QUERY PLAN'][0].Plan);
    }
    await client.query('ROLLBACK');
  }
  return plans;
}

async function withServer<T>(work: (client: pg.Client) => Promise<T>): Promise<T> {
  const server = await startPrivatePostgres();
  return withPostgresClient(server.url, work).finally(server.close);
}

/** Lists the shapes that the server or the judge refuses, with the reasons. It plans none of them in the judge. */
export const listInvalidShapes = (shapes: readonly QueryShape[]): Promise<string[]> =>
  withServer(async (client) => {
    const [rows = 0] = SIZES;
    await loadTable(client, rows);
    const reasons: string[] = [];
    for (const shape of shapes) {
      const design = readDesign(createProblem(rows), formatDesign(shape));
      if (typeof design === 'string') reasons.push(`${shape.title}: the judge says: ${design}`);
      await client
        .query(`BEGIN; ${shape.indexes} ${bindParameters(shape.statement, rows)}`)
        .catch((error) => {
          if (!(error instanceof pg.DatabaseError)) throw error;
          reasons.push(`${shape.title}: PostgreSQL says: ${error.message}`);
        });
      await client.query('ROLLBACK');
    }
    return reasons;
  });

export interface PlanComparison {
  readonly shape: QueryShape;
  readonly grows: { readonly judge: boolean; readonly server: boolean };
  /** The work at both sizes, in rows, and the scans of the server's plan. */
  readonly details: string;
}

/** The table is ten times as large, but only a part of the work may depend on it. The margin allows for a deeper index. */
const isGrowth = ([small = 0, large = 0]: readonly number[]) => large > 1.5 * small + 100;

/**
 * Runs each shape in the judge and on a new server. The version is the major one, such as 18.
 *
 * @throws Error if PostgreSQL is not installed, or if it or the judge refuses a shape.
 */
export const comparePlans = (
  shapes: readonly QueryShape[],
): Promise<{ serverVersion: number; comparisons: PlanComparison[] }> =>
  withServer(async (client) => {
    const plansBySize: Map<QueryShape, PlanNode>[] = [];
    for (const rows of SIZES) plansBySize.push(await explainShapes(client, shapes, rows));
    const problems = SIZES.map(createProblem);
    const comparisons = shapes.map((shape): PlanComparison => {
      const plans = plansBySize.map((bySize) => bySize.get(shape)!);
      const work = {
        judge: problems.map((one) =>
          sumBy(estimateAccesses(one, formatDesign(shape), 'run'), ({ rows }) => rows),
        ),
        server: plans.map((plan) => sumBy(listScans(plan), countWork)),
      };
      const { judge, server } = mapValues(work, (counts) => counts.map(Math.round).join(' to '));
      const scans = listScans(plans.at(-1)!).map((one) => one['Index Name'] ?? one['Node Type']);
      return {
        shape,
        grows: mapValues(work, isGrowth),
        details: `judge ${judge}, server ${server} (${scans.join(', ')})`,
      };
    });
    const { server_version: version } = (await client.query('SHOW server_version')).rows[0];
    return { serverVersion: Number.parseInt(version, 10), comparisons };
  });

export const isAgreement = ({ grows }: PlanComparison): boolean => grows.judge === grows.server;
