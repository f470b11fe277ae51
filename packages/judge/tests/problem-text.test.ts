import { readFileSync } from 'node:fs';
import { range } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { judgeDesign } from '../src/judge.ts';
import { createBrief, listBriefSections } from '../src/problem/brief.ts';
import { getFollowUp } from '../src/problem/specification.ts';
import { listProblemCompletions, PROBLEM_TEMPLATE, parseProblem } from '../src/problem/text/index.ts';
import { SUCCEEDS } from '../src/problem/text/scenarios.ts';

/** `npm test` samples the random runs. */
const EFFORT = process.env.TEST_SWEEPS === 'full' ? 1 : 0.05;

function compile(text: string) {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  return problem!.specification;
}

function judge(problem: string, flows: string): string {
  const { verdict, headline, errors } = judgeDesign(compile(problem), `db: postgres, standby\n${flows}`, {
    effort: EFFORT,
  });
  expect(errors).toEqual([]);
  return verdict === 'accepted' ? verdict : headline;
}

const reference = readFileSync(new URL('../../../docs/reference/problem-format.md', import.meta.url), 'utf8');
const blocks = reference.split('```');
const WORKSHOP = blocks[1] ?? '';
const STORY = blocks.find((block) => block.startsWith('\nscenario')) ?? '';

it('can solve the example in the reference, with its scenario', { tags: 'slow' }, () => {
  const design = `table workshops in db, key (workshop), starts with (:workshop, :seats)
table tickets in db, key (workshop, ticket)
on enroll:
  transaction:
    insert into tickets (:workshop, :ticket, :student, status = 'in') else return ok
    update workshops set seats = seats - 1 where workshop = :workshop and seats > 0 else return full
on cancel:
  transaction:
    update tickets set status = 'out' where workshop = :workshop and ticket = :ticket and status = 'in' else return ok
    update workshops set seats = seats + 1 where workshop = :workshop
on roster:
  select student from tickets where workshop = :workshop and status = 'in' limit 50
  return :student
on change in tickets where status = 'in':
  call welcome idempotency key :ticket`;
  expect(parseProblem(WORKSHOP).warnings).toEqual([]);
  expect(judge(WORKSHOP + STORY, design)).toBe('accepted');
  expect(judge(WORKSHOP, design.replace('key :ticket', 'key :student'))).toMatchInlineSnapshot(
    `"A and B each send \`enroll\` with the same \`student\`. \`seats\` is 1. B's \`enroll\` succeeded, but in the end no \`welcome\` call took effect for ticket-B."`,
  );
  expect(judge(WORKSHOP, design.replace('call welcome idempotency key :ticket', ''))).toMatchInlineSnapshot(
    `"A sends \`enroll\`. \`seats\` is 1. A's \`enroll\` succeeded, but in the end no \`welcome\` call took effect for ticket-A."`,
  );
});

it('checks only capacity and cost when there are no rules, and says so', () => {
  const design = `table links in dynamodb, key (user, link)
on save:
  insert into links (:user, :link) on conflict do nothing
on list:
  select link from links where user = :user limit 20
  return :link`;
  expect(judgeDesign(compile(PROBLEM_TEMPLATE), design)).toMatchObject({
    verdict: 'accepted',
    passedTests: ['Paths', 'Capacity', 'Load'],
    notJudged: ['correctness'],
  });
  expect(JSON.stringify(listBriefSections(createBrief(compile(PROBLEM_TEMPLATE))))).not.toMatch(
    /∞|budget is/,
  );
});

const HOLDS = `operation hold (order_id, seat): identified by order_id, can refuse with taken
when nothing fails "A hold lasts ten minutes."
  for each hold: not exists (earlier hold with the same seat in the last 10 min)
always "A seat is free again after twelve."
  for each refused hold: exists (hold with the same seat in the last 12 min)
`;

describe('windows', () => {
  const holdFor = (minutes: number) => `table seats in db, key (seat)
on hold:
  insert into seats (:seat, expires = now + ${minutes} min) on conflict do update where expires < now else return taken`;

  it.each([10, 12])('accept a hold of %i minutes', (minutes) => {
    expect(judge(HOLDS, holdFor(minutes))).toBe('accepted');
  });

  it('reject one that is too short or too long', () => {
    expect([9, 13].map((minutes) => judge(HOLDS, holdFor(minutes)))).toMatchInlineSnapshot(`
      [
        "A sends \`hold\`. C's \`hold\` succeeded, but so did A's for seat-A in the last 10 minutes.",
        "A sends \`hold\`. C's \`hold\` was refused with \`taken\`, but there is no successful \`hold\` request for seat-A in the last 12 minutes.",
      ]
    `);
  });

  it('reject a design that refuses everyone, even if no rule mentions refusals', () => {
    expect(judge(HOLDS.split('always')[0]!, 'on hold:\n  return taken')).toMatchInlineSnapshot(
      `"A sends \`hold\`. A's \`hold\` was refused with \`taken\`, which no requirement allows."`,
    );
  });
});

describe('lag', () => {
  const problem = `operation create (page, body): identified by page
operation edit (page, body): only after create
operation show (page): returns body
view saved: create union edit
when nothing fails "A page is at most five seconds old."
  for each show, allowing 5 s of lag: reply = (select last(body) from saved with the same page)`;
  const cacheFor = (seconds: number) => `table pages in db, key (page)
cache recent of pages in redis, ttl ${seconds} s
on create:
  insert into pages (:page, :body) on conflict do nothing
on edit:
  update pages set body = :body where page = :page
on show:
  select page, body from recent where page = :page
  return :page, :body`;

  it('allows a cache that expires in time, and no other', () => {
    expect([4, 6].map((seconds) => judge(problem, cacheFor(seconds)))).toMatchInlineSnapshot(`
      [
        "accepted",
        "A sends \`create\` and then \`edit\`. Meanwhile, B sends \`show\`. C's \`show\` for page-A returned old-body-A, but it should be body-A.",
      ]
    `);
  });

  it('gives an edit a new value', () => {
    expect(judge(problem, cacheFor(4).replace('body = :body', 'edited = 1'))).toMatchInlineSnapshot(
      `"A sends \`create\`. C's \`show\` for page-A returned body-A, but it should be body-C1."`,
    );
  });
});

it('needs one order of the requests that satisfies all the rules', () => {
  const problem = `operation put (item, body)
operation left_side (item): returns body
operation right_side (item): returns body
let is_latest = reply = (select last(body) from put with the same item)
when nothing fails "The left is current."
  for each left_side, in the end: is_latest
when nothing fails "The right is current."
  for each right_side, in the end: is_latest`;
  const sides = ['left', 'right'];
  const design = [
    ...sides.map((side) => `table ${side}s in db, key (item)`),
    ...sides.map(
      (side) => `on ${side}_side:\n  select body from ${side}s where item = :item\n  return :body`,
    ),
    'on put:',
    ...sides.map((side) => `    insert into ${side}s (:item, :body) on conflict do update`),
  ].join('\n');
  expect(judge(problem, design)).toMatchInlineSnapshot(
    `"A and B each send \`put\` with the same \`item\`. C's \`left_side\` for item-1 returned body-B. C's \`right_side\` for item-1 returned body-A, but it should be body-B."`,
  );
  expect(judge(problem, design.replace('on put:', 'on put:\n  transaction:'))).toBe('accepted');
});

it('sends enough requests to race for the last place under a limit', () => {
  const problem = `operation borrow (loan, member): identified by loan, can refuse with too_many
let loans = (select count(*) from borrow with the same member)
when nothing fails "A member has up to nine loans."
  for each borrow: loans <= 9
  for each refused borrow: loans >= 9`;
  const design = `table loans in db, key (member, loan)
on borrow:
  select count(*) from loans where member = :member
  if :count >= 9: return too_many
  insert into loans (:member, :loan) on conflict do nothing`;
  expect(judge(problem, design)).toMatchInlineSnapshot(
    `"A and B each send \`borrow\` with the same \`member\`. Earlier, C sent \`borrow\` 8 times with the same \`member\`. B's \`borrow\` succeeded, but there are 10 successful \`borrow\` requests for member-1 instead of at most 9."`,
  );
});

it('lets real time pass between the later requests', () => {
  const problem = `operation ping (user): can refuse with throttled
when nothing fails "A quiet user is served."
  for each refused ping: exists (ping with the same user in the last 1 min)`;
  const design = `table pings in db, key (user, bucket)
on ping:
  insert into pings (:user, bucket = floor(now / 1 min)) else return throttled`;
  expect(judge(problem, design)).toBe('accepted');
});

it('knows which calls came before a request', () => {
  const problem = `operation place (order_id): identified by order_id
operation cancel (order_id): identified by order_id, only after place, can refuse with too_late
call ship (order_id): idempotent
when nothing fails "An order that has shipped can't be canceled."
  for each cancel: not exists (ship with the same order_id)
  for each refused cancel, in the end: exists (ship with the same order_id)`;
  const steps = ['  call ship', "  update orders set status = 'shipped' where order_id = :order_id"];
  const design = `table orders in db, key (order_id)
on place:
  insert into orders (:order_id, status = 'new') on conflict do nothing
on cancel:
  update orders set status = 'canceled' where order_id = :order_id and status = 'new' else return too_late
on change in orders where status = 'new':\n`;
  expect(judge(problem, design + steps.join('\n'))).toMatchInlineSnapshot(
    `"A sends \`place\` and then \`cancel\`. A's \`cancel\` succeeded, but \`ship\` was called for order-A."`,
  );
  expect(judge(problem, design + steps.toReversed().join('\n'))).toBe('accepted');
});

it('demands the effect of a processed request, which may go through a queue', () => {
  const problem = `operation stock (item)
operation buy (item): only after stock, can refuse with missing
when nothing fails "An item can be bought once its stock has arrived."
  for each refused buy: not exists (processed stock with the same item)`;
  const design = `table items in db, key (item)
on stock:
  send to arrivals
on buy:
  select 1 from items where item = :item and quantity > 0 else return missing
on message in arrivals:
  insert into items (:item, quantity = 1) on conflict do nothing`;
  expect(judge(problem, design)).toBe('accepted');
  expect(judge(problem.replace('processed ', ''), design)).toContain('refused with `missing`');
  expect(judge(problem, design.replace('quantity = 1', 'quantity = 0'))).toContain('refused with `missing`');
});

it('applies a follow-up to the original', () => {
  const specification = compile(`${HOLDS}follow-up forever: "Holds no longer end."
drop "A seat is free again after twelve."
always "A hold lasts ten minutes."
  for each hold: true`);
  expect(createBrief(getFollowUp(specification)!).always).toEqual(['A hold lasts ten minutes.']);
  expect(createBrief(specification).always).toEqual(['A seat is free again after twelve.']);
});

it("puts a follow-up's formula into the original's rules, for that follow-up alone", () => {
  const specification = compile(`operation pick (seat): can refuse with closed
let is_closed = false
when nothing fails "A seat can be picked while the sale is open."
  for each refused pick: is_closed
follow-up closing: "The sale has closed."
let is_closed = true
follow-up reopening: "The sale is open again."`);
  const judgeRefusal = (followUp: number) =>
    judgeDesign(getFollowUp(specification, followUp) ?? specification, 'on pick:\n  return closed', {
      effort: EFFORT,
    }).verdict;
  expect([0, 1, 2].map(judgeRefusal)).toEqual(['rejected', 'accepted', 'rejected']);
});

it('does not promise an order that a description calls normal', () => {
  const describeEntry = (description: string) =>
    compile(`operation admit (fan)
operation enter (fan): "${description}", only after admit
load 1/s of admit then enter`).operations.enter?.description;
  expect(describeEntry('A fan enters.')).toBe('A fan enters. It comes after a successful `admit`.');
  expect(describeEntry('A fan enters, normally after `admit`.')).toBe(
    'A fan enters, normally after `admit`.',
  );
});

const withCheck = (condition: string) => `${HOLDS}always "More."\n  for each hold: ${condition}`;
const repeatLines = (count: number, getLine: (index: number) => string) =>
  range(count).map(getLine).join('\n');

it.each([
  ['', /^1:1 A problem needs an operation/],
  ['operation save (item)', /nothing to judge/],
  [withCheck('exists (hodl)'), /^7:26 .*Did you mean `hold`/],
  [withCheck('exists (hold where seat = seat)'), /with itself/],
  [withCheck('seat > 3'), /field seat: tested with/],
  [withCheck("seat = 'aisle'"), /No scenario has this value/],
  [withCheck('exists (later hold)'), /in the end/],
  [withCheck('(select count(*) from hold) < 5000'), /never be reached/],
  [withCheck('('.repeat(9000)), /nested at most/],
  [withCheck('not '.repeat(4000)), /nested at most/],
  [withCheck('true or '.repeat(2000)), /fewer than 20 parts/],
  [`let a0 = 1\n${repeatLines(60, (i) => `let a${i + 1} = a${i} + a${i}`)}`, /too long with its formulas/],
  [`${HOLDS}view a: b\nview b: a`, /defined by itself/],
  [`${HOLDS}operation a (x): only after b\noperation b (x): only after a`, /only after itself/],
  [`${HOLDS}load ${'9'.repeat(400)}/s of hold`, /A figure must be between/],
  [`${HOLDS}operation a (constructor)`, /reserved/],
  [repeatLines(500, (i) => `operation o${i} (x)`), /^13:1 .*at most 12 operation/],
  [
    `always "Few."\n  for each o10: (select count(*) from o10) < 100\noperation o0 (x)\n${repeatLines(10, (i) => `operation o${i + 1} (x): only after o${i}`)}`,
    /need too many scenarios/,
  ],
  [`${HOLDS}scenario "Long."${'\n A sends hold'.repeat(101)}`, /at most 100 requests/],
  [`${HOLDS}data d (x): tested with ${'(1)'.repeat(101)}`, /at most 100 rows/],
  [`${HOLDS}operation a (x, x)`, /`x` twice/],
  [`${HOLDS}operation a (null)`, /reserved/],
  [`${HOLDS}call c (seat): takes 9 days`, /at most 5 days/],
  [`${HOLDS}call c (seat): takes 1 ms, p99 1 h`, /100,000 times/],
  [`${HOLDS}field seat: 90% are 'a', 90% are 'b'`, /more than 100%/],
  [`${HOLDS}field seat: same values as seat`, /another field/],
  [withCheck('true').replace('More.', SUCCEEDS), /has this rule already/],
  ['#'.repeat(30_000), /at most 20,000 characters/],
  ...['<b>', '@everyone', '[a](b)', '**bold**', 'a `', '\u202e'].map(
    (markup) => [`${HOLDS}note "A ${markup}"`, /^6:\d+ A sentence is plain text/] as const,
  ),
] as const)('gives a specific error for bad text %#', (text, expected) => {
  const [{ line, column, message } = {}] = parseProblem(text).errors;
  expect(`${line}:${column} ${message}`).toMatch(expected);
});

it.each(['full', 'retry'])('vouches for no capacity if the load only gets `%s`', (reply) => {
  const problem = 'operation save (item): can refuse with full\noperation ping ()\nload 100/s of save';
  const design = `on save:\n  return ${reply}\non ping:\n  return ok`;
  expect(judge(problem, design)).toContain('No request of the load succeeds');
  expect(judgeDesign(compile(`${problem}\nload 1/s of ping`), design).notJudged).toEqual([
    'correctness',
    'the capacity for `save` (it never succeeds in the load)',
  ]);
});

it('gives no verdict if the rules are too costly to check', { tags: 'slow' }, () => {
  const views = repeatLines(15, (i) => `view v${i + 1}: v${i} union v${i} union v${i} union v${i}`);
  const problem = `${withCheck('exists (v15)')}\nview v0: hold\n${views}`;
  expect(judgeDesign(compile(problem), 'on hold:\n  return ok')).toMatchObject({
    verdict: 'not-judged',
    headline: expect.stringContaining('rules take too long'),
  });
});

it('never throws, whichever word is missing', { tags: 'slow' }, () => {
  const words = (WORKSHOP + STORY).split(/(?<=\W)/);
  for (const index of range(words.length))
    parseProblem(words.toSpliced(index, 1).join(''), { isTrusted: true });
});

it('warns of what no rule mentions', () => {
  const { warnings } = parseProblem(`${HOLDS}operation pay (seat): can refuse with late\ncall print (seat)`);
  expect(warnings.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "No rule mentions \`pay\`, so nothing checks what it does.",
      "No check says when \`late\` is right, so it never is. Add \`for each pay refused with late: …\`.",
      "No rule mentions \`print\`, so nothing checks what it does.",
    ]
  `);
});

it('keeps line numbers inside a Markdown fence', () => {
  expect(parseProblem(`Try this:\n\`\`\`\n${withCheck('?')}\n\`\`\``).errors).toMatchObject([{ line: 9 }]);
});

it.each([
  ['', 'operation'],
  ['load 5/s of ', 'hold'],
  ['always "A."\n  for each hold: exists (hold with the same s', 'seat'],
  ['always "A."\n  for each hold refused with ', 'taken'],
])('completes %j with %s', (typed, label) => {
  const text = HOLDS + typed;
  expect(listProblemCompletions(text, text.length).options).toContainEqual(
    expect.objectContaining({ label }),
  );
});

describe('a stream of reports', () => {
  const REPORTS = `field level: tested with 1 or null
field day: is a period of time
operation report (id, day, level, sent_at): identified by id
operation total (day): returns a number
call alert (id): idempotent
always "Reports are counted."
  for each total, in the end: reply = (select count(*) from report with the same day)
always "A report with a level is passed on."
  for each acknowledged report where level is not null, in the end: exists (alert with the same id)
  for each alert: level is not null
scenario "A report is late."
  A sends report (sent_at = now - 5 h)`;
  const DESIGN = `table reports in db, key (day, id)
on report:
  insert into reports (:day, :id) on conflict do nothing
  if :level is null: return
  call alert
on total:
  select count(*) as n from reports where day = :day
  return :n`;

  it('may leave a request half done only if the rule is about acknowledged ones', () => {
    expect(judge(REPORTS, DESIGN)).toBe('accepted');
    expect(judge(REPORTS.replace('acknowledged', 'successful'), DESIGN)).not.toBe('accepted');
  });

  it('has null values and old timestamps', () => {
    const skipIf = (condition: string) => judge(REPORTS, DESIGN.replace(':level is null', condition));
    expect(skipIf(':level = 0')).toContain('`level` is null');
    expect(skipIf(':level is null or :sent_at < now - 4 h')).toContain('A report is late.');
  });

  it.each([':sent_at < now - 6 h', 'now - :sent_at > 6 h', ':sent_at > now + 1 min', 'max(0, :sent_at) = 0'])(
    'may skip a report if %s, which none does',
    (condition) => {
      expect(judge(REPORTS, DESIGN.replace('is null', `is null or ${condition}`))).toBe('accepted');
    },
  );

  it('has no newcomer in a period that has ended', () => {
    const describeLater = (text: string) => JSON.stringify(compile(text).scenarios[0]!.later);
    expect(describeLater(REPORTS)).not.toContain('report');
    expect(describeLater(REPORTS.replace('is a period of time', '7 values'))).toContain('report');
  });
});

it('checks the values that a call was given, even if its other fields determine the right ones', () => {
  const problem = `field amount: tested with 10
operation buy (purchase, amount): identified by purchase
call charge (purchase, amount): to bank, idempotent
always "The right amount is charged."
  for each charge: exists (attempted buy with the same purchase and amount)`;
  const createDesign = (amount: string) => `table orders in db, key (purchase)
on buy:
  insert into orders (:purchase, amount = ${amount}) else return ok
on change in orders:
  call charge`;
  expect(judge(problem, createDesign(':amount'))).toBe('accepted');
  expect(judge(problem, createDesign(':amount + 1'))).toContain('`amount` 11');
});
