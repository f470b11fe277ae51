/** The arithmetic of caches and fan-outs, checked against figures that were worked out by hand. */
import { describe, expect, it } from 'vitest';
import { judgeDesign } from '../src/judge.ts';
import type { Specification } from '../src/problem/specification.ts';

/** A hundred items get 90,000 reads per second, and a billion others share 10,000. */
const shop: Specification = {
  simplifications: [],
  fields: { item: { distinct: 1e9 }, name: { distinct: 1e9 } },
  operations: { read: { description: 'Reads an item.', fields: ['item', 'name'] } },
  data: { items: { description: 'The items.', fields: ['item', 'name'] } },
  scenarios: [],
  traffic: [
    {
      name: 'reads',
      perSecond: 100_000,
      clients: [['A', 'read']],
      popularity: { item: [[100, 0.9]], name: [[100, 0.9]] },
    },
  ],
  peakToAverage: 1,
  faults: [],
  monthlyBudget: 1e6,
  notJudged: [],
  hints: [],
  // Every design exceeds this, so the headline says how many reads reach the table.
  maxDatabaseReadsPerSecond: 1,
};

const judgeReads = (statements: readonly string[], { store = 'dynamodb', options = '' } = {}) =>
  judgeDesign(
    shop,
    [
      `db: ${store}`,
      'memory: redis, 100 GB',
      `table items in db, key (item), starts with (:item, :name, n = 0)${options}`,
      'cache far of items in memory, ttl 10 s',
      'cache near of far in local, ttl 10 s',
      'on read:',
      ...statements.map((statement) => `  ${statement}`),
    ].join('\n'),
  );

const READ = 'select n from far where item = :item';

describe('the reads that pass a cache', () => {
  it.each([
    ['are those for unpopular keys', [READ], '10,000'],
    ['are hardly fewer with a second cache', ['select n from near where item = :item'], '10,000'],
    ['are all of them if no row is found', [`${READ} and n = 1`], '100,000'],
    ['exclude a count of 0', ['select count(*) from far where item = :item and n = 1'], '10,000'],
    ['are all of them if each visit invalidates', [READ, 'delete from far where item = :item'], '100,000'],
  ])('%s', (_name, statements, reads) => {
    expect(judgeReads(statements).headline).toContain(`needs ${reads} reads per second`);
  });

  it('depend on the searched column, even if no index has it', () => {
    const { headline } = judgeReads(['select item from far where name = :name'], { store: 'opensearch' });
    expect(headline).toContain('needs 10,000 reads per second');
  });

  it('are explained as misses', () => {
    expect(judgeReads([READ]).counterexample[0]?.text).toMatch(/^Reading `items` after a cache miss/);
  });
});

describe('a cache of a split table', () => {
  it('holds the sum, so only a miss visits every piece', () => {
    const [whole, split] = ['', ', split 8 ways'].map((options) => judgeReads([READ], { options }));
    const [wholeCache, splitCache] = [whole, split].map((verdict) =>
      verdict!.components.find(({ name }) => name === 'memory'),
    );
    expect(splitCache).toEqual(wholeCache);
    expect(split!.headline).toContain('needs 80,100 reads per second');
  });
});
