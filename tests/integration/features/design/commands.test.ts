import { afterEach, beforeEach, expect, it } from 'vitest';
import privacy from '../../../../src/features/account/commands/privacy/index.ts';
import type { DesignExperiment, DesignRunResult } from '../../../../src/features/design/api.ts';
import design from '../../../../src/features/design/commands/index.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';
import { skipDesignFixSearch } from '../../../support/workers.ts';

/**
 * These tests drive `/design` as a user would. The engine is real, and images are stubbed with a single
 * pixel.
 */

let site: TestApp;
let ana: TestUser;
let nowMs: number;
beforeEach(async () => {
  nowMs = 1_800_000_000_000;
  site = await createTestApp('file::memory:', [design, privacy], () => nowMs);
  ana = new TestUser(() => site, 'Ana');
});
afterEach(async () => {
  expect(site.errors).toEqual([]);
  await site.store.close();
});

const OVERLOADED_DESIGN =
  'people: client, 30/s\nshop: service, 1 instance, concurrency 2, 100 ms\npeople -> shop\navailability 99%';
const press = (label: RegExp, fields?: Record<string, string>) => {
  const action = ana.buttons.find((b) => label.test(b.label))?.action;
  if (action === undefined) throw new Error(`no button ${label} in: ${ana.replyText}`);
  return fields
    ? ana.sendEvent({ kind: 'submit', action, fields })
    : ana.sendEvent({ kind: 'press', action });
};

it('reports the bottleneck and its cause, and suggests fixes verified by simulation', async () => {
  const reply = await ana.runCommand(`/design run ${OVERLOADED_DESIGN}`);
  expect(reply).toMatch(
    /Bottleneck: the shop service\. It reached its concurrency limit \(2\), limiting throughput to [\d.]+\/s of [\d.]+\/s\. Error rate: \d+%/,
  );
  expect(reply).toMatch(/✗ Availability SLO \(99%\): \d+% of requests succeeded/);
  expect(reply).toMatch(/meets all SLOs:\n1\. shop: 1 → \d instances/);
  expect(await press(/^1\. shop/)).toMatch(
    /before and after.*Before.*✗ Availability SLO.*After.*✓ Availability SLO/s,
  );
});

it('defaults to the design that was run last, not to a fix that was only suggested', async () => {
  const reply = await ana.runCommand(`/design run ${OVERLOADED_DESIGN}`);
  expect(await ana.runCommand('/design run')).toBe(reply);
  nowMs += 1000;
  await press(/^1\. shop/);
  expect(await ana.runCommand('/design run')).toContain('SLO met');
});

it('injects a fault mid-run, runs a load test and exports the design text', async () => {
  const scaledDesign = OVERLOADED_DESIGN.replace('1 instance', '4 instances');
  expect(await ana.runCommand(`/design run ${scaledDesign}`)).toContain('SLO met');
  const form = {
    action: ana.button('Inject a fault').action,
    fields: { sort: 'kill', component: 'shop', for: '10' },
  };
  expect(await ana.sendEvent({ kind: 'submit', ...form })).toMatch(/Bottleneck: the shop service/);
  // The result of a fault is public after a public run and private after a private one.
  expect(ana.reply?.private).not.toBe(true);
  await ana.sendEvent({ kind: 'submit', ...form, private: true });
  expect(ana.reply?.private).toBe(true);
  await ana.runCommand(`/design run ${scaledDesign}`);
  expect(await press(/Load test/)).toMatch(
    /Maximum throughput is [\d.]+\/s\. The design misses an SLO at [\d.]+\/s/,
  );
  await ana.runCommand(`/design run ${scaledDesign}`);
  const text = await press(/View as text/);
  expect(text).toContain('shop: service, 4 instances');
  expect(text).toContain('flowchart');
});

it('reports errors with their line numbers and preserves the typed text', async () => {
  skipDesignFixSearch(site.workers);
  const designText = 'people: client, 300 per fortnight\nshop: servce\npeople -> shp\navailability 99%';
  const reply = await ana.runCommand(`/design check ${designText}`);
  expect(reply).toMatch(/Line 2:.*service/s);
  const id = /design:change:(\w+)/.exec(ana.buttons.map((b) => b.action).join(' '))![1]!;
  expect((await site.store.designs.get(id))?.text).toBe(designText);
  const errorReply = await ana.runCommand('/design run Shop\nusers, many of them\nshop: service');
  expect(errorReply).toMatch(/The design has no client.*Line 2: `users, many of them` was not recognized/s);
  expect(ana.form('Edit design').fields[0]).toMatchObject({
    value: 'Shop\nusers, many of them\nshop: service',
  });
  expect(await ana.runCommand('/design break')).toContain('Try `/design break kill seats ticket-sales`');
  expect(await ana.runCommand('/design break kill seats ticket-sale')).toMatch(
    /At 7 s, seats goes down for 7 s/,
  );
  expect(await ana.runCommand('/design run tickt-sale')).toContain('Did you mean `ticket-sales`?');
  expect(await ana.runCommand(`/design run ${OVERLOADED_DESIGN.replace('30/s', '1000000000/s')}`)).toMatch(
    /exceeds the simulator’s limit/,
  );
});

it("saves a design under a shareable id and includes it in the author's data", async () => {
  await ana.runCommand(`/design run ${OVERLOADED_DESIGN}`);
  const id = /\/design run (\w+)/.exec(ana.replyText)![1]!;
  const ben = new TestUser(() => site, 'Ben');
  expect(await ben.runCommand(`/design check ${id}`)).toContain('2 components');
  expect(await ben.runCommand('/design library')).toContain('Ticket sale');
  const learner = await site.store.learners.find({ platform: 'page', workspaceId: 'page', id: 'Ana' });
  expect((await site.store.learners.exportData(learner!.id)).designs).toHaveLength(2);
});

const HEALTHY_DESIGN = 'people: client, 20/s\nshop: service, 3 instances\npeople -> shop\navailability 99%';

it('injects a fault at the requested time and tests fixes under the same fault', async () => {
  await ana.runCommand(`/design run ${HEALTHY_DESIGN}`);
  expect(await ana.runCommand('/design break kill shop at=15 for=6')).toMatch(
    /At 15 s, shop goes down for 6 s.\nBottleneck: the shop service\. It went down at 1[56] s/,
  );
  expect(await ana.runCommand('/design break lose-zone')).toMatch(
    /zone a goes down.*✗ Availability SLO.*1\. people → shop: \d retries/s,
  );
  const design = HEALTHY_DESIGN.replace('-> shop', '-> shop: 5 retries');
  expect(await ana.fill('Edit design', { design })).toMatch(/SLO met.*zone a goes down/s);
  expect(await ana.runCommand('/design break lose-zone mars')).toContain('zone a, zone b, zone c');
  skipDesignFixSearch(site.workers);
  expect(await ana.runCommand('/design break lose-zone video-upload working')).toMatch(
    /^Video upload with a transcoding queue/,
  );
});

it('verifies survival targets by simulation, for both a design and its suggested fixes', async () => {
  const singleInstance = `${HEALTHY_DESIGN.replace('3 instances', '1 instance')}\nsurvives losing a zone`;
  expect(await ana.runCommand(`/design run ${singleInstance}`)).toMatch(
    /✗ Fault tolerance SLO \(survives losing any one zone\): .* after losing zone a/,
  );
  expect(await press(/^1\. /)).toMatch(/After\*\*.*✓ Fault tolerance SLO/s);
});

it("spreads a component in a Region over that Region's zones", async () => {
  const regional = HEALTHY_DESIGN.replace('3 instances', '3 instances, in Region eu-west-1');
  expect(await ana.runCommand(`/design run ${regional}\nsurvives losing a zone`)).not.toMatch(
    /after losing Region|runs only in zone/,
  );
});

it('does not report an autoscaling service as having lost instances', async () => {
  const autoscaled = OVERLOADED_DESIGN.replace('100 ms', '100 ms, scales to 8, ready after 30 s');
  expect(await ana.runCommand(`/design run ${autoscaled}`)).not.toMatch(/lost most|\d down/);
});

it('compares two settings, itemizes the cost and lists the defaults it assumed', async () => {
  expect(await ana.runCommand(`/design run ${HEALTHY_DESIGN}`)).toMatch(
    /Estimated cost: .*Defaults used: .*shop: concurrency 32, queue of 100/s,
  );
  expect(await press(/Cost breakdown/)).toMatch(
    /shop \(.*\): 2,190 .* × \$[\d.]+ = \$\d+.*This estimate.*https:/s,
  );
  expect(await ana.runCommand('/design compare shop: concurrency 1, 400 ms')).toMatch(
    /Before\*\*\n✓.*After\*\*\n✗/s,
  );
  expect(await ana.runCommand('/design compare ticket-sale seats: 30 conections')).toContain(
    'Try `seats: database, 30 connections`',
  );
});

it('explains why a reference design fails and why its alternative works', async () => {
  skipDesignFixSearch(site.workers);
  expect(await ana.runCommand('/design run web-crawler')).toContain('Bottleneck:');
  expect(await ana.press('Run working design')).toContain('`/mock problems web-crawler`');
});

it('offers every problem in the library and opens one by its alias', async () => {
  expect(await ana.runCommand('/design library')).toContain('`key-value-store`');
  expect(await ana.runCommand('/design library whatsapp')).toMatch(
    /Requirements.*Estimates.*First design.*`\/mock problems chat`/s,
  );
});

it('runs the working design from a button that was posted under the former names', async () => {
  expect(await ana.sendEvent({ kind: 'press', action: 'design:try:search-suggestions:holds' })).toMatch(
    /SLOs met.*`\/mock problems autocomplete`/s,
  );
});

async function callEndpoint(name: string, endpoint: string, input: object) {
  const where = { platform: 'page', workspaceId: 'page' } as const;
  const [user, channelRef] = [
    { ...where, id: name, name },
    { ...where, channel: 'general' },
  ];
  return site.bot.callEndpoint({ endpoint, id: crypto.randomUUID(), input, user, channelRef });
}

async function runInWorkspace(experiment: DesignExperiment): Promise<DesignRunResult> {
  const result = await callEndpoint('Ana', 'design/run', { text: OVERLOADED_DESIGN, experiment });
  if (!('output' in result)) throw new Error(result.message);
  return result.output as DesignRunResult;
}

it('shares results and saved designs between the workspace and chat, and lists only the user’s own', async () => {
  const { id, headline, diagram, fixes } = await runInWorkspace({ type: 'run' });
  expect(diagram.components).toContainEqual(expect.objectContaining({ name: 'shop', role: 'bottleneck' }));
  const reply = await ana.runCommand('/design run');
  for (const shown of [id, headline, fixes[0]?.change]) expect(reply).toContain(shown);
  expect(await callEndpoint('Ana', 'design/list', {})).toMatchObject({ output: { saved: [{ id }] } });
  expect(await callEndpoint('Ben', 'design/list', {})).toMatchObject({ output: { saved: [] } });
  expect(await callEndpoint('Ben', 'design/open', { id })).toEqual({
    output: { text: OVERLOADED_DESIGN, faults: [] },
  });
});

it('runs a load test, finds the worst fault and replays it in the workspace', async () => {
  const loadTest = await runInWorkspace({ type: 'load-test' });
  expect(await ana.runCommand('/design limit')).toContain(loadTest.headline);
  const { id, faults } = await runInWorkspace({ type: 'worst-fault' });
  expect(faults).toHaveLength(1);
  expect(await runInWorkspace({ type: 'replay', id })).toMatchObject({ id, faults });
});

it.each([
  [{ text: 'x'.repeat(20_001), experiment: { type: 'run' } }, /Invalid `text`/],
  [{ text: 'api: blorp', experiment: { type: 'run' } }, /Line 1/],
  [{ text: OVERLOADED_DESIGN, experiment: { type: 'replay', id: 'gone' } }, /no longer available/],
  [
    {
      text: OVERLOADED_DESIGN,
      experiment: { type: 'fault', fault: 'kill', component: 'x', at: '', duration: '' },
    },
    /Choose a component/,
  ],
])('explains invalid input from the workspace (%#)', async (input, message) => {
  expect(await callEndpoint('Ana', 'design/run', input)).toEqual({
    failure: 'invalid',
    message: expect.stringMatching(message),
  });
});
