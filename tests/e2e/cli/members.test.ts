// @module-tag slow

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MINUTE_MS } from '@quorum/util';
import { expect, it } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { createEmptyDatabase, readTables } from '../../support/database/used-database.ts';
import { openSampleGroup } from '../../support/group/index.ts';
import { earnPoints } from '../../support/group/steps.ts';
import { runCliAsync } from '../../support/processes/process.ts';

async function openInstallation() {
  const { url, folder } = await createEmptyDatabase('SQLite');
  const group = await openSampleGroup({ store: await openStore(url) });
  const env = { DATABASE_URL: url, PUBLIC_URL: 'https://quorum.test/study/' };
  return {
    url,
    folder,
    group,
    run: (name: string, ...args: string[]) => runCliAsync(name, args, env, folder),
  };
}

it('prints a link that lasts ten minutes, and stores only its hash [MEMBER-1]', async () => {
  const { url, group, run } = await openInstallation();
  const { webChat } = group.store;
  await webChat.assignName('00000000000000aa', 'Sam Lee');
  await webChat.assignName('00000000000000bb', '\u0410da');
  expect((await run('sign-in')).stdout).toMatch(/00aa +member +Sam Lee\n.*00bb/);
  const before = Date.now();
  const [, token = ''] = /^https:\/\/quorum\.test\/study\/open#(\w{64})$/m.exec(
    (await run('sign-in', 'sam', 'LEE')).stdout,
  )!;
  expect(await webChat.previewSignInLink(token, before + 10 * MINUTE_MS - 1)).toMatchObject({
    name: 'Sam Lee',
  });
  expect(await webChat.previewSignInLink(token, Date.now() + 10 * MINUTE_MS)).toBeUndefined();
  expect(JSON.stringify(await readTables(url))).not.toContain(token);

  expect(await run('sign-in', 'Ada')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('has the ID 00000000000000bb'),
  });
  expect((await run('sign-in', '00000000000000bb')).stdout).toContain('signs in as \u0410da');
});

it('exports the work of a Slack member whose workspace removed the bot', async () => {
  const { folder, group, run } = await openInstallation();
  const [ana, namesake] = [group.join('Ana', { id: 'U0ANA' }), group.join('Ana', { id: 'U0OTHER' })];
  for (const [member, text] of [
    [ana, 'Brazil couldn’t pay.'],
    [namesake, 'Somebody else’s story.'],
  ] as const)
    await member.callEndpoint('mock/write-story', { title: 'A story', text, principles: ['Ownership'] });
  await earnPoints(ana);
  await group.bot.workspaces!.onRemoved(ana.user);

  expect((await run('export')).stdout).toMatch(/1 {2}Ana {2}\(.*slack U0ANA in \w+\)\n +2 {2}Ana/);
  expect(await run('export', 'ana')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('numbers: 1, 2'),
  });
  expect(await run('export', 'U0NOBODY')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('No member'),
  });
  expect((await run('export', 'U0ANA')).status).toBe(0);
  const [data] = globSync(join(folder, 'quorum-export-1/*.json')).map((file) => readFileSync(file, 'utf8'));
  expect(JSON.parse(data!).tables).toMatchObject({
    savedStories: [{ text: 'Brazil couldn’t pay.' }],
    reviews: [{ learner: 1 }],
  });
  expect(await run('export', '2', '--out', 'quorum-export-1')).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('already exists'),
  });
});
