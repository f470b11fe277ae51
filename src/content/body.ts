/** Parses the body of a question file, which consists of a prompt followed by a list of items. */

import { getElementOrThrow, requireDefined } from '@quorum/util';

/**
 * A content file is invalid. The message is one line that starts with its location, such as
 * `questions/clocks/x.md:7:`.
 */
export class ContentFileError extends Error {
  constructor(file: string, line: number, message: string) {
    super(`${file}:${line}: ${message}`);
  }
}

export interface ContentListItem {
  /** The item's marker in lowercase, such as `x` or `must`. */
  readonly marker: string;
  readonly text: string;
  readonly lineNumber: number;
}

export type NonEmptyListItems = readonly [ContentListItem, ...ContentListItem[]];

/**
 * Returns the last list in the body and the prompt before it. The prompt may contain lists of its own.
 * @param body The file's lines, with the index of the body's first one and of the one after its last.
 * @throws ContentFileError if either is missing, or if text follows the list.
 */
export function parsePromptAndList(
  body: { readonly lines: readonly string[]; readonly from: number; readonly to: number },
  file: string,
  markerPattern: RegExp,
  example: string,
): { prompt: string; items: NonEmptyListItems } {
  const { lines, from, to } = body;
  let items: ContentListItem[] = [];
  let start = to;
  let isInList = false;
  let followsBlankLine = false;
  let isInCodeFence = false;
  for (let i = from; i < to; i++) {
    const line = getElementOrThrow(lines, i);
    if (/^\s*```/.test(line)) isInCodeFence = !isInCodeFence;
    const match = isInCodeFence ? null : markerPattern.exec(line);
    if (match) {
      if (!isInList) {
        items = [];
        start = i;
      }
      isInList = true;
      items.push({
        marker: (match[1] ?? '').toLowerCase(),
        text: line.slice(match[0].length).trim(),
        lineNumber: i + 1,
      });
    } else if (line.trim() === '') {
      followsBlankLine = true;
      continue;
    } else if (isInList && (!followsBlankLine || /^\s{2,}/.test(line))) {
      const last = requireDefined(items.pop(), 'the current list item');
      items.push({ ...last, text: `${last.text} ${line.trim()}` });
    } else isInList = false;
    followsBlankLine = false;
  }
  const [first, ...rest] = items;
  if (first === undefined)
    throw new ContentFileError(file, to, `the answer list is missing; add lines such as \`${example}\``);
  if (!isInList) {
    const lastItemLine = getElementOrThrow(items, -1).lineNumber;
    throw new ContentFileError(
      file,
      lastItemLine + 1,
      `unexpected text between the last \`${example.split(' ')[0]}\` line and ## Explanation`,
    );
  }
  const prompt = lines.slice(from, start).join('\n').trim();
  if (prompt === '') throw new ContentFileError(file, start + 1, 'the prompt is missing before the list');
  return { prompt, items: [first, ...rest] };
}

export function assertNoDuplicateListTexts(
  texts: readonly string[],
  items: readonly ContentListItem[],
  file: string,
): void {
  const duplicateIndex = texts.findIndex((text, i) => texts.indexOf(text) !== i);
  if (duplicateIndex >= 0)
    throw new ContentFileError(
      file,
      getElementOrThrow(items, duplicateIndex).lineNumber,
      `"${texts[duplicateIndex]}" is listed twice`,
    );
}
