/** The mutants of a design are what they say they are, and the problems reject those that break a promise. */

import { judgeDesign } from '@quorum/judge';
import { listConstantReplies, listMutants } from '@quorum/judge/mutants';
import { createBrief, formatFlowDesign, parseFlowDesign } from '@quorum/judge/notation';
import { getFollowUp } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';

const problems = await loadAllJudgedProblems();

/** @param path A problem, a folder and the number of a design, such as `chat/accepted/1`. */
function findDesign(path: string) {
  const [id, folder, number] = path.split('/');
  const { specification, designs } = problems.find((problem) => problem.id === id)!;
  const { text, followUp } = designs.find(
    (one) => one.folder === folder && one.name.startsWith(`${number}-`),
  )!;
  return { specification: getFollowUp(specification, followUp) ?? specification, text };
}

it('writes every listed design as text that parses to the same tree', { tags: 'slow' }, () => {
  const describeTree = (text: string) =>
    JSON.parse(
      JSON.stringify(parseFlowDesign(text).design, (key, value) =>
        ['text', 'awsRequest', 'line', 'keyNames'].includes(key) ? undefined : value,
      ),
    );
  for (const { text } of problems.flatMap(({ designs }) => designs))
    expect(describeTree(formatFlowDesign(parseFlowDesign(text).design)), text).toEqual(describeTree(text));
});

describe('the mutants of a small design', () => {
  const design = `table seats in postgres, key (section, seat)

on hold:
  insert into seats (:section, :seat, expires = now + 8 min)
    on conflict do update where expires < now else return taken
  return ok

on pay:
  call charge idempotency key :order_id
  call issue
  return ok

on browse:
  select seat from seats where section = :section order by seat desc limit 500
  return :seat
`;
  const mutants = listMutants(createBrief(findDesign('ticket-sales/accepted/1').specification), design);

  it('are listed by line', () => {
    expect(mutants.map(({ line, kind, change }) => `${line} ${kind}: ${change}`)).toMatchInlineSnapshot(`
      [
        "1 key: drop \`section\` from \`(section, seat)\`",
        "1 key: drop \`seat\` from \`(section, seat)\`",
        "1 key: reverse the columns of the key",
        "4 rewrite: read first, and then write without the check",
        "4 statement: drop \`insert into seats (:section, :seat, expires = now + 8 min) on conflict do update where expires < now\`",
        "4 condition: drop \`else\`",
        "4 condition: drop \`where expires < now\`",
        "4 condition: reverse \`expires < now\`",
        "4 clause: do nothing on conflict",
        "5 reply: return \`ok\` for \`taken\`",
        "9 statement: drop \`call charge idempotency key :order_id\`",
        "9 key: drop \`idempotency key\`",
        "9 key: use \`:seat\` as the key",
        "9 key: use \`:section\` as the key",
        "9 key: use \`:fan\` as the key",
        "9 statement: run \`call issue\` first",
        "10 statement: drop \`call issue\`",
        "14 condition: drop \`where section = :section\`",
        "14 sort order: reverse \`order by\`",
        "14 sort order: drop \`order by\`",
        "14 clause: drop \`limit\`",
      ]
    `);
  });

  it('include each constant reply, with and without the work', () => {
    const brief = createBrief(findDesign('ticket-sales/accepted/1').specification);
    const constants = listConstantReplies(brief, design);
    const listChanges = (line: number) =>
      constants.filter((one) => one.line === line).map(({ change }) => change);
    expect(listChanges(3)).toEqual([
      'do nothing but `return ok`',
      'do the work, but always `return ok`',
      'do nothing but `return retry`',
      'do nothing but `return taken`',
      'do the work, but always `return taken`',
    ]);
    expect(listChanges(13)).toEqual([
      ...['ok', 'retry', 'null', '0', ':section'].map((reply) => `do nothing but \`return ${reply}\``),
      'find no rows',
    ]);
    expect(constants[1]?.text).toBe(formatFlowDesign(parseFlowDesign(design.replace('taken', 'ok')).design));
  });

  it('differ from it in one place', () => {
    const original = formatFlowDesign(parseFlowDesign(design).design);
    expect(mutants.find(({ change }) => change === 'reverse `expires < now`')?.text).toBe(
      original.replace('expires < now', 'expires > now'),
    );
  });
});

/** Mutants that break a promise and are easy for a problem to miss: the design, a part of the changed line, and the change. */
const WRONG_MUTANTS: readonly (readonly [path: string, linePart: string, change: string])[] = [
  ['amazon-locker/accepted/1', 'table doors', 'drop `site` from `(site, door)`'],
  ['amazon-locker/accepted/2', 'transaction', 'run its statements without a transaction'],
  ['amazon-locker/accepted/2', "status = 'free' where", 'drop `door = :door`'],
  ['amazon-locker/accepted/2', 'free + 1', 'drop `where site = :site`'],
  ['amazon-locker/follow-up/1', 'size > :size', 'drop `site = :site`'],
  ['best-sellers/accepted/2', 'table ranks', 'drop `day` from `(category, day, product)`'],
  ['chat/accepted/1', 'select', 'drop `limit`'],
  ['checkout/accepted/1', 'charge', 'use `:sku` as the key'],
  ['checkout/accepted/1', 'charge', 'use `:status` as the key'],
  ['checkout/accepted/2', 'too_late', 'drop `order_id = :order_id`'],
  ['checkout/accepted/2', "else update orders set status = 'undoing' where", 'drop `order_id = :order_id`'],
  ['coding-contest/accepted/2', 'into board', 'drop `where points < :points`'],
  ['coding-contest/accepted/2', 'count(distinct', 'drop `contest = :contest`'],
  ['coding-contest/accepted/2', 'count(distinct', "drop `status = 'passed'`"],
  ['dating-app/accepted/1', 'table matches', 'drop `target` from `(user, target)`'],
  [
    'checkout/accepted/2',
    "set status = 'canceled'",
    "drop `where order_id = :order_id and status = 'recheck' and due = :due`",
  ],
  ['deployment-pipeline/accepted/1', 'table', 'drop `service` from `(service, version)`'],
  ['digital-wallet/follow-up/1', "'returned'", 'drop `transfer_id = :transfer_id`'],
  ['distributed-cache/follow-up/1', 'delete', 'drop `where product = :product`'],
  ['error-alerts/accepted/2', 'table counts', 'drop `window` from `(service, window, host)`'],
  ['hotel-booking/accepted/1', "set status = 'expired'", 'drop `booking_id = :booking_id`'],
  ['hotel-booking/follow-up/1', 'free + 1', 'drop `where room_type = :room_type`'],
  ['inventory/accepted/1', 'free + 1', 'drop `where sku = :sku`'],
  ['leaderboard/accepted/1', 'table board', 'drop `season` from `(season, player)`'],
  ['leaderboard/follow-up/1', 'into board', 'do nothing on conflict'],
  ['metrics/follow-up/1', 'table hours', 'drop `series` from `(series, hour)`'],
  ['metrics/follow-up/1', 'table hours', 'drop `hour` from `(series, hour)`'],
  ['metrics/follow-up/1', 'select highest', 'drop `hour = :hour`'],
  ['news-feed/accepted/1', 'from bodies', 'reverse `order by`'],
  ['news-feed/accepted/1', 'from recent', 'reverse `order by`'],
  [
    'notifications/accepted/2',
    'call deliver',
    "run `update notifications set state = 'delivered' where notification_id = :notification_id` first",
  ],
  ['payments/follow-up/1', "set status = 'returned'", 'drop `where purchase_id = :purchase_id`'],
  ['product-search/follow-up/1', 'from documents', 'drop `where keyword = :keyword`'],
  ['promo-codes/accepted/1', 'delete', 'drop `customer = :customer`'],
  ['promo-codes/accepted/1', 'delete', 'drop `code = :code`'],
  ['promo-codes/accepted/2', "set status = 'held'", 'drop `code = :code`'],
  ['promo-codes/accepted/2', "set status = 'free'", 'drop `customer = null`'],
  ['proximity-search/accepted/1', 'transaction', 'run its statements without a transaction'],
  ['proximity-search/follow-up/1', 'table reviews', 'drop `business` from `(business, user)`'],
  ['rag-assistant/follow-up/1', 'as recent', 'drop `topic = :topic`'],
  ['rate-limiter/accepted/2', 'update quotas', 'drop `where api_key = :api_key`'],
  ['ride-hailing/accepted/2', 'free_at = null', 'drop `else`'],
  ['ticket-sales/accepted/1', 'charge', 'use `:fan` as the key'],
  ['ticket-sales/accepted/2', 'if found', 'return `ok` for `taken`'],
  ['ticket-sales/accepted/2', 'from sold', 'drop `where section = :section`'],
  ['url-shortener/accepted/1', 'select url', 'return `ok` for `missing`'],
  ['video-streaming/accepted/1', 'select master', 'drop `where title = :title`'],
  ['video-upload/follow-up/1', 'into videos', "drop `status != 'deleted'`"],
  [
    'video-upload/follow-up/1',
    "set status = 'published'",
    'clean up without checking `revision = :revision`',
  ],
  ['video-upload/follow-up/1', 'select original', 'drop `revision = :revision`'],
];

it.each(WRONG_MUTANTS)('rejects %s if, at `%s`, we %s', { tags: 'slow' }, (path, linePart, change) => {
  const { specification, text } = findDesign(path);
  const lines = text.split('\n');
  const verdicts = listMutants(createBrief(specification), text)
    .filter((mutant) => mutant.change === change && lines[mutant.line - 1]?.includes(linePart))
    .map((mutant) => judgeDesign(specification, mutant.text).verdict);
  expect(new Set(verdicts)).toEqual(new Set(['rejected']));
});

it("rejects a feed that reads the oldest of a celebrity's recent posts", () => {
  const { specification, text } = findDesign('news-feed/accepted/1');
  const oldestFirst = text
    .replace('newest 20', 'newest 40')
    .replace(':reader) order by post_id desc', ':reader) order by post_id');
  expect(judgeDesign(specification, oldestFirst).requirement).toBe('A feed has the 20 newest posts.');
});

it('rejects a hold that replies `ok` for a seat that is sold', () => {
  const { specification, text } = findDesign('ticket-sales/accepted/1');
  const check = "  select 1 from seats where seat = :seat and status = 'sold'\n  if found: return ok\n";
  expect(judgeDesign(specification, text.replace('on hold:\n', `on hold:\n${check}`)).requirement).toBe(
    'A seat that is sold cannot be held.',
  );
});

it('rejects a fan-out that is sent after the reply, once no crash may lose a post', () => {
  const { specification, text } = findDesign('news-feed/follow-up/1');
  const afterReply = text
    .replace('  return ok\n', "  if :kind = 'celebrity': return ok\n  return ok\n  send to fanout\n")
    .replace("on change in posts where kind = 'ordinary'", 'on message in fanout');
  expect(judgeDesign(specification, afterReply).requirement).toMatch(/^A post that .* ends up in/);
});
