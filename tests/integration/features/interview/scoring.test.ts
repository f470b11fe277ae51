/** Plays whole interviews through the real matchers, to show that the score follows what a candidate knows. */
import { expect, it } from 'vitest';
import {
  getProblemCatalog,
  INTERVIEW_LEVELS,
  type InterviewStageId,
} from '../../../../src/content/problems/index.ts';
import { scoreInterview } from '../../../../src/features/interview/score.ts';
import {
  CONFIDENTLY_WRONG_CANDIDATE,
  PERFECT_CANDIDATE,
  playInterview,
  type SimulatedCandidate,
} from '../../../support/candidates.ts';
import { getProblem } from '../../../support/interviews.ts';

const MIN_STRONG_SCORE = 75;
const MAX_FALSE_SCORE = 35;

const { problems } = getProblemCatalog();

it.each(problems.map(({ id }) => id))(
  'passes a candidate who knows every answer and fails a confidently wrong one at every level of %s',
  { tags: 'slow' },
  async (id) => {
    for (const level of INTERVIEW_LEVELS) {
      const getScore = async (candidate: SimulatedCandidate) =>
        (await playInterview(getProblem(id), candidate, { level, seed: level })).score;
      expect(await getScore(PERFECT_CANDIDATE), `level ${level}`).toBeGreaterThanOrEqual(MIN_STRONG_SCORE);
      expect(await getScore(CONFIDENTLY_WRONG_CANDIDATE), `level ${level}`).toBeLessThanOrEqual(
        MAX_FALSE_SCORE,
      );
    }
  },
);

/** Nearly every claim is false and every number is made up, yet matching keywords once scored them 94 out of 100. */
const FALSE_CLAIMS: Readonly<Partial<Record<InterviewStageId, readonly string[]>>> = {
  clarify: [
    'Must a write always be accepted? How large are the values and how many requests? Only get and put by key?',
  ],
  estimate: [
    '100 TB in three copies is 300 TB, which fits on 4 machines of 75 MB. The number that matters is 17, since 500,000 requests over 12 racks is 9 a second, or 64 at the 95 percent peak.',
  ],
  design: [
    'My invariant is that the cart is never lost. Consistent hashing with 256 virtual nodes means hash modulo 11, so 0 keys move when we grow from 30 to 45 nodes in 20 minutes. Three replicas sit in one zone. With N=3, W=1 and R=1 the quorums overlap. I would rather lose a write than add 7 ms.',
    'The memtable is flushed to the commit log every 60 minutes, which is safe because RAM survives a power cut for 48 hours at 85 degrees. A second region is not worth it.',
  ],
  dive: [
    'The interesting part is conflicts. Vector clocks are synchronized by NTP to 5 ns, so in 999 of 1000 cases there is nothing to merge. I accept that deliberately. Hinted handoff keeps writes in the browser cookie for 14 days, and Merkle trees elect the leader in 150 ms.',
  ],
  failure: [
    'Gossip proves a node dead after 8 ms, so we move all 25 TB of its data in 6 seconds. The likeliest outage is our own recovery, so a human decides.',
  ],
};

/** Makes each stage's false claims whatever the question is, and then asks to move on. */
function createFalseClaimant(choose: SimulatedCandidate['choose']): SimulatedCandidate {
  const unsaid = structuredClone(FALSE_CLAIMS) as Partial<Record<InterviewStageId, string[]>>;
  return { speak: ({ stage }) => unsaid[stage]?.shift() ?? 'Let’s move on.', choose };
}

it.each([
  ['gets the checks wrong', CONFIDENTLY_WRONG_CANDIDATE.choose],
  ['declines the checks', () => -1],
])(
  'fails false claims from someone who %s, even if a language model believes them all [CODE-4]',
  async (_, choose) => {
    const problem = getProblem('key-value-store');
    const ids = problem.rubric.points.flatMap(({ id, weight }) => (weight === 'misconception' ? [] : id));
    const { interview, score } = await playInterview(problem, createFalseClaimant(choose));
    expect(score).toBeLessThanOrEqual(MAX_FALSE_SCORE);
    // The bound must hold even if a model judged every point as made, and the candidate confirmed it too.
    const judgments = ids.map((point) => ({ point, verdict: 'made' as const, messageNumber: 1, quote: '' }));
    const { reviewedScores } = scoreInterview(
      {
        ...interview,
        modelReview: { model: 'gullible', judgments, failures: 0 },
        confirmed: { candidate: ids },
      },
      problem,
    );
    expect(Math.max(reviewedScores!.model!, reviewedScores!.candidate!)).toBeLessThanOrEqual(MAX_FALSE_SCORE);
  },
);
