/** Loads the order of the course from `content/syllabus.yaml`. `docs/contributing/syllabus.md` describes the file. */
import { join } from 'node:path';
import { once, uniqBy } from 'es-toolkit';
import * as z from 'zod';
import { projectRoot } from '../infra/content-loader.ts';
import type { InterviewLevel } from './problems/index.ts';
import { slugSchema } from './problems/rubric.ts';
import type { Question } from './questions/index.ts';
import { type SectionRef, sectionSchema } from './section-ref.ts';
import { readYamlFile } from './yaml.ts';

export const SYLLABUS_FILE = 'content/syllabus.yaml';
const QUESTIONS_PER_UNIT = 5;
/** The position of a unit's prediction among its questions. Its story may give away the answers to those before it. */
export const PREDICTION_SLOT = 3;
const UNITS_PER_AMAZON_ROUND = 3;

/** A preset that has a story. */
export interface SimulationRef {
  readonly scenarioId: string;
  readonly preset: string;
}

/** A problem and what prepares a learner for it, all by ID. */
export interface Unit {
  /** The ID is permanent, but the unit's position is not. */
  readonly id: string;
  readonly title: string;
  /** An earlier unit that explains something that this one uses. A season that leaves it out links to it. */
  readonly buildsOn?: string;
  /** The problem to study. The rest of the unit may give away its answer. */
  readonly problem: string;
  /** Everything to read, in order. It includes the sections of `questions`. */
  readonly sections: readonly SectionRef[];
  /**
   * Five questions that code grades, in order, each with the section that explains it. The prediction is explained by its
   * two runs, so it adds nothing to the reading, and its own file names a section.
   */
  readonly questions: readonly { readonly id: string; readonly section?: SectionRef }[];
  /** The story of the unit's prediction. */
  readonly simulation: SimulationRef;
  /** A story on another of the unit's subjects, which a plan may assign. It earns no mark. */
  readonly secondSimulation?: SimulationRef;
  readonly puzzle: string;
  /** The problem to be interviewed on. The unit doesn't answer its central question. */
  readonly secondProblem: string;
  /** Coding exercises to offer, if any. */
  readonly exercises: readonly string[];
}

/** Parses `scenario/preset`. */
export function parseSimulation(text: string): SimulationRef {
  const [scenarioId = '', preset = ''] = text.split('/');
  return { scenarioId, preset };
}

const simulationSchema = z
  .string()
  .regex(/^[\w-]+\/[\w-]+$/, 'a preset such as `raft/partition`')
  .transform(parseSimulation);

const PRIORITY_KINDS = [
  'simulation',
  'reading',
  'questions',
  'interview',
  'problem',
  'design',
  'follow-up',
  'lesson',
  'puzzle',
  'exercise',
] as const;

const prioritySchema = z
  .string()
  .transform((text) => ({ kind: text.split('/', 1).join(), id: text.slice(text.indexOf('/') + 1) }))
  .pipe(z.object({ kind: z.enum(PRIORITY_KINDS), id: z.string() }));

/** Something that a plan can assign. A reading, questions and an interview have their unit's ID. */
export type Priority = z.output<typeof prioritySchema>;

const unitSchema = z
  .strictObject({
    id: slugSchema.max(24, 'at most 24 characters'),
    title: z.string().min(1).max(40, 'at most 40 characters'),
    buildsOn: slugSchema.optional(),
    problem: slugSchema,
    background: z.array(sectionSchema).default([]),
    questions: z
      .array(z.strictObject({ id: slugSchema, section: sectionSchema.optional() }))
      .length(QUESTIONS_PER_UNIT, `a list of ${QUESTIONS_PER_UNIT} questions`),
    simulation: simulationSchema,
    secondSimulation: simulationSchema.optional(),
    puzzle: slugSchema,
    secondProblem: slugSchema,
    exercises: z.array(slugSchema).default([]),
  })
  .transform(({ background, ...unit }) => {
    const sections = uniqBy(
      [...background, ...unit.questions.flatMap(({ section }) => section ?? [])],
      ({ lessonId, pageId }) => `${lessonId}#${pageId}`,
    );
    // A section often continues the example of an earlier one, so a reading finishes one lesson before the next.
    return { ...unit, sections: [...Map.groupBy(sections, ({ lessonId }) => lessonId).values()].flat() };
  });

const readSyllabus = once(() => {
  const list = z.array(prioritySchema);
  return readYamlFile(
    join(projectRoot, SYLLABUS_FILE),
    z.strictObject({
      units: z.array(unitSchema).min(1),
      ranking: z.array(slugSchema),
      priorities: z.strictObject({ 3: list, 4: list, 5: list }),
    }),
  );
});

/**
 * Lists the units in order. The first call reads them.
 *
 * @throws ContentFileError if the file is malformed.
 */
export const listUnits = (): readonly Unit[] => readSyllabus().units;

/** Lists the units' IDs, starting with those that even the shortest season should have. */
export const listRankedUnitIds = (): readonly string[] => readSyllabus().ranking;

/** Lists what a plan for this level can assign, most important first. */
export const listPriorities = (level: InterviewLevel): readonly Priority[] =>
  readSyllabus().priorities[level];

export const findUnit = (unitId: string): Unit | undefined => listUnits().find(({ id }) => id === unitId);

/** Returns the kind of round that a unit's interview defaults to. Every third one rehearses the Leadership Principles too. */
export const getUnitRound = (unit: Pick<Unit, 'id'> | undefined): 'design' | 'amazon' =>
  listUnits().some(({ id }, index) => id === unit?.id && (index + 1) % UNITS_PER_AMAZON_ROUND === 0)
    ? 'amazon'
    : 'design';

/** Finds the unit whose card offers this. Lessons and the problems outside the units have none. */
export function findUnitOfPriority({ kind, id }: Priority): Unit | undefined {
  switch (kind) {
    case 'simulation': {
      const { scenarioId, preset } = parseSimulation(id);
      return listUnits().find(({ simulation, secondSimulation }) =>
        [simulation, secondSimulation].some((one) => one?.scenarioId === scenarioId && one.preset === preset),
      );
    }
    case 'reading':
    case 'questions':
    case 'interview':
      return findUnit(id);
    case 'problem':
    case 'design':
    case 'follow-up':
      return listUnits().find(({ problem }) => problem === id);
    case 'puzzle':
      return listUnits().find(({ puzzle }) => puzzle === id);
    case 'exercise':
      return listUnits().find(({ exercises }) => exercises.includes(id));
    case 'lesson':
      return undefined;
  }
}

export const isGradedByCode = ({ kind }: Question): boolean => kind !== 'text';
