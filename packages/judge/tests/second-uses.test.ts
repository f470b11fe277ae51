import { describe, expect, it } from 'vitest';
import { formatVerdict } from '../src/explain/report.ts';
import { compileDesign, judgeDesign } from '../src/judge.ts';
import { createSearchBudget } from '../src/problem/budget.ts';
import { parseProblem } from '../src/problem/text/index.ts';
import { searchForViolation } from '../src/search/index.ts';
import { searchSecondUses } from '../src/search/second-uses/index.ts';

const DESKS = parseProblem(`
operation take (visit, desk): identified by visit, can refuse with taken
operation leave (visit, desk): identified by visit, only after take
view user: take where not exists (attempted leave with the same visit)
when nothing fails "A desk has one user for ten minutes."
  for each take: not exists (other user with the same desk in the last 10 min)
  for each refused take: exists (other take with the same desk in the last 11 min)`).problem!.specification;

const TAKE = `insert into desks (:desk, :visit, expires = now + 10 min)
    on conflict do update where expires < now else return taken`;

const RIGHT = `table desks in postgres, key (desk)
on take:
  ${TAKE}
  return ok
on leave:
  delete from desks where desk = :desk and visit = :visit
  return ok`;

const compile = (text: string) => compileDesign(DESKS, text)!;
const search = (text: string, maxWork?: number) =>
  searchForViolation(compile(text), DESKS.scenarios, createSearchBudget(), { maxWork });

describe('a mistake in the second use of a row', () => {
  it.each([
    [
      'a takeover that keeps the old expiry',
      RIGHT.replace('do update', 'do update set visit = :visit'),
      'A sends `take`. After 10 minutes, B sends `take`.',
    ],
    [
      'a takeover that checks and then writes',
      RIGHT.replace(
        TAKE,
        `insert into desks (:desk, :visit, expires = now + 10 min) on conflict do nothing
  if found: return ok
  select 1 from desks where desk = :desk and expires >= now
  if found: return taken
  insert into desks (:desk, :visit, expires = now + 10 min) on conflict do update`,
      ),
      'A sends `take`. After 10 minutes, B sends `take` while C sends `take`.',
    ],
    [
      "a late request that clears someone else's row",
      RIGHT.replace(' and visit = :visit', ''),
      'A sends `take`. After 10 minutes, B sends `take`. Then A sends `leave`.',
    ],
    [
      'a sweeper that deletes the row that has replaced the one that it found',
      `${RIGHT}\nevery 1 s, for each row in desks where expires < now:\n  delete from desks where desk = :desk`,
      'A sends `take`. After 10 minutes, B sends `take`.',
    ],
  ])('is found without random runs: %s', (_, text, title) => {
    expect(searchSecondUses(compile(text), { effort: 1 }).violation?.scenario.title).toBe(title);
  });

  it('is found if work that begins at the last moment outlasts the deadline', () => {
    const findViolation = (owner: string) => {
      const leave = `select 1 from desks where desk = :desk and visit = :visit and expires > now else return ok
  delete from desks where desk = :desk ${owner}`;
      const text = RIGHT.replace('delete from desks where desk = :desk and visit = :visit', leave);
      return searchSecondUses(compile(text), { effort: 1 }).violation;
    };
    expect(findViolation('and visit = :visit')).toBeUndefined();
    expect(findViolation('')?.scenario.title).toBe(
      'A sends `take`. After just under 10 minutes, A sends `leave` while B sends `take`.',
    );
  });

  it.each([
    ['3 s', '1 second'],
    ['2 min', '1 minute'],
  ])('is found if a refusal sets a timer of %s that ends the next use', (delay, wait) => {
    // Nobody can leave early, so only the timer's length decides whom it meets.
    const { specification } = parseProblem(`
operation take (visit, desk): identified by visit, can refuse with taken
when nothing fails "A desk has one user for ten minutes."
  for each take: not exists (other take with the same desk in the last 10 min)
  for each refused take: exists (other take with the same desk in the last 11 min)`).problem!;
    const findViolation = (condition: string) => {
      const text = `table desks in postgres, key (desk)
on take:
  ${TAKE.replace(' else return taken', '')}
  if found: return ok
  select visit as holder from desks where desk = :desk and expires > now
  if found: send to cleanups after ${delay}
  return taken
on message in cleanups:
  delete from desks where desk = :desk and ${condition}`;
      return searchSecondUses(compileDesign(specification, text)!, { effort: 1 }).violation;
    };
    expect(findViolation('visit = :holder and expires < now')).toBeUndefined();
    expect(findViolation('visit != :holder')?.scenario.title).toBe(
      `A sends \`take\`. After just under 10 minutes, B sends \`take\`. After ${wait}, C sends \`take\`.`,
    );
  });

  it('is found if a write at the last moment fails to renew a TTL', () => {
    const { specification } = parseProblem(`
operation ping (device)
operation online (device): returns a number
when nothing fails "A device is online for ten seconds after a ping."
  for each online where exists (ping with the same device in the last 10 s): reply = 1`).problem!;
    const findViolation = (conflict: string) => {
      const text = `table pings in redis, key (device)
on ping:
  insert into pings (:device, at = now) ttl 1 min on conflict do ${conflict}
on online:
  select count(*) from pings where device = :device
  return :count`;
      return searchSecondUses(compileDesign(specification, text)!, { effort: 1 }).violation;
    };
    expect(findViolation('update')).toBeUndefined();
    expect(findViolation('update set at = now')?.scenario.title).toBe(
      'A sends `ping`. After just under 1 minute, B sends `ping`.',
    );
  });

  it('is found if it takes two of a stock, of which each guest can have one', () => {
    const { specification } = parseProblem(`
field rooms: tested with 1 or 2
data hotels (hotel, rooms)
operation hold (id, hotel, guest): identified by id, can refuse with refused
when nothing fails "A hold is refused only while the hotel is full or the guest has one."
  for each refused hold: (select count(*) from hold with the same hotel in the last 11 min) >= rooms
    or exists (hold with the same hotel and guest in the last 11 min)`).problem!;
    const findViolation = (lock: string) => {
      const text = `db: postgres
table hotels in db, key (hotel), starts with (:hotel, free = :rooms)
table holds in db, key (hotel, guest)
on hold:
  transaction:
    insert into holds (:hotel, :guest, expires = now + 10 min) else return refused
    update hotels set free = free - 1 where hotel = :hotel and free > 0 else return refused
every 1 s, for each row in holds where expires < now:
  transaction:
    delete from holds where hotel = :hotel and guest = :guest and expires < now else return
    select free from hotels where hotel = :hotel ${lock}
    update hotels set free = :free + 1 where hotel = :hotel`;
      return searchSecondUses(compileDesign(specification, text)!, { effort: 1 }).violation;
    };
    expect(findViolation('for update')).toBeUndefined();
    expect(findViolation('')?.scenario.title).toBe('A sends `hold`. Then B sends `hold`. `rooms` is 2.');
  });

  it('is not found in a right design, whose verdict says what was searched', () => {
    const verdict = judgeDesign(DESKS, RIGHT);
    expect(verdict.verdict).toBe('accepted');
    expect(formatVerdict(verdict)).toMatch(
      /It searched \d+ more scenarios that start where earlier requests left off/,
    );
  });
});

describe('a repeated request', () => {
  const findViolation = (onRepeat: string, cleanup = 'return') => {
    const repeat = `
  if found: return ok
  select 1 from desks where desk = :desk and visit = :visit else return taken
  ${onRepeat}`;
    const text = `${RIGHT.replace(' else return taken\n  return ok', repeat)}
on message in cleanups:
  ${cleanup}`;
    return searchSecondUses(compile(text), { effort: 1 }).violation;
  };
  const SET_TIMER = 'send to cleanups after 2 min\n  return ok';

  it('may cost its client its own promises', () => {
    expect(
      findViolation(SET_TIMER, 'delete from desks where desk = :desk and visit = :visit'),
    ).toBeUndefined();
  });

  it('may not end the next client’s use', () => {
    expect(findViolation(SET_TIMER, 'delete from desks where desk = :desk')?.scenario.title).toBe(
      'A sends `take`. After just under 10 minutes, A sends `take` again. After 1 minute, B sends `take`.',
    );
  });

  it('may not get another client refused', () => {
    const extend = 'update desks set expires = now + 1 h where desk = :desk and visit = :visit';
    expect(findViolation(`${extend}\n  send to cleanups\n  return ok`)?.broken?.message).toMatch(
      /^[BC]'s `take` was refused/,
    );
  });
});

it('lets a timer tick late in its period', () => {
  const { specification } = parseProblem(`
operation order (id): identified by id
call ship (id): idempotent
when nothing fails "An order ships within 10 seconds."
  for each order, within 10 s: exists (ship with the same id)`).problem!;
  const poll = (seconds: number) => `table orders in postgres, key (id)
on order:
  insert into orders (:id, status = 'new') on conflict do nothing
  return ok
every ${seconds} s, for each row in orders where status = 'new':
  update orders set status = 'packed' where id = :id
  send to shipments after 4 s
on message in shipments:
  call ship`;
  expect(judgeDesign(specification, poll(5)).verdict).toBe('accepted');
  expect(formatVerdict(judgeDesign(specification, poll(8)))).toContain(
    'A timer can tick anywhere in its period.',
  );
});

describe('a timer whose period is longer than a deadline', () => {
  const { specification } = parseProblem(`
operation score (id, player): identified by id
operation total (player): returns a number
when nothing fails "A total is at most five seconds old."
  for each total, allowing 5 s of lag: reply = (select count(*) from score with the same player)`).problem!;
  const COPY = 'insert into board (:player, :n) on conflict do update';
  const judgeCopies = (onChange: string, hourly: string) =>
    judgeDesign(
      specification,
      `table totals in postgres, key (player)
table board in redis, key (player)
cache recent of board in local, ttl 1 s
on score:
  insert into totals (:player, n = 1) on conflict do update set n = n + 1
on change in totals:
  ${onChange}
every 1 h, for each row in totals:
  ${hourly}
on total:
  select n from recent where player = :player else return 0
  return :n`,
    );

  it('can tick during a race', () => {
    expect(judgeCopies(COPY, COPY).requirement).toBe('A total is at most five seconds old.');
  });

  it("doesn't make a cache a whole period old if it does", () => {
    expect(judgeCopies(`${COPY} where n < :n`, `${COPY} where n < :n`).verdict).toBe('accepted');
  });

  it("can't be counted on", () => {
    expect(judgeCopies('return', `${COPY} where n < :n`).verdict).toBe('rejected');
  });
});

describe('a search that has too many states', () => {
  it('samples the rest, and says so', () => {
    const text = RIGHT.replace(
      '  return ok',
      `${'  select 1 from desks where desk = :desk\n'.repeat(40)}  return ok`,
    );
    const [full, sampled] = [search(text), search(text, 550 * DESKS.scenarios.length)];
    expect(full.bounds?.sampledScenarios).toBeUndefined();
    expect(sampled.bounds?.sampledScenarios).toBeGreaterThan(0);
    expect(sampled.stateCount).toBeLessThan(full.stateCount);
  });

  it('finds a race that lies deeper than it searched in full', () => {
    const text = RIGHT.replace(
      TAKE,
      `${'select 1 from desks where desk = :desk\n  '.repeat(40)}select 1 from desks where desk = :desk and expires >= now
  if found: return taken
  insert into desks (:desk, :visit, expires = now + 10 min) on conflict do update`,
    );
    const maxWork = 1100 * DESKS.scenarios.length;
    const right = RIGHT.replace(TAKE, `${'select 1 from desks where desk = :desk\n  '.repeat(40)}${TAKE}`);
    expect(search(right, maxWork).bounds?.sampledScenarios).toBeGreaterThan(0);
    expect(search(text, maxWork).violation?.broken?.rule.requirement).toBe(
      'A desk has one user for ten minutes.',
    );
  });
});
