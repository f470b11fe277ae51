import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { formatVerdict } from '@quorum/judge/report';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { type Edit, judgeEdited, judgeSampled, loadEdited } from '../../support/judge/judge.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures/replies-and-records');

async function loadFixture(name: string, ...edits: Edit[]) {
  const { specification } = (await loadJudgedProblem(name.split('--')[0]!))!;
  let text = readFileSync(join(FIXTURES, `${name}.design`), 'utf8');
  for (const [from, to] of edits) {
    expect(text).toContain(from);
    text = text.replace(from, to);
  }
  return { specification, text };
}

async function judgeFixture(name: string, ...edits: Edit[]) {
  const { specification, text } = await loadFixture(name, ...edits);
  return judgeSampled(specification, text);
}

const judgeWithoutRaces = ({ specification, text }: Awaited<ReturnType<typeof loadFixture>>) =>
  judgeDesign({ ...specification, scenarios: [] }, text);

describe('a quoted or stored refusal', () => {
  const LIMITER = 'rate-limiter--quoted-refusal';

  it.each([LIMITER, 'notifications--stored-status'])('is understood in %s', async (name) => {
    expect((await judgeFixture(name)).verdict).toBe('accepted');
  });

  it('is refused on its line if the operation has no such reply', async () => {
    expect((await judgeFixture(LIMITER, ['throttled', 'denied'])).errors).toEqual([
      { line: 9, message: expect.stringContaining('has no reply `denied`') },
    ]);
  });

  it('is told apart from any other stored value', async () => {
    const verdict = await judgeFixture('notifications--stored-status', ["'suppressed'", "'skipped'"]);
    expect(formatVerdict(verdict)).toContain('`skipped` to `status`, which counts as `ok`');
  });

  it.each(["return 'throttled'", "return 'THROTTLED', :n", "select 'throttled' as answer\n  return :answer"])(
    'does not pass for success: %s',
    async (reply) => {
      expect((await judgeFixture(LIMITER, ['return ok', reply])).verdict).toBe('rejected');
    },
  );

  it.each([
    ['ok', undefined],
    ['declined', 'blocking-call'],
  ])('decides whether a stored `%s` is a fallback', async (reply, kind) => {
    const { specification, text } = await loadFixture('payments--last-book-only', [
      '  send to',
      `  select '${reply}' as answer\n  call unlock else return :answer\n$&`,
    ]);
    const faults = [{ kind: 'outage', party: 'library', seconds: 1, operations: ['buy'] }] as const;
    expect(
      judgeWithoutRaces({ specification: { ...specification, faults, retentionDays: {} }, text }).causeKind,
    ).toBe(kind);
  });
});

describe('retention', () => {
  const judgeBooks = async (...edits: Edit[]) =>
    judgeWithoutRaces(await loadFixture('payments--last-book-only', ...edits));
  const extendKey = (value: string): Edit[] => [
    ['key (reader)', 'key (reader, part)'],
    [':book)', `:book, part = ${value})`],
  ];
  const addStep = (step: string): Edit[] => [
    ...extendKey(':purchase_id'),
    ['  insert into books', `  ${step}\n$&`],
  ];

  it.each<[string, Edit[]]>([
    ['keeps the last book', []],
    ['keeps the first book', [['do update', 'do nothing']]],
    ['keeps one buyer of each book', [['key (reader)', 'key (book)']]],
    ['deletes all other rows', addStep('delete from books where reader = :reader and part != :purchase_id')],
    ['keeps a book a day', extendKey('floor(now / 1 day)')],
    ['updates the earlier rows', addStep('update books set book = :book where reader = :reader')],
    ['deletes the earlier rows', addStep('delete from books where reader = :reader')],
    [
      'writes another field over the book',
      [
        ...extendKey(':purchase_id'),
        [
          '  call unlock',
          '$&\n  update books set book = :reader where reader = :reader and part = :purchase_id',
        ],
      ],
    ],
  ])('is not met by a design that %s', async (_, edits) => {
    expect((await judgeBooks(...edits)).requirement).toBe('A durable store keeps `:book` for 90 days.');
  });

  it.each([':purchase_id', ':book', 'uuid()', 'now'])('is met with %s in the key', async (value) => {
    expect((await judgeBooks(...extendKey(value))).passedTests).toContain('Capacity');
  });

  it('is not met by a total of the bids', async () => {
    const design = await loadEdited(
      'online-auction',
      '1-row-lock',
      [':bidder, :amount)', ':bidder)'],
      ['amount = 0)', 'amount = 0, total = 0)'],
      ['set amount =', 'set total = total + :amount, amount ='],
    );
    expect(judgeWithoutRaces(design).causeKind).toBe('retention');
  });

  it('is not met by one bid for each bidder', async () => {
    const design = await loadEdited('online-auction', '1-row-lock', [
      '(auction, bid_id)',
      '(auction, bidder)',
    ]);
    expect(judgeWithoutRaces(design).causeKind).toBe('retention');
  });
});

describe('the reply `ok` to `pay`', () => {
  const LATE = 'ticket-sales--ok-after-expiry';

  it('promises a ticket even after the hold has ended', async () => {
    expect((await judgeFixture(LATE)).summary?.happened).toMatch(
      /^A's `pay` succeeded, but .*no ticket followed/,
    );
    const fixed = await judgeFixture(LATE, ['\n  return ok\n\non change', ' else return expired$&']);
    expect(fixed.verdict).toBe('accepted');
  });

  it('must survive a crash', async () => {
    const verdict = await judgeEdited('ticket-sales', '1-conditional-hold', [
      'send to orders\n  return ok',
      'return ok\n  send to orders',
    ]);
    expect(verdict.requirement).toContain('is not dropped');
  });
});

it.each<[string, string, Edit[]]>([
  ['its author', "its author's own feed", []],
  ['a follower', "its followers' feeds", [["'ordinary'", "'normal'"]]],
])('ends a counterexample, marked, at the first feed of %s that lacks a post', async (_, feed, edits) => {
  const { requirement, counterexample } = await judgeFixture('news-feed--no-own-post', ...edits);
  expect(requirement).toContain(feed);
  const steps = counterexample.filter(({ event }) => event);
  expect(steps.filter(({ text }) => text.includes('to `feed`'))).toEqual([steps.at(-1)]);
  expect(steps.at(-1)?.text).toMatch(/^C gets.*the requirement is broken/);
});
