// @module-tag slow
// @module-tag browser

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import { TestGroup } from '../../support/group/index.ts';
import { answerPost, play } from '../../support/group/steps.ts';
import { startFakeLlmServer } from '../../support/models/llm-server.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

it('draws a week of seven posts as a table whose marks have names, on its page and in the chat, adds an answer from Today, shares a follow-up that was private, and gets a model’s feedback on it', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-board-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const DATABASE_URL = `file:${join(folder, 'quorum.db')}`;
  const group = await TestGroup.open({
    platform: 'page',
    startsAt: '2027-03-01T09:10Z',
    store: await openStore(DATABASE_URL),
  });
  const [ana, other] = [group.join('Ana', { isManager: true }), group.join('Bartholomew Featherstonehaugh')];
  await play(ana, '/daily post at=09:00 days=mon-sun', '/daily now');
  for (const member of [ana, other]) await answerPost(member);
  await ana.fill('Say it in two sentences', { answer: 'I’d measure first.' });
  await group.advance({ days: 1 });
  await answerPost(ana, false);
  await group.advance({ days: 5 });

  const model = await startFakeLlmServer('{"opinion":"It never says which load to shed."}');
  onTestFinished(model.close);
  const workspace = await startWorkspace({
    DATABASE_URL,
    MODEL_URL: model.url,
    MODEL_NAME: 'ollama',
    NODE_OPTIONS: `--import=${new URL('../../support/processes/frozen-clock.ts', import.meta.url)}`,
    FROZEN_TIME: new Date(group.now).toISOString(),
  });
  onTestFinished(workspace.close);
  const page = await workspace.openPage('Viewer', '/leaderboard');
  const table = page.getByRole('table', { name: /March 1 to 7/ });
  await table.waitFor();
  expect((await table.getByRole('columnheader').allTextContents()).join(' ')).toBe(
    'Rank Member Mon Tue Wed Thu Fri Sat Sun Points',
  );
  const cells = await table.getByRole('row', { name: 'Ana' }).getByRole('cell').allTextContents();
  expect(cells.map((cell) => cell.trim())).toEqual([
    '1',
    'Played and shared an answer',
    'Played',
    ...Array(5).fill('Didn’t play'),
    '30',
  ]);
  expect(await auditView(page, 'leaderboard-week')).toEqual([]);

  await page.goto('/chat');
  await page.locator('textarea').fill('/leaderboard week');
  await page.keyboard.press('Enter');
  const row = page.getByRole('row', { name: /^Ana shared an answer played (didn’t play ){5}30$/ });
  await row.getByRole('rowheader').waitFor();
  expect(await auditView(page, 'leaderboard-in-chat')).toEqual([]);
  await page.locator('textarea').fill('/progress me');
  await page.keyboard.press('Enter');
  await page.getByRole('rowheader', { name: '1. Estimation (current)' }).waitFor();
  expect(await auditView(page, 'progress-in-chat')).toEqual([]);

  await page.goto('/');
  const daily = page.getByRole('region', { name: 'Daily question' });
  await daily.getByText('From #general').waitFor();
  expect(await auditView(page, 'today-post')).toEqual([]);
  await daily.locator('button.option').first().click();
  await daily.locator('.verdict').waitFor();
  await page.getByRole('link', { name: 'Leaderboard' }).click();
  await table.getByRole('row', { name: 'Viewer' }).getByRole('cell', { name: 'Played' }).waitFor();
  await page.getByText(/You got \d of 1 daily question right/).waitFor();

  await page.goto('/');
  await daily.getByRole('button', { name: 'My result' }).click();
  await daily.getByRole('button', { name: 'Answer the follow-up in #general' }).click();
  const form = page.getByRole('dialog');
  const write = async (audience: string) => {
    await form.getByLabel(audience).check();
    await form.getByRole('button', { name: 'Submit' }).click();
  };
  await page.getByRole('button', { name: 'Say it in two sentences' }).click();
  await form.getByLabel('Your answer').fill('I’d shed load.');
  await write('Only me');
  await page.getByText('Only you can read your answer.').waitFor();
  await page.getByRole('button', { name: 'Say it in two sentences' }).click();
  expect(await form.getByLabel('Only me').isChecked()).toBe(true);
  await write('This channel, with my name');
  await page.getByText('Your answer is shared with the channel.').waitFor();
  await page.getByText('sent to a model server on the machine that runs Quorum').last().waitFor();
  await page.getByRole('button', { name: 'Get AI feedback' }).last().click();
  await page.getByText('It never says which load to shed.').waitFor();
  expect(await auditView(page, 'ai-feedback')).toEqual([]);
});
