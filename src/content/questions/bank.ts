import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { findClosestMatch, InvalidInputError } from '@quorum/util';
import { diskCache } from '../../infra/disk-cache.ts';
import { listSubfolders } from '../../lib/folders.ts';
import { readTextFile } from '../../lib/text-file.ts';
import { ContentFileError } from '../body.ts';
import { parseQuestion } from './parse.ts';
import type { Question } from './question.ts';

export interface QuestionTopic {
  readonly id: string;
  /** The first heading of the topic's README, or else a title derived from its id. */
  readonly title: string;
}

export interface QuestionBank {
  /** The questions to choose from, one for each review card, sorted by topic and then by id. */
  readonly questions: readonly Question[];
  /** These also include retired questions, and the twins and fixes that are reached only through another question. */
  readonly allQuestions: readonly Question[];
  readonly topics: readonly QuestionTopic[];
  /** One message, with file and line, for each question that could not be loaded. */
  readonly loadErrors: readonly string[];
  get(id: string): Question | undefined;
  /** Returns the question whose `twinOf` is this id. */
  getTwin(id: string): Question | undefined;
  /** Returns the question whose `fixFor` is this id. */
  getFix(id: string): Question | undefined;
  /** Returns the first question of the pair that predicts a change to this story. */
  getPrediction(story: { readonly scenarioId: string; readonly preset: string }): Question | undefined;
  filter(filter: { readonly topic?: string; readonly level?: number }): readonly Question[];
  /**
   * Finds a topic by its id or title.
   * @throws InvalidInputError if there is none. The message suggests the closest match.
   */
  resolveTopic(input: string): QuestionTopic;
}

/**
 * Loads every `<topic>/<id>.md` file in a folder. Errors in individual questions are collected in `loadErrors`
 * rather than thrown.
 */
export async function loadQuestionBank(folder: string): Promise<QuestionBank> {
  const parsed = listSubfolders(folder).map((topic) => {
    const files = readdirSync(join(folder, topic))
      .filter((name) => name.endsWith('.md'))
      .sort()
      .map((name) => ({ name, source: readTextFile(join(folder, topic, name)) }));
    return diskCache.getOrCompute(`questions/${topic}`, files, () => parseTopic(topic, files));
  });
  return createQuestionBank(
    parsed.flatMap(({ questions }) => questions),
    parsed.flatMap(({ topic, questions }) => (questions.length > 0 ? topic : [])),
    parsed.flatMap(({ errors }) => errors),
  );
}

function parseTopic(id: string, files: readonly { name: string; source: string }[]) {
  const questions: Question[] = [];
  const errors: string[] = [];
  let title: string | undefined;
  for (const { name, source } of files) {
    if (name === 'README.md') {
      title = /^#\s+(.+)$/m.exec(source)?.[1]?.trim();
      continue;
    }
    const file = `questions/${id}/${name}`;
    try {
      // Parsed strings are slices of the file and chains of fragments, which take far more memory than copies.
      const question = structuredClone(parseQuestion(source, file));
      if (question.id !== name.slice(0, -'.md'.length))
        throw new ContentFileError(file, 1, `the id \`${question.id}\` must match the file name`);
      if (question.topic !== id)
        throw new ContentFileError(file, 1, `the topic \`${question.topic}\` must match the folder name`);
      questions.push(question);
    } catch (error) {
      if (!(error instanceof ContentFileError)) throw error;
      errors.push(error.message);
    }
  }
  return { topic: { id, title: title ?? formatTopicId(id) }, questions, errors };
}

export function createQuestionBank(
  questions: readonly Question[],
  topics: readonly QuestionTopic[] = [...new Set(questions.map((q) => q.topic))]
    .sort()
    .map((id) => ({ id, title: formatTopicId(id) })),
  problems: readonly string[] = [],
): QuestionBank {
  const byId = new Map<string, Question>();
  const allProblems = [...problems];
  for (const question of questions) {
    const duplicate = byId.get(question.id);
    if (duplicate)
      allProblems.push(`${question.file}:1: the id ${question.id} is already used by ${duplicate.file}`);
    else byId.set(question.id, question);
  }
  for (const { file, replaces } of byId.values())
    if (replaces !== undefined && byId.has(replaces))
      allProblems.push(
        `${file}:1: this question replaces ${replaces}, which still exists; delete the old file`,
      );
  const allQuestions = [...byId.values()];
  const standalone = allQuestions.filter(({ twinOf, fixFor, retired }) => !twinOf && !fixFor && !retired);
  const twins = new Map(allQuestions.map((question) => [question.twinOf, question]));
  const fixes = new Map(allQuestions.map((question) => [question.fixFor, question]));
  const predictions = standalone.filter(({ outcomes }) => outcomes);
  return {
    questions: standalone,
    allQuestions,
    topics,
    loadErrors: allProblems,
    get: (id) => byId.get(id),
    getTwin: (id) => twins.get(id),
    getFix: (id) => fixes.get(id),
    getPrediction: ({ scenarioId, preset }) =>
      predictions.find(({ run }) => run?.scenario === scenarioId && run.preset === preset),
    filter: ({ topic, level }) =>
      standalone.filter(
        (q) => (topic === undefined || q.topic === topic) && (level === undefined || q.level === level),
      ),
    resolveTopic(input) {
      const normalized = input.trim().toLowerCase();
      const topic = topics.find((t) => t.id === normalized || t.title.toLowerCase() === normalized);
      if (topic) return topic;
      const ids = topics.map((t) => t.id);
      const suggestion = findClosestMatch(input.trim(), ids);
      throw new InvalidInputError(
        `Unknown topic \`${input.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available topics: ${ids.join(', ')}.`,
      );
    },
  };
}

/** Short ids such as `aws` are acronyms, and longer ones are words. */
const formatTopicId = (id: string): string =>
  id.length <= 3 ? id.toUpperCase() : `${id.charAt(0).toUpperCase()}${id.slice(1).replaceAll('-', ' ')}`;
