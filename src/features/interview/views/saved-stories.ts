/** Builds the messages and the form of My stories in chat. */

import { escapeMarkdown, formatCountWithNoun, getElementOrThrow, truncateAtWord } from '@quorum/util';
import { chunk } from 'es-toolkit/array';
import {
  type Button,
  buttons,
  type Form,
  footnote,
  heading,
  type MessageBlock,
  text,
} from '../../../chat/index.ts';
import { LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';
import { formatQuotation } from '../../practice/index.ts';
import { storyActions } from '../actions.ts';
import type { SavedStory, StoryAssessment, StoryInventory, StorySummary } from '../api.ts';
import { formatList } from '../rules/facts.ts';
import { toSafeLine } from '../rules/story-feedback.ts';
import { MAX_OPTION_LABEL_LENGTH, PRIVATE_READERS_TEXT } from './behavioral.ts';
import { FIRST_STORY_ADVICE, STAR_PROMPT } from './story-wording.ts';

/** A title has to fit in one of Slack's menu options. */
export const MAX_TITLE_LENGTH = 75;
/** The longest story that a round accepts fits, with its follow-up questions. */
export const MAX_TEXT_LENGTH = 25_000;

const STORIES_PER_MENU = 25;

function toOption(value: string, { title, principles, assessment }: StorySummary) {
  const status = assessment ? formatCountWithNoun(assessment.gaps.length, 'gap') : 'Not assessed';
  return {
    value,
    label: title,
    description: truncateAtWord([status, ...principles].join(' · '), MAX_OPTION_LABEL_LENGTH),
  };
}

/** Returns the pages of each menu. An empty menu has none. */
function listMenuPages({ saved, unsaved }: StoryInventory): MessageBlock[][] {
  return [
    {
      action: storyActions['story-open'].id(),
      placeholder: 'Open a story',
      options: saved.map((story) => toOption(String(story.id), story)),
    },
    {
      action: storyActions['story-save'].id(),
      placeholder: 'Save a story that you told',
      options: unsaved.map((story) => toOption(`${story.roundId}.${story.page}`, story)),
    },
  ].map((menu) =>
    chunk(menu.options, STORIES_PER_MENU).map((options) => ({
      ...menu,
      kind: 'select',
      role: 'compact-menu',
      options,
    })),
  );
}

const buildPrincipleLine = (label: string, names: readonly string[]): MessageBlock[] =>
  names.length > 0 ? [text(`**${label} (${names.length}):** ${names.join(' · ')}`)] : [];

/** @param requestedPage The page of the menus, which wraps around after the last one. */
export function buildInventoryBlocks(
  inventory: StoryInventory,
  requestedPage: number,
  browserButtons: readonly Button[],
): MessageBlock[] {
  const menus = listMenuPages(inventory);
  const pageCount = Math.max(1, ...menus.map((pages) => pages.length));
  const page = requestedPage % pageCount;
  const next = {
    action: storyActions['story-list'].id({ page: page + 1 }),
    label: page + 1 < pageCount ? 'Older stories' : 'Newest stories',
  };
  return [
    heading('My stories'),
    ...(inventory.saved.length === 0 ? [text(FIRST_STORY_ADVICE)] : []),
    ...buildPrincipleLine('Told or saved', inventory.covered),
    ...buildPrincipleLine('No story yet', inventory.missing),
    ...menus.flatMap((pages) => pages[page] ?? []),
    buttons(
      { action: storyActions['story-write'].id(), label: 'Write a story', style: 'primary' },
      ...(pageCount > 1 ? [next] : []),
      ...browserButtons,
    ),
    footnote(PRIVATE_READERS_TEXT),
  ];
}

/** An edit may have shortened the story since a button was posted, so an index past the end means the last part. */
function selectPart(storyText: string, requested: number) {
  const parts = splitIntoParts(storyText);
  const part = Math.min(requested, parts.length - 1);
  return {
    part,
    nextPart: (part + 1) % parts.length,
    words: getElementOrThrow(parts, part).trim(),
    partLabel: parts.length > 1 ? `Part ${part + 1} of ${parts.length}` : undefined,
  };
}

export function buildStoryBlocks(
  story: SavedStory,
  requestedPart: number,
  assessment: StoryAssessment | undefined,
): MessageBlock[] {
  const storyId = story.id;
  const { part, nextPart, words, partLabel } = selectPart(story.text, requestedPart);
  const next = {
    action: storyActions['story-open'].id({ storyId, part: nextPart }),
    label: nextPart > 0 ? 'Next part' : 'First part',
  };
  return [
    text(`**${escapeMarkdown(story.title)}**\n${story.principles.join(' · ')}`),
    text(formatQuotation(words)),
    ...(partLabel ? [footnote(partLabel)] : []),
    ...(assessment
      ? [text(`**${assessment.summary}**\n${formatList(assessment.gaps.map(toSafeLine))}`)]
      : []),
    buttons(
      {
        action: storyActions['story-practice'].id({ storyId }),
        label: 'Practice this story',
        style: 'primary',
      },
      {
        action: storyActions['story-edit'].id({ storyId, part }),
        label: partLabel ? 'Edit this part' : 'Edit',
      },
      ...(partLabel ? [next] : []),
      { action: storyActions['story-delete'].id({ storyId }), label: 'Delete' },
      { action: storyActions['story-list'].id(), label: 'All stories' },
    ),
  ];
}

/** Without a story, the form writes a new one. */
export function buildStoryForm(story?: SavedStory, requestedPart = 0): Form {
  const { part, words, partLabel } = selectPart(story?.text ?? '', requestedPart);
  return {
    action: story
      ? storyActions['story-edit'].id({ storyId: story.id, part, revision: story.revision })
      : storyActions['story-write'].id(),
    title: story ? 'Edit your story' : 'Write a story',
    about: STAR_PROMPT,
    submit: 'Save',
    fields: [
      {
        kind: 'line',
        name: 'title',
        label: 'Title',
        required: true,
        maxLength: MAX_TITLE_LENGTH,
        value: story?.title,
      },
      {
        kind: 'paragraph',
        name: 'text',
        label: partLabel ?? 'Your story',
        // Emptying one of several parts removes it.
        required: !partLabel,
        maxLength: MAX_TEXT_LENGTH,
        value: words || undefined,
      },
      {
        kind: 'several',
        name: 'principles',
        label: 'Leadership Principles that it shows',
        required: true,
        options: LEADERSHIP_PRINCIPLES.map((name) => ({ value: name, label: name })),
        value: story?.principles,
      },
    ],
  };
}

/** Chat shows and edits a long story one part at a time. Slack's forms take 3,000 characters, so this leaves room to add. */
const MAX_PART_LENGTH = 2200;

/** Splits between paragraphs where it can, and otherwise between sentences or words. Joining the parts restores the text. */
function splitIntoParts(text: string): string[] {
  if (text.length <= MAX_PART_LENGTH) return [text];
  // Half of a surrogate pair would not survive the trip through a form.
  const head = text.slice(0, MAX_PART_LENGTH).replace(/[\uD800-\uDBFF]$/, '');
  const end =
    ['\n\n', '. ', ' ']
      .map((separator) => head.lastIndexOf(separator) + separator.length)
      .find((index) => index > MAX_PART_LENGTH / 2) ?? head.length;
  return [text.slice(0, end), ...splitIntoParts(text.slice(end))];
}

/** A form trims its text, so the whitespace that separates the part from its neighbors is kept here. */
export const replacePart = (text: string, index: number, replacement: string): string =>
  splitIntoParts(text)
    .map((part, i) => (i === index ? part.replace(part.trim(), () => replacement.trim()) : part))
    .join('');
