/** Times Test my design on a model's recorded replies, beside judging the same translations alone. */
import { join } from 'node:path';
import { getElementOrThrow } from '@quorum/util';
import { median } from 'es-toolkit';
import { requestRun } from '../src/features/design/flows/design-test/run.ts';
import { createTestSubject } from '../src/features/design/rules/design-test/prompts.ts';
import { requireBuiltInTarget } from '../src/features/design/views/access.ts';
import { judgeInWorker } from '../src/features/design/views/judging.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { DOCTOR_ACCOUNT } from '../src/infra/llm/token-budget.ts';
import { startWorkers } from '../src/infra/start-workers.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { readNotes } from '../tools/eval/design-tests.ts';
import { openModelFolder } from '../tools/eval/model-folder.ts';
import { expectAtMost } from './footprint.ts';

async function time<Result>(work: () => Promise<Result>): Promise<[seconds: number, Result]> {
  const start = performance.now();
  const result = await work();
  return [(performance.now() - start) / 1000, result];
}

async function timeNotes(): Promise<{ whole: number; alone: number }[]> {
  const path = join(projectRoot, 'tools/eval/design-notes');
  const folder = await openModelFolder(path);
  // A pool remembers races, so each side has its own.
  const pools = [startWorkers(), startWorkers()];
  const getServices = (index: number) => ({ workers: getElementOrThrow(pools, index) });
  const times = [];
  try {
    for (const { id, problem, notes } of readNotes(join(path, 'notes.jsonl'))) {
      const target = await requireBuiltInTarget({ problem, followUp: 0 });
      const access = { model: folder.connect(id), account: DOCTOR_ACCOUNT };
      const request = { target, words: { texts: [notes], answers: [] } };
      const [whole, run] = await time(() =>
        requestRun(access, createTestSubject(undefined, target), request, getServices(0)),
      );
      if (typeof run === 'string') throw new Error(`The recorded replies for ${id} give no run.`);
      const [alone] = await time(() =>
        judgeInWorker(target, run.written.text, getServices(1), { alwaysFinishesRaces: true }),
      );
      times.push({ whole, alone });
    }
    return times;
  } finally {
    folder.close();
    await Promise.all(pools.map((pool) => pool.close()));
  }
}

export async function benchmarkDesignTests(): Promise<BenchmarkResult[]> {
  const times = await timeNotes();
  const wholes = times.map(({ whole }) => whole);
  return [
    {
      name: 'relative to the judge alone, median',
      value: median(times.map(({ whole, alone }) => whole / alone)),
      unit: 'x',
    },
    { name: 'median', value: median(wholes), unit: 's' },
    expectAtMost('slowest', Math.max(...wholes), 's', 10),
  ];
}
