// @module-tag slow

/** Runs every experiment of `npm run task -- lab` on the real servers. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { ANOMALY_PHRASES } from '../../tools/lab/experiment.ts';
import { EXPERIMENTS } from '../../tools/lab/experiments/index.ts';
import { findServer } from '../../tools/lab/servers.ts';
import { runCliAsync } from '../support/processes/process.ts';
import { LAB_SCRIPT } from '../support/servers/lab.ts';

const cases = EXPERIMENTS.flatMap(({ id, server, variants }) =>
  variants.map((variant) => ({ id, server, ...variant })),
);

it.for(cases)('$id $name', async ({ id, server, name, check, anomaly, isAnomalyExpected }, { skip }) => {
  await findServer(server, process.env).catch((error: Error) => skip(error.message));
  const folder = mkdtempSync(join(tmpdir(), 'quorum-real-lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  // This rejects unless the exit status is 0.
  const run = await promisify(execFile)(process.execPath, [LAB_SCRIPT, id, '--variant', name, '--out', '.'], {
    env: { ...process.env, INIT_CWD: folder },
  });
  expect(run.stdout).toContain(
    `This run ${isAnomalyExpected ? 'showed' : 'did not show'} ${ANOMALY_PHRASES[anomaly]}`,
  );
  expect(readdirSync(folder).sort()).toEqual([`${id}-${name}.jsonl`, `${id}-${name}.png`]);

  const flags = Object.entries(check).flatMap(([option, value]) => [`--${option}`, value]);
  const recheck = await runCliAsync('check-history', [`${id}-${name}.jsonl`, ...flags], process.env, folder);
  expect(recheck.status, recheck.stderr).toBe(isAnomalyExpected ? 1 : 0);
});
