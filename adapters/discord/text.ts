import { escapeMarkdown, trimLoneSurrogate } from '@quorum/util';
import {
  joinTableCells,
  listTableRows,
  type MessageBlock,
  type TableBlock,
  TIME_TAG_PATTERN,
} from '../../src/chat/index.ts';
import { DISCORD_LIMITS } from './limits.ts';

/** Discord reads an escaped character and code as we do. */
const LITERAL_PATTERN = /\\[!-/:-@[-`{-~]|```[\s\S]*?```|`[^`\n]+`/;
const LINK_PATTERN =
  /\[(?:\\.|[^\\[\]\n])*\]\(https?:\/\/[^\s)]+\)|(?<![<(\w])https?:\/\/[^\s<>)\]`]*[^\s<>)\]`.,;:!?'"*]/;
/** Matches a time tag, a channel tag, or a command tag from `command-syntax.ts`. */
const TAG_PATTERN = /\{(?:time:\d{1,15}|(?:channel|command:[a-z ]{1,65}):\d{1,20})\}/;
const SPAN_PATTERN = new RegExp(`(${LITERAL_PATTERN.source}|${LINK_PATTERN.source}|${TAG_PATTERN.source})`);
const ZERO_WIDTH = '\u200b';

/**
 * Converts our Markdown to Discord's dialect. Outside of code, it escapes anything that Discord would treat
 * as extra markup: mentions, timestamps, emoji, spoilers, underlines and headings. Links keep their labels
 * but lose their previews.
 */
export const toDiscordMarkdown = (markdown: string): string =>
  markdown
    .split(SPAN_PATTERN)
    .map((part, i) => (i % 2 === 0 ? escapeMarkup(part) : convertSpan(part)))
    .join('');

function convertSpan(span: string): string {
  if (/^[\\`]/.test(span)) return span;
  if (span.startsWith('{time:')) return formatTimestamp(span);
  return span.startsWith('{') ? formatMention(span) : suppressLinkPreview(span);
}

/**
 * Formats a time tag as both a local time and a relative time. See
 * https://docs.discord.com/developers/reference#message-formatting-timestamp-styles.
 */
function formatTimestamp(text: string): string {
  const seconds = Math.floor(Number(TIME_TAG_PATTERN.exec(text)?.[1]) / 1000);
  return `<t:${seconds}:f> (<t:${seconds}:R>)`;
}

/** https://docs.discord.com/developers/reference#message-formatting-formats */
const formatMention = (tag: string): string =>
  `<${tag
    .slice(1, -1)
    .replace(/^channel:/, '#')
    .replace(/^command:/, '/')}>`;

/** Discord shows no preview for a link in angle brackets. */
function suppressLinkPreview(link: string): string {
  const [, label, address] = /^\[((?:\\.|[^\\\]])*)\]\((.*)\)$/.exec(link) ?? [];
  return address === undefined ? `<${link}>` : `[${escapeMarkup(label ?? '')}](<${address}>)`;
}

function escapeMarkup(text: string): string {
  return (
    text
      // allowed_mentions already prevents the ping, but the text would still be styled as one.
      .replace(/@(everyone|here)\b/g, `@${ZERO_WIDTH}$1`)
      .replace(/(?<!\\)<(?=[@#:/]|a:|t:|id:)/g, '\\<')
      .replace(/(?<!\\)(\|\||~~|__)/g, (pair) => `\\${pair[0]}\\${pair[1]}`)
      .replace(/^([^\S\n]*)(#{1,3}\s|-#\s|>>>)/gm, '$1\\$2')
  );
}

/**
 * Truncates text to `limit` characters, after a sentence if one ends late enough, and otherwise after a word.
 */
export function truncateAtSentence(text: string, limit: number): string {
  if (text.length <= limit) return text;
  const head = text.slice(0, limit - 2);
  const sentence = Math.max(...['. ', '.\n', '! ', '? ', '\n'].map((end) => head.lastIndexOf(end)));
  if (sentence >= head.length / 2) return `${head.slice(0, sentence + 1).trimEnd()} …`;
  const word = head.lastIndexOf(' ');
  return `${trimLoneSurrogate(word >= head.length / 2 ? head.slice(0, word) : head)}…`;
}

/** Text that can be split anywhere, as long as each piece is wrapped in `openingMarkup` and `closingMarkup`. */
interface MarkdownFragment {
  readonly body: string;
  readonly openingMarkup: string;
  readonly closingMarkup: string;
  readonly isProse: boolean;
}

const createProse = (body: string): MarkdownFragment => ({
  body,
  openingMarkup: '',
  closingMarkup: '',
  isProse: true,
});

/** Columns in a code block would wrap on a phone, and emoji would misalign them, so each row is an ordinary line. */
function formatTable(block: TableBlock): string {
  const [header = [], ...rows] = listTableRows(block).map((row) => row.map((cell) => escapeMarkdown(cell)));
  const lines = rows.map(([first = '', ...rest]) => joinTableCells([first && `**${first}**`, ...rest]));
  return [`-# ${joinTableCells(header)}`, ...lines].join('\n');
}

function toFragment(block: MessageBlock): MarkdownFragment | undefined {
  switch (block.kind) {
    case 'text':
      return createProse(toDiscordMarkdown(block.markdown));
    case 'heading':
      return createProse(`### ${escapeMarkdown(block.text.replace(/\s+/g, ' '))}`);
    case 'footnote':
      return createProse(
        toDiscordMarkdown(block.markdown)
          .split('\n')
          .map((line) => (line.trim() === '' ? line : `-# ${line}`))
          .join('\n'),
      );
    case 'code':
      return {
        // A code fence inside the source would close ours.
        body: block.source.replaceAll('```', `\`${ZERO_WIDTH}\`${ZERO_WIDTH}\``),
        openingMarkup: `\`\`\`${(block.language ?? '').replace(/[^\w+-]/g, '')}\n`,
        closingMarkup: '\n```',
        isProse: false,
      };
    case 'table':
      return createProse(formatTable(block));
    case 'file':
      return block.title ? createProse(`**${escapeMarkdown(block.title)}**`) : undefined;
    case 'mention':
      return createProse(
        [
          ...(block.group ? [`<@&${block.group}>`] : []),
          ...block.users.map(({ id, name }) => (/^\d+$/.test(id) ? `<@${id}>` : escapeMarkdown(name))),
        ].join(' '),
      );
    // These blocks have no text. They become other components in encode.ts.
    case 'image':
    case 'buttons':
    case 'select':
      return undefined;
    default:
      return block satisfies never;
  }
}

/** Renders the blocks' text as messages of at most `limit` characters each, without dropping any. */
export function renderBlocksAsDiscordTexts(
  blocks: readonly MessageBlock[],
  limit: number = DISCORD_LIMITS.componentText,
): string[] {
  const pages: string[] = [];
  let page = '';
  let last: MessageBlock | undefined;
  const finishPage = () => {
    if (page !== '') pages.push(page);
    page = '';
  };
  for (const block of blocks) {
    const fragment = toFragment(block);
    if (!fragment || fragment.body.trim() === '') continue;
    const wrapping = fragment.openingMarkup.length + fragment.closingMarkup.length;
    let gap = block.kind === 'text' && last?.kind === 'text' ? '\n\n' : '\n';
    let rest = fragment.body;
    for (;;) {
      if (page === '') gap = '';
      const available = limit - page.length - gap.length - wrapping;
      if (rest.length <= available) {
        page += `${gap}${fragment.openingMarkup}${rest}${fragment.closingMarkup}`;
        break;
      }
      // Start a new page if the fragment fits on one by itself, or if only a small part would fit on this
      // one.
      if (page !== '' && (rest.length + wrapping <= limit || available < limit / 3)) {
        finishPage();
        continue;
      }
      const cut = findSplitIndex(rest, available, fragment.isProse);
      page += `${gap}${fragment.openingMarkup}${rest.slice(0, cut).replace(/\s+$/, '')}${fragment.closingMarkup}`;
      rest = fragment.isProse ? rest.slice(cut).replace(/^\s+/, '') : rest.slice(cut).replace(/^\n/, '');
      finishPage();
    }
    last = block;
  }
  finishPage();
  return pages;
}

/** Splits rendered text into pages of at most `limit` characters, closing and reopening a code block that is cut. */
export function splitDiscordMarkdown(markdown: string, limit: number): string[] {
  const fence = '```';
  const pages: string[] = [];
  let rest = markdown;
  while (rest.length > limit) {
    const page = rest.slice(0, findSplitIndex(rest, limit - fence.length - 1, true));
    const isInCode = page.split(fence).length % 2 === 0;
    pages.push(isInCode ? `${page}\n${fence}` : page);
    rest = (isInCode ? `${fence}\n` : '') + rest.slice(page.length).replace(/^\n/, '');
  }
  return [...pages, rest].filter((page) => page.trim() !== '');
}

/**
 * Finds where to split text, preferring a paragraph break, then a line, sentence or word. It never splits a
 * character.
 */
function findSplitIndex(text: string, available: number, isProse: boolean): number {
  const head = text.slice(0, available);
  for (const end of isProse ? ['\n\n', '\n', '. ', ' '] : ['\n']) {
    const at = head.lastIndexOf(end);
    if (at > available / 3) return at + (end === '. ' ? 1 : 0);
  }
  // A backslash belongs with the character that it escapes.
  return trimLoneSurrogate(isProse ? head.replace(/(?<!\\)((?:\\\\)*)\\$/, '$1') : head).length;
}
