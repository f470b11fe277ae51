/** Drives the parts of `/design` that don't submit anything. */
import { NOTATION_HELP } from '@quorum/judge/notation';
import { afterEach, beforeEach, expect, it } from 'vitest';
import design from '../../../../src/features/design/commands/index.ts';
import { createTestApp, type TestApp, TestUser } from '../../../support/app/test-app.ts';

const NOW_MS = 1_800_000_000_000;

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
