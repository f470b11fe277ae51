/** Drives the parts of `/design` that don't submit anything. The engine is real, and each image is a single pixel. */
import { NOTATION_HELP } from '@quorum/judge/notation';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import { WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
import type { DesignFault } from '../../../../src/load-simulator/model/design.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/test-app.ts';

const NOW_MS = 1_800_000_000_000;
const OVERLOADED_DESIGN =
  'Corner shop\npeople: client, 30/s\nshop: service, 1 instance, concurrency 2, 100 ms\npeople -> shop\navailability 99%';

let site: TestApp;
let ana: TestUser;
beforeEach(async () => {
  site = await createTestApp('file::memory:', [design], () => NOW_MS);
  ana = new TestUser(() => site, 'Ana');
  await ana.runCommand('/design help');
});
afterEach(async () => {
  expect(site.errors).toEqual([]);
  await site.store.close();
});

/** Saves a design as earlier versions did when Ana ran it. */
const saveEarlierRun = async (text: string, faults: readonly DesignFault[] = []) =>
  site.store.designs.save({ text, seed: 1, faults }, (await ana.learner()).id, NOW_MS);

const listOptionLabels = ({ reply }: TestUser) =>
  reply?.blocks.flatMap((block) => (block.kind === 'select' ? block.options.map(({ label }) => label) : []));

it('opens a problem when no subcommand is named', async () => {
  expect(await ana.runCommand('/design payments')).toContain('Write design');
});

it('explains each topic of the notation, and lists the topics for anything else', async () => {
  for (const { title } of NOTATION_HELP)
    expect(await ana.runCommand(`/design help ${title}`)).toContain(`Design notation: ${title}`);
  expect(await ana.runCommand('/design help')).toContain('Design notation: Summary');
  expect(await ana.runCommand('/design help slos')).toMatch(/no such topic.*Components, Tables, Caches/);
});

it.each([{ kind: 'press' }, { kind: 'choose', values: ['x'] }, { kind: 'submit', fields: {} }])(
  'says in private that an unknown action has expired ($kind)',
  async (event) => {
    expect(await ana.sendEvent({ ...event, action: 'design:limit:abc1234' })).toContain('has expired');
    expect(ana.reply).toMatchObject({ private: true });
  },
);

it('points to the help if a platform sends an unknown subcommand', async () => {
  expect(await ana.sendEvent({ kind: 'command', name: 'design', subcommand: 'limit' })).toContain(
    '/help design',
  );
});

describe('a run behind a button', () => {
  it('shows the result but not the text', async () => {
    const id = await saveEarlierRun(OVERLOADED_DESIGN);
    const reply = await ana.sendEvent({ kind: 'press', action: `design:open:${id}` });
    expect(reply).toMatch(/Bottleneck: the shop service.*✗ Availability SLO/s);
    expect(reply).not.toMatch(/->|: service/);
  });

  it('runs again with less traffic, but not with a forged multiple', async () => {
    const id = await saveEarlierRun(OVERLOADED_DESIGN);
    await ana.sendEvent({ kind: 'press', action: `design:open:${id}` });
    expect(await ana.press('0.5x traffic')).toMatch(/SLO met.*Traffic is 0\.5 times the original/s);
    expect(await ana.press('1x traffic')).toContain('Bottleneck: the shop service');
    expect(await ana.sendEvent({ kind: 'press', action: `design:rerun:${id}:1000` })).toContain('invalid');
  });

  it('points to the saved text if the design is gone or no longer runs', async () => {
    for (const id of ['gone', await saveEarlierRun('web: service, 4 boxes')])
      expect(await ana.sendEvent({ kind: 'press', action: `design:open:${id}` })).toMatch(
        /^That run is no longer available\. Use `\/design saved`/,
      );
  });

  it('does not blame the design when the server is busy', async () => {
    const id = await saveEarlierRun(OVERLOADED_DESIGN);
    site.workers.run = () => Promise.reject(new WorkerQueueFullError());
    expect(await ana.runCommand(`/design saved ${id}`)).toContain('try again in a minute');
  });
});

describe('/design saved', () => {
  it('lists each design once, and shows its text with a run', async () => {
    const fault = { atMs: 5000, durationMs: 5000, effect: { kind: 'kill', component: 'shop' } } as const;
    await saveEarlierRun(OVERLOADED_DESIGN);
    const id = await saveEarlierRun(OVERLOADED_DESIGN, [fault]);
    await ana.runCommand('/design saved');
    expect(listOptionLabels(ana)).toEqual(['Corner shop']);
    const reply = await ana.choose('Open a design', id);
    expect(reply).toContain(OVERLOADED_DESIGN);
    expect(reply).toContain('At 5 s, shop goes down for 5 s.');
    expect(ana.buttons.map(({ label }) => label)).not.toContain('Edit design');
  });

  it('shows every version of a draft, and a long one as a file', async () => {
    const { id: learnerId } = await ana.learner();
    const longText = 'not a design\n'.repeat(5000);
    for (const [name, version, text] of [
      ['design/scratch', 'laptop', OVERLOADED_DESIGN],
      ['design/scratch', 'desktop', longText],
      ['judge/payments', 'current', 'db: postgres'],
    ] as const)
      await site.store.drafts.save(learnerId, { name, version, replaces: [], text }, NOW_MS);
    await ana.runCommand('/design saved');
    expect(listOptionLabels(ana)).toEqual(['Draft: scratch']);
    expect(await ana.choose('Open a design', 'design/scratch')).toContain(OVERLOADED_DESIGN);
    expect(ana.file('.txt')).toBe(longText);
  });

  it('shows neither someone else’s design nor the source of a lesson’s figure', async () => {
    const ben = new TestUser(() => site, 'Ben');
    expect(await ben.runCommand('/design saved')).toContain('You have no designs');
    const figure = { text: `${OVERLOADED_DESIGN}\np99 < 1 s`, seed: 1, faults: [] };
    const figureId = await site.store.designs.save(figure, (await ben.learner()).id);
    for (const id of [await saveEarlierRun(OVERLOADED_DESIGN), figureId])
      expect(await ben.runCommand(`/design saved ${id}`)).toContain('no saved design with that ID');
  });
});
