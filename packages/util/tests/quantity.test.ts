import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readLeadingNumber, readQuantity, readSetting } from '../src/index.ts';

/** Each row has a unit to read in, the value in that unit, and spellings that are separated by ` | `. */
const SPELLINGS = (
  [
    [
      '',
      1e6,
      '1.000.000 | 1 000 000 | 1\u00A0000\u202F000 | 1’000’000 | 10,00,000 | 1e6 | 10^6 | 10⁶ | 1M | 1m',
    ],
    [
      '',
      1e6,
      'a million. | one million | 10 lakh | 0.1 crore | 1 Mio. | um milhão | 100万 | ١٠٠٠٠٠٠ | 1000k',
    ],
    ['', 3e6, '3 x 10^6 | 3×10⁶ | about 3 million | ~3M | 3 MM | 3mn | `3,000,000` | 3 million-ish'],
    ['', 5e5, 'half a million | five hundred thousand | 0,5 Mio | 5L | 1/2 million | 500 mil usuários'],
    ['', 1.5e6, 'one and a half million | a million and a half | 1 million 500 thousand | 1.5M DAU'],
    ['', 250, 'two hundred and fifty | two hundred fifty | a quarter of a thousand | 250.0 | R = 250'],
    ['', 200, 'two hundred | deux cents | at least 200 | 200+'],
    ['users', 1500, '1,500 | 1.500 users | 1,5k | fifteen hundred | 1500 daily active users'],
    [
      'requests/s',
      2500,
      '~2.5k qps | 2500 rps | 2.5krps | 150k req/min | 2,500/sec | 2500 a second | QPS: 2500',
    ],
    [
      'requests/s',
      2500,
      '2.500 Anfragen pro Sekunde | 25,000 requests every 10 seconds | 216M/day | 2500 reads',
    ],
    [
      'per day',
      3e6,
      'about 3 million a day | 3m/day | 30 lakh daily | daily 3M | 3 millions de requêtes par jour',
    ],
    [
      'Gbps',
      288,
      '288 Gb/sec | 288 Gb per second | 288 Gbit/s | 288 gbps | 288 gigabits a second | 288G | 288',
    ],
    [
      'Gbps',
      16,
      '2 GBps | 2 GB/s | 2 gigabytes per second | 2000 MB/sec | 16,000 Mbps | 0.016 Tb/s | 2 Go/s',
    ],
    ['GB', 1.5, '1,5 GB | 1.5gb | 1500 MB | 1,5 Go | 1.5 gigs | 12 Gbit | 1½ GB of data | 1.5G'],
    ['bytes', 2 ** 30, '1 GiB | 1024 MiB | 2^30 B | one gibibyte'],
    [
      'ms',
      50,
      '50ms | 0.05 s | 0,05 sec. | fifty milliseconds | 50 000 µs | 50ms latency | p99 50ms | 50-ish',
    ],
    [
      'min',
      90,
      '1h30m | 1h30 | 1 hr 30 mins | 1:30 h | 1:30:00 | an hour and a half | 90m | 90 mn | 1,5 Std.',
    ],
    ['%', 99.99, '99.99 % | 99,99% | four nines | 4 9s | 99.99 per cent | 99.99% uptime'],
    ['%', 99.95, 'three and a half nines | 99.950%'],
    ['share', 0.001, '0.1% | 1 in 1000 | one in a thousand | 1/1000 | 0,001'],
    ['x', 2, '2x | x2 | 2× | twice | two times | 2-fold'],
    [
      'dollars per month',
      1200,
      '$1.2k/mo | $1200 USD/mo | 1200 USD a month | $40 per day | US$ 1,200 monthly | 1200/month',
    ],
    ['euros', -20, '-€20 | − 20 € | minus twenty | EUR -20'],
    ['rupees', 2e5, '₹2L | Rs. 2,00,000/- | 2 lakhs'],
    ['MiB × s', 3, '3 MiB × s'],
  ] as const
).flatMap(([unit, value, texts]) => texts.split(' | ').map((text) => ({ text, unit, value })));

it.each(SPELLINGS)('reads $text as $value $unit', ({ text, unit, value }) => {
  expect(readQuantity(text, { unit })).toMatchObject({ status: 'ok', value: expect.closeTo(value, 9) });
});

it.each([
  ['2M/day', 2e6 / 86_400, '/s', '2,000,000 per day'],
  ['1 Gbps', 1.25e8, 'B/s', '1 gigabit per second'],
  ['200 B', 200, 'B', '200 bytes'],
  ['2B users', 2e9, '', '2,000,000,000 users'],
  ['1h30m', 5400, 's', '1.5 hours'],
  ['R$ 1.500,50', 1500.5, 'BRL', '1,500.5 reais'],
])('reads %s in its base unit if none is asked for', (input, value, unit, text) => {
  expect(readQuantity(input)).toEqual({ status: 'ok', value, unit, text });
});

describe('a text with two readings', () => {
  const CASES = [
    ['2 gb/s', 'Gbps', 'unit', [2, 16]],
    ['2 GBPS', 'Gbps', 'unit', [2, 16]],
    ['16 Gb', 'GB', 'unit', [2, 16]],
    ['1:30', 's', 'unit', [5400, 90]],
    ['2 mil', '', 'unit', [2e6, 2000]],
    ['$60/m', 'dollars per minute', 'unit', [60, 60 / 43_200]],
    ['5/10s', undefined, 'unit', [0.5, 0.5]],
    ['5m', undefined, 'unit', [300, 5e6]],
    ['1.125 s', 's', 'notation', [1.125, 1125]],
    ['1,250 Mio', '', 'notation', [1.25e9, 1.25e6]],
    ['0.25', '%', 'notation', [0.25, 25]],
    ['2 to 3 million', '', 'range', [2e6, 3e6]],
    ['500–1k rps', 'rps', 'range', [500, 1000]],
    ['between 1 and 2 s', 'ms', 'range', [1000, 2000]],
    ['between two hundred and three hundred', '', 'range', [200, 300]],
  ] as const;

  it.each(CASES)('such as %s gets a question whose answers each have one', (input, unit, cause, values) => {
    const result = readQuantity(input, { unit });
    if (result.status !== 'ambiguous') expect.unreachable(JSON.stringify(result));
    expect(result).toMatchObject({ cause, readings: values.map((value) => ({ value })) });
    for (const { text, value } of result.readings) {
      expect(result.message).toContain(text);
      expect(readQuantity(text, { unit })).toMatchObject({ status: 'ok', value });
    }
  });

  it('is settled by a setting’s range where only one fits', () => {
    expect(readSetting('30M', { unit: 'minutes', max: 600 }).value).toBe(30);
    expect(readSetting('1.500', { isWhole: true }).value).toBe(1500);
    expect(readSetting('1.125').value).toBe(1.125);
    expect(readSetting('1.500')).toEqual({ problem: '`1.500` could mean 1.5 or 1,500. Which do you mean? ' });
  });
});

it.each([
  ['3 zillion', 'text', 'zillion'],
  ['not 300', 'text', 'not'],
  ['300 per user', 'text', 'per user'],
  ['3 * 4', 'text', '* 4'],
  ['2 million 5', 'text', '5'],
  ['80/20', 'text', '/20'],
  ['1.2.3', 'text', '1.2.3'],
  ['under 300', 'text', 'under 300'],
  ['1e400', 'text', '1e400'],
  ['300 MB', 'unit', 'MB'],
  ['300 ms/s', 'unit', 'ms/s'],
])('names what it doesn’t understand in %s', (input, cause, part) => {
  expect(readQuantity(input, { unit: 'ms' })).toMatchObject({ status: 'unreadable', cause, part });
});

it('takes the names of things from the question, but no word that changes the figure', () => {
  const question = 'A cell has no more than 3 acceptors. How many storage cabinets are there per node?';
  const read = (text: string) => readQuantity(text, { unit: '', question }).status;
  expect(['3 acceptors', '1 storage cabinet', '3 per node', 'cell: 3'].map(read)).toEqual(
    Array(4).fill('ok'),
  );
  expect(['3 more', '3 per cell', 'more: 3', 'GB: 3'].map(read)).toEqual(Array(4).fill('unreadable'));
  expect(readSetting('5 clients', { unit: 'nodes' }).value).toBeUndefined();
});

it('never ignores an unknown word, wherever it is added', () => {
  // No word of a quantity has these letters together.
  const unknownWord = fc.stringMatching(/^[a-z]{0,3}(?:zq|qj|vx)[a-z]{0,3}$/);
  fc.assert(
    fc.property(
      fc.constantFrom(...SPELLINGS),
      unknownWord,
      fc.nat(),
      fc.boolean(),
      ({ text, unit }, word, seed, isSpaced) => {
        const at = seed % (text.length + 1);
        const changed = text.slice(0, at) + (isSpaced ? ` ${word} ` : word) + text.slice(at);
        expect(readQuantity(changed, { unit }).status, changed).toBe('unreadable');
        expect(readQuantity(changed).status, changed).toBe('unreadable');
      },
    ),
    { numRuns: 400 },
  );
});

it('gives a finite value or a message for any mix of a quantity’s parts', () => {
  const parts = [...new Set(SPELLINGS.flatMap(({ text }) => text.split(/\b/)))];
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...parts), { maxLength: 8 }), (chosen) => {
      const result = readQuantity(chosen.join(''));
      expect(result.status === 'ok' ? Number.isFinite(result.value) : result.message !== '').toBe(true);
    }),
    { numRuns: 300 },
  );
});

it.each([
  ['1.8 billion rows', [1.8e9], ' rows'],
  ['5m', [5], 'm'],
  ['5m users', [5e6], ' users'],
  ['1.500, or so', [1.5, 1500], ', or so'],
])('leaves what follows the number in %s to another grammar', (text, values, rest) => {
  expect(readLeadingNumber(text)).toEqual({ values, rest });
});

it.each([
  ['1e6/86400 = 11.6 rps', 11.6],
  ['(2M * 10) / 86,400 ≈ 230', 230],
  ['+-200', 200],
  ['1e6/banana = 11.6 rps', undefined],
])('reads the result of %s', (text, value) => {
  expect(readQuantity(text, { unit: 'requests/s' }).value).toBe(value);
});

it('reads 3 out of 5 as a count or a share, whichever is asked for', () => {
  const results = ['replicas', '%', ''].map((unit) => readQuantity('3 out of 5', { unit }));
  expect(results).toMatchObject([{ value: 3 }, { value: 60 }, { status: 'ambiguous' }]);
});
