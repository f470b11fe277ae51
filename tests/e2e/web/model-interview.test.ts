// @module-tag slow
// @module-tag browser

/** A language model leads an interview in the browser's room. */
import type { Route } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { type ScriptedTurn, startScriptedModelServer } from '../../support/models/llm-server.ts';
import { PAYMENTS_CASE } from '../../support/models/translations.ts';
import { interceptRequests } from '../../support/web/browser.ts';
import { WebUser } from '../../support/web/web-user.ts';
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
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  const { me } = await (await page.request.get('/api/start')).json();
  const user = new WebUser(workspace.server.url, { id: me.id, cookie });
  // A model answers chat's form at once, whereas it waits four seconds for more after a typed message.
  const say = (words: string) => user.press('mock:answer:', { words });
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

  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  for (const name of ['End', 'End interview', 'Ask about this interview']) await press(name);
  await page.getByLabel('Your question').fill('Why an outbox?');
  await interceptRequests(page, '**/mock/ask-about', () => undefined);
  await press('Ask');
  await page.getByText('The language model is answering').waitFor();
  await press('Close');

  // The answer to one row's tick is slow, and must not undo a later tick in another row.
  const held = Promise.withResolvers<Route>();
  await interceptRequests(page, '**/mock/assess', held.resolve, { times: 1 });
  const rows = page.locator('.rows details:has(input:enabled)');
  const tickRow = async (index: number) => {
    await rows.nth(index).evaluate((row) => row.setAttribute('open', ''));
    await rows.nth(index).getByRole('checkbox').first().check();
  };
  await tickRow(0);
  const route = await held.promise;
  const response = await route.fetch();
  await tickRow(1);
  await press('Ask about this interview');
  await route.fulfill({ response });
  await page.getByText('Saved', { exact: true }).nth(1).waitFor();
  expect(await rows.locator('input:checked').count()).toBe(2);
  // The ticks have changed the headline.
  expect(await page.getByLabel('Your question').inputValue()).toBe('Why an outbox?');

  // An answer has used some of the day's budget, so it outlasts a change of view.
  const output = { text: 'It survives a crash.', label: 'An opinion.' };
  await interceptRequests(page, '**/mock/ask-about', (ask) =>
    ask.fulfill({ body: `${JSON.stringify({ output })}\n` }),
  );
  for (const name of ['Close', 'Show transcript', 'Ask about this interview']) await press(name);
  expect(await page.getByLabel('Your question').inputValue()).toBe('Why an outbox?');
  await press('Ask');
  await page.getByText(output.text).waitFor();
  for (const name of ['Close', 'Show debrief', 'Ask about this interview']) await press(name);
  await page.getByText(output.text).waitFor();
  expect(workspace.pageErrors).toEqual([]);
});
