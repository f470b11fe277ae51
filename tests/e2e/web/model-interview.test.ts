// @module-tag slow

/** A language model leads an interview in the browser's room. */
import { expect, it, onTestFinished } from 'vitest';
import { type ScriptedTurn, startScriptedModelServer } from '../../support/models/llm-server.ts';
import { PAYMENTS_CASE } from '../../support/models/translations.ts';
import { auditView, startWorkspace } from '../../support/web/workspace.ts';

it('shows a rejection with its trace, and that the model is taking a turn', async () => {
  const { asSaid, quotes, description } = PAYMENTS_CASE;
  // The model never answers once its script has run out.
  const script: ScriptedTurn[] = [
    { translate_design: {} },
    { write_design: { design: asSaid, quotes } },
    'How would you fix that?',
  ];
  const model = await startScriptedModelServer(() => script.shift());
  onTestFinished(model.close);
  const workspace = await startWorkspace({
    MODEL_URL: model.url,
    MODEL_NAME: 'scripted',
    MODEL_INTERVIEWS: 'on',
  });
  onTestFinished(workspace.close);
  const page = await workspace.openPage('Ana', '/interviews?problem=payments');
  const log = page.getByRole('log');
  const say = async (text: string) => {
    await page.getByPlaceholder('Type your reply').fill(text);
    await page.keyboard.press('Enter');
  };
  await page.getByRole('button', { name: 'Start interview' }).click();
  await page.getByRole('button', { name: /^Agenda/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Design/ })
    .first()
    .click();
  await page.locator('[aria-current=step]', { hasText: 'Design' }).waitFor();
  await say(description);
  await page.getByRole('button', { name: 'Confirm' }).click();
  await log.getByText('Can you still promise').waitFor();
  await say('I think that it holds.');
  await log
    .locator('article', { hasText: 'Rejected by the Races test' })
    .locator('img[alt]:not([alt=""])')
    .waitFor();
  expect(await auditView(page, 'model-rejection')).toEqual([]);

  await say('I would use an outbox.');
  await expect.poll(() => model.requests, { timeout: 30_000 }).toHaveLength(4);
  const indicator = page.getByText('Quorum is working on it');
  await indicator.waitFor();
  model.close();
  await indicator.waitFor({ state: 'detached' });
  expect(workspace.pageErrors).toEqual([]);
});
