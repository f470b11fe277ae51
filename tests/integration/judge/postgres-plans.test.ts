// @module-tag slow

/** The judge and PostgreSQL agree on whether a statement's work grows with its table. */
import { readFileSync } from 'node:fs';
import { partition, range } from 'es-toolkit';
import { expect, it } from 'vitest';
import { isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE } from '../../support/database/postgres.ts';
import {
  comparePlans,
  isAgreement,
  type PlanComparison,
  parseShapes,
  type QueryShape,
} from '../../support/servers/compare-plans.ts';
import { generateShape } from '../../support/servers/query-shapes.ts';

const SEEDS = 150;

/** Whether a statement tests a column of an index, and leaves an earlier one open. PostgreSQL can skip that since version 18. */
const allowsSkipScan = ({ indexes, statement }: QueryShape) =>
  [...indexes.matchAll(/orders \((.*?)\)/g)].some(([, list = '']) => {
    const columns = list.split(', ');
    const [where = ''] = /WHERE.*?(?=ORDER|$)/.exec(statement) ?? [];
    const open = columns.findIndex(
      (column) => !new RegExp(`(WHERE|AND) ${column} (=|IN|IS NULL)`).test(where),
    );
    return open !== -1 && columns.slice(open + 1).some((column) => new RegExp(`\\b${column}\\b`).test(where));
  });

const listDifferences = (comparisons: readonly PlanComparison[]) =>
  comparisons
    .filter((one) => !isAgreement(one))
    .map(({ shape, details }) => `${shape.title}: ${details}\n${shape.indexes}\n${shape.statement}`);

it('agrees with the server on the named shapes, and on nearly all generated ones', async ({ skip }) => {
  skip(isPrivatePostgresUnavailable, POSTGRES_REQUIRED_MESSAGE);
  const shapes = parseShapes(readFileSync('tests/fixtures/query-shapes.txt', 'utf8'));
  const { serverVersion, comparisons } = await comparePlans([...shapes, ...range(SEEDS).map(generateShape)]);
  const [named, generated] = partition(
    comparisons.filter(({ shape }) => serverVersion >= 18 || !allowsSkipScan(shape)),
    ({ shape }) => shapes.includes(shape),
  );
  expect(listDifferences(named).join('\n\n')).toBe('');
  // The judge assumes the best plan and the average luck. The server sometimes has neither, depending on its version.
  const differences = listDifferences(generated);
  expect(differences.length, differences.join('\n\n')).toBeLessThanOrEqual(generated.length * 0.03);
  // The agreement would mean little if most shapes were skipped, or had the same answer.
  for (const outcome of partition(generated, ({ grows }) => grows.server))
    expect(outcome.length).toBeGreaterThan(SEEDS / 10);
});
