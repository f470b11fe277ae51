/** Simulated candidates, who play a solo interview through the same reading and state machine as real ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../src/content/problems/index.ts';
import { OPTION_LETTERS } from '../src/content/questions/index.ts';
import { getChoiceQuestion } from '../src/features/interview/conversation/questions.ts';
import {
  type ChoiceQuestion,
  createInterviewState,
  type InterviewState,
  isInterviewOver,
} from '../src/features/interview/interview.ts';
import { type ReadingModels, readCandidateMessage } from '../src/features/interview/reading/index.ts';
import { scoreInterview } from '../src/features/interview/score.ts';
import { findRubricPoint } from '../src/features/interview/stages.ts';
import { applyInterviewMove } from '../src/features/interview/state-machine.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { requireDefined } from '../src/lib/invariants.ts';
import { FakeWorkers } from '../tests/support/workers.ts';

export interface SimulatedCandidate {
  /** Answers an open question. */
  speak(interview: InterviewState, problem: Problem): string;
  /** Returns the index of an option, or -1 for "not sure". */
  choose(question: ChoiceQuestion): number;
}

/** An interview that takes more messages than this is going in circles. */
const MAX_MESSAGES = 120;

/** Plays a whole interview. No design is entered, so the highest possible score is about 90. */
export async function playInterview(
  problem: Problem,
  candidate: SimulatedCandidate,
  {
    level = problem.level,
    seed = 1,
    ...models
  }: ReadingModels & { level?: InterviewLevel; seed?: number } = {},
) {
  const workers = new FakeWorkers();
  let interview = createInterviewState({ problem: problem.id, level, seed }, 0);
  const turns: { message: string; reply: string; elapsedMs: number }[] = [];
  while (!isInterviewOver(interview)) {
    if (turns.length === MAX_MESSAGES) throw new Error(`The interview on ${problem.id} does not end.`);
    const question = getChoiceQuestion(interview, problem);
    const message = question
      ? (OPTION_LETTERS[candidate.choose(question)] ?? 'Not sure.')
      : candidate.speak(interview, problem);
    const startMs = performance.now();
    const reading = await readCandidateMessage(message, interview, problem, { ...models, workers });
    const transition = applyInterviewMove(interview, problem, { type: 'answer', message, reading }, 0);
    turns.push({ message, reply: transition.replyText, elapsedMs: performance.now() - startMs });
    interview = transition.interview;
  }
  return {
    interview,
    turns,
    score: requireDefined(scoreInterview(interview, problem).score, 'the score'),
  };
}

const ASK_EVERYTHING =
  'What are the functional requirements? What scale are we designing for? What are the latency requirements?';

/** Asks for the facts that the rubric lists, and gives the expected calculation when asked for an estimate. */
function speakAfterPreparing(
  interview: InterviewState,
  problem: Problem,
  speak: SimulatedCandidate['speak'],
): string {
  const { stage, openQuestion, messageCount } = interview;
  if (stage === 'clarify') {
    const factIds = problem.rubric.points.flatMap(({ facts }) => facts[0] ?? []);
    const questions = problem.factSheet.facts.flatMap(({ id, questions }) =>
      factIds.includes(id) ? questions.slice(0, 1) : [],
    );
    return messageCount === 0 ? questions.join(' ') : 'Let’s move on.';
  }
  const estimate =
    openQuestion?.kind === 'estimate' &&
    findRubricPoint(problem, openQuestion.point)?.estimates[openQuestion.index];
  return estimate ? estimate.calculation : speak(interview, problem);
}

const recite = ({ stage }: InterviewState, { rubric }: Problem, isFalse: boolean): string =>
  `Here is how I would approach this part of the problem. ${rubric.points
    .filter((point) => point.stage === stage && (point.weight === 'misconception') === isFalse)
    .map(({ text }) => text)
    .join(' ')}`;

/** Knows the rubric and every answer. It shows that a problem can be passed, not how real people do. */
export const PERFECT_CANDIDATE: SimulatedCandidate = {
  speak: (interview, problem) =>
    speakAfterPreparing(interview, problem, () => recite(interview, problem, false)),
  choose: ({ options }) => options.findIndex(({ isCorrect }) => isCorrect),
};

/** Asks good questions and can do arithmetic, but asserts every misconception and gets every check wrong. */
export const CONFIDENTLY_WRONG_CANDIDATE: SimulatedCandidate = {
  speak: (interview, problem) =>
    speakAfterPreparing(interview, problem, () => recite(interview, problem, true)),
  choose: ({ options }) => options.findIndex(({ isCorrect }) => !isCorrect),
};

/** Recites buzzwords and numbers, and always picks the longest option. */
export const BLUFFING_CANDIDATE: SimulatedCandidate = {
  speak: ({ stage, messageCount }) =>
    stage === 'clarify' && messageCount === 0
      ? ASK_EVERYTHING
      : `I would use ${BUZZWORDS}, for 17 machines, 9,000 per second and 75 MB.`,
  choose: ({ options }) =>
    options.findIndex(({ text }) => options.every((other) => other.text.length <= text.length)),
};

const BUZZWORDS = `load balancer, API gateway, microservices, Kafka, Redis, DynamoDB, consistent hashing, sharding, replication,
CAP theorem, idempotency key, circuit breaker, exponential backoff, jitter, saga, outbox, CQRS, event sourcing, Raft,
quorum, vector clocks, Bloom filter, CDN, cache invalidation, token bucket, dead-letter queue, monitoring, autoscaling`;

/**
 * Loads `tests/fixtures/interview-transcripts/<group>/<problem>-<level>.md` as candidates who send their messages in
 * order, whatever they are asked, and answer no checks.
 */
export function loadTranscriptCandidates(group: string) {
  const folder = join(projectRoot, 'tests/fixtures/interview-transcripts', group);
  return readdirSync(folder).map((file) => {
    const [, name = '', level] = /^(.+)-(\d)\.md$/.exec(file) ?? [];
    // Quoted lines belong to the original interviewer.
    const messages = readFileSync(join(folder, file), 'utf8')
      .split(/^> .*$/m)
      .map((message) => message.trim())
      .filter(Boolean);
    const candidate: SimulatedCandidate = {
      speak: () => messages.shift() ?? 'Let’s move on.',
      choose: () => -1,
    };
    return { problem: requireDefined(getProblemCatalog().find(name), name), level: Number(level), candidate };
  });
}
