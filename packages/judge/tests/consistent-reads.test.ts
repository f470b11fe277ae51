import { describe, expect, it } from 'vitest';
import { LineForm } from '../src/forms/form.ts';
import { judgeDesign } from '../src/index.ts';
import { createBrief, readFlowDesign } from '../src/notation/index.ts';
import { type Specification, succeeds } from '../src/problem/index.ts';
import { listDecisions } from '../src/readback/index.ts';

const PROBLEM: Specification = {
  simplifications: [],
  fields: { id: { distinct: 1e6 }, tag: { distinct: 1e6 } },
  operations: { put: { description: '', fields: ['id', 'tag'], refusals: ['missing'] } },
  scenarios: [
    { title: 'A puts.', clients: [['A', 'put']], rules: [succeeds(['A'], ['put'], 'It succeeds.')] },
  ],
  traffic: [],
  peakToAverage: 1,
  faults: [],
  monthlyBudget: 1e6,
  notJudged: [],
  hints: [],
};
const brief = createBrief(PROBLEM);
const READ = 'select n from t where id = :id';
const EXIT = 'else return missing';
const CACHE = 'cache c of t in local, ttl 1 s';

const write = (steps: string, rest = '') => `table t in dynamodb, key (id, tag), index (tag), index (id, n)
on put:
  insert into t (:id, :tag, n = 1, live = true) on conflict do nothing
  ${steps}
  return ok
${rest}`;
const judge = (steps: string, rest = '', problem = PROBLEM) => judgeDesign(problem, write(steps, rest));
const findCause = ({ counterexample }: ReturnType<typeof judge>) =>
  counterexample.find(({ cause }) => cause)?.cause;

describe('a DynamoDB read', () => {
  it.each([
    `${READ} consistent`,
    `${READ} STRONGLY CONSISTENT`,
    `${READ}, ConsistentRead=True`,
    `${READ} (ConsistentRead: true)`,
    `${READ} with consistent read`,
    `${READ} with strong consistency`,
    `${READ}\n    consistent`,
    `${READ} and n > 0 consistent`,
    `${READ} and live consistent`,
    `${READ} consistent order by tag limit 1`,
    `${READ} order by tag, consistent`,
    `consistent ${READ}`,
    'select consistent n from t where id = :id',
    'select consistent * from t where id = :id',
    'select n from t consistent where id = :id',
    'select n from t with consistent read where id = :id',
    'select n from t consistent',
    `transaction:\n    ${READ} and tag = :tag`,
  ])('sees the last write: %s', (read) => {
    expect(judge(`${read} ${EXIT}`)).toMatchObject({ verdict: 'accepted', errors: [] });
  });

  it.each([
    READ,
    `${READ} ConsistentRead = false`,
    `${READ} eventually consistent`,
    `${READ} and n = 1`,
    `${READ} else return ok\n  ${READ}`,
  ])('can miss it, and the verdict gives the word: %s', (read) => {
    const verdict = judge(`${read} ${EXIT}`);
    expect(verdict.causeKind).toBe('eventual-read');
    expect(findCause(verdict)).toContain('add `consistent`');
  });

  it('is not blamed if the word would leave a bug', () => {
    const verdict = judge(`${READ} ${EXIT}\n  select n from t where tag = :tag ${EXIT}`);
    expect(verdict.counterexample.find(({ text }) => text.includes('lags'))?.text).toContain('where tag');
    expect(JSON.stringify(verdict)).not.toContain('consistent');
  });

  it('fills a cache with the consistency that the cache states', () => {
    const read = `select n from c where id = :id ${EXIT}`;
    expect(findCause(judge(read, CACHE))).toContain('`c` ends with `, consistent`');
    expect(findCause(judge(read, `d: dax\n${CACHE.replace('local', 'd')}`))).toContain('from `t` itself');
    expect(judge(read, `${CACHE}, consistent`).verdict).toBe('accepted');
  });

  it('can miss the change that started its flow', () => {
    const problem: Specification = {
      ...PROBLEM,
      operations: { ...PROBLEM.operations, get: { description: '', fields: ['id'], refusals: ['missing'] } },
      scenarios: [
        {
          title: 'A puts.',
          clients: [['A', 'put']],
          later: [['A', 'get']],
          rules: [succeeds(['A'], ['get'], 'It is copied.')],
        },
      ],
    };
    const copy = (word: string) =>
      judge(
        '',
        `table u in dynamodb, key (id)
on change in t, for each row in t where id = :id ${word}:
  insert into u (:id) on conflict do nothing
on get:
  select 1 from u where id = :id consistent ${EXIT}`,
        problem,
      );
    expect(findCause(copy(''))).toContain('add `consistent`');
    expect(copy('consistent').verdict).toBe('accepted');
  });

  it.each([
    ['select n from t where tag = :tag consistent', 'global index'],
    ['select n from c where id = :id consistent', 'Select from `t` itself'],
    [`${READ} on replica`, 'Leave out `on replica`'],
  ])('is refused: %s', (read, advice) => {
    expect(judge(read, CACHE).counterexample[0]?.text).toContain(advice);
  });

  it('costs half as much without the word', () => {
    const problem: Specification = {
      ...PROBLEM,
      scenarios: [],
      traffic: [{ name: 'puts', perSecond: 10_000, clients: [['A', 'put']] }],
    };
    const price = (steps: string) =>
      judge(steps, '', problem).components.find(({ name }) => name === 'dynamodb')!.monthlyCost!;
    expect((price(`${READ} consistent`) - price('')) / (price(READ) - price(''))).toBeCloseTo(2, 1);
  });

  it('has the word in its menu, and is a question for the candidate', () => {
    const describeStore = (store: string) => {
      const { design } = readFlowDesign(brief, write(READ).replace('dynamodb', store));
      const titles = new LineForm({ brief, design, line: 4 }, READ).listAdditions().map(({ title }) => title);
      return [
        titles.filter((title) => /^\w+ read$/.test(title)),
        listDecisions(design).some(({ id }) => id === 'consistency'),
      ];
    };
    expect(describeStore('dynamodb')).toEqual([['Consistent read'], true]);
    expect(describeStore('postgres')).toEqual([['Replica read'], false]);
  });
});
