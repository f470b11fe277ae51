/**
 * Questions that are generated from new simulation runs. The review card belongs to the generator, such as
 * `gen/raft/next-leader`, because the learner should remember the behavior rather than one run. An instance
 * id such as `gen/raft/next-leader#4711` adds the seed, so the same question can be regenerated after a
 * restart.
 */

import type { GeneratedQuestion, ScenarioRegistry } from '@quorum/sim';
import { LRUCache } from 'lru-cache';
import { formatQuestionGeneratorId, QUESTION_GENERATOR_ID_PREFIX } from '../generator-id.ts';
import { ESTIMATION_DRILLS, ESTIMATION_LESSON_ID, generateEstimationQuestion } from './estimation.ts';
import type { QuestionLevel } from './kind.ts';
import type { SingleChoiceQuestion } from './kinds/choice.ts';
import type { NumericQuestion } from './kinds/number.ts';
import { parseExpectedNumericAnswer } from './numeric-key.ts';

export type RunBasedQuestion = SingleChoiceQuestion | NumericQuestion;

export interface QuestionGeneratorInfo {
  /** The review card's id, `gen/<scenario>/<generator>`. */
  readonly id: string;
  readonly scenarioId: string;
  readonly preset?: string;
  readonly topic: string;
  readonly level: QuestionLevel;
}

export interface QuestionGeneratorRegistry {
  readonly all: readonly QuestionGeneratorInfo[];
  filter(filter: { readonly topic?: string; readonly level?: number }): readonly QuestionGeneratorInfo[];
  /** Accepts either a card id or an instance id. */
  get(id: string): QuestionGeneratorInfo | undefined;
  /**
   * Tries random seeds until a run contains the event to ask about. Returns the instance id, or `undefined`
   * if none does.
   */
  createInstanceId(id: string, random: () => number): Promise<string | undefined>;
  /** Returns `undefined` if the generator no longer exists or the run no longer contains the event. */
  getQuestion(instanceId: string): Promise<RunBasedQuestion | undefined>;
}

/** Generates a question from a seed. See `createWorkerQuestionGenerator`. */
export type GenerateQuestionFunction = (
  scenario: string,
  generator: string,
  seed: number,
) => Promise<GeneratedQuestion | undefined>;
/** This is generous, because for every existing generator at least half of all runs contain the event. */
const MAX_SEED_ATTEMPTS = 24;
const SEED_RANGE = 1_000_000;
/** Questions are cached because each button click needs the same one again. */
const MAX_CACHED_QUESTIONS = 256;
export const isGeneratedQuestionId = (id: string): boolean => id.startsWith(QUESTION_GENERATOR_ID_PREFIX);
/** Removes the seed or a deep dive's level, turning `gen/raft/next-leader#4711` into `gen/raft/next-leader`. */
export const toReviewCardId = (instanceId: string): string => instanceId.replace(/#\d+$/, '');

export function createQuestionGeneratorRegistry(
  sims: ScenarioRegistry,
  generate: GenerateQuestionFunction,
): QuestionGeneratorRegistry {
  const scenarioGenerators: readonly QuestionGeneratorInfo[] = sims.ids.flatMap((scenario) =>
    [...(sims.get(scenario).questionGenerators ?? []), ...(sims.get(scenario).calculations ?? [])].map(
      ({ id, preset, topic, level }) => ({
        id: formatQuestionGeneratorId(scenario, id),
        scenarioId: scenario,
        preset,
        topic,
        level,
      }),
    ),
  );
  const all: readonly QuestionGeneratorInfo[] = [
    ...scenarioGenerators,
    ...ESTIMATION_DRILLS.map(({ id, level }) => ({
      id: formatQuestionGeneratorId(ESTIMATION_LESSON_ID, id),
      scenarioId: ESTIMATION_LESSON_ID,
      topic: 'design',
      level,
    })),
  ];
  const byId = new Map(all.map((generator) => [generator.id, generator]));
  const cache = new LRUCache<string, Promise<RunBasedQuestion | undefined>>({ max: MAX_CACHED_QUESTIONS });

  const getQuestion = (instanceId: string): Promise<RunBasedQuestion | undefined> => {
    const generator = byId.get(toReviewCardId(instanceId));
    const seed = Number(/#(\d+)$/.exec(instanceId)?.[1] ?? Number.NaN);
    if (generator === undefined || !Number.isSafeInteger(seed)) return Promise.resolve(undefined);
    const cached = cache.get(instanceId);
    if (cached !== undefined) return cached;
    const { scenarioId, id } = generator;
    const name = id.slice(QUESTION_GENERATOR_ID_PREFIX.length + scenarioId.length + 1);
    // A drill is plain arithmetic, so it doesn't need to wait for a worker.
    const pending = (
      scenarioId === ESTIMATION_LESSON_ID
        ? Promise.resolve(generateEstimationQuestion(name, seed))
        : generate(scenarioId, name, seed)
    ).then((generated) => generated && toQuestion(generator, generated));
    cache.set(instanceId, pending);
    pending.catch(() => cache.delete(instanceId));
    return pending;
  };

  return {
    all,
    filter: ({ topic, level }) =>
      all.filter(
        (g) => (topic === undefined || g.topic === topic) && (level === undefined || g.level === level),
      ),
    get: (id) => byId.get(toReviewCardId(id)),
    async createInstanceId(id, random) {
      for (let i = 0; i < MAX_SEED_ATTEMPTS; i++) {
        const instanceId = `${toReviewCardId(id)}#${Math.floor(random() * SEED_RANGE)}`;
        if ((await getQuestion(instanceId)) !== undefined) return instanceId;
      }
      return undefined;
    },
    getQuestion,
  };
}

export const NO_QUESTION_GENERATORS: QuestionGeneratorRegistry = {
  all: [],
  filter: () => [],
  get: () => undefined,
  createInstanceId: async () => undefined,
  getQuestion: async () => undefined,
};

function toQuestion(
  { id, scenarioId }: QuestionGeneratorInfo,
  generated: GeneratedQuestion,
): RunBasedQuestion {
  const { topic, level, prompt, choices, answer, explanation, sources, moment } = generated;
  return {
    ...(answer === undefined
      ? { kind: 'choice', options: choices }
      : { kind: 'number', answer: parseExpectedNumericAnswer(answer) }),
    id,
    topic,
    level,
    prompt,
    explanation,
    sources: sources.slice(0, 2),
    expectations: [],
    ...(moment && { moment }),
    file:
      scenarioId === ESTIMATION_LESSON_ID ? 'src/content/questions/estimation.ts' : `scenarios/${scenarioId}`,
  };
}
