/** Measures whether `/ask` leads to the right lesson, and whether it declines questions that the course doesn't cover. */
import { join } from 'node:path';
import { UsageError, writeOutput } from '../../src/cli/command-line.ts';
import { openConfiguredEmbeddingModel } from '../../src/cli/configured-model.ts';
import { getOverviewLessonId } from '../../src/content/lessons/curriculum.ts';
import { loadQuestionBank } from '../../src/content/questions/index.ts';
import {
  type CourseContent,
  getCurriculum,
  getGlossary,
  getLessonSearch,
} from '../../src/features/course/rules/curriculum.ts';
import { recognizeRequest } from '../../src/features/course/rules/requests.ts';
import { loadScenarios, projectRoot } from '../../src/infra/content-loader.ts';
import type { EmbeddingModel } from '../../src/infra/embeddings/index.ts';
import { formatRate, readCaseLines } from './cases.ts';

export interface AskCase {
  readonly id: string;
  readonly question: string;
  /** The acceptable lesson IDs. An off-topic question has none. */
  readonly expected: readonly string[];
}

const COLUMNS = ['id', 'question', 'expect'];
const FORMAT =
  'Expected the tab-separated columns id, question and expect (lesson IDs separated by |, or none).';

/** Converts a label to a lesson ID. `topic:x` stands for that topic's overview. */
export const toLessonId = (label: string): string => label.replace(/^topic:(.+)/, getOverviewLessonId('$1'));

export const loadCourseContent = async (): Promise<CourseContent> => ({
  scenarios: await loadScenarios(),
  learning: { bank: await loadQuestionBank(join(projectRoot, 'questions')) },
});

/**
 * Reads a TSV file, with or without a header row.
 *
 * @throws UsageError if the file is unreadable, malformed or empty.
 */
export function readAskCases(file: string): AskCase[] {
  const cases = readCaseLines(file, FORMAT).flatMap(({ text, where }): AskCase[] => {
    const cells = text.split('\t').map((cell) => cell.trim());
    if (COLUMNS.every((name, i) => cells[i] === name)) return [];
    const [id, question, expect = ''] = cells;
    const labels = expect.split('|').map((label) => label.trim());
    if (!id || !question || !labels.every((label) => /^[\w:-]+$/.test(label)))
      throw new UsageError(`${where} is malformed. ${FORMAT}`);
    return [{ id, question, expected: expect === 'none' ? [] : labels.map(toLessonId) }];
  });
  if (cases.length === 0) throw new UsageError(`${file} has no questions. ${FORMAT}`);
  return cases;
}

/**
 * Asks each question as `/ask` does, trying the glossary before the search. A definition comes first, and counts as
 * the lesson that it links to. Declining an answerable question, or treating it as a request, counts as a miss.
 *
 * @returns Counts of questions, and each case with the three best lessons (`ranked`) and those that the reply shows
 *   (`offered`), best first. A deep dive belongs to no lesson, so it is skipped.
 * @throws Error if a model is given but fails, because the figures would then mix two methods.
 */
export async function measureAskAccuracy(
  content: CourseContent,
  cases: readonly AskCase[],
  model?: EmbeddingModel,
) {
  const search = await getLessonSearch(content);
  if (model) await search.prepare(model);
  const findLessons = async (question: string): Promise<{ ranked: string[]; offered: string[] }> => {
    const entry = getGlossary(content).findEntry(question);
    if (!entry && (await recognizeRequest(question, content))) return { ranked: [], offered: [] };
    const { answers, topLessons, method } = await search.ask(question, { model, isEligible: () => true });
    if (model && method === 'keywords') throw new Error(`${model.name} failed during the evaluation.`);
    const definedIn = entry?.location?.lesson;
    const first = definedIn ? [definedIn.id] : [];
    return {
      ranked: [...new Set([...first, ...topLessons.map(({ id }) => id)])].slice(0, 3),
      offered: [...new Set([...first, ...answers.flatMap(({ lesson }) => lesson?.id ?? [])])],
    };
  };
  const results = [];
  for (const askCase of cases) results.push({ ...askCase, ...(await findLessons(askCase.question)) });
  const answerable = results.filter(({ expected }) => expected.length > 0);
  const offTopic = results.filter(({ expected }) => expected.length === 0);
  const countInTop = (k: number) =>
    answerable.filter(({ expected, ranked }) => ranked.slice(0, k).some((id) => expected.includes(id)))
      .length;
  return {
    results,
    answerable: answerable.length,
    top1: countInTop(1),
    top3: countInTop(3),
    shown: answerable.filter(({ expected, offered }) => offered.some((id) => expected.includes(id))).length,
    unanswered: answerable.filter(({ offered }) => offered.length === 0).length,
    offTopic: offTopic.length,
    declined: offTopic.filter(({ offered }) => offered.length === 0).length,
  };
}

/** Prints each question whose first answer is wrong, and then the figures on the last line. */
export async function evaluateAsk(file: string): Promise<void> {
  const cases = readAskCases(file);
  const [content, model] = await Promise.all([loadCourseContent(), openConfiguredEmbeddingModel()]);
  const unknownIds = new Set(
    cases.flatMap(({ expected }) => expected).filter((id) => !getCurriculum(content).get(id)),
  );
  if (unknownIds.size > 0) writeOutput(`These expected lessons don't exist: ${[...unknownIds].join(', ')}.`);
  const { results, answerable, top1, top3, shown, unanswered, offTopic, declined } = await measureAskAccuracy(
    content,
    cases,
    model,
  );
  for (const { id, question, expected, offered } of results) {
    const [first] = offered;
    if (first === undefined ? expected.length > 0 : !expected.includes(first))
      writeOutput(
        `${id}\t${question}\texpected ${expected.join('|') || 'none'}\tgot ${offered.join(', ') || 'none'}`,
      );
  }
  writeOutput(
    `top-1 ${formatRate(top1, answerable)}, top-3 ${formatRate(top3, answerable)}, off-topic declined ${formatRate(declined, offTopic)}, right lesson shown ${formatRate(shown, answerable)}, on-topic with no answer ${formatRate(unanswered, answerable)}, method: ${model ? `${model.name} and keywords` : 'keywords only'}`,
  );
}
