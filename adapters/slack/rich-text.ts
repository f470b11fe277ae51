/**
 * Converts Markdown to `rich_text` blocks (https://docs.slack.dev/reference/block-kit/blocks/rich-text-block), whose text
 * Slack never reads as markup. The mrkdwn format can't escape its marks, so text that contains one is sent this way.
 */
import { trimLoneSurrogate } from '@quorum/util';
import type { types } from '@slack/bolt';
import { isEqual } from 'es-toolkit/predicate';
import type { Token } from 'markdown-it';
import { formatUtcDateTime } from '../../src/chat/index.ts';
import { SLACK_LIMITS } from './limits.ts';
import { DATE_FORMAT, formatBullet, isLinkable, splitAtTags } from './markdown.ts';

type Element = types.RichTextText | types.RichTextLink | types.RichTextDate | types.RichTextChannelMention;
type ContainerType = 'rich_text_section' | 'rich_text_quote' | 'rich_text_preformatted';

/** An underscore inside a word is not a mark. */
const MARK_PATTERN = /[*~`]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])|^>/mu;

/** Checks whether mrkdwn could take some of the text itself for formatting. */
export const hasLiteralMarks = (tokens: readonly Token[]): boolean =>
  tokens.some(({ children }) => {
    const parts = children?.map(({ type, content }) => {
      if (type === 'code_inline') return content.includes('`') ? content : 'code';
      return type.endsWith('break') ? '\n' : content;
    });
    return MARK_PATTERN.test(parts?.join('') ?? '');
  });

export function toRichTextBlocks(tokens: readonly Token[]): types.RichTextBlock[] {
  const writer = new RichTextWriter();
  /** For each open list, the next item's number if it has numbers. */
  const lists: (number | undefined)[] = [];
  let quoteDepth = 0;
  let bullet = '';
  for (const [i, token] of tokens.entries()) {
    if (token.type.startsWith('blockquote')) quoteDepth += token.nesting;
    else if (token.type === 'bullet_list_open') lists.push(undefined);
    else if (token.type === 'ordered_list_open') lists.push(Number(token.attrGet('start') ?? 1));
    else if (token.type.endsWith('list_close')) lists.pop();
    else if (token.type === 'list_item_open') {
      const number = lists.pop();
      bullet = `${'    '.repeat(lists.length)}${formatBullet(number, lists.length)} `;
      lists.push(number === undefined ? undefined : number + 1);
    } else if (token.type === 'fence') {
      writer.startParagraph('rich_text_preformatted', '\n\n');
      writer.add({ type: 'text', text: token.content.replace(/\n$/, '') });
    } else if (token.type === 'inline') {
      const isListed = lists.length > 0 && tokens[i - 2]?.type === 'list_item_open';
      writer.startParagraph(
        quoteDepth > 0 ? 'rich_text_quote' : 'rich_text_section',
        isListed ? '\n' : '\n\n',
      );
      if (isListed) writer.add({ type: 'text', text: bullet });
      for (const element of toElements(token.children ?? [])) writer.add(element);
    }
  }
  return writer.blocks;
}

const STYLES: Readonly<Record<string, string>> = { strong: 'bold', em: 'italic', s: 'strike' };

function toElements(tokens: readonly Token[]): Element[] {
  const openStyles: string[] = [];
  let url: string | undefined;
  return tokens.flatMap((token): Element[] => {
    const styleName = STYLES[token.type.replace(/_(?:open|close)$/, '')];
    if (styleName && token.nesting === 1) openStyles.push(styleName);
    else if (styleName) openStyles.pop();
    else if (token.type.startsWith('link_')) url = token.attrGet('href')?.toString();
    const isCode = token.type === 'code_inline';
    const names = isCode ? [...openStyles, 'code'] : openStyles;
    const style = names.length > 0 && { style: Object.fromEntries(names.map((name) => [name, true])) };
    const content = token.type.endsWith('break') ? '\n' : token.content;
    if (url && isLinkable(url)) return [{ type: 'link', url, text: content, ...style }];
    return (isCode ? [content] : splitAtTags(content)).map((part) => {
      if (typeof part === 'string') return { type: 'text', text: part, ...style };
      if ('channel' in part) return { type: 'channel', channel_id: part.channel };
      const timestamp = Math.floor(part.at / 1000);
      return { type: 'date', timestamp, format: DATE_FORMAT, fallback: formatUtcDateTime(part.at) };
    });
  });
}

/** Collects elements into blocks that are no longer than a section, so that long text can go in several messages. */
class RichTextWriter {
  readonly blocks: types.RichTextBlock[] = [];
  #containerType: ContainerType = 'rich_text_section';
  #elements: Element[] | undefined;
  #room = 0;

  startParagraph(type: ContainerType, gap: string): void {
    if (this.#elements && type === this.#containerType) this.add({ type: 'text', text: gap });
    else this.#elements = undefined;
    this.#containerType = type;
  }

  add(element: Element): void {
    const text = 'text' in element ? element.text : undefined;
    if (text === '') return;
    if (element.type !== 'text' || element.text.length <= this.#room) this.#append(element, text?.length);
    else {
      const head = element.text.slice(0, Math.max(this.#room, 0));
      const end = head.search(/\s\S*$/) + 1 || trimLoneSurrogate(head).length;
      this.add({ ...element, text: head.slice(0, end) });
      this.#startBlock();
      this.add({ ...element, text: element.text.slice(end) });
    }
  }

  #startBlock(): void {
    this.blocks.push({ type: 'rich_text', elements: [] });
    this.#elements = undefined;
    this.#room = SLACK_LIMITS.section;
  }

  #append(element: Element, length = 0): void {
    if (this.blocks.length === 0) this.#startBlock();
    if (!this.#elements) {
      this.#elements = [];
      const container = { type: this.#containerType, elements: this.#elements } as types.RichTextSection;
      this.blocks.at(-1)?.elements.push(container);
    }
    const last = this.#elements.at(-1);
    // An escaped character arrives as a token of its own.
    if (last?.type === 'text' && element.type === 'text' && isEqual(last.style, element.style))
      last.text += element.text;
    else this.#elements.push(element);
    this.#room -= length;
  }
}

/** Returns a block's words without their formatting. */
export const readRichText = ({ elements }: types.RichTextBlock): string =>
  elements
    .map((container) =>
      container.elements
        .map((one) => (one.type === 'date' ? one.fallback : 'text' in one ? one.text : ''))
        .join(''),
    )
    .join('\n');
