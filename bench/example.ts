/** Measures what opening the example group costs the server, beside what starting that server did. */
import { requireDefined } from '@quorum/util';
import { medianBy } from 'es-toolkit';
import type { Browser } from 'playwright-core';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { launchBrowser } from '../tests/support/web/browser.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { expectAtMost } from './footprint.ts';
import { readProcess } from './processes.ts';

const RUN_COUNT = 3;

export async function benchmarkExampleGroup(): Promise<BenchmarkResult[]> {
  // The first start may have to build, which would flatter the ratio.
  (await BenchmarkBotProcess.start()).stop();
  const browser = await launchBrowser([]);
  const runs = [];
  try {
    for (let i = 0; i < RUN_COUNT; i++) runs.push(await measureOpening(browser));
  } finally {
    await browser.close();
  }
  return [
    { name: 'CPU time to start', value: medianBy(runs, (run) => run.startupMs), unit: 'ms' },
    {
      name: 'CPU time from the press to the first screen',
      value: medianBy(runs, (run) => run.openingMs),
      unit: 'ms',
    },
    expectAtMost(
      'opening, relative to starting',
      medianBy(runs, (run) => run.openingMs / run.startupMs),
      'x',
      1.5,
    ),
    { name: 'added RSS', value: medianBy(runs, (run) => run.addedMb), unit: 'MB' },
  ];
}

async function measureOpening(browser: Browser) {
  const server = await BenchmarkBotProcess.start();
  const readCpuMs = () => requireDefined(readProcess(server.pid), 'the server').cpuMs;
  try {
    const startupMs = readCpuMs();
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    page.setDefaultTimeout(120_000);
    await page.goto(server.url, { waitUntil: 'networkidle' });
    const [beforeMs, beforeMb] = [readCpuMs(), server.readResidentMemoryMb()];
    await page.getByRole('button', { name: 'Try an example group' }).click();
    await page.getByText('5 played').waitFor();
    const result = {
      startupMs,
      openingMs: readCpuMs() - beforeMs,
      addedMb: server.readResidentMemoryMb() - beforeMb,
    };
    await page.close();
    return result;
  } finally {
    server.stop();
  }
}
