/** Parses a reply's Markdown for the two formats that Slack takes, which `mrkdwn.ts` and `rich-text.ts` write. */
import MarkdownIt, { type Token } from 'markdown-it';
import { CHANNEL_TAG_PATTERN, TIME_TAG_PATTERN } from '../../src/chat/index.ts';

// Without `text_join`, an escaped character stays a token of its own, so it can't be part of a tag.
const parser = new MarkdownIt({ html: false, linkify: true, breaks: true }).disable([
  'table',
  'heading',
  'lheading',
  'hr',
  'code',
  'reference',
  'image',
  'entity',
  'text_join',
]);
parser.linkify.set({ fuzzyLink: false, fuzzyEmail: false });

export const parseMarkdown = (source: string): Token[] => parser.parse(source, {});

/** Shows a time in each reader's time zone. See https://docs.slack.dev/messaging/formatting-message-text#date-formatting. */
export const DATE_FORMAT = '{date_short_pretty} at {time}';

type TextPart = string | { readonly at: number } | { readonly channel: string };

/** Splits text into its words, its times, and the channels that Slack can link to. */
export const splitAtTags = (text: string): TextPart[] =>
  text
    .split(TIME_TAG_PATTERN)
    .flatMap<TextPart>((part, i) =>
      i % 2 === 1
        ? { at: Number(part) }
        : part
            .split(CHANNEL_TAG_PATTERN)
            .map((piece, j) =>
              j % 2 === 0 ? piece : /^[CDG]\w+$/.test(piece) ? { channel: piece } : `#${piece}`,
            ),
    );

export const formatBullet = (number: number | undefined, depth: number): string =>
  number === undefined ? '•◦▪'.charAt(depth % 3) : `${number}.`;

export const isLinkable = (href: string): boolean => /^(?:https?:|mailto:)/.test(href);
