import { expect, it } from 'vitest';
import { parseFlowDesign } from '../src/notation/parse.ts';
import { parseProblem } from '../src/problem/text/index.ts';

const parse = (lines: string) =>
  parseProblem(
    `problem "Bookmarks"\noperation load (user, link)\noperation write (user)\nload "all": 1/s of load\n${lines}`,
  );

it.each([
  ['load 2M/day of load', 'load 2 million per day of load'],
  ['load 2000 rps of write', 'load 2,000/s of write'],
  ['load 50/sec of write', 'load 50/s of write'],
  ['load ~1,5k requests a second of write', 'load 1500/s of write'],
  ['load 1.500/s of write', 'load 1.5/s of write'],
  ['load 20 lakh per week of write', 'load 2 million per 7 days of write'],
  [
    'load 5/s of write, the region sends at most 2 GB/s',
    'load 5/s of write, the region sends at most 16 Gbps',
  ],
  ['load 5/s of write, spikes to 10x for 1h30m', 'load 5/s of write, spikes to 10x for 90 min'],
  ['field link: 2 KiB, 2B values', 'field link: 2048 bytes, 2 billion values'],
  ['field link: 2 Kb, 1.000.000 values', 'field link: 2 KB, 1e6 values'],
  ['budget $1.2k/mo', 'budget $1,200 per month'],
])('reads `%s` as `%s`', (typed, clean) => {
  expect(parse(typed).errors).toEqual([]);
  const [actual, expected] = [typed, clean].map((lines) =>
    JSON.stringify(parse(lines).problem?.specification, (key, value) =>
      key === 'at' || key === 'text' ? undefined : value,
    ),
  );
  expect(actual).toBe(expected);
});

it.each([
  ['load 500/m of write', 'could mean 500 per minute or 500 per month'],
  ['load 5/s of write, the region sends at most 2 gb/s', '2 gigabits per second or 2 gigabytes per second'],
  ['load 2 zillion/s of write', 'found `zillion`'],
  ['budget 500 €/month', 'Expected `$`'],
])('refuses `%s`', (lines, message) => {
  expect(parse(lines).errors).toMatchObject([{ message: expect.stringContaining(message) }]);
});

it.each(['90 min', '90m', '1h30m', '1 hr 30 mins', '1.5 hours'])('reads %s in a design', (duration) => {
  const text = `db: postgres\ntable links in db, key (link), ttl ${duration}\non save:\n  insert into links (:link, due = now + ${duration})`;
  const parsed = JSON.stringify(parseFlowDesign(text));
  expect(parsed).toContain('"ttlSeconds":5400');
  expect(parsed).toContain('"value":5400,"isDuration":true');
});
