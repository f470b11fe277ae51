// @module-tag slow

/** Runs every experiment of `quorum lab` on the real servers. */

import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ANOMALY_PHRASES } from '../../src/lab/experiment.ts';
import { EXPERIMENTS } from '../../src/lab/experiments/index.ts';
import { findServer } from '../../src/lab/servers.ts';
import { runCliAsync } from '../support/process.ts';

const cases = EXPERIMENTS.flatMap(({ id, server, variants }) =>
  variants.map((variant) => ({ id, server, ...variant })),
);

it.for(cases)('$id $name', async ({ id, server, name, check, anomaly, isAnomalyExpected }, { skip }) => {
  await findServer(server, process.env).catch((error: Error) => skip(error.message));
  const folder = mkdtempSync(join(tmpdir(), 'quorum-real-lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  const run = await runCliAsync('lab', [id, '--variant', name, '--out', '.'], process.env, folder);
  expect(run.status, run.stderr).toBe(0);
  expect(run.stdout).toContain(
    `This run ${isAnomalyExpected ? 'showed' : 'did not show'} ${ANOMALY_PHRASES[anomaly]}`,
  );
  expect(readdirSync(folder).sort()).toEqual([`${id}-${name}.jsonl`, `${id}-${name}.png`]);

  const flags = Object.entries(check).flatMap(([option, value]) => [`--${option}`, value]);
  const recheck = await runCliAsync('check-history', [`${id}-${name}.jsonl`, ...flags], process.env, folder);
  expect(recheck.status, recheck.stderr).toBe(isAnomalyExpected ? 1 : 0);
});
