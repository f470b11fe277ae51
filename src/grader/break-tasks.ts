/**
 * Loads the tasks of `/exercise break`. Each is an unnamed mutant of a scenario, in a run that stays correct
 * until the learner injects the right faults. A task has several variants, which differ in the run's seed,
 * so that one learner's moves are not another's solution.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario, ScenarioRegistry } from '@quorum/sim';
import { createRandomStream, createRunConfig, shuffleList } from '@quorum/sim';
import type { FaultPuzzle } from '@quorum/sim/exploration';
import { FAULT_OPTION_KINDS, type FaultOption } from '@quorum/sim/exploration';
import { findClosestMatch, getElementOrThrow, InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { readYamlFile } from '../content/yaml.ts';
import { projectRoot } from '../infra/content-loader.ts';

/** The best possible solution, as found by `npm run bench -- par`. */
const parSchema = z.strictObject({ moves: z.int().min(1), failsAtUs: z.int(), answer: z.string() });

/** Variants by task id. `tools/break-variants.ts` writes them. */
const variantFileSchema = z.record(z.string(), z.array(z.strictObject({ seed: z.int(), par: parSchema })));

const breakTaskSchema = z.strictObject({
  /**
   * The id must never change, because leaderboards refer to it, and must not hint at the bug. A task with a
   * different run needs a new id.
   */
  id: z.string().regex(/^[a-z0-9-]{1,24}$/),
  title: z.string().max(70),
  level: z.int().min(1).max(5),
  /** Explains the nodes in the picture and what the learner should cause. */
  brief: z.string().max(400),
  hint: z.string().max(300),
  /** Shown once the task is solved. It explains what to say about the bug in an interview. */
  lesson: z.string().max(400),
  mutant: z.string(),
  /**
   * `preset`, `seed` and `settings` default to the mutant's own configuration. The preset's scheduled faults are
   * left out.
   */
  preset: z.string().optional(),
  seed: z.int().optional(),
  settings: z.record(z.string(), z.coerce.string()).optional(),
  faultKinds: z.array(z.enum(FAULT_OPTION_KINDS)).min(1),
  par: parSchema,
});

export interface BreakItTask
  extends FaultPuzzle,
    Omit<z.infer<typeof breakTaskSchema>, 'faultKinds' | 'preset' | 'seed' | 'settings'> {
  /**
   * Every variant of the task, starting with the run in `break.yaml`. All of them have the same number of
   * moves as their par.
   */
  readonly variants: readonly { readonly seed: number; readonly par: z.infer<typeof parSchema> }[];
}

const taskCache = new WeakMap<ScenarioRegistry, readonly BreakItTask[]>();

/**
 * Returns the tasks from every `scenarios/<id>/break.yaml`, easiest first.
 *
 * @throws Error naming the file if one is malformed.
 */
export function listBreakItTasks(scenarios: ScenarioRegistry): readonly BreakItTask[] {
  const tasks =
    taskCache.get(scenarios) ??
    scenarios.ids.flatMap((id) => loadTasks(scenarios.get(id))).sort((a, b) => a.level - b.level);
  taskCache.set(scenarios, tasks);
  return tasks;
}

/**
 * Finds a task by its id, ignoring case and accepting spaces for hyphens. A scenario id selects that
 * scenario's easiest task.
 *
 * @throws InvalidInputError listing the available tasks if nothing matches.
 */
export function getBreakItTask(scenarios: ScenarioRegistry, input: string): BreakItTask {
  const id = input.trim().toLowerCase().replace(/\s+/g, '-');
  const tasks = listBreakItTasks(scenarios);
  const match = tasks.find((task) => task.id === id) ?? tasks.find((task) => task.scenario.id === id);
  if (match) return match;
  const ids = tasks.map((task) => task.id);
  const suggestion = findClosestMatch(id, ids);
  throw new InvalidInputError(
    `Unknown puzzle \`${id.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available puzzles: ${ids.join(', ')}.`,
  );
}

/** Returns each variant as a task that can be played. */
export const listBreakItVariants = (task: BreakItTask): BreakItTask[] =>
  task.variants.map(({ seed, par }) => ({ ...task, par, runConfig: { ...task.runConfig, seed } }));

/**
 * Returns the learner's variant of a task. Variants are dealt like cards, with a new shuffle for each task
 * and each time they run out. Two learners who share one puzzle are therefore unlikely to share another.
 */
export function getLearnerBreakItVariant(task: BreakItTask, learnerId: number): BreakItTask {
  const { length } = task.variants;
  const random = createRandomStream(Math.floor(learnerId / length), task.id);
  return getElementOrThrow(shuffleList(listBreakItVariants(task), random), learnerId % length);
}

/**
 * Returns the µs to add to a failure time in this variant to get the time in the first variant that is
 * equally far from par. Scores are stored that way, so that one leaderboard can rank all variants.
 */
export const getScoreOffsetUs = ({ variants, par }: BreakItTask): number =>
  getElementOrThrow(variants, 0).par.failsAtUs - par.failsAtUs;

export const getBreakItVariantsPath = (scenarioId: string): string =>
  join(projectRoot, 'scenarios', scenarioId, 'break-variants.yaml');

/** Formats moves with their times in microseconds, such as `pause.c1@67015 resume.c1@237909`. */
export const formatBreakItMoves = (moves: readonly FaultOption[]): string =>
  moves.map(({ id, atUs }) => `${id}@${atUs}`).join(' ');

function loadTasks(scenario: Scenario): BreakItTask[] {
  const file = join(projectRoot, 'scenarios', scenario.id, 'break.yaml');
  if (!existsSync(file)) return [];
  const tasks = readYamlFile(file, z.array(breakTaskSchema));
  const variantsFile = getBreakItVariantsPath(scenario.id);
  const otherVariants = existsSync(variantsFile) ? readYamlFile(variantsFile, variantFileSchema) : {};
  return tasks.map(({ preset, seed, settings, ...task }) => {
    const mutant = scenario.mutants[task.mutant];
    if (!mutant)
      throw new Error(
        `${file}: unknown mutant ${task.mutant}. Available mutants: ${Object.keys(scenario.mutants).join(', ')}.`,
      );
    const faultFreeConfig = createRunConfig(scenario, preset, {
      mutant: task.mutant,
      seed,
      settings: { ...settings, faults: 'none' },
    });
    const variants = [{ seed: faultFreeConfig.seed, par: task.par }, ...(otherVariants[task.id] ?? [])];
    return { ...task, scenario, runConfig: faultFreeConfig, property: mutant.breaks, variants };
  });
}
