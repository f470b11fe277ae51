import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Design } from '../../../src/load-simulator/model/design.ts';
import type { ComponentSettingDefinitions } from '../../../src/load-simulator/model/kind.ts';
import { type ComponentKindId, componentKinds } from '../../../src/load-simulator/model/kinds/index.ts';
import { parseDesign } from '../../../src/load-simulator/text/parse.ts';
import { listExampleSettingPhrases } from '../../../src/load-simulator/text/phrases.ts';
import { buildTextFormatReference } from '../../../src/load-simulator/text/reference.ts';
import { formatDesign } from '../../support/design-text.ts';

/** Removes line numbers so that designs can be compared by meaning. */
const stripLineNumbers = (design: Design | undefined) =>
  JSON.parse(JSON.stringify(design ?? null, (key, value) => (key === 'line' ? undefined : value)));

const parseValid = (text: string): Design => parseDesign(text).design!;
const getSettings = (text: string, name: string) =>
  JSON.parse(JSON.stringify(parseValid(text).components.find((c) => c.name === name)!.settings));
const listDiagnostics = (text: string) =>
  parseDesign(text).diagnostics.map(
    ({ line, message, suggestion }) => `${line}: ${message}${suggestion ? ` → ${suggestion}` : ''}`,
  );

const TICKETS = `Ticket sale
shoppers: client, 300/s
shop: service, 6 instances, concurrency 32, 8 ms
seats: cache, 95% hit rate
orders: database, 40 connections, 5 ms, 1 replica
mails: queue
mailer: service, in zone a
shoppers -> shop -> seats
seats -> orders: on a miss
shop -> orders: 20%, timeout 200 ms, 2 retries
shop -> mails -> mailer
p99 < 300 ms
availability 99.9%
message age in mails < 1 min
at most $2,000 per month`;

describe('design parser', () => {
  it('parses components, calls and targets', () => {
    const design = parseValid(TICKETS);
    expect(design.title).toBe('Ticket sale');
    expect(getSettings(TICKETS, 'shop')).toMatchObject({
      instances: 6,
      concurrency: 32,
      processingTime: { text: 'exp:8', mean: 8 },
    });
    expect(getSettings(TICKETS, 'shoppers')).toMatchObject({ requestRate: { text: 'poisson:300' } });
    expect(design.components.find((c) => c.name === 'orders')!.defaultedSettings).toContain('standby');
    expect(design.calls.map((c) => `${c.from} ${c.to}`)).toEqual([
      'shoppers shop',
      'shop seats',
      'seats orders',
      'shop orders',
      'shop mails',
      'mails mailer',
    ]);
    expect(design.calls[2]).toMatchObject({ onMiss: true, label: '' });
    expect(design.calls[3]).toMatchObject({
      share: 0.2,
      timeout: 200,
      retries: { maxRetries: 2 },
    });
    expect(design.targets.map(({ line: _, ...target }) => target)).toEqual([
      { kind: 'latency', share: 0.99, ms: 300 },
      { kind: 'availability', share: 0.999 },
      { kind: 'message-age', ms: 60_000, scope: 'mails' },
      { kind: 'cost', dollars: 2000 },
    ]);
    expect(formatDesign(design)).toBe(TICKETS);
  });

  it.each([
    ['log: kafka, RF 2', 'log: kafka, replication factor 2'],
    ['a -> b: cache miss, best effort', 'a -> b: on a miss, optional'],
    ['p99 for a below 300 ms', 'p99 for a < 300 ms'],
  ])('reads `%s` as a synonym of `%s`', (synonym, standard) => {
    const parseLine = (text: string) => parseValid(`a: client\nb: service\n${text}`);
    expect(formatDesign(parseLine(synonym)).split('\n')).toContain(standard);
    expect(stripLineNumbers(parseLine(synonym))).toEqual(stripLineNumbers(parseLine(standard)));
  });

  it('accepts common ways of writing numbers', () => {
    const parseRate = (rate: string) => getSettings(`u: client, ${rate}`, 'u').requestRate.text;
    for (const rate of [
      '1,000 requests a second',
      '1k/s',
      '1000 rps',
      '60,000 per minute',
      '1 thousand requests/s',
    ])
      expect(parseRate(rate)).toBe('poisson:1000');
    expect(parseRate('burst:100:5:20')).toBe('burst:100:5:20');
    const parseServiceTime = (time: string) => getSettings(`s: service, ${time}`, 's').processingTime.text;
    expect([
      parseServiceTime('0.2 s'),
      parseServiceTime('200ms'),
      parseServiceTime('exactly 5 ms'),
      parseServiceTime('5 to 10 ms'),
      parseServiceTime('pareto:2:3'),
    ]).toEqual(['exp:200', 'exp:200', 'fixed:5', 'uniform:5:10', 'pareto:2:3']);
    expect(getSettings('c: cache, 99.9% hit rate, ttl 2 min, keys zipf:1.1', 'c')).toMatchObject({
      hitRate: 0.999,
      ttl: 120_000,
    });
  });

  it('accepts every arrow style', () => {
    const arrow = (text: string) => parseValid(`a: client\nb: service\n${text}`).calls[0]!;
    for (const text of ['a->b', 'a --> b', 'a → b', 'a >> b', 'a => b', 'a —> b', 'b <- a', 'a <-> b'])
      expect(arrow(text)).toMatchObject({ from: 'a', to: 'b', async: false, label: '' });
    for (const text of ['a -.-> b', 'a ~> b', 'a -> b: async']) expect(arrow(text).async).toBe(true);
    for (const text of ['a -> b: asks', 'a -> b "asks"', 'a -->|asks| b'])
      expect(arrow(text).label).toBe('asks');
    expect(parseValid('a: client\nb: service\nc: service\na -> b & c').calls.map((c) => c.to)).toEqual([
      'b',
      'c',
    ]);
  });

  it.each(['people -> redis', 'redis: 2 instances', 'zone a: redis'])(
    'refuses the component without a type in `%s`',
    (line) => {
      expect(parseDesign(`people: client\n${line}`)).toEqual({
        diagnostics: [expect.objectContaining({ line: 2, kind: 'unrecognized' })],
      });
    },
  );

  it('reports unrecognized text with a suggestion and preserves it', () => {
    const text =
      'Shop\npeople: client, 5\nshop: service, 6 instnces, concurrency 0\nwhat now\npeople -> shop: timout 2 s\np99 below 3\np99 for shp below 3 s';
    expect(listDiagnostics(text)).toEqual([
      '2: 5 was interpreted as 5/s.',
      '3: `6 instnces` is not a valid service setting. → shop: service, 6 instances, concurrency 500',
      '3: `concurrency 0`: the value must be between 1 and 100,000. → shop: service, 6 instances, concurrency 500',
      expect.stringMatching(/^4: `what now` was not recognized/),
      '5: `timout 2 s` is not a valid call setting, so it is used only as a label. → people -> shop: timeout 2 s',
      '6: `p99 below 3`: 3 needs a unit, as in 200 ms or 2 s. → p99 < 3 ms',
      '7: `p99 for shp < 3 s` refers to an unknown component, `shp`. → p99 for shop < 3 s',
    ]);
    for (const words of [
      '6 instnces',
      'concurrency 0',
      'what now',
      'timout 2 s',
      'p99 below 3',
      'p99 for shp < 3 s',
    ])
      expect(formatDesign(parseValid(text))).toContain(words);
  });

  it('reports input that is empty or exceeds the limits', () => {
    const many = Array.from({ length: 140 }, (_, i) => `s${i}: service`).join('\n');
    expect(parseDesign(many)).toMatchObject({
      diagnostics: [{ message: expect.stringContaining('at most 14 components') }],
    });
    expect(parseDesign('x'.repeat(20_001)).diagnostics[0]!.message).toContain('at most 20,000 characters');
    expect(parseDesign(`Shop\napi: service, ${'1'.repeat(19_000)}`).diagnostics).toMatchObject([
      { line: 2, message: expect.stringContaining('at most 2,000 characters') },
    ]);
    expect(parseDesign('').diagnostics[0]!.message).toContain('No components were found');
  });
});

const kindIds = Object.keys(componentKinds) as ComponentKindId[];
const phrase = fc.constantFrom(
  ...kindIds.flatMap((id) => [
    id,
    ...componentKinds[id].aliases.slice(0, 2),
    ...listExampleSettingPhrases(componentKinds[id].settings as ComponentSettingDefinitions),
  ]),
  '3 instances',
  '0 instances',
  '6 instnces',
  '1.5 s',
  '95',
  '7',
  'written in Go',
  'in zone a',
  'zone b',
  'group data',
  'on a miss',
  '20 %',
  'timeout 2 s',
  'twice',
  'circuit breaker',
  'breaker open for 1 s',
  'retry budget 5 %',
  'reads it',
  '2 to 9 ms',
);
const name = fc.constantFrom(
  'shop',
  'Shop',
  'orders-db',
  'redis',
  'p99',
  'zone a',
  'group x',
  'a',
  'b',
  'R&D desk',
  'cache',
  '2 do',
  'title',
);
const arrow = fc.constantFrom(' -> ', '->', ' --> ', ' ~> ', ' <- ', ' -->|hot, 5 %| ', ' <-> ', ' → ');
const list = fc.array(phrase, { maxLength: 5 }).map((phrases) => phrases.join(', '));
const line = fc.oneof(
  fc.tuple(name, list).map(([n, phrases]) => `${n}: ${phrases}`),
  fc
    .tuple(name, arrow, name, arrow, name, list)
    .map(([a, x, b, y, c, phrases]) => `${a}${x}${b}${y}${c}${phrases && `: ${phrases}`}`),
  fc.tuple(name, arrow, name).map((parts) => parts.join('')),
  fc.constantFrom(
    'p99 below 2 s',
    'p99 for shop below 1 min',
    'availability 99%',
    'no data loss',
    'at most $5k per month',
    'Targets:',
    '# a word',
    '',
    'nothing here',
    '- a bullet',
    'a -> ',
    '-> b',
    'x: y -> z',
    'a -> b; c: cache',
    'zone a: shop, b',
    'zone a: "shop"',
    'a -> b: timeout 2, write-behind -> c',
    'Latency: low, p99 < 3',
    'availability 200%',
    'p99 for nobody < 1 s',
    'store: foobardb',
    'traffic: 5k rps',
    'a: cache # a comment; b',
  ),
  fc.string({ maxLength: 25 }),
);

describe('the authors’ page', () => {
  it("ends with a reference that is generated from the parser's own definitions", async () => {
    const path = '../../../docs/contributing/load-simulator.md';
    const [handwritten] = /^.*?<!-- A snapshot test .*?-->\n/s.exec(
      readFileSync(new URL(path, import.meta.url), 'utf8'),
    )!;
    const page = `${handwritten}\n${buildTextFormatReference()}`;
    await expect(page).toMatchFileSnapshot(path);
    for (const [, example = ''] of page.matchAll(/```design\n([\s\S]*?)\n```/g))
      expect(formatDesign(parseValid(example))).toBe(example);
  });
});

describe('formatting and parsing', () => {
  it('round-trip for any input after the first pass', { tags: 'slow' }, () => {
    fc.assert(
      fc.property(fc.array(line, { maxLength: 12 }), (lines) => {
        // Most random lines name a component without a type, so the suggested definitions are added.
        const definitions = parseDesign(['Title', ...lines].join('\n')).diagnostics.flatMap(
          ({ message, suggestion }) =>
            /is not defined|one of these types/.test(message) ? [suggestion] : [],
        );
        const design = parseDesign([...definitions, ...lines].join('\n')).design;
        if (design === undefined) return;
        const formatted = formatDesign(design);
        const reparsed = parseDesign(formatted).design;
        expect(stripLineNumbers(reparsed)).toEqual(stripLineNumbers(design));
        expect(formatDesign(reparsed!)).toBe(formatted);
      }),
      { numRuns: 200 },
    );
  });
});

describe('diagnostics', () => {
  it.each([
    ['api: service', 'api 2: service'],
    ['api: 3 instances', '# api: 3 instances'],
    ['api: 50/s per instance, 400/s in total', 'api: 50/s per instance # 200/s per instance'],
    ['api: 5 ms, 3 bananas', 'api: 5 ms # 3 bananas'],
  ])('mark and correct the second line of a component when it is `%s`', (second, suggestion) => {
    const listErrors = (last: string) =>
      parseDesign(`users: client\napi: service, 2 instances\nusers -> api\n${last}`).diagnostics.filter(
        ({ kind }) => kind === 'unrecognized',
      );
    expect(listErrors(second)).toMatchObject([{ line: 4, suggestion }]);
    expect(listErrors(suggestion)).toEqual([]);
  });

  it('show a whole corrected line that parses for every line that was not understood', {
    tags: 'slow',
  }, () => {
    fc.assert(
      fc.property(fc.array(line, { maxLength: 4 }), (lines) => {
        const listErrors = (text: string) =>
          parseDesign(`Title\nfirst: client\n${text}`).diagnostics.filter(
            ({ kind }) => kind === 'unrecognized',
          );
        for (const { suggestion } of listErrors(lines.join('\n'))) {
          expect(suggestion).toBeDefined();
          // An SLO or a call can name a component that another line defines.
          expect(
            listErrors(suggestion!).filter(
              ({ message }) => !/unknown component|is not defined/.test(message),
            ),
          ).toEqual([]);
        }
      }),
      { numRuns: 150 },
    );
  });
});
