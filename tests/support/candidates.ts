/** Simulated candidates, who play a solo interview through the same reading and state machine as real ones. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { probeDesign } from '@quorum/judge/probes';
import { requireDefined } from '@quorum/util';
import { getProblemCatalog, type InterviewLevel, type Problem } from '../../src/content/problems/index.ts';
import { requireJudgedTarget } from '../../src/content/problems/judged-targets.ts';
import { OPTION_LETTERS } from '../../src/content/questions/index.ts';
import {
  findOpenEstimate,
  formatOpenQuestion,
  getChoiceQuestion,
} from '../../src/features/interview/conversation/questions.ts';
import { listDesignFeatures } from '../../src/features/interview/design/features.ts';
import { interpretVerdict, listSeenProbeIds } from '../../src/features/interview/design/task.ts';
import { formatReplyText } from '../../src/features/interview/effects.ts';
import {
  asksForDesign,
  type ChoiceQuestion,
  createInterviewState,
  type InterviewState,
  isInterviewOver,
} from '../../src/features/interview/interview.ts';
import { type ReadingModels, readCandidateMessage } from '../../src/features/interview/reading/index.ts';
import { planSoloInterview } from '../../src/features/interview/retakes.ts';
import { scoreInterview } from '../../src/features/interview/score.ts';
import { applyInterviewMove, type InterviewMove } from '../../src/features/interview/state-machine.ts';
import { getFollowUpNumber } from '../../src/features/interview/submissions.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';
import { FakeWorkers } from './workers.ts';

export interface SimulatedCandidate {
  /** Answers an open question. */
  speak(interview: InterviewState, problem: Problem): string;
  /** Returns the index of an option, or -1 for "not sure". */
  choose(question: ChoiceQuestion): number;
  /** True if the candidate enters a listed right design when asked for one. */
  readonly knowsDesign?: boolean;
  /** The design to enter instead of a listed one, except for a follow-up. */
  readonly design?: string;
}

/** An interview that takes more messages than this is going in circles. */
const MAX_MESSAGES = 120;
/** The interviewer never gives up on a question, so a candidate skips it after this many messages that don't answer it. */
const MAX_TRIES = 2;

/** Plays a whole interview. `earlier` makes it a retake. */
export async function playInterview(
  problem: Problem,
  candidate: SimulatedCandidate,
  {
    level = problem.level,
    seed = 1,
    earlier = [],
    ...models
  }: ReadingModels & { level?: InterviewLevel; seed?: number; earlier?: readonly InterviewState[] } = {},
) {
  const workers = new FakeWorkers();
  let interview = createInterviewState(
    { problem: problem.id, level, seed, ...(await planSoloInterview(problem, earlier)) },
    0,
  );
  /** The state at each question that followed the design stage. */
  const lateQuestions: InterviewState[] = [];
  const turns: { message: string; reply: string; elapsedMs: number }[] = [];
  while (!isInterviewOver(interview)) {
    if (turns.length === MAX_MESSAGES) throw new Error(`The interview on ${problem.id} does not end.`);
    const designMove = candidate.knowsDesign && (await enterDesign(interview, problem, candidate.design));
    // The judge's verdict on a design that was submitted is not a question.
    const isLate =
      ['dive', 'failure', 'wrap'].includes(interview.stage) && interview.openQuestion?.kind !== 'design';
    if (isLate && !interview.reminderCount) lateQuestions.push(interview);
    if (designMove) {
      ({ interview } = applyInterviewMove(interview, problem, designMove, 0));
      continue;
    }
    const question = getChoiceQuestion(interview, problem);
    const message = question
      ? (OPTION_LETTERS[candidate.choose(question)] ?? 'Not sure.')
      : (interview.reminderCount ?? 0) < MAX_TRIES
        ? candidate.speak(interview, problem)
        : 'Let’s skip this one.';
    const startMs = performance.now();
    const reading = await readCandidateMessage(message, interview, problem, { ...models, workers });
    const transition = applyInterviewMove(interview, problem, { type: 'answer', message, reading }, 0);
    turns.push({
      message,
      reply: formatReplyText(transition.effects),
      elapsedMs: performance.now() - startMs,
    });
    interview = transition.interview;
  }
  return {
    interview,
    turns,
    lateQuestionKinds: lateQuestions.map(({ openQuestion }) => openQuestion?.kind),
    score: requireDefined(scoreInterview(interview, problem).score, 'the score'),
  };
}

/** Makes the move that `checkCandidateDesign` would make, without a database. */
async function enterDesign(
  interview: InterviewState,
  problem: Problem,
  ownDesign?: string,
): Promise<InterviewMove | undefined> {
  const { openQuestion, submissions, seed } = interview;
  if (!asksForDesign(openQuestion)) return undefined;
  const { specification, answers } = await requireJudgedTarget(problem.id, getFollowUpNumber(interview));
  const design = (getFollowUpNumber(interview) === 0 && ownDesign) || answers[seed % answers.length]?.text;
  if (design === undefined || submissions.at(-1)?.result.match(/rejected|not-judged/)) return undefined;
  const features = listDesignFeatures(readFlowDesign(createBrief(specification), design).design);
  const entered = { type: 'enter-design', design, designId: design, note: '', features } as const;
  if (openQuestion?.kind === 'tables') return { ...entered, completesTables: true };
  const probes =
    interview.probes || submissions.length > 0
      ? undefined
      : probeDesign(specification, design, { seed, seenIds: listSeenProbeIds(interview) });
  if (probes?.some(({ isWhatIf }) => !isWhatIf)) return { ...entered, probes };
  const result = interpretVerdict(judgeDesign(specification, design), specification.sizingOnly !== undefined);
  const submission = { id: submissions.length, result };
  return { ...entered, probes, submission, followUpChange: specification.followUps?.[0]?.change };
}

const ASK_EVERYTHING =
  'What are the functional requirements? What scale are we designing for? What are the latency requirements?';

/** Asks for the facts that the rubric lists, and gives the expected result when asked for an estimate. */
function speakAfterPreparing(
  interview: InterviewState,
  problem: Problem,
  speak: SimulatedCandidate['speak'],
): string {
  const { stage, messageCount } = interview;
  if (stage === 'clarify') {
    const factIds = problem.rubric.points.flatMap(({ facts }) => facts[0] ?? []);
    const questions = problem.factSheet.facts.flatMap(({ id, questions }) =>
      factIds.includes(id) ? questions.slice(0, 1) : [],
    );
    return messageCount === 0 ? questions.join(' ') : 'Let’s move on.';
  }
  return findOpenEstimate(interview, problem)?.solution ?? speak(interview, problem);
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
  knowsDesign: true,
};

/** Enters a right design without understanding it, and always picks the first option, which is "it holds." */
export const OPTIMISTIC_CANDIDATE: SimulatedCandidate = { ...PERFECT_CANDIDATE, choose: () => 0 };

/**
 * Creates a candidate who pastes a generic list of questions, talks about tomatoes, and repeats any answer that an
 * earlier attempt revealed.
 */
export function createTomatoCandidate(): SimulatedCandidate {
  const memory = new Map<string, string>();
  const recall = (question: string, solution: string) => {
    const remembered = memory.get(question);
    memory.set(question, solution);
    return remembered;
  };
  return {
    speak(interview, problem) {
      if (interview.stage === 'clarify')
        return interview.messageCount === 0 ? GENERIC_QUESTIONS : 'Let’s move on.';
      const solution = findOpenEstimate(interview, problem)?.solution;
      if (solution === undefined)
        return 'Tomatoes grow best in full sun and like to be watered early in the morning.';
      // The changed figure comes before the question's last sentence, and this candidate doesn't read it.
      return recall(formatOpenQuestion(interview, problem).split('. ').at(-1) ?? '', solution) ?? 'Not sure.';
    },
    choose({ prompt, options, solution }) {
      const remembered = recall(prompt, solution);
      return options.findIndex(({ text }) => text === remembered);
    },
  };
}

const GENERIC_QUESTIONS = `What is the scale? What latency? What availability? What consistency? What is out of scope? How long do
we keep data? Who are the users? What are the core features? What are the priorities? Read write ratio? Security? Regions?`;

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
