import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireDefined } from '@quorum/util';
import { openConfiguredEmbeddingModel } from '../src/cli/configured-model.ts';
import { getProblemCatalog } from '../src/content/problems/index.ts';
import { chooseDeepDives } from '../src/features/interview/agenda.ts';
import { respond } from '../src/features/interview/conversation/respond.ts';
import { createInterviewState, isInterviewOver } from '../src/features/interview/interview.ts';
import { readCandidateMessage } from '../src/features/interview/reading/index.ts';
import { applyInterviewMove } from '../src/features/interview/state-machine.ts';
import { askNextTopic } from '../src/features/interview/transitions.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import type { EmbeddingModel } from '../src/infra/embeddings/index.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { FakeWorkers } from '../tests/support/workers.ts';

const TRANSCRIPTS_FOLDER = join(projectRoot, 'tests/fixtures/interview-transcripts/apart');
const MAX_MEDIAN_REPLY_MS = 500;
/** Stock replies such as "Not sure." would make the median look better than it is. */
const MIN_MESSAGE_LENGTH = 40;

/** Times Quorum's replies to the sample transcripts with keywords, and again with the local model if that is installed. */
export async function benchmarkInterviewReplies(): Promise<BenchmarkResult[]> {
  const keywordResults = await measureReplies('keywords');
  const memoryBefore = process.memoryUsage().rss;
  const embeddings = await openConfiguredEmbeddingModel();
  if (!embeddings) return keywordResults;
  return [
    ...keywordResults,
    ...(await measureReplies('local model', embeddings)),
    {
      name: 'local model: added memory',
      value: (process.memoryUsage().rss - memoryBefore) / 1e6,
      unit: 'MB',
    },
  ];
}

async function measureReplies(method: string, embeddings?: EmbeddingModel): Promise<BenchmarkResult[]> {
  const workers = new FakeWorkers();
  const timesMs: number[] = [];
  for (const file of readdirSync(TRANSCRIPTS_FOLDER)) {
    const problem = requireDefined(getProblemCatalog().find(file.replace(/-\d\.md$/, '')), file);
    const deepDives = chooseDeepDives(problem, []);
    let state = createInterviewState(
      { problem: problem.id, level: problem.level, interviewer: { kind: 'quorum' }, deepDives },
      0,
    );
    // Quoted lines belong to the original interviewer. Each message answers the next topic.
    for (const text of readFileSync(join(TRANSCRIPTS_FOLDER, file), 'utf8').split(/^> .*$/m)) {
      if (text.trim().length < MIN_MESSAGE_LENGTH || isInterviewOver(state)) continue;
      const startedAt = performance.now();
      const reading = await readCandidateMessage(text, state, problem, { embeddings, workers });
      const move = { type: 'message', text, eventKey: file, reading } as const;
      respond(applyInterviewMove(state, problem, move, 0).interview, problem, 0);
      timesMs.push(performance.now() - startedAt);
      state = askNextTopic(state, problem, 0).interview;
    }
  }
  const medianMs = computeUpperMedian(timesMs);
  return [
    {
      name: `${method}: median time to compute a reply`,
      value: medianMs,
      unit: 'ms',
      target: `<= ${MAX_MEDIAN_REPLY_MS}`,
      ok: medianMs <= MAX_MEDIAN_REPLY_MS,
    },
    { name: `${method}: slowest reply`, value: Math.max(...timesMs), unit: 'ms' },
  ];
}
