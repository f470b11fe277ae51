/** Checks that a member's text is shown as they typed it. */
import { parseMarkdownToRichText } from '../../../adapters/web/rich-text.ts';
import type { RichTextNode } from '../../../adapters/web/wire.ts';
import { type MessageBlock, toPlainText } from '../../../src/chat/index.ts';

/** Each starts with a character that Quorum never writes. The second is short enough to be part of a name. */
export const MARKED_UP_TEXT = '¤3*4*5 __id__ `x` <b> ~s~ [l](https://h/) {time:1} a\\-b';
export const MARKED_UP_SUFFIX = '¢*a*_b_';

/** Returns the characters that the web app shows. */
export const readRichText = (nodes: readonly RichTextNode[]): string =>
  nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      return node.tag === 'br' ? '\n' : readRichText(node.has ?? []) + (node.tag === 'p' ? '\n\n' : '');
    })
    .join('');

export const readMarkdown = (markdown: string): string => readRichText(parseMarkdownToRichText(markdown));

function readBlock(block: MessageBlock): string {
  if ('markdown' in block) return readMarkdown(block.markdown);
  if (block.kind === 'file' && block.name.endsWith('.txt')) return Buffer.from(block.bytes).toString();
  return toPlainText([block]);
}

/** Returns the first line in which one of the two texts is neither whole nor cut short with an ellipsis. */
export function findAlteredText(blocks: readonly MessageBlock[]): string | undefined {
  const isAltered = (line: string) =>
    [MARKED_UP_TEXT, MARKED_UP_SUFFIX].some((typed) =>
      line
        .split(typed.charAt(0))
        .slice(1)
        .some((rest) => !rest.startsWith(typed.slice(1)) && !typed.slice(1).startsWith(rest.split('…')[0]!)),
    );
  return blocks.flatMap((block) => readBlock(block).split('\n')).find(isAltered);
}
