/**
 * The end-to-end test behind `npm run task -- test:page`. It checks in a real browser that two processes on one
 * Postgres act as one chat behind a TLS proxy without sticky sessions, while processes are killed and the
 * database crashes. It requires Postgres and openssl.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Locator, Page } from 'playwright-core';
import { createUnpublishedSolution } from '../../support/grader/grading.ts';
import { type BotProcess, getQuorumMain } from '../../support/processes/process.ts';
import { sendComposerMessage } from '../../support/web/web-driver.ts';
import { followEventStream } from '../../support/web/web-event-stream.ts';
import { createBalancedCluster, pollUntil } from './cluster.ts';

const cluster = await createBalancedCluster();
const getMessageLog = (page: Page) => page.getByRole('log', { name: 'Messages' });
const waitForText = (page: Page, text: string | RegExp) =>
  getMessageLog(page).getByText(text).last().waitFor();
const press = (within: Page | Locator, name: string) =>
  within.getByRole('button', { name, exact: true }).last().click();
const getVisibleIds = (page: Page, selector = 'article') =>
  getMessageLog(page)
    .locator(selector)
    .evaluateAll((all) => all.map((item) => item.getAttribute('data-id')));
const reportPass = (description: string) => console.log(`holds: ${description}`);
const GRADE_PATTERN = /Correct\.|Partially correct\.|Incorrect\./;

let killedBot: BotProcess;
let faultTime = 0;
const formatElapsed = () => `${((Date.now() - faultTime) / 1000).toFixed(1)} s`;
async function kill(bot: BotProcess) {
  killedBot = bot;
  await bot.kill();
  faultTime = Date.now();
}

async function testMessaging(ana: Page, ben: Page) {
  await Promise.all(
    [ana, ben].map(async (page, userIndex) => {
      for (let i = 1; i <= 5; i++) await sendComposerMessage(page, `line ${i} of ${userIndex}`);
      await waitForText(page, `line 5 of ${1 - userIndex}`);
    }),
  );
  await getMessageLog(ana).getByText('\u0410na (2)').first().waitFor();
  assert((await ana.context().cookies()).every(({ secure, httpOnly }) => secure && httpOnly));
  reportPass('two people write at once; a look-alike name is told apart; cookies are for TLS only');
  const root = (await getVisibleIds(ana))[0];
  for (const page of [ana, ben]) await page.locator(`[data-id="${root}"] .start-thread`).click();
  await ben.getByRole('combobox', { name: 'Reply in this thread' }).fill('down here');
  await ben.keyboard.press('Enter');
  await ana.locator('.thread-pane').getByText('down here').waitFor();
  for (const page of [ana, ben]) await press(page, 'Close thread');
  await sendComposerMessage(ana, '/assess satisfaction');
  await waitForText(ana, /administrator/);
  await promisify(execFile)(process.execPath, [getQuorumMain(), 'admin', 'add', 'Ana'], { env: cluster.env });
  await sendComposerMessage(ana, '/assess satisfaction');
  await waitForText(ana, 'There are no ratings');
  assert.doesNotMatch(await getMessageLog(ben).innerText(), /satisfaction|no ratings/);
  reportPass('a thread; private answers; nobody administers until named');
}

async function testQuizUnderFaults(ana: Page, ben: Page) {
  const answer = () => press(getMessageLog(ana), 'A');
  const next = async (n: number) => {
    await press(getMessageLog(ana), 'Next');
    await waitForText(ana, `${n} of 3`);
  };
  const waitForVerdict = (n: number) =>
    getMessageLog(ana)
      .locator('article', { hasText: `${n} of 3` })
      .getByText(GRADE_PATTERN)
      .waitFor();
  await sendComposerMessage(ana, '/quiz topic=consistency level=3 from=runs count=3');
  await waitForText(ana, '1 of 3');
  await cluster.injectFaultBeforeReply(ana, answer, kill);
  await waitForVerdict(1);
  reportPass(
    `kill -9 between counting an answer and showing it: the other process shows it after ${formatElapsed()}`,
  );
  await next(2);
  await answer();
  await waitForVerdict(2);
  await sendComposerMessage(ben, '/simulate raft preset=leader-crash');
  for (const page of [ana, ben])
    await pollUntil(() =>
      page.evaluate('document.querySelector(\'img[data-name="raft-leader-crash.png"]\')?.naturalWidth'),
    );
  reportPass('the quiz goes on and pictures arrive while every second request meets a dead process');
  await killedBot.start();
  await next(3);
  await cluster.injectFaultBeforeReply(ana, answer, () => cluster.database.stop('immediate'));
  await sendComposerMessage(ben, 'written in the dark');
  await sleep(5000);
  await cluster.database.start();
  faultTime = Date.now();
  await waitForVerdict(3);
  reportPass(`Postgres crashes at the same moment, for 5 s: shown ${formatElapsed()} after it is back`);
  await waitForText(ana, 'written in the dark');
  assert.equal(await getMessageLog(ana).getByText('written in the dark').count(), 1);
  assert.equal((await cluster.queryRows('select from reviews')).length, 3);
  reportPass('3 answers are counted 3 times; what was written meanwhile stands once');
}

async function testUploadUnderFaults(ana: Page) {
  await sendComposerMessage(ana, '/exercise submit id=vector-clock');
  await press(getMessageLog(ana), 'Submit');
  const form = ana.getByRole('dialog');
  const buffer = Buffer.from(await createUnpublishedSolution('vector-clock'));
  await form.locator('input[type=file]').setInputFiles({ name: 'clock.ts', mimeType: 'text/plain', buffer });
  await form.getByRole('button', { name: 'Remove clock.ts' }).waitFor();
  await cluster.injectFaultBeforeReply(ana, () => form.locator('button[type=submit]').click(), kill);
  await waitForText(ana, ': solved');
  reportPass(
    `a file submitted through a form to a process that is then killed is graded by the other after ${formatElapsed()}`,
  );
  await killedBot.start();
}

async function openEventStreams(page: Page) {
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  const urls = cluster.bots.map(({ url }) => url);
  const all = [
    followEventStream(urls.slice(0, 1), cookie),
    followEventStream(urls.slice(1), cookie),
    followEventStream(urls, cookie, true),
  ];
  await pollUntil(() => all.every((item) => item.getEventData('hello').length > 0));
  return all;
}

async function testStreamConsistency(
  ana: Page,
  ben: Page,
  streams: Awaited<ReturnType<typeof openEventStreams>>,
) {
  // Ben received no private messages, so Ana must get every event except those that withdraw her messages
  // from other users.
  const expectedEvents = (
    await cluster.queryRows(
      'select sequence, nonce, data from web_change_log where "exceptUserId" is null order by sequence',
    )
  ).map(({ sequence, nonce, data }) => [`${sequence}.${nonce}`, data]);
  for (const item of streams) {
    await pollUntil(() => item.entries().length >= expectedEvents.length);
    assert.deepEqual(
      item.entries().map(({ id, data }) => [id, data]),
      expectedEvents,
    );
    assert.equal(item.getEventData('hello').filter(({ missed }) => missed).length, 1);
    item.stop();
  }
  const connections = streams.flatMap((item) => item.getEventData('hello')).length;
  reportPass(
    `3 streams over ${connections} connections had the same ${expectedEvents.length} events as the log, in its order`,
  );
  assert.deepEqual(await getVisibleIds(ana, 'article:not(.private)'), await getVisibleIds(ben));
  const before = await getVisibleIds(ana);
  await ana.reload();
  await waitForText(ana, ': solved');
  assert.deepEqual(await getVisibleIds(ana), before);
  reportPass('both screens agree with each other, and with a reload');
}

async function testExportAndErase(ana: Page, ben: Page) {
  await sendComposerMessage(ben, '/privacy export');
  const [saved] = await Promise.all([
    ben.waitForEvent('download'),
    getMessageLog(ben).locator('a.file').click(),
  ]);
  assert.match(readFileSync(await saved.path(), 'utf8'), /written in the dark/);
  await sendComposerMessage(ben, '/privacy erase');
  await press(getMessageLog(ben), 'Erase everything');
  await getMessageLog(ana).getByText('written in the dark').waitFor({ state: 'detached' });
  const remainingRows = await cluster.queryRows(
    'select data from web_change_log union select body from web_messages union select name from web_members',
  );
  assert.doesNotMatch(JSON.stringify(remainingRows), /in the dark|\u0410na/);
  reportPass('export has what was said; erase takes it from the store and from the other’s screen');
}

const pages: Page[] = [];
try {
  await Promise.all(cluster.bots.map((bot) => bot.start()));
  const [ana, ben] = [await cluster.openUserPage('Ana'), await cluster.openUserPage('\u0410na')];
  pages.push(ana, ben);
  const streams = await openEventStreams(ana);
  await testMessaging(ana, ben);
  await testQuizUnderFaults(ana, ben);
  await testUploadUnderFaults(ana);
  await testStreamConsistency(ana, ben, streams);
  await testExportAndErase(ana, ben);
} catch (error) {
  console.error('BROKEN:', error);
  for (const page of pages) console.error((await page.locator('main').innerText()).slice(-600));
  for (const { output } of cluster.bots) console.error(output.slice(-3000));
  console.error(
    cluster.proxy.requests.slice(-20),
    await cluster.queryRows('select key, owner from inbox').catch(String),
  );
  process.exitCode = 1;
}
await cluster.close();
process.exit();
