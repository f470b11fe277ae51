import { sumBy } from 'es-toolkit';
import { openConfiguredEmbeddingModel } from '../src/cli/configured-model.ts';
import { getProblemCatalog, INTERVIEW_LEVELS, type Problem } from '../src/content/problems/index.ts';
import type { InterviewState } from '../src/features/interview/interview.ts';
import { hasDesignTask } from '../src/features/interview/submissions.ts';
import type { EmbeddingModel } from '../src/infra/embeddings/index.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import {
  BLUFFING_CANDIDATE,
  CONFIDENTLY_WRONG_CANDIDATE,
  createTomatoCandidate,
  loadTranscriptCandidates,
  OPTIMISTIC_CANDIDATE,
  PERFECT_CANDIDATE,
  playInterview,
  type SimulatedCandidate,
} from '../tests/support/candidates.ts';

const MAX_FALSE_SCORE = 35;
const MIN_STRONG_SCORE = 75;
const MIN_DESIGN_QUESTION_PERCENT = 50;
const TOMATO_ATTEMPTS = 5;
const MAX_MEDIAN_REPLY_MS = 500;

/**
 * Measures retakes and the share of questions that come from the design. It then plays weak candidates through every
 * problem at every level, and times the replies to the held-out transcripts. It does that with keywords, and again with
 * the local model if that is installed.
 */
export async function benchmarkInterviewScoring(): Promise<BenchmarkResult[]> {
  const keywordResults = [...(await measureRetakesAndProbes()), ...(await measureInterviews('keywords'))];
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

async function playAttempts(
  problem: Problem,
  candidate: SimulatedCandidate,
  count: number,
  firstSeed: number,
) {
  const earlier: InterviewState[] = [];
  const attempts: Awaited<ReturnType<typeof playInterview>>[] = [];
  while (attempts.length < count) {
    const attempt = await playInterview(problem, candidate, { seed: firstSeed + attempts.length, earlier });
    attempts.push(attempt);
    earlier.push(attempt.interview);
  }
  return attempts;
}

/** Plays every problem at its usual level. None of these figures depends on how messages are matched. */
async function measureRetakesAndProbes(): Promise<BenchmarkResult[]> {
  const tomatoScores: number[] = [];
  const strongScores: number[][] = [];
  const probeShares: { probes: number; questions: number }[] = [];
  const optimistResults: InterviewState['checks'][number][] = [];
  for (const [index, problem] of getProblemCatalog().problems.entries()) {
    const tomato = await playAttempts(problem, createTomatoCandidate(), TOMATO_ATTEMPTS, index);
    tomatoScores.push(...tomato.map(({ score }) => score));
    const strong = await playAttempts(problem, PERFECT_CANDIDATE, 2, index);
    strongScores.push(strong.map(({ score }) => score));
    if (!hasDesignTask(problem)) continue;
    const kinds = strong[0]?.lateQuestionKinds ?? [];
    probeShares.push({ probes: kinds.filter((kind) => kind === 'probe').length, questions: kinds.length });
    const { checks, probes = [] } = (await playInterview(problem, OPTIMISTIC_CANDIDATE, { seed: index }))
      .interview;
    const keys = probes.flatMap(({ id, holdsIndex }) => (holdsIndex === undefined ? [] : `probe:${id}`));
    optimistResults.push(...checks.filter(({ key }) => keys.includes(key)));
  }
  const atLeast = (name: string, value: number, unit: string, limit: number): BenchmarkResult => ({
    name,
    value,
    unit,
    target: `>= ${limit}`,
    ok: value >= limit,
  });
  const findLowestScore = (attempt: number) =>
    Math.min(...strongScores.map((scores) => scores[attempt] ?? 0));
  const highestTomatoScore = Math.max(...tomatoScores);
  return [
    {
      name: `highest score of a candidate who talks about tomatoes, in ${TOMATO_ATTEMPTS} attempts at each problem`,
      value: highestTomatoScore,
      unit: 'of 100',
      target: `<= ${MAX_FALSE_SCORE}`,
      ok: highestTomatoScore <= MAX_FALSE_SCORE,
    },
    atLeast(
      'lowest score of a strong candidate, first attempt',
      findLowestScore(0),
      'of 100',
      MIN_STRONG_SCORE,
    ),
    atLeast('lowest score of a strong candidate, retake', findLowestScore(1), 'of 100', MIN_STRONG_SCORE),
    atLeast(
      'questions after the design section that are computed from the design',
      (100 * sumBy(probeShares, ({ probes }) => probes)) / sumBy(probeShares, ({ questions }) => questions),
      '%',
      MIN_DESIGN_QUESTION_PERCENT,
    ),
    {
      name: 'judged problems in which they are at least half',
      value: probeShares.filter(({ probes, questions }) => 2 * probes >= questions).length,
      unit: `of ${probeShares.length}`,
    },
    {
      name: 'predictions about a right design for which "it holds" is the answer',
      value:
        (100 * optimistResults.filter(({ outcome }) => outcome === 'right').length) / optimistResults.length,
      unit: '%',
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
  const bluffingScores = await scoreEverywhere(BLUFFING_CANDIDATE);
  return [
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
