/** What long random runs add to the search, and that they reject nothing but a run that really breaks a rule. */
import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

function read(text: string) {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  return problem!.specification;
}

const judge = (problem: string, design: string) => judgeDesign(read(problem), design);

const countRequests = ({ counterexample }: ReturnType<typeof judgeDesign>) =>
  counterexample.filter(({ event }) => event?.kind === 'request').length;

describe('three clients', () => {
  const AUCTION = `
field amount: tested with 20 or 30
data auctions (auction)
operation bid (bid_id, auction, amount): identified by bid_id, can refuse with too_low
when nothing fails "A bid is refused only if it is too low."
  for each refused bid: amount <= (select max(amount) from bid with the same auction)
when nothing fails "A bid that succeeds is the highest so far."
  for each bid: amount > (select max(amount) from earlier bid with the same auction)`;
  const createDesign = (ending: string) => `
table auctions in postgres, key (auction), starts with (:auction, amount = 0)
steps attempt:
  select amount as seen from auctions where auction = :auction
  if :amount <= :seen: return too_low
  update auctions set amount = :amount where auction = :auction and amount = :seen
  if found: return ok
on bid:
  run attempt
  run attempt
  return ${ending}`;

  it('rejects giving up after two tries, with values between the tested ones and no more requests than it takes', () => {
    const verdict = judge(AUCTION, createDesign('too_low'));
    expect(verdict).toMatchObject({
      verdict: 'rejected',
      requirement: 'A bid is refused only if it is too low.',
    });
    expect(verdict.trigger).toContain('no fault');
    expect(countRequests(verdict)).toBe(3);
    expect(judge(AUCTION, createDesign('too_low'))).toEqual(verdict);
  });

  it('accepts trying again, and says how many runs it made', () => {
    expect(judge(AUCTION, createDesign('retry'))).toMatchObject({
      verdict: 'accepted',
      warnings: [],
      bounds: { simulation: { clients: 6 } },
    });
  });

  it('gives no verdict if it is stopped', () => {
    let calls = 0;
    const search = read(AUCTION);
    judgeDesign(search, createDesign('retry'), { shouldStop: () => ++calls < 0 });
    const verdict = judgeDesign(search, createDesign('retry'), { shouldStop: () => --calls < 100 });
    expect(verdict).toMatchObject({
      verdict: 'not-judged',
      headline: expect.stringContaining('random runs'),
    });
  });
});

describe('a long history', () => {
  const CREDITS = `
operation credit (credit_id, account): identified by credit_id
operation count (account): returns a number
always "Each credit counts once."
  for each count, in the end: reply = (select count(*) from credit with the same account)`;

  it('forgets the rows beyond a table’s `newest`, even if the problem’s figures say that there are none', () => {
    const verdict = judge(
      `field account: has 3 credit_id${CREDITS.replace('always', 'when nothing fails')}`,
      `
table credits in redis, key (account, credit_id), newest 3
on credit:
  insert into credits (:account, :credit_id, one = 1) on conflict do nothing
on count:
  select one from credits where account = :account
  return :one`,
    );
    expect(verdict.headline).toMatch(/returned 3, but it should be 4\.$/);
  });

  it('rejects a retry that comes after its record has been replaced', () => {
    const verdict = judge(
      CREDITS,
      `
table totals in postgres, key (account)
on credit:
  transaction:
    insert into totals (:account, n = 0, a = '', b = '', c = '') on conflict do nothing
    update totals set n = n + 1, c = b, b = a, a = :credit_id where account = :account and a != :credit_id and b != :credit_id and c != :credit_id
on count:
  select n from totals where account = :account
  return :n`,
    );
    expect(verdict).toMatchObject({ verdict: 'rejected', trigger: expect.stringContaining('a retry') });
    expect(verdict.headline).toContain('5 `credit` requests');
  });
});

it('only warns of a bug that takes two faults', () => {
  const verdict = judge(
    `
operation remind (reminder): identified by reminder
call email (reminder): to mailer
always "A reminder is sent at most once."
  for each email: not exists (earlier email with the same reminder)`,
    `
table sent in redis, key (reminder)
on remind:
  insert into sent (:reminder) else return ok
  call email`,
  );
  expect(verdict).toMatchObject({ verdict: 'accepted', warnings: [{ kind: 'several-faults' }] });
  expect(verdict.warnings?.[0]?.headline).toMatch(
    /a retry and one failover|one failover and (a retry|one crash)/,
  );
});

describe('requests that share only a row of the design', () => {
  const FILES = `
operation save (file, digest): identified by file
operation discard (file, digest): identified by file, only after save
operation open (file, digest): only after save, returns digest, can refuse with missing
always "A file that was not discarded opens."
  for each refused open: exists (attempted discard with the same file)`;
  const createDesign = (save: string, discard: string, cleanup: string) => `
table contents in postgres, key (digest)
table files in postgres, key (digest, file)
on save:
${save}
on discard:
${discard}
on message in cleanup:
${cleanup}
on open:
  select 1 from files where digest = :digest and file = :file else return missing
  select 1 from contents where digest = :digest else return missing
  return :digest`;
  const COUNTED_SAVE = `  transaction:
    insert into files (:digest, :file) else return ok
    insert into contents (:digest, uses = 1) on conflict do update set uses = uses + 1`;
  const DELETE = 'delete from files where digest = :digest and file = :file else return ok';
  const DECREMENT = 'update contents set uses = uses - 1 where digest = :digest';
  const REMOVE_UNUSED = '  delete from contents where digest = :digest and uses <= 0';

  it.each([
    [
      'a cleanup that is only delayed',
      'rejected',
      '  insert into contents (:digest) on conflict do nothing\n  insert into files (:digest, :file) on conflict do nothing',
      `  ${DELETE}\n  send to cleanup after 1 s`,
      '  select 1 from files where digest = :digest limit 1\n  if not found: delete from contents where digest = :digest',
    ],
    [
      'a count that a repeated message lowers twice',
      'rejected',
      COUNTED_SAVE,
      `  ${DELETE}\n  send to cleanup`,
      `  ${DECREMENT}\n${REMOVE_UNUSED}`,
    ],
    [
      'a count that changes with the file',
      'accepted',
      COUNTED_SAVE,
      `  transaction:\n    ${DELETE}\n    ${DECREMENT}\n  send to cleanup`,
      REMOVE_UNUSED,
    ],
  ])('%s is %s', (_, expected, save, discard, cleanup) => {
    expect(judge(FILES, createDesign(save, discard, cleanup)).verdict).toBe(expected);
  });
});

it.each([2, 3, 7])('has two requests race to reach a threshold of %i', (needed) => {
  const verdict = judge(
    `
field needed: tested with ${needed}
data petitions (petition, needed)
operation sign (signature, petition): identified by signature
operation status (petition): returns a number
always "A petition with enough signatures passes."
  for each status where (select count(*) from sign with the same petition) >= needed, in the end: reply = 1`,
    `
table petitions in postgres, key (petition), starts with (:petition, :needed, passed = 0)
table signatures in postgres, key (petition, signature)
on sign:
  transaction:
    insert into signatures (:petition, :signature) on conflict do nothing
    select count(*) as n from signatures where petition = :petition
    update petitions set passed = 1 where petition = :petition and needed <= :n
on status:
  select passed from petitions where petition = :petition
  return :passed`,
  );
  expect(verdict).toMatchObject({ verdict: 'rejected', trigger: expect.stringContaining('no fault') });
});

it('scales a page together with its limit, and so rejects a filter that comes after that', async () => {
  const { specification } = (await loadJudgedProblem('dating-app'))!;
  const verdict = judgeDesign(
    specification,
    `
db: postgres, 32 vCPUs, 16 shards, standby
table swipes in db, key (user, target)
on swipe:
  insert into swipes (:user, :target, :pair, :choice) on conflict do nothing
on change in swipes where choice = 'like':
  select 1 from swipes where user = :target and target = :user and choice = 'like' else return
  call announce
on matches:
  select target as liked from swipes where user = :user and choice = 'like' limit 50
  select user as other from swipes where user in (:liked) and target = :user and choice = 'like'
  return :other
on seen:
  select target from swipes where user = :user and target in (:candidates)
  return :target`,
  );
  expect(verdict).toMatchObject({ verdict: 'rejected', headline: expect.stringContaining('`limit 50`') });
});

it.each([
  [
    'work that ends late in a short promise',
    `
operation add (cart): identified by cart
call remind (cart): to mailer, idempotent
keep cart for 3 days
always "Every cart gets a reminder."
  for each acknowledged add, in the end: exists (remind with the same cart)
when nothing fails "Not in the first two days."
  for each remind: not exists (add with the same cart in the last 2 days)`,
    `
on add:
  send to q after 2 days
  return ok
on message in q:
  call remind`,
  ],
  [
    'a call that is refused at two times',
    `
operation publish (event): identified by event
call deliver (event): to customer, can be refused
call give_up (event): to mailer, idempotent
when nothing fails "An event is delivered or given up."
  for each publish, in the end: exists (deliver with the same event) or exists (give_up with the same event)
when nothing fails "We give up only after trying for a minute."
  for each give_up: (select max(time) from refused deliver with the same event) - (select min(time) from refused deliver with the same event) >= 60`,
    `
on publish:
  send to first
on message in first:
  call deliver else send to second after 2 min
on message in second:
  call deliver else call give_up`,
  ],
  [
    'a call about a field that requests overwrite',
    `
operation assign (id, task, owner): identified by id
operation comment (id, task)
operation who (task): returns owner
call notify (id): to mailer, idempotent
when nothing fails "The last owner shows."
  for each who: reply = (select last(owner) from assign with the same task)
when nothing fails "Each new owner is told."
  for each assign, in the end: exists (notify with the same owner)`,
    `
db: postgres, standby
table t in db, key (task)
on assign:
  insert into t (:task, :owner) on conflict do update
  call notify
on comment:
  return ok
on who:
  select owner from t where task = :task
  return :owner`,
  ],
  [
    'a total that is taken once its day has ended',
    `
field day: is a period of time, tested with 'mon' or 'tue'
operation click (id, ad, day): identified by id
operation total (ad, day): returns a number
when nothing fails "A finished day has the right total."
  for each total, in the end: reply = (select count(*) from click with the same ad and day)`,
    `
db: postgres, standby
table clicks in db, key (ad, day, id)
table totals in db, key (ad, day)
on click:
  insert into clicks (:ad, :day, :id) on conflict do nothing
  send to q after 2 days
on message in q:
  select count(*) as n from clicks where ad = :ad and day = :day
  insert into totals (:ad, :day, :n) on conflict do nothing
on total:
  select n from totals where ad = :ad and day = :day else return 0
  return :n`,
  ],
])('accepts %s', { tags: 'slow' }, (_, problem, design) => {
  expect(judge(problem, design)).toMatchObject({ verdict: 'accepted', warnings: [] });
});

it('gives no verdict if work multiplies without end in some runs', () => {
  const verdict = judge(
    `
operation add (id, item): identified by id
operation total (item): returns a number
always "The total counts every request."
  for each total: reply = (select count(*) from add with the same item)`,
    `
db: postgres, standby
table t in db, key (item, id)
on add:
  insert into t (:item, :id) on conflict do nothing
on total:
  select count(*) as n from t where item = :item
  return :n
every 1 s:
  select count(*) as c from t
  if :c * :c = :c * 7 + 8:
    send to q
on message in q:
  send to q
  send to q`,
  );
  expect(verdict).toMatchObject({
    verdict: 'not-judged',
    headline: expect.stringContaining('never finishes'),
  });
});
