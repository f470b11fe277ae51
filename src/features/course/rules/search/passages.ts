/** The short passages by which the search finds a question's lesson. What it quotes is in `answers.ts`. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Curriculum, Lesson } from '../../../../content/lessons/curriculum.ts';
import type { Glossary } from '../../../../content/lessons/glossary.ts';
import { type LessonPage, splitPageIntoQuotableParts } from '../../../../content/lessons/pages.ts';
import type { Question, QuestionBank } from '../../../../content/questions/index.ts';
import { projectRoot } from '../../../../infra/content-loader.ts';
import { readTextFile } from '../../../../lib/text-file.ts';
import type { SearchHit } from './text-index.ts';

/**
 * A paragraph of a `page`, the explanation of a `question` or, if both are absent, the description of a
 * preset.
 */
export interface LessonPassage {
  readonly lesson: Lesson;
  readonly page?: LessonPage;
  readonly question?: Question;
  /** Marks a definition from the glossary, in which case `page` is the page that teaches the term. */
  readonly isDefinition?: true;
  /** The ranking weight. An ordinary paragraph has weight 1. */
  readonly searchWeight: number;
  readonly heading: string;
  readonly markdown: string;
}

export type PassageSearchHit = SearchHit<LessonPassage>;

export const collectLessonPassages = (
  lesson: Lesson,
  course: Curriculum,
  bank: QuestionBank,
): LessonPassage[] => [
  ...getParagraphPassages(lesson, course),
  ...getPresetPassages(lesson),
  ...bank.questions
    .filter((q) => q.explanation !== '' && course.findLessonForQuestion(q) === lesson)
    .map((q) => createExplanationPassage(q, lesson)),
];

/** Definitions let a question find a lesson by any name of a term, even one that the lesson itself doesn't use. */
export const collectDefinitionPassages = (lesson: Lesson, { entries }: Glossary): LessonPassage[] =>
  entries
    .filter(({ lessonId }) => lessonId === lesson.id)
    .map(({ term, synonyms, definition, location }) => ({
      lesson,
      page: location?.page ?? lesson.pages[0],
      isDefinition: true,
      searchWeight: 1,
      heading: [term, ...synonyms].join(', '),
      markdown: definition,
    }));

/**
 * Lessons put a term in bold where they define it, and start a list item with the question that it answers in
 * italics.
 */
export const EMPHASIS_PATTERN = /\*\*[^*]+\*\*|^\*[^*]+\*/g;

/**
 * Matches pages that only touch on subjects taught elsewhere. On other pages, the first paragraph explains
 * the title and so ranks higher.
 */
const SIDE_NOTE_TITLE_PATTERN = /^(?:On AWS|In real systems|In the interview|Common follow-up questions)/;

const getParagraphPassages = (lesson: Lesson, course: Curriculum): LessonPassage[] =>
  lesson.pages
    .filter((page) => !page.isAppendix)
    .flatMap((page) =>
      [...splitPageIntoQuotableParts(page), getStoryText(page, course)]
        .filter(Boolean)
        .map((markdown, i) => ({
          searchWeight: SIDE_NOTE_TITLE_PATTERN.test(page.title) ? 0.75 : i === 0 ? 1.15 : 1,
          lesson,
          page,
          heading: [page.title, ...(markdown.match(EMPHASIS_PATTERN) ?? [])].join(' '),
          markdown,
        })),
    );

/** Returns the moments and reasons of a page's story, if any, without the placeholders that only a run could fill. */
export function getStoryText({ diagram }: LessonPage, course: Curriculum): string {
  if (!diagram?.story) return '';
  const { scenarioId, preset } = diagram.story;
  const moments = course.get(scenarioId)?.scenario?.stories?.[preset]?.moments ?? [];
  return moments.map(({ text, reason }) => `${text}. ${reason}`.replace(/\{[\w.]+\}/g, '')).join(' ');
}

function getPresetPassages(lesson: Lesson): LessonPassage[] {
  const scenarioId = lesson.scenario?.id ?? lesson.id;
  const presetHeadlines = readPresetHeadlines(scenarioId);
  return Object.entries(lesson.scenario?.presets ?? {}).map(([name, { title, description }]) => ({
    lesson,
    searchWeight: 1,
    heading: `${name} ${title}`,
    markdown: `${description} ${presetHeadlines.get(name) ?? ''}`,
  }));
}

/**
 * Reads each preset's headline from the golden files, which the tests keep current. Running every preset
 * would take seconds.
 */
function readPresetHeadlines(scenario: string): Map<string, string> {
  const folder = join(projectRoot, 'scenarios', scenario, 'golden');
  const pages = existsSync(folder) ? readdirSync(folder).map((name) => readTextFile(join(folder, name))) : [];
  const matches = pages
    .join('\n')
    .matchAll(/^simulate (?!.*--(?:variant|set)).*--preset (\S+).*\n----\n(.+)/gm);
  return new Map([...matches].map(([, preset = '', headline = '']) => [preset, headline]));
}

const createExplanationPassage = (question: Question, lesson: Lesson): LessonPassage => ({
  lesson,
  question,
  // An explanation ranks lower because it was written for a different question.
  searchWeight: 0.7,
  heading: question.id,
  markdown: question.explanation,
});
