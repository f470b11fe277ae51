/** The built Web Worker, in a real browser, must compute the same runs as the server. */
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunRequest } from '../../../adapters/web/client/simulator/worker-messages.ts';
import { loadScenarios, projectRoot } from '../../../src/infra/content-loader.ts';
import { createRunConfig } from '../../../src/sim/run-config.ts';
import { sampleSweep } from '../../support/sweep.ts';
import { startWorkspace, type Workspace } from '../../support/workspace.ts';

let workspace: Workspace;
let page: Page;

beforeAll(async () => {
  workspace = await startWorkspace();
  page = await workspace.openPage('Ada', '/simulate');
  const file = readdirSync(path.join(projectRoot, 'dist/page/assets')).find((name) =>
    name.startsWith('simulator-worker-'),
  );
  await page.evaluate(`{
    const policy = trustedTypes.createPolicy('test', { createScriptURL: (url) => url });
    window.worker = new Worker(policy.createScriptURL('assets/${file}'), { type: 'module' });
  }`);
});
afterAll(() => workspace?.close());

/** Resolves to the hash of each run's trace and verdicts, or to its error message. */
const runInBrowser = (requests: readonly RunRequest[]): Promise<string[]> =>
  page.evaluate(`(async () => {
    const results = [];
    for (const request of ${JSON.stringify(requests)}) {
      worker.postMessage(request);
      const { data: { run, error } } = await new Promise((resolve) => (worker.onmessage = resolve));
      const bytes = new TextEncoder().encode(JSON.stringify([run?.playback.events, run?.playback.verdicts]));
      results.push(error ?? btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)))));
    }
    return results;
  })()`);

test('every preset has the same trace and verdicts in the browser and on the server', async () => {
  const scenarios = await loadScenarios();
  const requests = scenarios.ids.flatMap((scenario) =>
    sampleSweep(Object.keys(scenarios.get(scenario).presets), 1).map((preset) => ({ scenario, preset })),
  );
  const browserHashes = await runInBrowser(requests);
  const mismatches = requests.filter(({ scenario, preset }, i) => {
    const { events, verdicts } = scenarios.run(createRunConfig(scenarios.get(scenario), preset));
    return (
      browserHashes[i] !==
      createHash('sha256')
        .update(JSON.stringify([events, verdicts]))
        .digest('base64')
    );
  });
  expect(mismatches).toEqual([]);
  expect(workspace.pageErrors).toEqual([]);
});

test('the worker keeps running a loaded scenario offline, and rejects bad settings as chat does', async () => {
  const [onlineHash] = await runInBrowser([{ scenario: 'raft' }]);
  await page.context().setOffline(true);
  expect(
    await runInBrowser([
      { scenario: 'raft' },
      { scenario: 'raft', preset: 'leader-crush' },
      { scenario: 'raft', settings: { nodes: '9000' } },
      { scenario: 'raft', settings: { inject: 'crash:n99:1' } },
    ]),
  ).toEqual([
    onlineHash,
    expect.stringContaining('Did you mean leader-crash?'),
    expect.stringContaining('nodes must be a whole number'),
    expect.stringContaining('Unknown node `n99`'),
  ]);
});
