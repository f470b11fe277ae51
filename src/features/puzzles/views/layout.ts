/** Fits a turn into one message that a phone can show. What the next press doesn't need is behind **Details**. */
import { getElementOrThrow } from '@quorum/util';
import { chunk, sumBy } from 'es-toolkit';
import { type Button, code, heading, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';

const MAX_LINES_IN_CODE_BLOCK = 32;
/** Even where a message can be longer, a turn shouldn't be. */
const DEFAULT_PAGE_LENGTH = 5000;
/** Allowances for the markup that an adapter adds. */
const MARKUP_LENGTH = { message: 40, code: 13, line: 2 };

export interface Section {
  /** A turn opens on its `front`. A question is in `both` places, because its buttons are too. */
  readonly place: 'front' | 'details' | 'both';
  readonly lines: readonly string[];
  /** It makes the lines a block of code. */
  readonly language?: 'design' | 'diff';
}

export const placeLines = (place: Section['place'], ...lines: string[]): Section => ({ place, lines });

/** A part of a section that is never split between pages. */
interface Piece {
  readonly section: Section;
  readonly content: string;
}

const measure = (pieces: readonly Piece[]): number =>
  sumBy(pieces, ({ section, content }) => content.length + MARKUP_LENGTH[section.language ? 'code' : 'line']);

/** Fills pages with the sections of one place. Those for `both` places are on every page. */
function paginate(sections: readonly Section[], place: Section['place'], maxLength: number): Piece[][] {
  const split = (wanted: Section['place']) =>
    sections
      .filter((section) => section.place === wanted)
      .flatMap((section) =>
        chunk(section.lines, section.language ? MAX_LINES_IN_CODE_BLOCK : 1).map((lines) => ({
          section,
          content: lines.join('\n'),
        })),
      );
  const shared = split('both');
  const pages: Piece[][] = [];
  for (const piece of split(place)) {
    const page = pages.at(-1);
    if (page && measure([...page, piece]) <= maxLength) page.push(piece);
    else pages.push([...shared, piece]);
  }
  return pages.length === 0 && place === 'front' ? [shared] : pages;
}

/**
 * Returns one page with its sections in the given order, and a button for the next page if there is more than one. The
 * details follow the front, and either has further pages only if one message can't hold it.
 *
 * @param options `page` counts from 0, and wraps around.
 */
export function layOutTurn(
  title: string,
  sections: readonly Section[],
  { platform, page, toPageAction }: { platform: Platform; page: number; toPageAction(page: number): string },
): { blocks: MessageBlock[]; pageButtons: Button[]; isDetails: boolean } {
  const maxLength =
    (PLATFORM_TRAITS[platform].maxMessageLength ?? DEFAULT_PAGE_LENGTH) -
    title.length -
    MARKUP_LENGTH.message;
  const front = paginate(sections, 'front', maxLength);
  const pages = [...front, ...paginate(sections, 'details', maxLength)];
  const index = page % pages.length;
  const next = (index + 1) % pages.length;
  const blocks = sections.flatMap((section) => {
    const contents = getElementOrThrow(pages, index).flatMap((piece) =>
      piece.section === section ? piece.content : [],
    );
    if (contents.length === 0) return [];
    return section.language ? code(contents.join('\n'), section.language) : text(contents.join('\n'));
  });
  const label = next === 0 ? 'Back' : next === front.length ? 'Details' : 'More';
  return {
    blocks: [heading(title), ...blocks],
    pageButtons: pages.length > 1 ? [{ action: toPageAction(next), label }] : [],
    isDetails: index >= front.length,
  };
}
