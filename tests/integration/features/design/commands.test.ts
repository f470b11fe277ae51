/** Drives the parts of `/design` that don't submit anything. The engine is real, and each image is a single pixel. */
import { NOTATION_HELP } from '@quorum/judge/notation';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import { WorkerQueueFullError } from '../../../../src/infra/workers/errors.ts';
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

const saveDesign = async (text: string) =>
  site.store.designs.save({ text, seed: 1, faults: [] }, (await ana.learner()).id);

it('opens a problem when no subcommand is named', async () => {
  expect(await ana.runCommand('/design payments')).toContain('Write design');
});

it('explains each topic of the notation, and lists the topics for anything else', async () => {
  for (const { title } of NOTATION_HELP)
    expect(await ana.runCommand(`/design help ${title}`)).toContain(`Design notation: ${title}`);
  expect(await ana.runCommand('/design help')).toMatch(/Design notation: Overview.*table likes.*on like:/s);
  expect(await ana.runCommand('/design help slos')).toMatch(/no such topic.*Components, AWS words, Tables/);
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
    const id = await saveDesign(OVERLOADED_DESIGN);
    const reply = await ana.sendEvent({ kind: 'press', action: `design:open:${id}` });
    expect(reply).toMatch(/Bottleneck: the shop service.*✗ Availability SLO/s);
    expect(reply).not.toMatch(/->|: service/);
  });

  it('runs again with less traffic, but not with a forged multiple', async () => {
    const id = await saveDesign(OVERLOADED_DESIGN);
    await ana.sendEvent({ kind: 'press', action: `design:open:${id}` });
    expect(await ana.press('0.5x traffic')).toMatch(/SLO met.*Traffic is 0\.5 times the original/s);
    expect(await ana.press('1x traffic')).toContain('Bottleneck: the shop service');
    expect(await ana.sendEvent({ kind: 'press', action: `design:rerun:${id}:1000` })).toContain('invalid');
  });

  it('says so if the design is gone or no longer runs', async () => {
    for (const id of ['gone', await saveDesign('web: service, 4 boxes')])
      expect(await ana.sendEvent({ kind: 'press', action: `design:open:${id}` })).toMatch(
        /^That run is no longer available\. Use `\/design submit`/,
      );
  });

  it('does not blame the design when the server is busy', async () => {
    const id = await saveDesign(OVERLOADED_DESIGN);
    site.workers.run = () => Promise.reject(new WorkerQueueFullError());
    expect(await ana.sendEvent({ kind: 'press', action: `design:open:${id}` })).toContain(
      'try again in a minute',
    );
  });
});
