/** Parses Markdown into the tree that the browser renders. The server uses it for chat, and the browser for the other views. */
import MarkdownIt from 'markdown-it';
import { CHANNEL_TAG_PATTERN, TIME_TAG_PATTERN } from '../../src/chat/index.ts';
import type { RichTextElement, RichTextNode } from './wire.ts';

function createParser(...rules: string[]) {
  const parser = new MarkdownIt('zero', { html: false, breaks: true, linkify: true })
    .enable(['linkify', 'fence', ...rules])
    // An escaped character stays a token of its own, so it can't be part of a tag.
    .disable('text_join');
  // Do not treat words such as `node.js` as links.
  parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false, fuzzyIP: false });
  parser.validateLink = (url: string) => /^https?:\/\//i.test(url);
  return parser;
}

const FORMATTING_RULES = ['backticks', 'emphasis', 'strikethrough', 'link', 'escape', 'list', 'blockquote'];
const markdown = createParser(...FORMATTING_RULES, 'newline');
const articleMarkdown = createParser(...FORMATTING_RULES, 'table', 'code');
const typedText = createParser('newline');

type Token = ReturnType<typeof markdown.parse>[number];

const TAGS: Readonly<Record<string, RichTextElement['tag']>> = {
  paragraph: 'p',
  strong: 'strong',
  em: 'em',
  s: 's',
  link: 'a',
  bullet_list: 'ul',
  ordered_list: 'ol',
  list_item: 'li',
  blockquote: 'blockquote',
  table: 'table',
  thead: 'thead',
  tbody: 'tbody',
  tr: 'tr',
  th: 'th',
  td: 'td',
};

/** Parses Markdown into a tree of known tags. Anything else stays plain text and is never treated as HTML. */
export function parseMarkdownToRichText(source: string): readonly RichTextNode[] {
  return buildTree(markdown.parse(source, {}));
}

/** Like `parseMarkdownToRichText`, but with tables and indented code, and a line break in the source is only a space. */
export function parseArticleToRichText(source: string): readonly RichTextNode[] {
  return buildTree(articleMarkdown.parse(source, {}));
}

/** Parses what a member wrote in the chat. It stays as typed, except that code blocks are set apart and addresses are links. */
export function parseTypedTextToRichText(source: string): readonly RichTextNode[] {
  return buildTree(typedText.parse(source, {}), (text) => [text]);
}

/** Converts time tags to nodes that the browser formats in its own time zone, and channel tags to text. */
function convertTags(text: string): RichTextNode[] {
  return text
    .split(new RegExp(TIME_TAG_PATTERN))
    .map(
      (part, i): RichTextNode =>
        i % 2 === 0
          ? part.replace(new RegExp(CHANNEL_TAG_PATTERN, 'g'), '#$1')
          : { tag: 'time', at: Number(part) },
    )
    .filter((part) => part !== '');
}

function buildTree(tokens: readonly Token[], convertText = convertTags): RichTextNode[] {
  const root: RichTextNode[] = [];
  const open: RichTextNode[][] = [];
  const getCurrentChildren = () => open.at(-1) ?? root;
  const add = (node: RichTextNode) => {
    const siblings = getCurrentChildren();
    const last = siblings.at(-1);
    if (typeof node === 'string' && typeof last === 'string') siblings[siblings.length - 1] = last + node;
    else siblings.push(node);
  };
  for (const token of tokens) {
    const tag = TAGS[token.type.replace(/_(open|close)$/, '')];
    if (token.nesting === 1 && tag) {
      // The items of a tight list contain their text directly, without a paragraph.
      const children = token.hidden ? getCurrentChildren() : [];
      const href = token.attrGet('href');
      const start = token.attrGet('start');
      if (!token.hidden)
        add({
          tag,
          has: children,
          ...(href && { href: String(href) }),
          ...(start && { start: Number(start) }),
        });
      open.push(children);
    } else if (token.nesting === -1 && tag) open.pop();
    else if (token.type === 'inline')
      for (const node of buildTree(token.children ?? [], convertText)) add(node);
    else if (token.type === 'softbreak' || token.type === 'hardbreak') add({ tag: 'br' });
    else if (token.type === 'code_inline') add({ tag: 'code', has: [token.content] });
    else if (token.type === 'fence' || token.type === 'code_block')
      add({ tag: 'pre', has: [token.content.replace(/\n$/, '')] });
    else if (token.content) for (const node of convertText(token.content)) add(node);
  }
  return root;
}
