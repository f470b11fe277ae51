/** A form edits an entry as one line. This writes that line back with the line breaks and comments that the entry had. */
import { isEqual, sortBy } from 'es-toolkit';
import { type Line, splitIntoLines } from '../notation/lines.ts';
import { COMMENT, isWord, joinTokens, type Token } from '../notation/tokens.ts';
import { type BranchOpening, listBranchOpenings } from './branch-openings.ts';

/** The start of an entry or one of its branches. A line break can come before its opening and before each step. */
interface Section {
  readonly kind: 'start' | BranchOpening['keyword'] | 'else on';
  readonly opening: Token[];
  readonly steps: Token[][];
}

/** A line of the result, together with the comments above it. */
interface Row {
  readonly above: readonly string[];
  readonly margin: string;
  code: string;
  readonly comments: string[];
}

function splitIntoSections(lines: readonly Line[]): Section[] {
  const sections: Section[] = [];
  let section: Section = { kind: 'start', opening: [], steps: [] };
  for (const { tokens } of lines) {
    let piece = section.opening.length === 0 ? section.opening : undefined;
    const openings = listBranchOpenings(tokens);
    const pending = [...tokens];
    for (let [token] = pending; token; [token] = pending) {
      const opening = openings.find(({ index }) => index === tokens.length - pending.length);
      if (opening) {
        const kind = opening.keyword === 'else' && isWord(pending[1], 'on') ? 'else on' : opening.keyword;
        if (section.opening.length > 0) sections.push(section);
        section = { kind, opening: pending.splice(0, opening.length), steps: [] };
        piece = undefined;
        continue;
      }
      pending.shift();
      if (!piece) {
        piece = [];
        section.steps.push(piece);
      }
      if (!isWord(token, ';')) piece.push(token);
      if (isWord(token, ';', ':')) piece = undefined;
    }
  }
  return [...sections, section];
}

const listValues = (tokens: readonly Token[]) => tokens.map(({ kind, value }) => [kind, value]);
const isSame = (one: readonly Token[], other: readonly Token[]) =>
  isEqual(listValues(one), listValues(other));

/** Removes the first item for which a test holds, and returns it. */
function take<Item>(items: Item[], test: (item: Item) => boolean): Item | undefined {
  const index = items.findIndex(test);
  return index === -1 ? undefined : items.splice(index, 1)[0];
}

/** Returns the old step that each new one is or replaces. Changed steps are paired from the end, where the `return` is. */
function matchSteps(steps: readonly Token[][], oldSteps: readonly Token[][]): (Token[] | undefined)[] {
  const unmatched = [...oldSteps];
  const unchanged = steps.toReversed().map((step) => take(unmatched, (old) => isSame(old, step)));
  return unchanged.map((old) => old ?? unmatched.pop()).reverse();
}

/**
 * What is unchanged stays as it was written. A step or a branch that is gone takes its comments with it.
 *
 * @param sources The lines of the design's text.
 * @param lines The entry's own lines, with those of its blocks.
 * @returns What replaces the text from the entry's first token to its last, as whole lines.
 */
export function layOut(sources: readonly string[], lines: readonly Line[], edited: string): string[] {
  const oldSections = splitIntoSections(lines);
  const oldTokens = lines.flatMap(({ tokens }) => tokens);
  const rows: Row[] = [];

  /** Returns a piece's text, the comment lines above it, and the comment at its end unless an earlier piece has that. */
  function readPiece(piece: readonly Token[], old: readonly Token[] = []) {
    const [first, last] = [old[0], old.at(-1)];
    if (!first || !last) return { code: joinTokens(piece), above: [], comments: [] };
    const previousLine = oldTokens[oldTokens.indexOf(first) - 1]?.line ?? first.line - 1;
    const own = sources.slice(first.line - 1, last.line);
    const comments = own.map((source) => source.match(COMMENT)?.[0] ?? []);
    const above = sources.slice(previousLine, first.line - 1);
    const ending = last.line > previousLine ? comments.slice(-1).flat() : [];
    if (!isSame(piece, old))
      return { code: joinTokens(piece), above, comments: [...comments.slice(0, -1).flat(), ...ending] };
    const upToLast = own.with(-1, own.at(-1)?.slice(0, last.column - 1) + last.source.trim());
    return { code: upToLast.join('\n').slice(first.column - 1), above, comments: ending };
  }

  /** @param margin Without it, the piece continues the last row. */
  function write({ code, above, comments }: ReturnType<typeof readPiece>, margin?: string, separator = ' ') {
    const row = rows.at(-1);
    if (row && margin === undefined) {
      row.code += separator + code;
      row.comments.push(...comments);
    } else rows.push({ above, margin: margin ?? '', code, comments });
  }

  const unmatched = [...oldSections];
  const pairs = splitIntoSections(splitIntoLines(edited)).map((section) => ({
    section,
    old: take(unmatched, ({ kind }) => kind === section.kind),
  }));
  // A form shows the `else` first, even if the text has it last.
  const ordered = pairs.every(({ old }) => old)
    ? sortBy(pairs, [({ old }) => old && oldSections.indexOf(old)])
    : pairs;
  /** That of the branch before, if the next can't share its line. */
  let branchMargin: string | undefined;
  for (const { section, old } of ordered) {
    const margin = old?.opening[0]?.margin ?? branchMargin;
    const opening = old && section.kind !== 'start' ? old.opening : section.opening;
    write(readPiece(opening, old?.opening), margin);
    const blockMargin = old?.steps[0]?.[0]?.margin;
    const hasOwnLine = section.kind !== 'start' && margin !== undefined;
    branchMargin = hasOwnLine || blockMargin !== undefined ? rows.at(-1)?.margin : undefined;
    const oldSteps = matchSteps(section.steps, old?.steps ?? []);
    for (const [index, step] of section.steps.entries())
      write(readPiece(step, oldSteps[index]), blockMargin, index > 0 ? '; ' : ' ');
  }
  return rows.flatMap(({ above, margin, code, comments }) => [
    ...above,
    ...(margin + [code, ...comments].join(' ')).split('\n'),
  ]);
}
