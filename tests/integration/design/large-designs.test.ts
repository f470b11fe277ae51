import { afterEach, beforeEach, expect, it } from 'vitest';
import { simulateAndBuildDesignView } from '../../../src/design/diagram/lab-response.ts';
import { formatDesign } from '../../../src/design/text/format.ts';
import design from '../../../src/features/design/commands/index.ts';
import { runLargeShopDesign } from '../../support/designs.ts';
import { createTestApp, type TestApp, TestUser } from '../../support/test-app.ts';

/** These tests cover input from users who never read the notation or who try to break the parser. */
let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [design], () => 1_800_000_000_000);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  expect(site.errors).toEqual([]);
  await site.store.close();
});

it('runs a sloppily typed design and reports the mistake on each line', async () => {
  const reply = await ana.runCommand(`/design run Users 300 per sec
Web server: 4 instances 20ms
db: postgres, 40 conections
Users > web server > db
p99 < 300ms`);
  expect(reply).toMatch(/Design for Users: 1 of 1 SLO undetermined/);
  expect(reply).toMatch(
    /Line 3: `40 conections` is not a valid database setting. Try `db: postgres, 40 connections`\./,
  );
  expect(reply).toMatch(/Line 1: `Users 300 per sec` was not recognized.*Try `Users: client, 300 per sec`/);
  expect(reply).toMatch(/Line 2: `4 instances 20ms`/);
});

it('reports all five unparsable lines and returns the text as it was typed', async () => {
  const designText =
    'users: client, 30 per fortnite\nweb: service, 4 instnces\ndb: database, 40 conections\nusers -> web -> db: timout 2 s\np99 below 300';
  const reply = await ana.runCommand(`/design check ${designText}`);
  for (const line of [1, 2, 3, 4, 5]) expect(reply).toContain(`Line ${line}: `);
  expect(ana.form('Edit design').fields[0]).toMatchObject({ value: designText });
});

it('suggests possible meanings for each number without a unit', async () => {
  const reply = await ana.runCommand(`/design check people: client, 300
shop: service, 4 instances, 8
db: database, 40
people -> shop -> db: timeout 200
p99 below 300`);
  expect(reply).toMatch(/Line 2: `8` needs a unit or a setting name, such as `8 ms`, `concurrency 8`/);
  expect(reply).toMatch(/Line 3: `40` needs a unit or a setting name, such as `40 ms`, /);
  expect(reply).toMatch(/Line 4: .* \(200 needs a unit, as in 200 ms/);
  expect(reply).toMatch(/Line 5: .* 300 needs a unit/);
});

it('rejects a call cycle and suggests the line that would end it', async () => {
  const cyclic = 'people: client, 100/s\na: service\nb: service\npeople -> a -> b -> a';
  const reply = await ana.runCommand(`/design run ${cyclic}`);
  expect(reply).toMatch(/Line 4: a → b → a is an infinite loop\. .* `b -> a: 10%`/);
  expect(ana.form('Edit design').fields[0]).toMatchObject({ value: cyclic });
  expect(await ana.runCommand(`/design run ${cyclic.replace(' -> a', '')}\nb -> a: 10 %`)).toMatch(
    /Availability was 100%/,
  );
});

it('asks whether a billion requests per second has the right unit', async () => {
  for (const rate of ['10^9/s', '1 billion per second', '1000000000 rps'])
    expect(await ana.runCommand(`/design run all: client, ${rate}\nshop: service\nall -> shop`)).toMatch(
      /1,000,000,000 requests per second .* limit of 100,000,000\. Check the unit/,
    );
});

it('runs forty components and reports the bottleneck within the diagram and alt text limits', () => {
  const { design: large } = runLargeShopDesign();
  expect(large.components).toHaveLength(40);
  // Defaults are left out, because a written setting that has no effect makes the SLO undetermined.
  const components = large.components.map((c) => ({
    ...c,
    defaultedSettings: Object.keys(c.settings),
  }));
  const text = formatDesign({ ...large, components })
    .replaceAll(/[:,] backoff 0 ms/g, '')
    .replace('limit 20/s', 'limit 5/s');
  const { view, alt, reports } = simulateAndBuildDesignView({
    kind: 'run',
    runConfig: { text, seed: 1, faults: [], seconds: 8 },
    shouldFindFixes: false,
  });
  expect(reports[0]!.headline).toMatch(/^Bottleneck: Card network\./);
  expect(reports[0]!.diagnostics.filter(({ kind }) => kind === 'unrecognized')).toEqual([]);
  expect('boxes' in view && view.boxes.length).toBeLessThan(21);
  expect(alt.length).toBeLessThanOrEqual(1024);
});
