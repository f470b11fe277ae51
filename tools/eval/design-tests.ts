/** Runs Test my design on sets of notes, and prints each result for a reader to compare with the planted flaw. */
import { tryParseJson } from '@quorum/util';
import { median, sumBy } from 'es-toolkit';
import * as z from 'zod';
import { UsageError } from '../../src/cli/command-line.ts';
import { requestOpinion, requestRun } from '../../src/features/design/flows/design-test/run.ts';
import {
  type DesignRun,
  findFinding,
  getOutcome,
  keepsRequirement,
} from '../../src/features/design/rules/design-test/finding.ts';
import { createTestSubject } from '../../src/features/design/rules/design-test/prompts.ts';
import type { DesignWords } from '../../src/features/design/rules/design-test/words.ts';
import { requireBuiltInTarget } from '../../src/features/design/views/access.ts';
import { DOCTOR_ACCOUNT } from '../../src/infra/llm/token-budget.ts';
import { startWorkers } from '../../src/infra/start-workers.ts';
import type { WorkerPool } from '../../src/infra/workers/pool.ts';
import { type CaseLine, formatRate, readCaseLines, requireCaseProblem } from './cases.ts';
import { type ModelFolder, openModelFolder } from './model-folder.ts';

const notesSchema = z.object({
  id: z.string().regex(/^[\w-]+$/),
  problem: z.string(),
  kind: z.enum(['stated', 'implied', 'sound']),
  notes: z.string(),
  flaw: z.string().optional(),
  repair: z.string().optional(),
});
type Notes = z.infer<typeof notesSchema>;

const FORMAT = `Each line is JSON with ${Object.keys(notesSchema.shape).join(', ')}.`;

function parseNotes({ text, where }: CaseLine): Notes {
  const { data } = notesSchema.safeParse(tryParseJson(text));
  if (!data) throw new UsageError(`${where} is malformed. ${FORMAT}`);
  requireCaseProblem(data.problem, where);
  return data;
}

function printRun(label: string, run: DesignRun | string): void {
  if (typeof run === 'string') {
    console.log(`${label}: no run`);
    return;
  }
  const { title, question, words, paragraphs } = findFinding(run);
  const { untested, assumptions } = run.written;
  console.log(`${label}: ${title} (${untested.length} not tested, ${assumptions.length} assumed)`);
  for (const line of [question, ...words.map((one) => `“${one}”`), ...paragraphs])
    if (line) console.log(`  ${line}`);
}

async function testNotes(
  { id, problem, kind, notes, flaw, repair }: Notes,
  folder: ModelFolder,
  workers: WorkerPool,
) {
  const target = await requireBuiltInTarget({ problem, followUp: 0 });
  const subject = createTestSubject(requireCaseProblem(problem, id), target);
  const connect = (name: string) => ({ model: folder.connect(name), account: DOCTOR_ACCOUNT });
  const words: DesignWords = { texts: [notes], answers: [] };
  console.log(`\n## ${id} (${kind})${flaw ? `\nPlanted: ${flaw}` : ''}`);
  const run = await requestRun(connect(id), subject, { target, words }, { workers });
  printRun('Result', run);
  const points = await requestOpinion(connect(id), subject, words);
  for (const point of typeof points === 'string' ? [] : points)
    console.log(`Opinion (${point.kind}): ${point.text}`);
  const requests = folder.requests.filter(({ conversation }) => conversation === id);
  const isProved = typeof run !== 'string' && getOutcome(run)?.kind === 'proved';
  if (!isProved || !repair) return { kind, requests, isProved };
  const request = {
    target,
    words: { ...words, answers: [{ text: repair }] },
    previousDesign: run.written.text,
  };
  const repaired = await requestRun(connect(`${id}-repaired`), subject, request, { workers });
  printRun('After the repair', repaired);
  return {
    kind,
    requests,
    isProved,
    isCleared:
      typeof repaired !== 'string' && keepsRequirement(getOutcome(repaired), run.verdict.requirement),
  };
}

export const readNotes = (file: string): Notes[] => readCaseLines(file, FORMAT).map(parseNotes);

export async function evaluateDesignTests(file: string, replyFolder: string): Promise<void> {
  const sets = readNotes(file);
  const folder = await openModelFolder(replyFolder);
  const workers = startWorkers();
  const results = [];
  try {
    for (const notes of sets) results.push(await testNotes(notes, folder, workers));
  } finally {
    folder.close();
    await workers.close();
  }
  const flawed = results.filter(({ kind }) => kind !== 'sound');
  const sound = results.filter(({ kind }) => kind === 'sound');
  const proved = flawed.filter(({ isProved }) => isProved);
  console.log(
    `\n${[
      `Flawed designs with a proof ${formatRate(proved.length, flawed.length)}`,
      `repairs that then pass ${formatRate(proved.filter(({ isCleared }) => isCleared).length, proved.length)}`,
      `sound designs with a proof ${formatRate(sound.filter(({ isProved }) => isProved).length, sound.length)}`,
      `median requests ${median(results.map(({ requests }) => requests.length))}`,
      `median input ${median(results.map(({ requests }) => sumBy(requests, (one) => one.characters)))} characters`,
      `requests that await a reply ${folder.requests.filter(({ isAnswered }) => !isAnswered).length}`,
    ].join(', ')}`,
  );
}
