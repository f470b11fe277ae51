// @module-tag slow
// @module-tag browser

import { expect, it, onTestFinished } from 'vitest';
import { sendComposerMessage } from '../../support/web/web-driver.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

it('writes, posts and answers a team’s own question, whose markup stays text', async () => {
  const workspace = await startWorkspace();
  onTestFinished(workspace.close);
  const page = await workspace.openPage('Mia', '/chat/general');
  const press = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
  const submit = () => page.getByRole('dialog').locator('button[type="submit"]').click();
  const prompt = 'Why do 3*4*5 shards call <b>charge()</b> **twice**?';
  await sendComposerMessage(page, `/daily add ${prompt}`);
  await press('Write the question');
  await page.getByLabel('A strong answer').fill('The retry made a new key.');
  expect(await auditView(page, 'team-question-form')).toEqual([]);
  await submit();
  await press('Post');
  await press('Answer');
  await page.getByLabel('Your answer').fill('A lost reply.');
  await submit();
  await page.getByText('You: A lost reply.').waitFor();
  expect(await page.getByRole('main').innerText()).toContain(`${prompt}\n`);
  expect(await auditView(page, 'team-question')).toEqual([]);
  expect(workspace.pageErrors).toEqual([]);
});
