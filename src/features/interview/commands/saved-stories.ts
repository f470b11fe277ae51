/** Implements `/mock stories` and its buttons. Every reply is private, apart from a move in a practice round. */

import { escapeMarkdown } from '@quorum/util';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  allowAll,
  getFormFieldValue,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { createBrowserButtons } from '../../../bot/links.ts';
import {
  buttons,
  createOpenFormButtonReply,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { type MockPress, MY_STORIES_BUTTON, storyActions } from '../actions.ts';
import type { StoryContent, TellingRef } from '../api.ts';
import { assignThread, hashRequest } from '../card/thread.ts';
import { openPrivatePlace, postPrivateOpening } from '../flows/private-place.ts';
import {
  cacheStoryForForm,
  deleteStory,
  editStory,
  findCachedStory,
  loadOwnStory,
  loadOwnTelling,
  loadStoryInventory,
  saveTelling,
  writeStory,
} from '../flows/saved-stories.ts';
import { saveNewRound } from '../flows/start-behavioral.ts';
import { getCurrentStory, hasHandledEvent, isRoundOver } from '../rules/behavioral.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { BehavioralRound } from '../store/behavioral-rounds.ts';
import { loadRound } from '../store/rounds.ts';
import type { StoryRecord } from '../store/saved-stories.ts';
import { listPastRounds } from '../views/behavioral-history.ts';
import {
  buildInventoryBlocks,
  buildStoryBlocks,
  buildStoryForm,
  replacePart,
} from '../views/saved-stories.ts';
import { findLatestAssessment, removeFollowUps } from '../views/story-inventory.ts';
import { DELETION_WARNING } from '../views/story-wording.ts';
import { playRoundMove } from './behavioral-moves.ts';
import { roundAnswerPolicy } from './policies.ts';

/** @throws UserError if no direct message can be used, or if another round is in the way. */
export async function practiceStory(storyId: number, context: InterviewContext): Promise<BehavioralRound> {
  const { store, learner, eventKey, chatEvent, now } = context;
  const savedStory = await loadOwnStory(storyId, context);
  if (savedStory.principles.length === 0)
    throw new UserError('Edit this story first, and choose a Leadership Principle for me to ask about.');
  const [active] = await store.behavioralRounds.listActive(learner.id);
  if (active && hasHandledEvent(active.state, eventKey) && !chatEvent.crashedAttemptCount) return active;
  // A new round ends the one before it, which one press must not do to anything but another practice round.
  if (active && !isRoundOver(active.state, now()) && active.state.savedStoryId === undefined)
    throw new UserError('You have a round in progress. Finish or end it before you practice a story.');

  const greeting = {
    blocks: [text('Your practice round starts here.'), buttons(MY_STORIES_BUTTON)],
    dedupeKey: `practice-${hashRequest(context)}`,
  };
  const channelRef = await openPrivatePlace(greeting, context);
  const { round, notice } = await saveNewRound({ savedStory }, { ...context, channelRef });
  await assignThread(round, channelRef, context);
  const title = text(`Your story: **${escapeMarkdown(savedStory.title)}**`);
  await postPrivateOpening(round, context, [...notice, title]);
  return round;
}

/** Answers the question with the saved text, so that the member can go straight to the follow-ups. */
async function tellSavedStory(round: BehavioralRound, context: InterviewContext): Promise<Reply> {
  const { state } = round;
  const story = await loadOwnStory(state.savedStoryId ?? 0, context);
  if (getCurrentStory(state).messages.length > 0 && !hasHandledEvent(state, context.eventKey))
    throw new UserError('You have already told this story. Use the buttons on the latest message.');
  return playRoundMove(
    round,
    { type: 'answer', text: removeFollowUps(story.text), storyIndex: state.stories.length - 1 },
    context,
  );
}

type StoryPress = ActionInteraction<{ readonly storyId?: number | undefined }>;

const loadChosenStory = ({ args, selectedValues }: StoryPress, context: InterviewContext) =>
  loadOwnStory(args.storyId ?? Number(selectedValues[0]), context);

const authorPolicy: AuthorizationPolicy<InterviewServices, StoryPress> = {
  audienceDescription: 'the story’s author',
  check: loadChosenStory,
};

function getChosenTelling({ args, selectedValues: [value] }: MockPress<'story-save'>): TellingRef {
  const [roundId = 0, page = 0] = value?.split('.').map(Number) ?? [args.roundId, args.page];
  return { roundId, page };
}

const readForm = (submission: ActionInteraction): StoryContent => ({
  title: getFormFieldValue(submission, 'title'),
  text: getFormFieldValue(submission, 'text'),
  principles: [submission.fields.principles ?? []].flat(),
});

export const loadInventoryBlocks = async (context: InterviewContext, page = 0): Promise<MessageBlock[]> =>
  buildInventoryBlocks(await loadStoryInventory(context), page, createBrowserButtons('stories', context));

async function offerStory(story: StoryRecord, context: InterviewContext, part = 0): Promise<MessageBlock[]> {
  await cacheStoryForForm(story, context);
  return buildStoryBlocks(story, part, findLatestAssessment(story, await listPastRounds(context)));
}

const confirmSaved = async (story: StoryRecord, context: InterviewContext, part = 0): Promise<Reply> =>
  privateReply(text('Saved to My stories.'), ...(await offerStory(story, context, part)));

async function handleEdit(press: MockPress<'story-edit'>, context: InterviewContext): Promise<Reply> {
  const { part, revision } = press.args;
  const story = await loadChosenStory(press, context);
  if (context.chatEvent.kind !== 'submit') {
    await cacheStoryForForm(story, context);
    return createOpenFormButtonReply(buildStoryForm(story, part));
  }
  const entered = readForm(press);
  const edited = { ...entered, id: story.id, revision, text: replacePart(story.text, part, entered.text) };
  return confirmSaved(await editStory(edited, context), context, part);
}

async function askToDelete(press: StoryPress, context: InterviewContext): Promise<Reply> {
  const { id: storyId, title } = await loadChosenStory(press, context);
  const action = storyActions['story-deleted'].id({ storyId });
  return reply(
    text(`Delete **${escapeMarkdown(title)}**? ${DELETION_WARNING}`),
    buttons(await offerConfirmation({ action, label: 'Delete story' }, context), {
      action: storyActions['story-open'].id({ storyId }),
      label: 'Keep it',
    }),
  );
}

export const storyHandlers: ActionHandlers<typeof storyActions, InterviewServices> = {
  'story-list': {
    policy: allowAll,
    ackMode: 'update',
    run: async ({ args }, context) => reply(...(await loadInventoryBlocks(context, args.page))),
  },
  'story-write': {
    policy: allowAll,
    ackMode: 'form',
    form: () => buildStoryForm(),
    run: async (submission, context) =>
      confirmSaved(await writeStory(readForm(submission), context), context),
  },
  'story-open': {
    policy: authorPolicy,
    ackMode: 'update',
    run: async (press, context) =>
      reply(...(await offerStory(await loadChosenStory(press, context), context, press.args.part))),
  },
  'story-edit': {
    policy: authorPolicy,
    ackMode: 'form',
    form({ args }, _services, user, event) {
      // A form opens before its policy is checked, and an assistant is one of its member's accounts.
      const story = canSender('use-saved-stories', event) && findCachedStory(args.storyId, user);
      return story ? buildStoryForm(story, args.part) : undefined;
    },
    run: handleEdit,
  },
  'story-delete': { policy: authorPolicy, ackMode: 'update', run: askToDelete },
  'story-deleted': {
    policy: authorPolicy,
    ackMode: 'update',
    requiresConfirmation: true,
    async run({ args }, context) {
      await deleteStory(args.storyId, context);
      return reply(text('The story is deleted.'), ...(await loadInventoryBlocks(context)));
    },
  },
  'story-save': {
    policy: {
      audienceDescription: 'the person who told the story',
      check: (press, context) => loadOwnTelling(getChosenTelling(press), context),
    },
    ackMode: 'private',
    run: async (press, context) => confirmSaved(await saveTelling(getChosenTelling(press), context), context),
  },
  'story-practice': {
    policy: authorPolicy,
    ackMode: 'private',
    async run({ args }, context) {
      await practiceStory(args.storyId, context);
      return privateReply(text('Your practice round has started in our direct messages.'));
    },
  },
  'story-tell': {
    policy: roundAnswerPolicy,
    ackMode: 'reply',
    run: async (press, context) => tellSavedStory(await loadRound(press.args.roundId, context), context),
  },
};
