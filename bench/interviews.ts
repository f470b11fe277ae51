import { openConfiguredEmbeddingModel } from '../src/cli/configured-model.ts';
import { getProblemCatalog, INTERVIEW_LEVELS } from '../src/content/problems/index.ts';
import type { EmbeddingModel } from '../src/infra/embeddings/index.ts';
import {
  BLUFFING_CANDIDATE,
  CONFIDENTLY_WRONG_CANDIDATE,
  loadTranscriptCandidates,
  PERFECT_CANDIDATE,
  playInterview,
  type SimulatedCandidate,
} from './candidates.ts';
import { type BenchmarkResult, computeUpperMedian } from './result.ts';

const MAX_FALSE_SCORE = 35;
const MIN_STRONG_SCORE = 75;
const MAX_MEDIAN_REPLY_MS = 500;

/**
 * Plays simulated candidates through every problem at every level, and times the replies to the held-out
 * transcripts. It does so with keywords, and again with the local model if that is installed.
 */
export async function benchmarkInterviewScoring(): Promise<BenchmarkResult[]> {
  const keywordResults = await measureInterviews('keywords');
  const memoryBefore = process.memoryUsage().rss;
  const embeddings = await openConfiguredEmbeddingModel();
  if (!embeddings) return keywordResults;
  return [
    ...keywordResults,
    ...(await measureInterviews('local model', embeddings)),
    {
      name: 'local model: added memory, with every problem cached',
      value: (process.memoryUsage().rss - memoryBefore) / 1e6,
      unit: 'MB',
    },
  ];
}

async function measureInterviews(method: string, embeddings?: EmbeddingModel): Promise<BenchmarkResult[]> {
  const scoreEverywhere = async (candidate: SimulatedCandidate) => {
    const scores: number[] = [];
    for (const problem of getProblemCatalog().problems)
      for (const level of INTERVIEW_LEVELS)
        scores.push(
          (await playInterview(problem, candidate, { level, seed: scores.length, embeddings })).score,
        );
    return scores;
  };
  const replyTimesMs: number[] = [];
  const weakScores: number[] = [];
  for (const { problem, level, candidate } of loadTranscriptCandidates('apart')) {
    const { turns, score } = await playInterview(problem, candidate, { embeddings });
    // Stock replies such as "Not sure." would make the median look better than it is.
    replyTimesMs.push(
      ...turns.filter(({ message }) => message.length > 40).map(({ elapsedMs }) => elapsedMs),
    );
    if (level === 1) weakScores.push(score);
  }
  const atMost = (name: string, value: number, unit: string, limit: number): BenchmarkResult => ({
    name: `${method}: ${name}`,
    value,
    unit,
    target: `<= ${limit}`,
    ok: value <= limit,
  });
  const lowestPerfectScore = Math.min(...(await scoreEverywhere(PERFECT_CANDIDATE)));
  const bluffingScores = await scoreEverywhere(BLUFFING_CANDIDATE);
  return [
    {
      name: `${method}: lowest score of a candidate who knows every answer`,
      value: lowestPerfectScore,
      unit: 'of 100',
      target: `>= ${MIN_STRONG_SCORE}`,
      ok: lowestPerfectScore >= MIN_STRONG_SCORE,
    },
    atMost(
      'highest score of a confidently wrong candidate',
      Math.max(...(await scoreEverywhere(CONFIDENTLY_WRONG_CANDIDATE))),
      'of 100',
      MAX_FALSE_SCORE,
    ),
    atMost('highest score of a weak transcript', Math.max(...weakScores), 'of 100', MAX_FALSE_SCORE),
    atMost(
      'median score of a bluffer who guesses',
      computeUpperMedian(bluffingScores),
      'of 100',
      MAX_FALSE_SCORE,
    ),
    {
      name: `${method}: luckiest of ${bluffingScores.length} bluffers`,
      value: Math.max(...bluffingScores),
      unit: 'of 100',
    },
    atMost('median time to compute a reply', computeUpperMedian(replyTimesMs), 'ms', MAX_MEDIAN_REPLY_MS),
    {
      name: `${method}: slowest reply, on a problem's first use`,
      value: Math.max(...replyTimesMs),
      unit: 'ms',
    },
  ];
}
