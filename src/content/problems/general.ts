/**
 * The two problems whose subject the candidate supplies: their own question, and a past project. Each is an ordinary
 * `Problem` with general probes as its topics, so the same state machine runs it. Neither is in the catalog.
 */
import { join } from 'node:path';
import { escapeMarkdown, truncateAtWord } from '@quorum/util';
import { mapValues, once, pickBy } from 'es-toolkit';
import * as z from 'zod';
import { projectRoot } from '../../infra/content-loader.ts';
import { readTextFile } from '../../lib/text-file.ts';
import { parseYamlContent } from '../yaml.ts';
import { getProblemCatalog } from './catalog.ts';
import { MODEL_ANSWER_SECTIONS, type ModelAnswer } from './model-answer.ts';
import { toNameKey } from './names.ts';
import type { Problem, Topic } from './problem.ts';
import { levelSchema, slugSchema } from './rubric.ts';

export const OWN_QUESTION_ID = 'my-question';
export const PAST_PROJECT_ID = 'past-project';

export const isGeneralProblem = (id: string): boolean => id === OWN_QUESTION_ID || id === PAST_PROJECT_ID;

export interface ProblemChoice {
  readonly problem: string;
  /** The candidate's own question, if the problem is `OWN_QUESTION_ID`. */
  readonly question?: string;
}

const FILE = 'content/problems/general-probes.yaml';
const MAX_TITLE_LENGTH = 60;

const pointSchema = z.strictObject({
  id: slugSchema,
  weight: z.enum(['must', 'should']).default('should'),
  level: levelSchema.default(3),
  term: z.string(),
  text: z.string(),
  advice: z.string(),
});

const agendaSchema = z.strictObject({
  title: z.string(),
  synonyms: z.array(z.string()),
  prompt: z.string(),
  expectations: z.strictObject({ 3: z.string(), 4: z.string(), 5: z.string() }),
  topics: z.record(
    slugSchema,
    z.strictObject({
      section: z.enum(['clarify', 'estimate', 'api', 'design', 'dive', 'failure']),
      question: z.string(),
      pushback: z.string().optional(),
      hint: z.string(),
      points: z.array(pointSchema).min(1).max(4),
    }),
  ),
});

function buildProblem(
  { topics: written, expectations, ...header }: z.output<typeof agendaSchema>,
  id: string,
): Problem {
  const topics = mapValues(
    written,
    (topic, topicId): Topic => ({
      ...topic,
      id: topicId,
      points: topic.points.map((point) => ({
        ...point,
        stage: topic.section,
        alternatives: [],
        learn: [],
        facts: [],
        estimates: [],
      })),
    }),
  );
  // Of the rubric, only the IDs of the deep dives are read.
  const blank = { question: '', points: [], pushback: '', answer: '' };
  const dives = pickBy(topics, (topic) => topic.section === 'dive' && topic.id !== 'hardest');
  const deepDives = mapValues(dives, () => blank);
  return {
    ...header,
    id,
    aliases: [],
    frequency: 'rarely',
    level: 3,
    peakRate: 0,
    reportedIn: [],
    sources: [],
    general: { topics, expectations },
    factSheet: { facts: [], unspecified: [], figures: {}, fillerWords: '' },
    rubric: {
      points: [],
      agenda: { api: blank, design: blank, deepDives, failure: blank, operations: blank },
    },
    modelAnswer: Object.fromEntries<unknown>(
      MODEL_ANSWER_SECTIONS.map((section) => [section, []]),
    ) as ModelAnswer,
  };
}

const listGeneralProblems = once((): Problem[] => {
  const agendas = parseYamlContent(
    readTextFile(join(projectRoot, FILE)),
    z.record(slugSchema, agendaSchema),
    FILE,
  );
  return Object.entries(agendas).map(([id, agenda]) => buildProblem(agenda, id));
});

/** Finds a problem of the catalog, or else a general one, by a name such as `chat app` or `my current project`. */
export const findProblemByName = (name: string): Problem | undefined =>
  getProblemCatalog().find(name) ??
  listGeneralProblems().find(({ id, title, synonyms }) =>
    [id, title, ...synonyms].map(toNameKey).includes(toNameKey(name)),
  );

/** Returns what an interview is about, or undefined if its problem has been removed. */
export function findInterviewProblem({ problem: id, question }: ProblemChoice): Problem | undefined {
  if (!isGeneralProblem(id)) return getProblemCatalog().find(id);
  const problem = listGeneralProblems().find((one) => one.id === id);
  if (!problem || id !== OWN_QUESTION_ID || !question) return problem;
  const title = question.replace(/\n.*/s, '').replace(/\s+/g, ' ').replace(/\.$/, '').trim();
  return {
    ...problem,
    title: truncateAtWord(title, MAX_TITLE_LENGTH) || problem.title,
    prompt: `The question is: ${escapeMarkdown(question)}`,
  };
}
