/** Parses a lesson's Markdown into pages. `docs/contributing/lessons.md` describes the format. */

import { toSectionId } from '@quorum/util';
import * as z from 'zod';
import { type AuthoredFigure, FIGURE_LINE, parseFigureLine } from '../figures.ts';
import { adaptMarkdownForChat } from '../markdown.ts';
import { parseYamlContent } from '../yaml.ts';

export interface LessonDiagram {
  /** The `/simulate` command whose run is drawn. */
  readonly command: string;
  /** The events to number, each given as a time or as text from the run's event log. */
  readonly marks?: readonly string[];
  /** The preset whose story it shows. A story brings its own picture and numbered moments. */
  readonly story?: { readonly scenarioId: string; readonly preset: string };
}

export interface LessonPage {
  /** The id is derived from the title. */
  readonly id: string;
  readonly title: string;
  /** The page's prose as chat shows it, without its diagram and self-check. */
  readonly markdown: string;
  /** The same prose as the author wrote it, with its tables, split where the diagram belongs. */
  readonly source: { readonly beforeDiagram: string; readonly afterDiagram: string };
  /** A page has at most one picture: a simulation's `diagram`, or a `figure` from a file. */
  readonly diagram?: LessonDiagram;
  readonly figure?: AuthoredFigure;
  /** The position in `markdown` where the picture belongs. */
  readonly pictureOffset: number;
  /** A question whose answer stays hidden until the reader asks for it. */
  readonly selfCheck?: z.output<typeof selfCheckSchema>;
  /** The diagram's command followed by those that the page mentions, such as `/simulate raft preset=partition`. */
  readonly runCommands: readonly string[];
  /** An appendix lists sources or things to try. It is not searched. */
  readonly isAppendix: boolean;
  /** A lesson counts as read without its appendixes, and without the pitfalls that the judge's verdicts link to. */
  readonly isRequired: boolean;
}

const diagramSchema = z.union([
  z.strictObject({ story: z.string().regex(/^[\w-]+\/[\w-]+$/, 'written as SCENARIO/PRESET') }),
  z.strictObject({ run: z.string(), marks: z.array(z.string()).min(1).optional() }),
]);
const selfCheckSchema = z.strictObject({ question: z.string().trim(), answer: z.string().trim() });

const DIAGRAM_BLOCK = /^```diagram\n([\s\S]*?)^```$/m;
const PICTURE = new RegExp(`${DIAGRAM_BLOCK.source}|${FIGURE_LINE.source}`, 'm');
const SELF_CHECK_BLOCK = /^```check\n([\s\S]*?)^```$/m;
const LIST_ITEM_BOUNDARY = /\n(?=(?:-|\d+\.) )/;

/**
 * Creates one page per heading, and skips headings that have no text of their own.
 * @param file The lesson's path, for error messages.
 * @throws Error if a `diagram` or `check` block is invalid.
 */
export function parseLessonPages(source: string, file: string): LessonPage[] {
  const pages = source
    .split(/^#{1,3} +/m)
    .map((section) => parsePage(section, file))
    .filter(({ markdown, selfCheck }) => markdown !== '' || selfCheck);
  // Each title is a slice of the file, which would keep the file's whole text in memory.
  return structuredClone(pages);
}

function parsePage(section: string, file: string): LessonPage {
  const [title = '', ...lines] = section.split('\n');
  const body = lines.join('\n');
  const location = `${file}, page "${title}"`;
  const selfCheckYaml = SELF_CHECK_BLOCK.exec(body)?.[1];
  const [textAbove = '', diagramYaml, figureLine, ...rest] = body
    .replace(SELF_CHECK_BLOCK, '')
    .split(PICTURE);
  if (rest.length > 1) throw new Error(`${location}: a page can have only one diagram or figure`);
  const [above = '', below = ''] = [textAbove, ...rest].map(adaptMarkdownForChat);
  const markdown = `${above}\n\n${below}`.trim();
  const spec = diagramYaml === undefined ? undefined : parseYamlContent(diagramYaml, diagramSchema, location);
  const diagram = spec && toDiagram(spec);
  const isAppendix = /^(Sources|Try it)$/.test(title);
  return {
    id: toSectionId(title),
    title,
    markdown,
    source: { beforeDiagram: textAbove, afterDiagram: rest[0] ?? '' },
    diagram,
    figure: figureLine === undefined ? undefined : parseFigureLine(figureLine, file),
    pictureOffset: above.length,
    selfCheck:
      selfCheckYaml === undefined ? undefined : parseYamlContent(selfCheckYaml, selfCheckSchema, location),
    runCommands: [...new Set([...(diagram ? [diagram.command] : []), ...extractSimulateCommands(markdown)])],
    isAppendix,
    isRequired: !isAppendix && !title.startsWith('Pitfall: '),
  };
}

function toDiagram(spec: z.output<typeof diagramSchema>): LessonDiagram {
  if ('story' in spec) {
    const [scenarioId = '', preset = ''] = spec.story.split('/');
    return { command: `/simulate ${scenarioId} preset=${preset}`, story: { scenarioId, preset } };
  }
  return { command: `/simulate ${spec.run}`, marks: spec.marks };
}

/** Returns the `/simulate` commands in a text, in order and without duplicates. */
export const extractSimulateCommands = (markdown: string): string[] => [
  ...new Set(markdown.match(/(?<=`)\/simulate [^`\n]+(?=`)/g)),
];

/** A paragraph with fewer characters of prose than this makes no sense without its neighbor. */
const MIN_PARAGRAPH_LENGTH = 200;
const isShort = (markdown: string) => markdown.replace(/`[^`]*`/g, '').length < MIN_PARAGRAPH_LENGTH;

/**
 * Splits a page into parts that can be quoted alone: a paragraph with the list that it introduces, or a list
 * item that starts with its subject.
 */
export function splitPageIntoQuotableParts({ markdown }: LessonPage): string[] {
  const paragraphs: string[] = [];
  const items: string[] = [];
  for (const paragraph of markdown.split(/(?<!:)\n{2,}/)) {
    const parts = paragraph.split(LIST_ITEM_BOUNDARY);
    const last = paragraphs.at(-1);
    if (/^(?:-|\d+\.) /.test(paragraph) && parts.every((part) => /^\S+ \*/.test(part) || !isShort(part)))
      items.push(...parts.map((item) => item.replace(/^\S+ /, '')));
    else if (last !== undefined && (isShort(last) || isShort(paragraph)))
      paragraphs[paragraphs.length - 1] = `${last}\n\n${paragraph}`;
    else paragraphs.push(paragraph);
  }
  return [...paragraphs, ...items];
}
