/**
 * Converts Markdown to Slack's mrkdwn format (https://docs.slack.dev/messaging/formatting-message-text).
 *
 * Escaping `&`, `<` and `>` rules out links, mentions and entities. Text objects are also sent as `verbatim`, so that
 * `@here` or `#general` in user input stays plain text.
 */
import type { types } from '@slack/bolt';
import type { Token } from 'markdown-it';
import { formatUtcDateTime, type MessageBlock } from '../../src/chat/index.ts';
import { SLACK_LIMITS, truncateLabel } from './limits.ts';
import { DATE_FORMAT, formatBullet, isLinkable, splitAtTags } from './markdown.ts';

/** Escapes `&`, `<` and `>` so that the text cannot contain a mention or link. */
export function escapeMrkdwn(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Builds a label element, in which Slack allows no markup. */
export const createSlackPlainText = (text: string, length: number): types.PlainTextElement => ({
  type: 'plain_text',
  text: truncateLabel(text, length) || '–',
});

/**
 * Converts user input from Slack's format to plain text. Entities are decoded, links become their URLs, and
 * channels and users become their ids, as in Discord's options.
 */
export function decodeSlackText(delivered: string): string {
  return delivered
    .replace(/<([^<>]*)>/g, (_, inner: string) => {
      const [target = '', label] = inner.split('|', 2);
      if (/^[#@]/.test(target)) return target.slice(1);
      if (target.startsWith('!')) return label ?? target.replace(/^!/, '@');
      return label !== undefined && target === `http://${label}` ? label : target.replace(/^mailto:/, '');
    })
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
}

/**
 * Formats mentions that notify users. See
 * https://docs.slack.dev/messaging/formatting-message-text#mentioning-users.
 */
export const formatMentions = ({ users, group }: Extract<MessageBlock, { kind: 'mention' }>): string =>
  [
    ...(group ? [`<!subteam^${group}>`] : []),
    ...users.map(({ id, name }) => (/^[UW]\w+$/.test(id) ? `<@${id}>` : escapeMrkdwn(name))),
  ].join(' ');

/** Converts Markdown to nonempty mrkdwn chunks of at most `limit` characters, without dropping any text. */
export function toMrkdwnChunks(tokens: readonly Token[], limit: number = SLACK_LIMITS.section): string[] {
  const chunks: string[] = [];
  for (const part of renderBlocks(tokens, 0)) {
    const last = chunks.at(-1);
    if (last !== undefined && last.length + 2 + part.length <= limit)
      chunks[chunks.length - 1] = `${last}\n\n${part}`;
    else chunks.push(...splitMrkdwn(part, limit));
  }
  return chunks.filter((piece) => piece.trim() !== '');
}

/** Splits source code into fenced chunks that each fit a section. */
export function toCodeFenceChunks(source: string): string[] {
  // Three backticks would close the fence, so separate them with invisible zero-width spaces.
  const safe = escapeMrkdwn(source.replace(/\n$/, '')).replaceAll('```', '`\u200b`\u200b`');
  return splitMrkdwn(safe, SLACK_LIMITS.section - 8).map((part) => `\`\`\`\n${part}\n\`\`\``);
}

/**
 * Splits text between lines if possible and otherwise between words, but never inside an entity or a link.
 */
export function splitMrkdwn(text: string, limit: number): string[] {
  const chunks: string[] = [];
  let rest = text;
  while (rest.length > limit) {
    const head = rest.slice(0, limit + 1);
    const line = head.lastIndexOf('\n');
    const space = head.lastIndexOf(' ');
    const preferredIndex = line > limit / 2 ? line : space > limit / 2 ? space : limit;
    const at = findSafeSplitIndex(rest, preferredIndex);
    chunks.push(rest.slice(0, at));
    rest = /[\n ]/.test(rest[at] ?? '') ? rest.slice(at + 1) : rest.slice(at);
  }
  if (rest !== '') chunks.push(rest);
  return chunks;
}

/** Returns the nearest index at or before `at` that is not inside an entity, a link or a surrogate pair. */
function findSafeSplitIndex(text: string, at: number): number {
  const linkStart = text.lastIndexOf('<', at - 1);
  if (linkStart > 0 && text.indexOf('>', linkStart) >= at) return linkStart;
  const entity = text.lastIndexOf('&', at - 1);
  if (
    entity > 0 &&
    at - entity < 5 &&
    /^&(?:amp|lt|gt);/.test(text.slice(entity)) &&
    text.indexOf(';', entity) >= at
  )
    return entity;
  const before = text.charCodeAt(at - 1);
  return before >= 0xd800 && before <= 0xdbff ? at - 1 : at;
}

/** Renders each top-level block of a token stream. */
function renderBlocks(tokens: readonly Token[], depth: number): string[] {
  const out: string[] = [];
  for (let i = 0, token = tokens[0]; token; token = tokens[i]) {
    const end = token.nesting === 1 ? findClosingToken(tokens, i) : i;
    const inner = tokens.slice(i + 1, end);
    switch (token.type) {
      case 'paragraph_open':
        out.push(renderInline(inner[0]?.children ?? []));
        break;
      case 'fence':
        out.push(...toCodeFenceChunks(token.content));
        break;
      case 'bullet_list_open':
      case 'ordered_list_open': {
        const first = token.type === 'ordered_list_open' ? Number(token.attrGet('start') ?? 1) : undefined;
        // A blank line is taller than the gap between sections, so a title would seem to belong to the list above it.
        const introduction = tokens[i - 1]?.type === 'paragraph_close' ? `${out.pop()}\n` : '';
        out.push(introduction + renderList(inner, depth, first));
        break;
      }
      case 'blockquote_open':
        out.push(
          renderBlocks(inner, depth)
            .join('\n\n')
            .split('\n')
            .map((line) => `> ${line}`)
            .join('\n'),
        );
        break;
      default:
        if (token.content) out.push(escapeMrkdwn(token.content));
    }
    i = end + 1;
  }
  return out;
}

function renderList(tokens: readonly Token[], depth: number, first: number | undefined): string {
  const lines: string[] = [];
  let number = first;
  for (let i = 0; i < tokens.length; ) {
    const end = findClosingToken(tokens, i);
    const bullet = formatBullet(number, depth);
    if (number !== undefined) number++;
    const [head = '', ...rest] = renderBlocks(tokens.slice(i + 1, end), depth + 1)
      .join('\n')
      .split('\n');
    lines.push(`${bullet} ${head}`, ...rest.map((line) => `    ${line}`));
    i = end + 1;
  }
  return lines.join('\n');
}

function findClosingToken(tokens: readonly Token[], open: number): number {
  let depth = 0;
  for (let i = open, token = tokens[i]; token; token = tokens[++i]) {
    depth += token.nesting;
    if (depth === 0) return i;
  }
  return tokens.length;
}

const MARKS: Readonly<Record<string, string>> = { strong: '*', em: '_', s: '~' };

function renderInline(tokens: readonly Token[]): string {
  let out = '';
  let afterMark = false;
  const append = (piece: string) => {
    // Slack recognizes emphasis only next to a space or punctuation, so a zero-width space is needed inside a
    // word.
    if (afterMark && /^[\p{L}\p{N}]/u.test(piece)) out += '\u200b';
    if (piece !== '') afterMark = false;
    out += piece;
  };
  for (let i = 0, token = tokens[0]; token; token = tokens[++i]) {
    const mark = MARKS[token.type.replace(/_(?:open|close)$/, '')];
    if (mark !== undefined) {
      if (token.nesting === 1 && /[\p{L}\p{N}]$/u.test(out)) out += '\u200b';
      out += mark;
      afterMark = token.nesting === -1;
    } else if (token.type === 'link_open') {
      const end = findClosingToken(tokens, i);
      append(renderLink(String(token.attrGet('href') ?? ''), tokens.slice(i + 1, end)));
      i = end;
    } else if (token.type === 'code_inline') {
      append(`\`${escapeMrkdwn(token.content).replaceAll('`', 'ˋ')}\``);
    } else if (token.type === 'softbreak' || token.type === 'hardbreak') {
      append('\n');
    } else append(renderText(token.content));
  }
  return out;
}

const renderText = (text: string): string =>
  splitAtTags(text)
    .map((part) => {
      if (typeof part === 'string') return escapeMrkdwn(part);
      if ('channel' in part) return `<#${part.channel}>`;
      return `<!date^${Math.floor(part.at / 1000)}^${DATE_FORMAT}|${formatUtcDateTime(part.at)}>`;
    })
    .join('');

function renderLink(href: string, inner: readonly Token[]): string {
  const label = escapeMrkdwn(inner.map((t) => t.content || ' ').join(''))
    .replaceAll('|', '¦')
    .trim();
  if (!isLinkable(href)) return label;
  const target = escapeMrkdwn(href.replaceAll('|', '%7C').replaceAll('<', '%3C').replaceAll('>', '%3E'));
  return label === '' || label === target ? `<${target}>` : `<${target}|${label}>`;
}
