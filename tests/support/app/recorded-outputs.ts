/**
 * Feature tests replay the outputs of slow engines from `tests/fixtures/job-outputs`, and compute any that is not
 * there. `recorded-outputs.test.ts` checks that the engines still produce them.
 */
import { hash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const RECORDINGS_FOLDER = join(import.meta.dirname, '../../fixtures/job-outputs');
/** An output that is cheaper than this to compute is not worth a file. */
const MIN_RECORDED_CPU_US = 250_000;

export interface Recording {
  readonly job: string;
  readonly input: unknown;
  readonly output: unknown;
}

export const readRecording = (file: string): Recording => JSON.parse(readFileSync(file, 'utf8'));
export const formatRecording = (recording: Recording): string => `${JSON.stringify(recording)}\n`;

/** JSON would turn an infinite number, such as the length of a permanent fault, into null. */
const hasInfinity = (value: unknown): boolean =>
  value instanceof Object ? Object.values(value).some(hasInfinity) : value === Number.POSITIVE_INFINITY;

const outputs = new Map<string, unknown>();

/** Returns a copy of a job's output, which must depend only on its input. With `RECORD_OUTPUTS=1`, it saves new ones. */
export async function replayOrCompute<Output>(
  job: string,
  input: unknown,
  compute: () => Output | Promise<Output>,
): Promise<Output> {
  const file = join(RECORDINGS_FOLDER, `${job}-${hash('sha256', JSON.stringify(input)).slice(0, 12)}.json`);
  if (existsSync(file)) return readRecording(file).output as Output;
  if (!outputs.has(file)) {
    const usageBefore = process.cpuUsage();
    const output = await compute();
    outputs.set(file, output);
    const isCostly = process.cpuUsage(usageBefore).user >= MIN_RECORDED_CPU_US;
    if (process.env.RECORD_OUTPUTS && isCostly && !hasInfinity([input, output]))
      writeFileSync(file, formatRecording({ job, input, output }));
  }
  return structuredClone(outputs.get(file) as Output);
}
