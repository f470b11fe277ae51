/**
 * What the search can quote. An answer must make sense alone, so it is never a single paragraph of an argument: that
 * paragraph could describe the naive approach, and leave its correction to the next one.
 */
import { join } from 'node:path';
import { stripMarkdown, truncateAtWord } from '@quorum/util';
import type { Curriculum, Lesson } from '../../../../content/lessons/curriculum.ts';
import type { Glossary } from '../../../../content/lessons/glossary.ts';
import { type LessonPage, splitPageIntoQuotableParts } from '../../../../content/lessons/pages.ts';
import { type Problem, readAgendaAnswers } from '../../../../content/problems/index.ts';
import {
  getQuestionKindHandler,
  type Question,
  type QuestionBank,
} from '../../../../content/questions/index.ts';
import { projectRoot } from '../../../../infra/content-loader.ts';
import { readTextFile } from '../../../../lib/text-file.ts';
import { EMPHASIS_PATTERN, getStoryText } from './passages.ts';

/**
 * An `example` is a section that only applies what others explain. A `note` is a paragraph about one product. An
 * `agenda` answer covers a problem's API, design, failures or operations.
 */
export type AnswerKind =
  | 'section'
  | 'example'
  | 'self-check'
  | 'note'
  | 'follow-up'
  | 'quiz'
  | 'deep-dive'
  | 'agenda';

/** A section of a lesson, one of its notes or follow-up questions, a quiz question, or an interview's question. */
export interface Answer {
  /** Buttons carry it. A section's is `<lesson>/<page>`, and a deep dive's is `dive/<problem>/<deep dive>`. */
  readonly id: string;
  readonly kind: AnswerKind;
  /** Plain text. */
  readonly title: string;
  /** The name of the lesson or problem that it comes from. */
  readonly source: string;
  readonly markdown: string;
  /** Only an interview's question has no lesson. */
  readonly lesson?: Lesson;
  readonly page?: LessonPage;
  /** The position in `markdown` of the page's picture, if the text refers to it. */
  readonly pictureOffset?: number;
  readonly question?: Question;
  readonly problem?: Problem;
  /** The `/simulate` command that demonstrates it. */
  readonly runCommand?: string;
}

/** An answer with the texts by which it is found. */
export interface AnswerDraft {
  readonly answer: Answer;
  /** The names of its lesson or problem. */
  readonly context: string;
  /** Its headings, and the questions that it answers, which end with a question mark. */
  readonly phrasings: readonly string[];
  readonly body: string;
}

/** The questions of `content/search-questions.txt`, by answer id. */
type ListedQuestions = ReadonlyMap<string, readonly string[]>;

const MAX_QUIZ_TITLE_LENGTH = 80;
/** The paragraphs of these pages have nothing to do with each other. */
const NOTES_TITLE_PATTERN = /^(?:On AWS|In real systems|Common follow-up questions)/;
const EXAMPLE_TITLE_PATTERN = /^(?:Worked example|In the interview)/;
const FOLLOW_UP_PATTERN = /^\*([^*]+)\* ([\s\S]+)/;

export function loadListedQuestions(): ListedQuestions {
  const questions = new Map<string, string[]>();
  let prefix = '';
  for (const line of readTextFile(join(projectRoot, 'content/search-questions.txt')).split('\n')) {
    const [, kind, owner] = /^(lesson|problem) (\S+)$/.exec(line) ?? [];
    const [, id, text] = /^([\w-]+): (.+)/.exec(line) ?? [];
    if (owner) prefix = kind === 'problem' ? `dive/${owner}` : owner;
    else if (text) questions.set(`${prefix}/${id}`, text.split(/(?<=\?) /));
  }
  return questions;
}

export function collectLessonAnswers(
  lesson: Lesson,
  course: Curriculum,
  bank: QuestionBank,
  glossary: Glossary,
  listed: ListedQuestions,
): AnswerDraft[] {
  const context = `${lesson.id} ${lesson.title}`;
  return [
    ...lesson.pages
      .filter((page) => !page.isAppendix)
      .flatMap((page) =>
        NOTES_TITLE_PATTERN.test(page.title)
          ? collectNotes(lesson, page)
          : collectSection(lesson, page, course, glossary, listed),
      ),
    // A prediction is left out, because quoting it would give its answer to someone who has yet to guess.
    ...bank.questions
      .filter((question) => !question.outcomes && course.findLessonForQuestion(question) === lesson)
      .map((question) => createQuizAnswer(question, lesson)),
  ].map((draft) => ({ ...draft, context }));
}

type LessonDraft = Omit<AnswerDraft, 'context'>;

function collectSection(
  lesson: Lesson,
  page: LessonPage,
  course: Curriculum,
  { entries }: Glossary,
  listed: ListedQuestions,
): LessonDraft[] {
  const id = `${lesson.id}/${page.id}`;
  const terms = entries.filter(({ location }) => location?.page === page);
  const names = terms.flatMap(({ term, synonyms }) => [term, ...synonyms]);
  const section: Answer = {
    id,
    kind: EXAMPLE_TITLE_PATTERN.test(page.title) && !listed.has(id) ? 'example' : 'section',
    title: page.title,
    source: lesson.title,
    markdown: page.markdown,
    lesson,
    page,
    pictureOffset: (page.diagram ?? page.figure) && page.pictureOffset,
    runCommand: page.runCommands[0],
  };
  const drafts = [
    {
      answer: section,
      phrasings: [page.title, ...names.map((name) => `What is ${name}?`), ...(listed.get(id) ?? [])],
      body: [page.markdown, getStoryText(page, course), ...terms.map((term) => term.definition)].join(' '),
    },
  ];
  if (!page.selfCheck) return drafts;
  // A self-check refers to its section's example, so it is quoted after the section.
  const { question, answer } = page.selfCheck;
  const selfCheck: Answer = {
    ...section,
    id: `${id}/check`,
    markdown: `${page.markdown}\n\n**${stripMarkdown(question)}** ${answer}`,
    kind: 'self-check',
  };
  return [...drafts, { answer: selfCheck, phrasings: [question], body: `${page.title} ${answer}` }];
}

const collectNotes = (lesson: Lesson, page: LessonPage): LessonDraft[] =>
  (page.title.startsWith('Common')
    ? page.markdown.split(/\n+(?:- )?(?=\*[^*])/)
    : splitPageIntoQuotableParts(page)
  ).map((part, i) => {
    const [, question, markdown = part] = FOLLOW_UP_PATTERN.exec(part.replace(/^- /, '')) ?? [];
    const names = question ? [question] : (part.match(EMPHASIS_PATTERN) ?? []).map(stripMarkdown);
    const subject = names[0]?.replace(/[.:]$/, '');
    return {
      answer: {
        id: `${lesson.id}/${page.id}/${i}`,
        kind: question ? 'follow-up' : 'note',
        title: question ? stripMarkdown(question) : subject ? `${page.title}: ${subject}` : page.title,
        source: lesson.title,
        markdown,
        lesson,
        page,
      },
      phrasings: names,
      body: question ? markdown : `${page.title} ${markdown}`,
    };
  });

/** Leaves out wrong options and traps, which a reader could take for the answer. */
function createQuizAnswer(question: Question, lesson: Lesson): LessonDraft {
  const { id, prompt, explanation, run } = question;
  const handler = getQuestionKindHandler(question);
  const solution = handler.manualGrading
    ? handler.formatSolution(question, []).right
    : handler.formatFlashcardBack(question);
  const body = `${solution.join('\n')}\n\n${explanation}`.trim();
  const options = Object.entries({
    preset: run?.preset,
    seed: run?.seed,
    ...run?.settings,
    against: run?.mutant,
  })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${value}`);
  return {
    answer: {
      id: `quiz/${id}`,
      kind: 'quiz',
      title: `Quiz: ${truncateAtWord(stripMarkdown(prompt).replace(/\s+/g, ' '), MAX_QUIZ_TITLE_LENGTH)}`,
      source: lesson.title,
      markdown: `${prompt}\n\n**Answer:**${solution.length > 1 ? '\n' : ' '}${body}`,
      lesson,
      question,
      runCommand: run && ['/simulate', run.scenario, ...options].join(' '),
    },
    phrasings: [id],
    body: `${prompt} ${body}`,
  };
}

export const collectProblemAnswers = (problem: Problem, listed: ListedQuestions): AnswerDraft[] =>
  readAgendaAnswers(problem).map(({ id: questionId, section, question, pushback, answer }) => {
    const id = `dive/${problem.id}/${questionId}`;
    // Every problem asks these two questions in the same words.
    const title = { api: 'The API', design: 'The design' }[questionId] ?? question;
    return {
      answer: {
        id,
        kind: section === 'dive' || listed.has(id) ? 'deep-dive' : 'agenda',
        title,
        source: problem.title,
        markdown: answer,
        problem,
      },
      phrasings: [title, ...(listed.get(id) ?? [])],
      context: [problem.title, ...problem.aliases].join(' '),
      body: `${pushback} ${answer}`,
    };
  });

export interface GeneratedAnswer {
  /** One line without links, mentions or headings. */
  readonly text: string;
  /** One supplied passage for each page that the model cited. There is at least one. */
  readonly citations: readonly Answer[];
}
