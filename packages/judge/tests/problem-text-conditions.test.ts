import { expect, it } from 'vitest';
import { judgeDesign } from '../src/judge.ts';
import { parseProblem } from '../src/problem/text/index.ts';

function parse(text: string) {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  return problem!.specification;
}

const judge = (text: string, flows: string) =>
  judgeDesign(parse(text), `db: postgres, standby\n${flows}`, { effort: 0.2 }).verdict;

it('sends a request only if its condition holds, and still races those that meet it', () => {
  const condition = 'only if base <= (select count(*) from save with the same file)';
  const problem = `field base: tested with 0 or 1 or 2
operation save (save_id, file, base): identified by save_id, can refuse with conflict, ${condition}
when nothing fails "One save is based on each version."
  for each save: not exists (other save with the same file and base)
  for each refused save: exists (other save with the same file and base)`;
  const design = `table files in db, key (file)
on save:
  insert into files (:file, version = 1) on conflict do update set version = version + 1 where version = :base else return conflict
  return ok`;
  expect(judge(problem, design)).toBe('accepted');
  expect(judge(problem.replace(`, ${condition}`, ''), design)).toBe('rejected');
  expect(judge(problem, design.replace('version = :base', 'version <= :base + 1 and (:base > 0)'))).toBe(
    'rejected',
  );
});

it('ends an outage, even for a call that is idempotent', () => {
  const problem = `operation submit (id): identified by id
call deliver (id): idempotent, can be refused for up to 2 min
always "Everything is delivered."
  for each acknowledged submit, in the end: exists (deliver with the same id)`;
  const design = `on submit:
  send to work
  return ok
on message in work:
  call deliver else return retry`;
  expect(judge(problem, design)).toBe('accepted');
  expect(judge(problem, design.replace(' retry', ''))).toBe('rejected');
});

it('tells a request that was answered before a call from one that was answered after it', () => {
  const problem = `operation submit (id): identified by id
operation withdraw (id): identified by id, only after submit
call review (id): idempotent
call announce (id): idempotent
always "What is withdrawn before its review is not announced."
  for each announce: exists (review with the same id where not exists (earlier withdraw with the same id))`;
  const check = '  select 1 from withdrawals where id = :id\n  if found: return\n';
  const design = `table withdrawals in db, key (id)
on submit:
  send to work
  return ok
on withdraw:
  insert into withdrawals (:id) on conflict do nothing
  return ok
on message in work:
`;
  expect(judge(problem, `${design}  call review\n${check}  call announce`)).toBe('accepted');
  expect(judge(problem, `${design}${check}  call review\n  call announce`)).toBe('rejected');
});

it('gives a scenario further rows of data', () => {
  const { scenarios } = parse(`data follows (reader, author): identified by reader and author
operation post (author)
when nothing fails "Posts succeed."
  for each post: true
scenario "A crowd."
  with 20 follows (reader = 'ann')
  A sends post`);
  const rows = scenarios.find(({ isWritten }) => isWritten)!.data!.follows!;
  expect(new Set(rows.filter(({ reader }) => reader === 'ann').map(({ author }) => author)).size).toBe(20);
});

it('gives each repeated request its own value of a field that belongs to its identifier', () => {
  const { scenarios } = parse(`
problem "Posts"
field body: belongs to post_id
operation post (post_id, body): identified by post_id
operation show (post_id): returns body
always "A post is kept."
  for each show, in the end: (select body from post with the same post_id) in reply
scenario "A posts three times."
  A sends post
  repeat 2 times`);
  const { before = [], clients } = scenarios.find(({ isWritten }) => isWritten)!;
  expect(new Set(JSON.stringify([before, clients]).match(/body-\w+/g)).size).toBe(3);
});

it('reads how long a visit is followed, and the bandwidth of the Region', () => {
  const { traffic } = parse(
    'operation watch (title)\nload 5/s of watch, followed for 4 s, the Region sends at most 10,000 Gbps',
  );
  expect(traffic).toMatchObject([{ withinSeconds: 4, maxEgressGbps: 10_000 }]);
});

it('reads `processed`, `floor` and `schedule` as names', () => {
  const { operations } = parse(`field floor: tested with 1 or 2
operation schedule (id, floor): identified by id
operation processed (id): only after schedule
always "Work is scheduled first."
  for each processed: exists (schedule with the same id where floor > 0)
  for each schedule: not exists (processed with the same id) or exists (processed)`);
  expect(Object.keys(operations)).toEqual(['schedule', 'processed']);
});

it('does not count the races with a refused call toward the limit on scenarios', () => {
  const names = ['a', 'b', 'c', 'd'];
  const createProblem = (count: number) => `operation buy (id, w, x, y, z): identified by id
${names.map((name) => `call ${name} (id): can be refused`).join('\n')}
when nothing fails "Nothing is late."
${['w', 'x', 'y', 'z'].map((key) => `  for each buy: exists (buy with the same ${key})`).join('\n')}
${Array.from({ length: count }, (_, index) => `  for each buy, within ${index + 1} min: true`).join('\n')}`;
  expect(parse(createProblem(60)).scenarios.length).toBeGreaterThan(1500);
  expect(parseProblem(createProblem(150)).errors[0]?.message).toContain('too many scenarios');
});

it("lets a follow-up use an earlier one's formula", () => {
  const { followUps } = parse(`operation save (id)
always "Saves succeed."
  for each save: true
follow-up first: "One."
let is_saved = exists (save with the same id)
follow-up second: "Two."
always "A save is saved."
  for each save: is_saved`);
  expect(followUps).toHaveLength(2);
});
