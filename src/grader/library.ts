import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { findClosestMatch, getElementOrThrow, getOrThrow, InvalidInputError } from '@quorum/util';
import * as z from 'zod';
import { ContentFileError } from '../content/body.ts';
import { parseFrontMatter } from '../content/front-matter.ts';
import { codeRoot, projectRoot } from '../infra/content-loader.ts';
import { listSubfolders } from '../lib/folders.ts';
import { readTextFile } from '../lib/text-file.ts';
import { API_CHEAT_SHEET } from './api-reference.ts';
import type { ExerciseGraderDefinition } from './exercise.ts';
import { parseSolutionMutants, type SolutionMutant } from './mutants.ts';

/** An exercise as loaded from its folder. docs/contributing/exercises.md describes the files. */
export interface CodingExercise {
  readonly id: string;
  readonly title: string;
  readonly topic: string;
  /** The difficulty from 1 to 5, on the same scale as questions. */
  readonly level: number;
  /** The id of the scenario whose lesson explains the exercise. */
  readonly lesson: string;
  readonly sources: readonly string[];
  /** The introduction to the task, which precedes the stages. */
  readonly brief: string;
  readonly stages: readonly StageBrief[];
  readonly starter: string;
  readonly reference: string;
  /** Correct solutions in other styles, by file name. The grader must accept all of them. */
  readonly alternativeSolutions: Readonly<Record<string, string>>;
  /** Solutions with one seeded bug each, along with the property that must catch it. */
  readonly mutants: readonly SolutionMutant[];
  readonly grader: ExerciseGraderDefinition;
}

interface StageBrief {
  readonly id: string;
  readonly title: string;
  readonly markdown: string;
  /** The hints, ordered from a gentle nudge to nearly the answer. */
  readonly hints: readonly string[];
}

const EXERCISES_DIRECTORY = 'content/exercises';
const headerSchema = z.strictObject({
  title: z.string('a title'),
  topic: z.string('a topic, such as consensus'),
  level: z.int('an integer from 1 to 5').min(1, 'at least 1').max(5, 'at most 5'),
  lesson: z.string('the ID of the scenario whose lesson explains the exercise, such as raft'),
  sources: z.array(z.string('a string'), 'a list').min(1, 'a list of at least one source'),
});

export const listExerciseIds = (): string[] => listSubfolders(join(projectRoot, EXERCISES_DIRECTORY));

const exerciseCache = new Map<string, CodingExercise>();

let cachedHeaders: readonly Pick<CodingExercise, 'id' | 'title' | 'topic' | 'level' | 'lesson'>[] | undefined;

/**
 * Returns the metadata of every exercise, easiest first, without loading any grader.
 *
 * @throws ContentFileError if a brief's header is invalid.
 */
export function listExerciseMetadata(): NonNullable<typeof cachedHeaders> {
  cachedHeaders ??= listExerciseIds()
    .map((id) => {
      const file = `${EXERCISES_DIRECTORY}/${id}/brief.md`;
      return {
        id,
        ...parseFrontMatter(readTextFile(join(projectRoot, file)), file, headerSchema, 'a brief').data,
      };
    })
    .sort((a, b) => a.level - b.level);
  return cachedHeaders;
}

/**
 * Loads an exercise and caches it.
 *
 * @throws InvalidInputError suggesting the closest id if there is no such exercise.
 * @throws ContentFileError with the file and line if the exercise is malformed.
 */
export async function loadExercise(id: string): Promise<CodingExercise> {
  if (!exerciseCache.has(id)) exerciseCache.set(id, await readExerciseFolder(id));
  return getOrThrow(exerciseCache, id);
}

async function readExerciseFolder(id: string): Promise<CodingExercise> {
  const ids = listExerciseIds();
  if (!ids.includes(id)) {
    const suggestion = findClosestMatch(id, ids);
    throw new InvalidInputError(
      `Unknown exercise \`${id.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available exercises: ${ids.join(', ')}.`,
    );
  }
  const path = (name: string) => `${EXERCISES_DIRECTORY}/${id}/${name}`;
  const read = (name: string) => {
    const file = join(projectRoot, path(name));
    if (!existsSync(file)) throw new ContentFileError(path(name), 1, 'this file is missing');
    return readTextFile(file);
  };
  const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';
  const loaded = (await import(
    pathToFileURL(join(codeRoot, EXERCISES_DIRECTORY, id, `grader${extension}`)).href
  )) as {
    default: ExerciseGraderDefinition;
  };
  const { data, lines, endLineIndex, getFieldLine } = parseFrontMatter(
    read('brief.md'),
    path('brief.md'),
    headerSchema,
    'a brief',
  );
  const { brief, stages } = parseBrief(lines, endLineIndex + 1, path('brief.md'));
  const grader = loaded.default;
  validateStages(stages, grader, path('brief.md'), getFieldLine('title'));
  const reference = read('reference.ts');
  const alternativesPath = join(projectRoot, path('right'));
  return {
    id,
    ...data,
    brief,
    stages,
    starter: read('starter.ts') + API_CHEAT_SHEET,
    reference,
    alternativeSolutions: Object.fromEntries(
      (existsSync(alternativesPath) ? readdirSync(alternativesPath) : [])
        .filter((name) => !name.startsWith('.'))
        .sort()
        .map((name) => [name.replace(/\.\w+$/, ''), read(`right/${name}`)]),
    ),
    mutants: parseSolutionMutants(
      read('wrong.md'),
      path('wrong.md'),
      reference,
      Object.keys(grader.scenario.properties),
    ),
    grader,
  };
}

/** Returns the instructions for all stages as Markdown, without the hints. */
export const formatBrief = ({ brief, stages }: CodingExercise): string =>
  [brief, ...stages.map((stage) => `## ${stage.title}\n\n${stage.markdown}`)].join('\n\n');

type LocatedStage = StageBrief & { readonly line: number };

/**
 * Splits a brief into its introduction and stages. A stage begins with `## id: title` and ends with a
 * numbered list under `### Hints`.
 */
function parseBrief(lines: readonly string[], from: number, file: string) {
  const text = lines.slice(from).join('\n');
  const [brief = '', ...rest] = text.split(/^## /m);
  let line = from + brief.split('\n').length;
  const stages = rest.map((section): LocatedStage => {
    const headingMatch = /^([a-z][a-z0-9-]*): (.+)\n/.exec(section);
    if (!headingMatch)
      throw new ContentFileError(
        file,
        line,
        'a stage must start with `## id: title`, such as `## election: Elect one leader`',
      );
    const [markdown = '', hints = ''] = section.slice(headingMatch[0].length).split(/^### Hints$/m);
    const list = hints
      .split(/^\d+\. /m)
      .slice(1)
      .map((hint) => hint.trim().replaceAll('\n', ' '));
    if (list.length < 2)
      throw new ContentFileError(
        file,
        line,
        `stage ${headingMatch[1]} needs a \`### Hints\` section with at least two numbered hints`,
      );
    const stage = {
      id: getElementOrThrow(headingMatch, 1),
      title: getElementOrThrow(headingMatch, 2).trim(),
      markdown: unwrapParagraphs(markdown.trim()),
      hints: list,
      line,
    };
    line += section.split('\n').length - 1;
    return stage;
  });
  return { brief: unwrapParagraphs(brief.trim()), stages };
}

/** Joins the wrapped lines of each paragraph, because chat platforms display every line break. */
const unwrapParagraphs = (markdown: string): string =>
  markdown
    .split(/(^```[\s\S]*?^```$)/m)
    .map((part, i) => (i % 2 === 1 ? part : part.replace(/(?<=^[^#\n].*)\n(?![\n#>|]|[-*] |\d+\. )/gm, ' ')))
    .join('');

function validateStages(
  stages: readonly LocatedStage[],
  { stages: graderStages, scenario }: ExerciseGraderDefinition,
  file: string,
  titleLine: number,
): void {
  for (const { id, line } of stages)
    if (!Object.hasOwn(graderStages, id))
      throw new ContentFileError(
        file,
        line,
        `stage ${id} is not defined in grader.ts, which defines ${Object.keys(graderStages).join(', ')}`,
      );
  for (const [id, { presets, requiredProperties }] of Object.entries(graderStages)) {
    if (!stages.some((stage) => stage.id === id))
      throw new ContentFileError(
        file,
        titleLine,
        `stage ${id} is defined in grader.ts but has no section here. Add \`## ${id}: title\``,
      );
    for (const name of presets)
      if (!Object.hasOwn(scenario.presets, name))
        throw new Error(`${scenario.id}: stage ${id} uses the unknown preset ${name}`);
    for (const name of requiredProperties)
      if (!Object.hasOwn(scenario.properties, name))
        throw new Error(`${scenario.id}: stage ${id} requires the unknown property ${name}`);
  }
}
