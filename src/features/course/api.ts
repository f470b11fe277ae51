/** The course's part of the web app's JSON API. */

import type { RunConfig } from '@quorum/sim';
import type { ColorTheme } from '../../infra/render/palette.ts';

export interface TitledItem {
  readonly id: string;
  readonly title: string;
}

export interface LessonLocation {
  readonly lessonId: string;
  readonly pageId?: string;
}

export interface LessonSummary extends TitledItem {
  /** Plain text. */
  readonly summary: string;
  /** An estimate of the reading time. */
  readonly minutes: number;
  /** The number of sections that must be read to finish the lesson. */
  readonly sectionCount: number;
}

interface CourseOutline {
  readonly topics: readonly (TitledItem & { readonly lessons: readonly LessonSummary[] })[];
}

/** One of chat's pages. All text is Markdown. */
export interface ArticleSection extends TitledItem {
  readonly beforeDiagram: string;
  /** The id of the figure that belongs between `beforeDiagram` and `afterDiagram`. */
  readonly figureId?: string;
  readonly afterDiagram: string;
  readonly selfCheck?: { readonly question: string; readonly answer: string };
  readonly isAppendix: boolean;
}

export interface ArticleTerm {
  readonly term: string;
  /** The names by which this lesson may refer to the term. */
  readonly names: readonly string[];
  readonly definition: string;
  /** It is set if another lesson teaches the term. */
  readonly taughtIn?: LessonLocation & { readonly title: string };
}

/** A `/simulate` command in a lesson's text. It names a single run, or a figure that compares two runs. */
export type ArticleRun = { readonly command: string } & (
  | { readonly config: RunConfig }
  | { readonly figureId: string }
);

/** Some or all of a lesson's sections, with the lesson's ID and title. */
export interface LessonExcerpt extends TitledItem {
  readonly sections: readonly ArticleSection[];
  readonly terms: readonly ArticleTerm[];
  readonly runs: readonly ArticleRun[];
}

export interface LessonArticle extends LessonSummary, LessonExcerpt {
  readonly topic: TitledItem;
  readonly scenarioId?: string;
  readonly previous?: TitledItem;
  readonly next?: TitledItem;
  readonly exercises: readonly TitledItem[];
  readonly problems: readonly TitledItem[];
}

export interface LessonFigure {
  /** A PNG as a data URL, with its size in pixels. */
  readonly image: { readonly url: string; readonly width: number; readonly height: number };
  readonly alt: string;
  /** A run's result in Markdown, for a screen on which the image's own headline is too small to read. A figure from a file has none. */
  readonly caption?: string;
  /** A story's moments with their reasons, as a numbered list in Markdown. */
  readonly moments?: string;
  /** The runs that the image shows, from top to bottom. A figure from a file has none. */
  readonly runs: readonly RunConfig[];
}

export interface ReadingProgress {
  /** The ids of the required sections that the learner has read, by lesson id. */
  readonly readSections: Readonly<Record<string, readonly string[]>>;
}

export interface LessonSearchResult {
  /** Plain text. */
  readonly title: string;
  /** The name of the lesson or problem that it comes from. */
  readonly source: string;
  readonly markdown: string;
  /** A result has either a lesson or a problem. */
  readonly location?: LessonLocation;
  readonly problemId?: string;
  /** The figure of its lesson to which the text refers, and the position in `markdown` where it belongs. */
  readonly figure?: { readonly id: string; readonly offset: number };
}

export interface LessonSearchResults {
  /** Best first. */
  readonly results: readonly LessonSearchResult[];
  /** Whether the first result clearly answers the question. */
  readonly isClear: boolean;
}

export type CourseApi = {
  'learn/outline': { input: Record<never, never>; output: CourseOutline };
  /** The id may also be that of the lesson's scenario or of a topic. The output has the lesson's own id. */
  'learn/lesson': { input: { id: string }; output: LessonArticle };
  /** Returns the reading of one of the syllabus's units, and its sections that were read, as `lesson#page`. */
  'learn/unit': {
    input: { id: string };
    output: { title: string; excerpts: readonly LessonExcerpt[]; readSections: readonly string[] };
  };
  'learn/figure': {
    input: { lessonId: string; figureId: string; theme: ColorTheme };
    output: LessonFigure;
  };
  'learn/search': { input: { question: string }; output: LessonSearchResults };
  'learn/progress': { input: Record<never, never>; output: ReadingProgress };
  /** Records that the learner has read a section, as opening that page in chat does. */
  'learn/read': { input: { lessonId: string; pageId: string }; output: ReadingProgress };
};
