/** The curriculum: all lessons in their recommended order, and the links between them. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario, ScenarioRegistry } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import * as z from 'zod';
import { projectRoot } from '../../infra/content-loader.ts';
import { diskCache } from '../../infra/disk-cache.ts';
import { readTextFile } from '../../lib/text-file.ts';
import { type Frequency, frequencySchema } from '../frequency.ts';
import { parseFrontMatter } from '../front-matter.ts';
import type { Question, QuestionBank, QuestionTopic } from '../questions/index.ts';
import { type LessonPage, parseLessonPages } from './pages.ts';

/** `content/lessons/<id>.md`, `scenarios/<id>/lesson.md`, or a topic's overview: `questions/<topic>/README.md`. */
export interface Lesson {
  /** The file's name, the scenario's id, or `<topic>-overview`. */
  readonly id: string;
  readonly title: string;
  readonly topic: QuestionTopic;
  readonly scenario?: Scenario;
  /** True for the interview fundamentals in `content/lessons/`, which most candidates should read first. */
  readonly isFundamental?: true;
  readonly frequency: Frequency;
  /** A lesson has at least one page. */
  readonly pages: readonly LessonPage[];
}

interface LessonLink {
  readonly sourceLesson: Lesson;
  /** The page of `sourceLesson` that mentions `targetLesson` most often. */
  readonly sourcePage: LessonPage;
  readonly targetLesson: Lesson;
  readonly mentionCount: number;
}

export interface Curriculum {
  readonly topics: readonly QuestionTopic[];
  /** Lessons are grouped by topic, with each topic's overview first. */
  readonly lessons: readonly Lesson[];
  /** Finds a lesson by its own id or by that of its scenario. */
  get(id: string): Lesson | undefined;
  /** Returns the links to and from a lesson, strongest first. */
  getLinks(lesson: Lesson): readonly LessonLink[];
  /**
   * Returns the fundamentals lesson that the question's id starts with, or else the lesson of its scenario, or
   * else the lesson named in its id, or else its topic's overview.
   */
  findLessonForQuestion(question: Question): Lesson | undefined;
}

/** The foundations come first. Other topics and scenarios follow in alphabetical order. */
const FIRST_TOPICS = [
  'design',
  'storage',
  'networking',
  'consistency',
  'clocks',
  'consensus',
  'state',
  'patterns',
  'aws',
];
const FIRST_LESSONS = ['raft', 'timeout-retry', 'circuit-breaker', 'bulkhead', 'saga'];

function sortWithPriority<T extends { readonly id: string }>(
  items: readonly T[],
  priorityIds: readonly string[],
): T[] {
  const getRank = ({ id }: T) => (priorityIds.includes(id) ? priorityIds.indexOf(id) : priorityIds.length);
  return [...items].sort((a, b) => getRank(a) - getRank(b));
}

export const getOverviewLessonId = (topic: string): string => `${topic}-overview`;

/** An overview has all the exercises of its topic, and any other lesson has those of its scenario. */
export const isExerciseForLesson = (
  exercise: { readonly lesson: string; readonly topic: string },
  { id, scenario }: Lesson,
): boolean => exercise.lesson === scenario?.id || id === getOverviewLessonId(exercise.topic);

export function loadCurriculum(sims: ScenarioRegistry, bank: QuestionBank): Curriculum {
  const orderedScenarios = sortWithPriority(
    sims.ids.map((id) => sims.get(id)),
    FIRST_LESSONS,
  );
  const fundamentals = loadFundamentals(sims);
  const topicsWithoutQuestions = [
    ...new Set([...orderedScenarios, ...fundamentals].map(({ topic }) => topic)),
  ].filter((id) => !bank.topics.some((t) => t.id === id));
  const topics = sortWithPriority(
    [...bank.topics, ...topicsWithoutQuestions.map((id) => ({ id, title: id }))],
    FIRST_TOPICS,
  );
  const lessons = topics.flatMap((topic) => [
    ...readLesson(`questions/${topic.id}/README.md`, {
      id: getOverviewLessonId(topic.id),
      title: `${topic.title}: overview`,
      topic,
    }),
    ...fundamentals.flatMap((lesson) => (lesson.topic === topic.id ? { ...lesson, topic } : [])),
    ...orderedScenarios
      .filter((scenario) => scenario.topic === topic.id)
      .flatMap((scenario) =>
        readLesson(`scenarios/${scenario.id}/lesson.md`, {
          id: scenario.id,
          title: scenario.title,
          topic,
          scenario,
        }),
      ),
  ]);
  const get = (id: string) =>
    lessons.find((lesson) => lesson.id === id) ?? lessons.find(({ scenario }) => scenario?.id === id);
  return {
    topics,
    lessons,
    get,
    getLinks: (lesson) =>
      lessons
        .filter((other) => other !== lesson)
        .flatMap((other) => [...findLink(lesson, other), ...findLink(other, lesson)])
        .sort((a, b) => b.mentionCount - a.mentionCount),
    findLessonForQuestion: ({ id, run, topic }) =>
      lessons.find((lesson) => lesson.isFundamental && id.startsWith(`${lesson.id}-`)) ??
      get(run?.scenario ?? '') ??
      lessons.find((lesson) => lesson.topic.id === topic && `-${id}-`.includes(`-${lesson.id}-`)) ??
      get(getOverviewLessonId(topic)),
  };
}

const lessonHeaderSchema = z.strictObject({ frequency: frequencySchema });

const fundamentalsHeaderSchema = lessonHeaderSchema.extend({
  topic: z.string('the id of a topic, such as storage'),
  /** The position within the topic. Lower numbers come first. */
  order: z.number('a number').default(0),
  scenario: z.string('the id of the scenario that the lesson explains').optional(),
});

/** @throws ContentFileError if a lesson's front matter is invalid. */
function loadFundamentals(scenarios: ScenarioRegistry) {
  const folder = join(projectRoot, 'content/lessons');
  const names = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.md')) : [];
  return names
    .sort()
    .map((name) => {
      const source = readTextFile(join(folder, name));
      const { data, pages } = parseLesson(source, `content/lessons/${name}`, fundamentalsHeaderSchema);
      const scenario = scenarios.ids.find((id) => id === data.scenario);
      return {
        ...data,
        id: name.slice(0, -'.md'.length),
        title: getElementOrThrow(pages, 0).title,
        scenario: scenario === undefined ? undefined : scenarios.get(scenario),
        isFundamental: true as const,
        pages,
      };
    })
    .sort((a, b) => a.order - b.order);
}

/** Front matter is optional outside `content/lessons/`. */
function readLesson(path: string, metadata: Omit<Lesson, 'pages' | 'frequency'>): Lesson[] {
  const file = join(projectRoot, path);
  if (!existsSync(file)) return [];
  const source = readTextFile(file);
  const { data, pages } = parseLesson(
    source.startsWith('---') ? source : `---\n---\n${source}`,
    path,
    lessonHeaderSchema,
  );
  return pages.length === 0 ? [] : [{ ...metadata, ...data, pages }];
}

function parseLesson<Schema extends z.ZodObject>(source: string, file: string, headerSchema: Schema) {
  return diskCache.getOrCompute(file, source, () => {
    const { data, lines, endLineIndex } = parseFrontMatter(source, file, headerSchema, 'a lesson');
    return { data, pages: parseLessonPages(lines.slice(endLineIndex + 1).join('\n'), file) };
  });
}

/**
 * Counts how often a text names a scenario. `circuit-breaker` matches "Circuit breakers", but CAP must be in
 * capitals because "cap" is an ordinary word.
 */
function countLessonMentions(content: string, { id, title }: Lesson): number {
  const isAcronym = title.includes(id.toUpperCase());
  const name = isAcronym ? id.toUpperCase() : id.replaceAll('-', '[ -]');
  return (
    content.match(new RegExp(`\\b${name}s?\\b|\\bsimulate ${id}\\b`, isAcronym ? 'g' : 'gi'))?.length ?? 0
  );
}

/** An overview links to every lesson of its topic, and any lesson links to those that it mentions. */
function findLink(sourceLesson: Lesson, targetLesson: Lesson): LessonLink[] {
  if (!targetLesson.scenario && !targetLesson.isFundamental) return [];
  const counts = sourceLesson.pages.map((page) =>
    page.isAppendix ? 0 : countLessonMentions(`${page.title} ${page.markdown}`, targetLesson),
  );
  const mentionCount = sum(counts) + Number(sourceLesson.id === getOverviewLessonId(targetLesson.topic.id));
  if (mentionCount === 0) return [];
  const sourcePage = getElementOrThrow(sourceLesson.pages, counts.indexOf(Math.max(...counts)));
  return [{ sourceLesson, targetLesson, sourcePage, mentionCount }];
}
