/** Fits a turn into one message that a phone can show. What matters least moves to further pages. */
import { getElementOrThrow } from '@quorum/util';
import { chunk, groupBy, sumBy } from 'es-toolkit';
import { type Button, code, heading, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';

/** The monospaced characters that fit on a screen that is 390 px wide. */
export const CODE_COLUMNS = 38;
const MAX_LINES_IN_CODE_BLOCK = 32;
/** Even where a message can be longer, a turn shouldn't be. */
const DEFAULT_PAGE_LENGTH = 5000;
/** Allowances for the markup that an adapter adds. */
const MARKUP_LENGTH = { message: 40, code: 13, line: 2 };

export interface Section {
  /** Lower ranks get the earlier pages. A pinned section is on every page. */
  readonly rank: number | 'pinned';
  readonly lines: readonly string[];
  readonly isCode?: boolean;
  readonly language?: 'diff';
}

/** Wraps a line of code at spaces. The rest of it is indented further than its start, which follows `gutter`. */
export function wrapCode(line: string, gutter = ''): string[] {
  const indent = ' '.repeat(Math.min(gutter.length + line.search(/\S|$/) + 3, CODE_COLUMNS / 2));
  const lines: string[] = [];
  let rest = `${gutter}${line}`.trimEnd();
  while (rest.length > CODE_COLUMNS) {
    const space = rest.lastIndexOf(' ', CODE_COLUMNS);
    const end = space > indent.length ? space : CODE_COLUMNS;
    lines.push(rest.slice(0, end));
    rest = indent + rest.slice(end).trimStart();
  }
  return [...lines, rest];
}

/** Wraps a line of a diff. Every part repeats the sign, or it would look unchanged. */
export const wrapDiffLine = (line: string): string[] =>
  wrapCode(line.slice(2), '  ').map((part) => line.charAt(0) + part.slice(1));

/** A part of a section that is never split between pages. */
interface Piece {
  readonly section: Section;
  readonly content: string;
}

const measure = (pieces: readonly Piece[]): number =>
  sumBy(pieces, ({ section, content }) => content.length + MARKUP_LENGTH[section.isCode ? 'code' : 'line']);

function paginate(sections: readonly Section[], maxLength: number): Piece[][] {
  const pieces = sections.flatMap((section) =>
    chunk(section.lines, section.isCode ? MAX_LINES_IN_CODE_BLOCK : 1).map((lines) => ({
      section,
      content: lines.join('\n'),
    })),
  );
  const { pinned = [], ...ranks } = groupBy(pieces, ({ section }) => section.rank);
  const room = maxLength - measure(pinned);
  const pages: Piece[][] = [];
  // Integer keys are listed in ascending order.
  for (const rank of Object.values(ranks)) {
    const staysTogether = rank.some(({ section }) => section.isCode) && measure(rank) <= room;
    for (const unit of staysTogether ? [rank] : chunk(rank, 1)) {
      const page = pages.at(-1);
      if (page && measure([...page, ...unit]) <= room) page.push(...unit);
      else pages.push([...unit]);
    }
  }
  return pages.length > 0 ? pages.map((page) => [...pinned, ...page]) : [pinned];
}

/**
 * Returns one page with its sections in the given order, and a button for the next page if there is more than one.
 *
 * @param options `page` counts from 0, and wraps around.
 */
export function layOutTurn(
  title: string,
  sections: readonly Section[],
  { platform, page, toPageAction }: { platform: Platform; page: number; toPageAction(page: number): string },
): { blocks: MessageBlock[]; pageButtons: Button[] } {
  const maxLength = PLATFORM_TRAITS[platform].maxMessageLength ?? DEFAULT_PAGE_LENGTH;
  const pages = paginate(sections, maxLength - title.length - MARKUP_LENGTH.message);
  const index = page % pages.length;
  const next = (index + 1) % pages.length;
  const blocks = sections.flatMap((section) => {
    const contents = getElementOrThrow(pages, index).flatMap((piece) =>
      piece.section === section ? piece.content : [],
    );
    if (contents.length === 0) return [];
    return section.isCode ? code(contents.join('\n'), section.language) : text(contents.join('\n'));
  });
  const label = `${next === 0 ? 'Back' : 'More'} (${index + 1}/${pages.length})`;
  return {
    blocks: [heading(title), ...blocks],
    pageButtons: pages.length > 1 ? [{ action: toPageAction(next), label }] : [],
  };
}
