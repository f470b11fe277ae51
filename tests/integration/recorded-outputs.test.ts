// @module-tag slow
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatRecording, RECORDINGS_FOLDER, readRecording } from '../support/app/recorded-outputs.ts';
import { computeJobOutput } from '../support/app/workers.ts';
import { sampleSweep } from '../support/runner/sweep.ts';

it.each(sampleSweep(readdirSync(RECORDINGS_FOLDER), 10))('the engine still produces %s', async (name) => {
  const file = join(RECORDINGS_FOLDER, name);
  const { job, input } = readRecording(file);
  const output = await computeJobOutput(job, input);
  const text = formatRecording({ job, input, output });
  expect(JSON.parse(text).output, 'JSON must be able to hold the output').toEqual(output);
  await expect(text).toMatchFileSnapshot(file);
});
