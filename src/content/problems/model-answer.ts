import { mapValues } from 'es-toolkit';
import { ContentFileError } from '../body.ts';
import { type AuthoredFigure, FIGURE_LINE, parseFigureLine } from '../figures.ts';

/** The `##` headings of `answer.md`, in order. */
export const MODEL_ANSWER_SECTIONS = [
  'Summary',
  'Requirements',
  'Estimates',
  'API',
  'Data model',
  'High-level design',
  'Deep dives',
  'Failure and operations',
  'Trade-offs',
  'Expectations by level',
  'Follow-up questions',
] as const;
export type ModelAnswerSection = (typeof MODEL_ANSWER_SECTIONS)[number];

/**
 * Returns the number by which buttons and menus name a section. Posted messages count from the requirements, so the
 * summary takes the last number. Otherwise, an old link to the requirements would reveal the solution.
 */
export const getAnswerSectionIndex = (section: ModelAnswerSection): number =>
  (section === 'Summary' ? MODEL_ANSWER_SECTIONS.length : MODEL_ANSWER_SECTIONS.indexOf(section)) - 1;

/** The text under one heading, which chat shows as one message. */
interface ModelAnswerPage {
  /** The `###` heading. The text that opens a section has none. */
  readonly title?: string;
  /** Set if the heading is a deep dive's question, which ends with a comment such as `<!-- codes -->`. */
  readonly deepDiveId?: string;
  /** The Markdown above and below the page's figure or design. A page has at most one of the two. */
  readonly above: string;
  readonly below: string;
  readonly figure?: AuthoredFigure;
  /** One of the problem's listed designs, such as `rejected/1-no-cache`. */
  readonly designPath?: string;
}

/** The pages of each section. */
export type ModelAnswer = Readonly<Record<ModelAnswerSection, readonly ModelAnswerPage[]>>;

const DESIGN_LINK_LINE = /^\[.*\]\((\S+)\.design\)$/m;
const EMBED = new RegExp(`${FIGURE_LINE.source}|${DESIGN_LINK_LINE.source}`, 'm');

/**
 * Parses `answer.md`, whose format `content/problems/README.md` describes.
 *
 * @param file The path relative to the project root.
 * @throws ContentFileError if a section is missing or out of order, or a page has several figures or designs.
 */
export function parseModelAnswer(source: string, file: string): ModelAnswer {
  function parsePage(text: string, title?: string): ModelAnswerPage {
    const [above = '', figureLine, designPath, below = '', ...rest] = text.split(EMBED);
    if (rest.length > 0)
      throw new ContentFileError(
        file,
        source.slice(0, source.indexOf(text)).split('\n').length,
        'a page can have only one figure or design',
      );
    const figure = figureLine === undefined ? undefined : parseFigureLine(figureLine, file);
    return { title, above: above.trim(), below: below.trim(), figure, designPath };
  }
  return mapValues(splitSections(source, file), (section) => {
    const [opening = '', ...titled] = section.split(/^### /m);
    return [
      ...(opening === '' ? [] : [parsePage(opening)]),
      ...titled.map((text) => {
        const [heading = ''] = text.split('\n', 1);
        const [title, deepDiveId] = heading.split(/ <!-- (\S+) -->$/);
        return { ...parsePage(text.slice(heading.length), title), deepDiveId };
      }),
    ];
  });
}

/**
 * Splits Markdown into the sections under their `##` headings.
 *
 * @param file The path relative to the project root, for error messages.
 * @throws ContentFileError if a heading is missing or out of order.
 */
function splitSections(source: string, file: string): Record<ModelAnswerSection, string> {
  const lines = source.split('\n');
  const starts = MODEL_ANSWER_SECTIONS.map((heading) => lines.indexOf(`## ${heading}`));
  const entries = starts.map((start, i) => {
    const heading = MODEL_ANSWER_SECTIONS[i];
    if (start <= (starts[i - 1] ?? -1))
      throw new ContentFileError(
        file,
        lines.length,
        `the section \`## ${heading}\` is missing or out of order`,
      );
    return [
      heading,
      lines
        .slice(start + 1, starts[i + 1])
        .join('\n')
        .trim(),
    ];
  });
  return Object.fromEntries(entries);
}
