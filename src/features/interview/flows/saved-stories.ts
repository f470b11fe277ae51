/** Reads and changes a member's saved stories, for both chat and the browser. */

import { formatThousands, normalizeText } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { cacheLearnerFormText, clearFormDrafts, getFormDraft } from '../../../bot/form-drafts.ts';
import type { ChatUser } from '../../../chat/index.ts';
import { LEADERSHIP_PRINCIPLES } from '../../../content/problems/index.ts';
import type { SavedStory, StoryContent, StoryInventory, TellingRef } from '../api.ts';
import { hashRequest, ownsThread } from '../card/thread.ts';
import type { InterviewContext } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { getRoundKey } from '../store/rounds.ts';
import type { StoryRecord } from '../store/saved-stories.ts';
import { MAX_TEXT_LENGTH, MAX_TITLE_LENGTH } from '../views/saved-stories.ts';
import {
  buildStoryInventory,
  isTellingOf,
  listTellings,
  type Telling,
  transcribeTelling,
} from '../views/story-inventory.ts';

const MAX_STORIES = 100;

export async function loadStoryInventory(context: InterviewContext): Promise<StoryInventory> {
  assertSenderCan('use-saved-stories', context);
  const saved = await context.store.savedStories.listByLearner(context.learner.id);
  return buildStoryInventory(saved, await context.store.behavioralRounds.listByLearner(context.learner.id));
}

/** @throws UserError unless the story is the requester's. */
export async function loadOwnStory(id: number, context: InterviewContext): Promise<StoryRecord> {
  assertSenderCan('use-saved-stories', context);
  const story = Number.isSafeInteger(id) ? await context.store.savedStories.get(id) : undefined;
  if (story?.learner !== context.learner.id) throw new UserError('That story was deleted, or isn’t yours.');
  return story;
}

/** @throws UserError unless the requester told such a story. */
export async function loadOwnTelling({ roundId, page }: TellingRef, context: InterviewContext) {
  assertSenderCan('use-saved-stories', context);
  const round = Number.isSafeInteger(roundId) ? await context.store.behavioralRounds.get(roundId) : undefined;
  const telling = round?.learner === context.learner.id && listTellings(round)[page];
  if (!telling) throw new UserError('You can save only a story that you told in writing.');
  return telling;
}

function parseText(input: string, name: string, maxLength: number): string {
  const value = normalizeText(input).trim();
  if (value === '') throw new UserError(`The ${name} can’t be empty.`);
  if (value.length <= maxLength) return value;
  throw new UserError(
    `The ${name} can have up to ${formatThousands(maxLength)} characters, but it has ${formatThousands(value.length)}. Please shorten it.`,
  );
}

function parseContent(input: StoryContent): StoryContent {
  const title = parseText(input.title.replace(/\s+/g, ' '), 'title', MAX_TITLE_LENGTH);
  const text = parseText(input.text, 'story', MAX_TEXT_LENGTH);
  const principles = LEADERSHIP_PRINCIPLES.filter((name) => input.principles.includes(name));
  if (principles.length === 0)
    throw new UserError('Choose at least one Leadership Principle that the story shows.');
  return { title, text, principles };
}

async function addStory(
  content: StoryContent,
  origin: string,
  context: InterviewContext,
): Promise<StoryRecord> {
  const { store, learner, now } = context;
  const row = { ...content, origin, learner: learner.id, revision: hashRequest(context), at: now() };
  const story = await store.savedStories.create(row, MAX_STORIES);
  if (!story) throw new UserError(`You can keep up to ${MAX_STORIES} stories. Delete one to make room.`);
  return story;
}

/** @throws UserError if the content is incomplete or too long, or if there is no room. */
export async function writeStory(input: StoryContent, context: InterviewContext): Promise<StoryRecord> {
  assertSenderCan('use-saved-stories', context);
  return addStory(parseContent(input), `request ${hashRequest(context)}`, context);
}

/** Finds the story that was saved from a telling, or that the telling practiced. */
export const findSavedStory = async (telling: Telling, { store, learner }: InterviewContext) =>
  (await store.savedStories.listByLearner(learner.id)).find((story) => isTellingOf(story, telling));

/** If the story is already saved, this returns it unchanged. */
export async function saveTelling(ref: TellingRef, context: InterviewContext): Promise<StoryRecord> {
  const telling = await loadOwnTelling(ref, context);
  const saved = await findSavedStory(telling, context);
  return saved ?? addStory(transcribeTelling(telling), telling.origin, context);
}

/** @throws UserError if the content is incomplete or too long, or if the story has changed since `edited.revision`. */
export async function editStory(edited: SavedStory, context: InterviewContext): Promise<StoryRecord> {
  // A revision is named after its request, which lets a retry recognize its own work.
  const revision = hashRequest(context);
  await context.store.savedStories.update(edited.id, edited.revision, { ...parseContent(edited), revision });
  const story = await loadOwnStory(edited.id, context);
  await cacheStoryForForm(story, context);
  if (story.revision !== revision)
    throw new UserError(
      'This story was changed somewhere else while you were editing it, so your changes weren’t saved. Save them as a new story, or copy them into the latest version.',
    );
  return story;
}

/**
 * Deletes a story with its practice rounds, even one that is running. They earn nothing, so nothing else changes. Their
 * messages in the outbox have no text of their own, and are dropped when they are due.
 */
export async function deleteStory(id: number, context: InterviewContext): Promise<void> {
  const { store, learner } = context;
  const identities = await store.learners.listIdentities(learner.id);
  const kept = (await store.savedStories.listByLearner(learner.id)).filter((story) => story.id !== id);
  // This includes the rounds of a story that was deleted on 5.0. A migration may not delete what a member wrote.
  const rounds = (await store.behavioralRounds.listByLearner(learner.id)).filter(
    ({ state }) => state.savedStoryId !== undefined && !kept.some((story) => story.id === state.savedStoryId),
  );
  // The messages go first, so that the member can try again if the process stops in between.
  for (const { platform, userId } of identities)
    if (platform === 'page') await deleteWebMessages(userId, rounds, context);
  await store.transaction(async () => {
    for (const round of rounds) {
      await store.behavioralRounds.delete(round.id);
      await store.attendance.deleteByRound(getRoundKey(round));
      if (await ownsThread(round, context)) await store.threads.release(round.channelRef);
    }
    await store.savedStories.delete(id);
  });
  await clearFormDrafts(identities, context);
}

/** Every screen of My stories has such a control. The two exceptions belong to a debrief and to a round. */
const STORY_CONTROL_PATTERN = /"mock:story-(?!save|tell)/;

/**
 * Quorum stores the web app's chat itself, so the rounds' threads go, and so does every screen of My stories. Any of those
 * may list the story, or have shown it before an edit, which the chat's change log keeps until the message is deleted.
 */
async function deleteWebMessages(
  userId: string,
  rounds: readonly BehavioralRound[],
  { store }: InterviewContext,
): Promise<void> {
  const threads = new Set(rounds.flatMap(({ channelRef }) => channelRef.thread ?? []));
  for (const { id, thread, blocks } of await store.webChat.exportUserMessages(userId))
    if (threads.has(thread ?? id) || STORY_CONTROL_PATTERN.test(JSON.stringify(blocks)))
      await store.webChat.delete(id);
}

/** Chat's form has to open without a database query. */
export const cacheStoryForForm = (story: StoryRecord, context: InterviewContext): Promise<void> =>
  cacheLearnerFormText(story.learner, `story/${story.id}`, JSON.stringify(story), context);

export function findCachedStory(id: number, user: ChatUser): SavedStory | undefined {
  const cached = getFormDraft(user, `story/${id}`);
  return cached && JSON.parse(cached.text);
}
