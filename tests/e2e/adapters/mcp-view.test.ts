// @module-tag slow

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type CallToolResult, Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { readFlowDesign } from '@quorum/judge/notation';
import { listDecisions } from '@quorum/judge/readback';
/** Plays the real server's results in its MCP App, in a real browser. */
import type { Browser } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { PLAYABLE_KEY, PUZZLE_MOVE_TOOL } from '../../../adapters/mcp/wire.ts';
import { reply, text } from '../../../src/chat/index.ts';
import { offerPlayable } from '../../../src/chat/request-context.ts';
import { readPuzzle } from '../../../src/content/puzzles.ts';
import type { PlayableCounterexample } from '../../../src/features/design/api.ts';
import { createEchoBot } from '../../contracts/adapter.ts';
import { showToolResult } from '../../support/platforms/mcp-app-host.ts';
import {
  connectMcpClient,
  createToolCaller,
  getResultMessages,
  getResultText,
} from '../../support/platforms/mcp-client.ts';
import { getMcpLaunchOptions } from '../../support/processes/process.ts';
import { launchBrowser, WEB_CLIENT_FOLDER } from '../../support/web/browser.ts';

const problem = 'tutorial-2-conditions';
const design = readFileSync(`content/tutorials/${problem}/rejected/1-check-then-write.design`, 'utf8');
const puzzle = readPuzzle('shelter-adoption');

const client = new Client({ name: 'test', version: '1' });
const { call, follow } = createToolCaller(client);
/** The browser reports a violation of the policy as a console error. */
const errors: string[] = [];
let cwd: string;
let browser: Browser;
beforeAll(async () => {
  cwd = mkdtempSync(join(tmpdir(), 'quorum-mcp-view-'));
  await client.connect(new StdioClientTransport(getMcpLaunchOptions(cwd)));
  browser = await launchBrowser();
});
afterEach(() => expect(errors.splice(0)).toEqual([]));
afterAll(async () => {
  await Promise.all([client.close(), browser?.close()]);
  rmSync(cwd, { recursive: true });
});

async function show(tool: string, result: CallToolResult, width = 740) {
  const page = await browser.newPage({ viewport: { width, height: 900 }, reducedMotion: 'reduce' });
  onTestFinished(() => page.close());
  page.on('pageerror', ({ message }) => errors.push(message));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  const view = await showToolResult(page, client, tool, result);
  return { page, view, click: (name: string) => view.getByRole('button', { name }).click() };
}

it('plays a confirmed design’s counterexample, whose every step is also in the text', async () => {
  const submitted = await call('design_submit', { problem, design });
  const { counterexample } = submitted._meta![PLAYABLE_KEY] as { counterexample: PlayableCounterexample };
  const quotes = listDecisions(readFlowDesign(counterexample.brief, design).design).map(({ id }) => ({
    decision: id,
    quote: `This is what I said about ${id}.`,
  }));
  const readback = await call('design_translate', { problem, design, quotes });
  expect(readback._meta?.[PLAYABLE_KEY]).toBeUndefined();
  const result = await follow(getResultMessages(readback), 'Confirm');
  const { page, view, click } = await show('press', result);
  await view.getByRole('heading', { name: 'Rejected by the Races test' }).waitFor();
  await view.getByText('Translated from words').waitFor();
  for (const [index, step] of counterexample.verdict.counterexample.entries()) {
    if (index > 0) await click('Next step');
    // Where the player quotes a step's line, the sentence doesn't repeat the statement.
    const findSentence = (text = step.text) => view.getByRole('status').getByText(text.replaceAll('`', ''));
    await findSentence(step.shortText).or(findSentence()).waitFor();
    expect(getResultText(result)).toContain(step.text);
  }
  await view.locator('.component.active').first().waitFor();
  await page.evaluate("bridge.setHostContext({ theme: 'dark' })");
  await view.locator('html[data-theme=dark]').waitFor();
});

it('takes no room beside any other result', async () => {
  const result = await call('command', { line: '/help' });
  expect(result._meta?.[PLAYABLE_KEY]).toBeUndefined();
  const { page } = await show('command', result);
  await page.locator('iframe[height="0"]').waitFor({ state: 'attached' });
  expect(await page.evaluate('bridge.teardownResource({})')).toEqual({});
});

it('plays a scored puzzle without learning its answer early', async () => {
  const open = () => call('command', { line: `/design review ${puzzle.id}` });
  const opened = await open();
  const fix = puzzle.fixes[puzzle.answer.fix]!.label;
  const html = readFileSync(join(WEB_CLIENT_FOLDER, 'assistant.html'), 'utf8');
  expect(html.length).toBeLessThan(1_000_000);
  for (const secret of [fix, puzzle.takeaway.slice(0, 40)])
    expect((html + JSON.stringify(opened)).includes(secret)).toBe(false);
  expect(JSON.stringify(opened)).not.toMatch(/"(answer|attack|fixes|result)"/);
  for (const kind of ['fix', 'give up', 'replay'])
    expect((await call(PUZZLE_MOVE_TOOL, { id: puzzle.id, revision: 0, kind, index: 0 })).isError).toBe(true);

  const { page, view, click } = await show('command', opened, 390);
  await click('Plain English');
  await view.getByText('When a family asks for a dog').waitFor();
  await click('No dog is promised to two families.');
  await click('A: read dogs');
  await view.getByText('1 move ·').waitFor();
  // The text's buttons and the view share one attempt, so the call can't be made again.
  expect(getResultText(await follow(getResultMessages(opened), 'The design is right'))).toContain(
    'nothing changed',
  );
  await click('B: read dogs');
  await view.locator('.stored-values mark').getByText('family-B').waitFor();
  await click('Fix it');
  await click(puzzle.fixes.at(puzzle.answer.fix - 1)!.label);
  await click('Play on the diagram');
  await expect
    .poll(() =>
      view
        .getByRole('dialog')
        .boundingBox()
        .then((box) => Math.floor(box!.y + box!.height)),
    )
    .toBeLessThanOrEqual(page.viewportSize()!.height);
  await click('Close');
  await click(fix);
  await view.getByRole('heading', { name: puzzle.kind.name }).waitFor();
  const score = '✅ Call it · ✅ Break it (par) · ❌ Fix it';
  await expect.poll(() => page.evaluate('modelContext')).toContain(score);
  expect(getResultText(await open())).toContain(score);
});

it('plays a slow reply when wait delivers it', async () => {
  const gate = Promise.withResolvers<void>();
  async function handle() {
    await gate.promise;
    offerPlayable({ isLate: true });
    return reply(text('Done.'));
  }
  const slow = await connectMcpClient({ ...createEchoBot(), handle }, 1);
  onTestFinished(slow.adapter.close);
  expect((await slow.call('command', { line: '/echo hi' }))._meta?.[PLAYABLE_KEY]).toBeUndefined();
  gate.resolve();
  await expect.poll(async () => (await slow.call('wait'))._meta?.[PLAYABLE_KEY]).toEqual({ isLate: true });
});
