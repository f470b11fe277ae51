/**
 * The scenarios have the inputs that a brief allows and that are easy to forget: equal content, ties, zero, old timestamps
 * and late retries. Each case changes a listed design, so that it either forgets one of them or comes close to doing so.
 */

import { judgeDesign } from '@quorum/judge';
import { describe, expect, it } from 'vitest';
import { type Edit, judgeSampled, loadEdited } from '../../support/judge/judge.ts';

/** Judges a design that is named as `problem/design`. */
async function judgeCase(design: string, edits: readonly Edit[], judge = judgeSampled) {
  const [problem = '', name = ''] = design.split('/');
  const { specification, text } = await loadEdited(problem, name, ...edits);
  return judge(specification, text);
}

const CHAT = 'chat/1-counter-in-transaction';
const CHAT_LOG = 'chat/2-ordered-log';
const TELEMETRY = 'device-telemetry/2-database-and-change-stream';
const METRICS = 'metrics/2-group-commit';
const COURIERS = 'food-delivery/1-unique-courier';
const BOARD = 'leaderboard/1-totals-and-a-sorted-set';
const SEARCH = 'product-search/1-versioned-writes';
const RELEASES = 'deployment-pipeline/1-derive-on-each-poll';
const LIMITER = 'rate-limiter/1-fixed-window';
const SALES = 'best-sellers/1-batched-counts';

const startFlow = (trigger: string, statements: string): Edit => [
  `${trigger}:\n`,
  `${trigger}:\n  ${statements}\n`,
];

const storePositionIf = (condition: string): Edit => [
  '(:courier, :position) ttl 1 min on conflict do update',
  `(:courier, :cell, :position) ttl 1 min on conflict do update where ${condition}`,
];

/** The limiter tries twice to write the count that it has read, and then gives this reply. */
function compareAndSetTwice(reply: string): Edit {
  const key = 'api_key = :api_key and second = :second';
  const attempt = `
  select n as seen from counts where ${key}
  if :seen >= :quota: return throttled
  update counts set n = :seen + 1 where ${key} and n = :seen
  if found: return ok`;
  return [
    'n = 1) ttl 2 s\n    on conflict do update set n = n + 1 where n < :quota else return throttled\n  return ok',
    `n = 0) ttl 2 s on conflict do nothing${attempt}${attempt}\n  return ${reply}`,
  ];
}

describe('a design that forgets an input', () => {
  it.each<[description: string, headline: string, design: string, ...edits: Edit[]]>([
    [
      'takes the same text for a retry',
      'with the same text',
      CHAT,
      ['(conversation, message_id)', '(conversation, sender, text)'],
    ],
    [
      'remembers only the last three messages',
      'retry',
      CHAT,
      [', unique (conversation, message_id)', ''],
      ['last = 1)', "last = 1, a = :message_id, b = '', c = '')"],
      ['returning last', 'returning last else return ok'],
      [
        'last + 1',
        'last + 1, c = b, b = a, a = :message_id where a != :message_id and b != :message_id and c != :message_id',
      ],
    ],
    [
      'expects offsets without gaps',
      'without message-',
      CHAT_LOG,
      ['seq > :cursor', 'seq > :cursor and seq <= :cursor + 100'],
    ],
    ['expects PostgreSQL to sort by key', 'reverses the rows', CHAT, [' order by seq', '']],
    [
      'alerts again each day',
      'the number of alerts is 2',
      TELEMETRY,
      ['(:device, :failure)', '(:device, :day, :failure)'],
    ],
    [
      'ignores an old failure',
      'five hours late',
      TELEMETRY,
      ['  call alert', '  if :measured_at < now - 2 h: return\n  call alert'],
    ],
    ['drops negative values', 'writes -5', METRICS, startFlow('batch 100 ms', 'if :value < 0: return ok')],
    [
      'stores each value once',
      'returned 70, but it should be 70 and 70',
      METRICS,
      ['day, timestamp)', 'day, timestamp), unique (series, day, value)'],
    ],
    ['stores a position only in a new cell', 'moves within it', COURIERS, storePositionIf('cell != :cell')],
    [
      'lets a position expire while it does not change',
      'returned no `position`',
      COURIERS,
      storePositionIf('position != :position'),
    ],
    [
      'keeps one player for each total',
      'does not match the results',
      BOARD,
      startFlow(
        'on change in totals',
        'select 1 from board where season = :season and score = :score\n  if found: return',
      ),
    ],
    [
      'keeps one day of sales for each product',
      'it is missing kettle',
      SALES,
      ['key (category, day, product)', 'key (category, product)'],
      startFlow(
        'batch 10 s',
        'update sales set units = 0, day = :day where category = :category and product = :product and day != :day',
      ),
    ],
    [
      'skips a change that has the same listing',
      'leaves its listing',
      SEARCH,
      ['version < :version', 'version < :version and (listing != :listing or listing is null)'],
    ],
    [
      'ignores a release below the highest',
      'slow build',
      RELEASES,
      startFlow(
        'on release',
        'select count(*) as newer from releases where service = :service and version > :version\n  if :newer >= 3: return ok',
      ),
    ],
    [
      'ignores the version of a second delisting',
      'both delist it',
      SEARCH,
      [
        'keyword = null) on conflict do update where',
        'keyword = null) on conflict do update where keyword is not null and',
      ],
    ],
    [
      'starts its count again whenever the second differs',
      'from the second before',
      LIMITER,
      ['key (api_key, second)', 'key (api_key)'],
      [
        '  insert into counts',
        '  update counts set second = :second, n = 0 where api_key = :api_key and second != :second\n  insert into counts',
      ],
    ],
    ['allows a request that loses two races', 'in a row', LIMITER, compareAndSetTwice('ok')],
    [
      'only ever raises a quota',
      'more than the current quota',
      LIMITER,
      ['quota = :quota where', 'quota = :quota where quota < :quota and'],
    ],
  ])('is rejected if it %s', { tags: 'slow' }, async (_, headline, design, ...edits) => {
    // Only the random runs find some of these bugs.
    expect(await judgeCase(design, edits, judgeDesign)).toMatchObject({
      verdict: 'rejected',
      test: 'Races',
      headline: expect.stringContaining(headline),
    });
  });
});

describe('a design that comes close', () => {
  it.each<[description: string, design: string, ...edits: Edit[]]>([
    [
      'skips a position that has not changed, and never expires',
      COURIERS,
      storePositionIf('position != :position'),
      [' ttl 1 min', ''],
    ],
    [
      'refuses points that are older than the brief allows',
      METRICS,
      startFlow('batch 100 ms', 'if :timestamp < now - 2 h: return ok'),
    ],
    [
      'drops the sales of an earlier day',
      SALES,
      startFlow(
        'batch 10 s',
        'select 1 from sales where category = :category and day > :day limit 1\n  if found: return',
      ),
    ],
    [
      'remembers a match for only a day',
      BOARD,

      [':points) else', ':points) ttl 1 day else'],
    ],
  ])('passes if it %s', { tags: 'slow' }, async (_, design, ...edits) => {
    const { passedTests, headline, errors } = await judgeCase(design, edits);
    expect(passedTests, `${headline} ${errors[0]?.message}`).toContain('Races');
  });
});
