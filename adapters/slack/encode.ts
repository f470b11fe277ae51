import { escapeMarkdown } from '@quorum/util';
import type { types } from '@slack/bolt';
import { partition } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import {
  joinTableCells,
  listTableRows,
  type MessageBlock,
  type SelectOption,
  type TableBlock,
  toPlainText,
} from '../../src/chat/index.ts';
import { SLACK_LIMITS, truncateLabel } from './limits.ts';
import { parseMarkdown } from './markdown.ts';
import {
  createSlackPlainText,
  escapeMrkdwn,
  formatMentions,
  splitMrkdwn,
  toCodeFenceChunks,
  toMrkdwnChunks,
} from './mrkdwn.ts';
import { hasLiteralMarks, readRichText, toRichTextBlocks } from './rich-text.ts';
import { getImageKey } from './shown-images.ts';

/** Encodes message blocks as Slack Block Kit. Images are referenced by the ids of their uploaded files. */

type SlackBlock = types.KnownBlock;
type ImageBlock = Extract<MessageBlock, { kind: 'image' }>;
type Buttons = Extract<MessageBlock, { kind: 'buttons' }>;
type Select = Extract<MessageBlock, { kind: 'select' }>;

/** Returns an uploaded image's file id, or undefined if its alt text must be shown instead. */
export type ImageIdLookup = (image: ImageBlock) => string | undefined;

/** One Slack message. `text` is used by notifications and screen readers. */
export interface SlackMessage {
  readonly text: string;
  readonly blocks: SlackBlock[];
  /** True for what takes the place of a message that Slack refused. */
  readonly isSimplified?: true;
}

/** The ids and id prefixes of the elements that the adapter adds itself. */
export const SLACK_ADAPTER_ELEMENT_IDS = {
  /** A multi-select reports every change, so its events are ignored until its Send button is clicked. */
  multiSelectPrefix: 'slack.hold:',
  sendButtonPrefix: 'slack.send:',
  /** The block that indicates that a message is about to be updated. */
  statusLine: 'slack.line',
} as const;

/** Action ids must be unique within a message, so duplicates get a numeric suffix. */
const DUPLICATE_SUFFIX = /~\d+$/;
export const stripActionIdSuffix = (id: string) => id.replace(DUPLICATE_SUFFIX, '');

const BLOCK_ENCODERS: {
  readonly [K in MessageBlock['kind']]: (
    block: Extract<MessageBlock, { kind: K }>,
    getImageId: ImageIdLookup,
  ) => SlackBlock[];
} = {
  text: (b) => encodeSlackMarkdown(b.markdown),
  heading: (b) => encodeSlackHeading(b.text),
  code: (b) => toCodeFenceChunks(b.source).map(createSlackSectionBlock),
  table: (b) => encodeTable(b),
  image: (b, getImageId) => encodeImage(b, getImageId(b)),
  file: (b) => encodeFootnote(`📎 ${b.title ?? b.name}`),
  buttons: (b) => encodeButtons(b),
  select: (b) => (b.max !== undefined && b.max > 1 ? encodeMultiSelect(b) : [encodeSingleSelect(b)]),
  footnote: (b) => encodeSlackMarkdown(b.markdown, 'footnote'),
  mention: (b) => (formatMentions(b) === '' ? [] : [createSlackSectionBlock(formatMentions(b))]),
};

export type SlackBlockEncoder = (blocks: readonly MessageBlock[], getImageId: ImageIdLookup) => SlackBlock[];

/**
 * Creates an encoder that rewrites commands such as `/quiz` to `/quorum quiz`, because the Slack app has only
 * one slash command.
 */
export function createSlackBlockEncoder(commands: readonly string[]): SlackBlockEncoder {
  if (commands.length === 0) return encodeSlackBlocks;
  const commandPattern = new RegExp(`(?<!\\\\)\`/(?=(?:${commands.join('|')})[ \`])`, 'g');
  const rewriteCommands = (block: MessageBlock): MessageBlock =>
    block.kind === 'text' || block.kind === 'footnote'
      ? { ...block, markdown: block.markdown.replace(commandPattern, '`/quorum ') }
      : block;
  return (blocks, getImageId) => encodeSlackBlocks(blocks.map(rewriteCommands), getImageId);
}

export function encodeSlackBlocks(blocks: readonly MessageBlock[], getImageId: ImageIdLookup): SlackBlock[] {
  const encodeOne = <K extends MessageBlock['kind']>(block: Extract<MessageBlock, { kind: K }>) =>
    BLOCK_ENCODERS[block.kind as K](block, getImageId);
  return blocks.flatMap((block) => encodeOne(block)).map((block) => dropRepeatedTitle(block, blocks));
}

/** Slack shows a title above its image, which is only noise if the message's text says the same. */
function dropRepeatedTitle(block: SlackBlock, all: readonly MessageBlock[]): SlackBlock {
  if (block.type !== 'image' || !block.title) return block;
  const prose = toPlainText(all.filter(({ kind }) => kind === 'heading' || kind === 'text'));
  const { title, ...untitled } = block;
  return prose.includes(title.text) ? untitled : block;
}

/** Packs blocks into as few messages as possible, and always returns at least one. */
export function packBlocksIntoSlackMessages(blocks: readonly SlackBlock[]): SlackMessage[] {
  let current: SlackBlock[] = [];
  const parts = [current];
  let remainingLength: number = SLACK_LIMITS.messageText;
  for (const unit of groupInseparableBlocks(blocks)) {
    const length = sumBy(unit, getBlockLength);
    // Slack refuses a second table in a message with `only_one_table_allowed`.
    const isSecondTable = [current, unit].every((part) => part.some(({ type }) => type === 'table'));
    if (
      current.length > 0 &&
      (isSecondTable || current.length + unit.length > SLACK_LIMITS.blocks || length > remainingLength)
    ) {
      current = [];
      parts.push(current);
      remainingLength = SLACK_LIMITS.messageText;
    }
    current.push(...unit);
    remainingLength -= length;
  }
  return parts.map((part) => ({ text: getFallbackText(part), blocks: makeActionIdsUnique(part) }));
}

/** Keeps each multi-select with its Send button, because they work only within the same message. */
function groupInseparableBlocks(blocks: readonly SlackBlock[]): SlackBlock[][] {
  const out: SlackBlock[][] = [];
  for (const block of blocks) {
    const previous = out.at(-1);
    if (block.type === 'actions' && previous?.at(-1)?.type === 'input') previous.push(block);
    else out.push([block]);
  }
  return out;
}

/**
 * Rebuilds a message received from Slack with a status line appended, or with its status line removed if none
 * is given.
 */
export function replaceSlackStatusLine(currentBlocks: readonly SlackBlock[], line?: string): SlackMessage {
  const blocks = currentBlocks
    .filter((block) => block.block_id !== SLACK_ADAPTER_ELEMENT_IDS.statusLine)
    // Slack adds fields to images that it rejects when they are sent back. See
    // https://github.com/slackapi/bolt-js/issues/1841.
    .map((block) =>
      block.type === 'image' && 'slack_file' in block && block.slack_file && 'id' in block.slack_file
        ? {
            type: block.type,
            block_id: block.block_id,
            slack_file: { id: block.slack_file.id },
            alt_text: block.alt_text,
            ...(block.title && { title: block.title }),
          }
        : block,
    );
  const all =
    line === undefined
      ? blocks
      : [...blocks, { ...contextBlock(line), block_id: SLACK_ADAPTER_ELEMENT_IDS.statusLine }];
  return { text: getFallbackText(all), blocks: all.slice(0, SLACK_LIMITS.blocks) };
}

export function replaceImagesWithAltText(message: SlackMessage): SlackMessage {
  const blocks = message.blocks.flatMap((block): SlackMessage['blocks'] =>
    block.type === 'image' ? encodePlainText(block.alt_text) : [block],
  );
  return { text: message.text, blocks: blocks.slice(0, SLACK_LIMITS.blocks) };
}

/**
 * Returns the next simpler form of a refused message: first its text and controls, then text without any blocks, and
 * then nothing. Long text becomes several messages, since its length may be the reason, and the first has the controls.
 */
export function simplifySlackMessage({ text, blocks, isSimplified }: SlackMessage): SlackMessage[] {
  if (blocks.length === 0) return [];
  const controls = blocks.filter(({ type }) => type === 'actions' || type === 'input');
  if (isSimplified)
    return [
      {
        text: controls.length > 0 ? `${text}\n\n_Slack rejected this message’s buttons._` : text,
        blocks: [],
      },
    ];
  const pages: string[] = [];
  for (const piece of blocks.flatMap((block) => splitMrkdwn(getBlockText(block), SLACK_LIMITS.section))) {
    const joined = `${pages.at(-1)}\n\n${piece}`;
    if (pages.length > 0 && joined.length <= SLACK_LIMITS.section) pages.splice(-1, 1, joined);
    else pages.push(piece);
  }
  return (pages.length > 0 ? pages : [text]).map((page, i) => ({
    text: page,
    blocks: [
      { type: 'section', text: { type: 'mrkdwn', text: page, verbatim: true } },
      ...(i === 0 ? controls : []),
    ],
    isSimplified: true,
  }));
}

/** Like `simplifySlackMessage`, but keeps to one message, because every edit would post the others again. */
export function simplifySlackEdit(message: SlackMessage): SlackMessage[] {
  const pieces = simplifySlackMessage(message);
  const [first] = pieces;
  if (!first || pieces.length === 1) return pieces;
  const blocks = partition(
    pieces.flatMap((piece) => piece.blocks),
    ({ type }) => type === 'section',
  ).flat();
  // The text is shown only if these blocks are refused too.
  return [{ ...first, blocks, text: `${first.text}\n\n_Slack rejected the rest of this message._` }];
}

export function createHomeView(blocks: readonly SlackBlock[]): types.HomeView {
  return { type: 'home', blocks: makeActionIdsUnique(blocks.slice(0, SLACK_LIMITS.viewBlocks)) };
}

/** Without `expand`, Slack may fold a long section behind “Show more”, and hide what the next press depends on. */
export function createSlackSectionBlock(text: string): types.SectionBlock {
  return { type: 'section', text: { type: 'mrkdwn', text, verbatim: true }, expand: true };
}

/** Rich text has no small type, so a footnote that needs it looks like other text. */
export function encodeSlackMarkdown(markdown: string, kind: 'text' | 'footnote' = 'text'): SlackBlock[] {
  const tokens = parseMarkdown(markdown);
  if (hasLiteralMarks(tokens)) return toRichTextBlocks(tokens);
  return kind === 'text'
    ? toMrkdwnChunks(tokens).map(createSlackSectionBlock)
    : toMrkdwnChunks(tokens, SLACK_LIMITS.contextText).map(contextBlock);
}

const encodePlainText = (text: string): SlackBlock[] => encodeSlackMarkdown(escapeMarkdown(text));

function contextBlock(text: string): types.ContextBlock {
  return { type: 'context', elements: [{ type: 'mrkdwn', text, verbatim: true }] };
}

/** Encodes plain text as small gray context blocks. */
const encodeFootnote = (text: string): SlackBlock[] => encodeSlackMarkdown(escapeMarkdown(text), 'footnote');

function encodeSlackHeading(text: string): SlackBlock[] {
  if (text.trim() === '') return [];
  return text.length <= SLACK_LIMITS.header
    ? [{ type: 'header', text: { type: 'plain_text', text } }]
    : encodePlainText(text);
}

/** A table that is too large for Slack becomes lines of text. */
function encodeTable(block: TableBlock): SlackBlock[] {
  const rows = listTableRows(block);
  const lines = toPlainText([block]);
  if (
    rows.length > SLACK_LIMITS.tableRows ||
    block.columns.length > SLACK_LIMITS.tableColumns ||
    escapeMrkdwn(lines).length > SLACK_LIMITS.messageText
  )
    return encodePlainText(lines);
  return [
    {
      type: 'table',
      column_settings: block.columns.map(({ align }) => ({ align: align ?? 'left', is_wrapped: true })),
      // Slack refuses an empty cell.
      rows: rows.map((row) => row.map((cell) => ({ type: 'raw_text', text: cell || ' ' }))),
    },
  ];
}

function encodeImage(image: ImageBlock, fileId: string | undefined): SlackBlock[] {
  if (fileId === undefined)
    return encodeSlackMarkdown(`**${escapeMarkdown(image.title ?? 'Image')}**\n${escapeMarkdown(image.alt)}`);
  return [
    {
      type: 'image',
      block_id: getImageKey(image),
      slack_file: { id: fileId },
      alt_text: truncateLabel(image.alt, SLACK_LIMITS.altText) || image.name,
      ...(image.title && { title: createSlackPlainText(image.title, SLACK_LIMITS.imageTitle) }),
    },
  ];
}

function encodeButtons(block: Buttons): SlackBlock[] {
  const out: SlackBlock[] = [];
  const enabled = block.buttons.filter((b) => !b.disabled);
  for (let i = 0; i < enabled.length; i += SLACK_LIMITS.buttons)
    out.push({
      type: 'actions',
      elements: enabled.slice(i, i + SLACK_LIMITS.buttons).map((b) => ({
        type: 'button',
        action_id: b.action,
        text: createSlackPlainText(b.label, SLACK_LIMITS.buttonText),
        ...(b.style && { style: b.style }),
      })),
    });
  // Slack has no disabled buttons, so their labels appear as small gray text.
  const disabledLabels = block.buttons
    .filter((b) => b.disabled)
    .map((b) => truncateLabel(b.label, SLACK_LIMITS.buttonText));
  return [...out, ...encodeFootnote(disabledLabels.join('  ·  '))];
}

function encodeSingleSelect(block: Select): SlackBlock {
  return {
    type: 'actions',
    elements: [
      {
        type: 'static_select',
        action_id: block.action,
        placeholder: createSlackPlainText(block.placeholder, SLACK_LIMITS.placeholder),
        ...encodeSelectOptions(block.options),
      },
    ],
  };
}

function encodeMultiSelect(block: Select): SlackBlock[] {
  return [
    {
      type: 'input',
      block_id: SLACK_ADAPTER_ELEMENT_IDS.multiSelectPrefix + block.action,
      optional: true,
      label: createSlackPlainText(block.placeholder, SLACK_LIMITS.label),
      element: {
        type: 'multi_static_select',
        action_id: SLACK_ADAPTER_ELEMENT_IDS.multiSelectPrefix + block.action,
        placeholder: createSlackPlainText(block.placeholder, SLACK_LIMITS.placeholder),
        max_selected_items: Math.min(block.max ?? block.options.length, block.options.length),
        ...encodeSelectOptions(block.options),
      },
    },
    {
      type: 'actions',
      elements: [
        {
          type: 'button',
          action_id: SLACK_ADAPTER_ELEMENT_IDS.sendButtonPrefix + block.action,
          text: createSlackPlainText('Submit', SLACK_LIMITS.buttonText),
          style: 'primary',
        },
      ],
    },
  ];
}

/**
 * Encodes a menu's options. If there are too many for one list, they are split into groups labeled by
 * position.
 */
export function encodeSelectOptions(
  options: readonly SelectOption[],
):
  | { options: types.PlainTextOption[] }
  | { option_groups: { label: types.PlainTextElement; options: types.PlainTextOption[] }[] } {
  const all = options.map(encodeSlackOption);
  if (all.length <= SLACK_LIMITS.options) return { options: all };
  const groups = [];
  for (let i = 0; i < all.length && groups.length < SLACK_LIMITS.optionGroups; i += SLACK_LIMITS.options)
    groups.push({
      label: createSlackPlainText(
        `${i + 1} to ${Math.min(i + SLACK_LIMITS.options, all.length)}`,
        SLACK_LIMITS.optionText,
      ),
      options: all.slice(i, i + SLACK_LIMITS.options),
    });
  return { option_groups: groups };
}

export function encodeSlackOption(option: SelectOption): types.PlainTextOption {
  return {
    text: createSlackPlainText(option.label, SLACK_LIMITS.optionText),
    value: option.value,
    ...(option.description && {
      description: createSlackPlainText(option.description, SLACK_LIMITS.optionDescription),
    }),
  };
}

/** Returns the same blocks with a suffix on each duplicate id. */
function makeActionIdsUnique(blocks: readonly SlackBlock[]): SlackBlock[] {
  const seen = new Map<string, number>();
  const makeUnique = (id: string) => {
    const times = (seen.get(id) ?? 0) + 1;
    seen.set(id, times);
    return times === 1 ? id : `${id}~${times}`;
  };
  return blocks.map((block) => {
    if (block.type === 'actions')
      return {
        ...block,
        elements: block.elements.map((e) =>
          e.action_id === undefined ? e : { ...e, action_id: makeUnique(e.action_id) },
        ),
      };
    if ((block.type === 'input' || block.type === 'image') && block.block_id !== undefined)
      return { ...block, block_id: makeUnique(block.block_id) };
    return block;
  });
}

function getBlockText(block: SlackBlock): string {
  switch (block.type) {
    case 'section':
      return block.text?.text ?? '';
    case 'rich_text':
      return escapeMrkdwn(readRichText(block));
    case 'header':
      return escapeMrkdwn(block.text.text);
    case 'context':
      return block.elements.map((e) => ('text' in e ? e.text : '')).join(' ');
    case 'table':
      return escapeMrkdwn(
        block.rows
          .map((row) => joinTableCells(row.map((cell) => ('text' in cell ? cell.text : ''))))
          .join('\n'),
      );
    case 'image':
      return escapeMrkdwn(block.alt_text);
    default:
      return '';
  }
}

const getBlockLength = (block: SlackBlock) =>
  block.type === 'actions' || block.type === 'input'
    ? JSON.stringify(block).length
    : getBlockText(block).length;

/** Builds the text for notifications and screen readers. A message with only buttons uses their labels. */
function getFallbackText(blocks: readonly SlackBlock[]): string {
  const text = blocks
    .map(getBlockText)
    .filter((w) => w !== '')
    .join('\n\n');
  return splitMrkdwn(text || getButtonLabels(blocks), SLACK_LIMITS.fallback)[0] || 'Quorum';
}

const getButtonLabels = (blocks: readonly SlackBlock[]): string =>
  blocks
    .flatMap((b) => (b.type === 'actions' ? b.elements : []))
    .map((e) => ('text' in e && e.text ? `[${escapeMrkdwn(e.text.text)}]` : ''))
    .join(' ');
