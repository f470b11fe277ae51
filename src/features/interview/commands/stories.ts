/** Implements `/mock stories` and its buttons. Every reply is private, apart from a move in a practice round. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  allowAll,
  getFormFieldValue,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { createBrowserButtons } from '../../../bot/links.ts';
import { escapeDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  createOpenFormButtonReply,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import type { StoryContent, TellingRef } from '../api.ts';
import { loadRound, roundAnswerPolicy } from '../behavioral/access.ts';
import { listPastRounds } from '../behavioral/history.ts';
import type { InterviewContext, InterviewServices } from '../services.ts';
import type { StoryRecord } from '../store/saved-stories.ts';
import { storyActions } from '../stories/actions.ts';
import { findLatestAssessment } from '../stories/inventory.ts';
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
} from '../stories/library.ts';
import { replacePart } from '../stories/parts.ts';
import { practiceStory, tellSavedStory } from '../stories/practice.ts';
import { buildInventoryBlocks, buildStoryBlocks, buildStoryForm } from '../stories/views.ts';
import { DELETION_WARNING } from '../stories/wording.ts';

type Press<Name extends keyof typeof storyActions> = ActionInteraction<
  ActionArgs<(typeof storyActions)[Name]>
>;
type StoryPress = ActionInteraction<{ readonly storyId?: number | undefined }>;

const loadChosenStory = ({ args, selectedValues }: StoryPress, context: InterviewContext) =>
  loadOwnStory(args.storyId ?? Number(selectedValues[0]), context);

const authorPolicy: AuthorizationPolicy<InterviewServices, StoryPress> = {
  audienceDescription: 'the story’s author',
  check: loadChosenStory,
};

function getChosenTelling({ args, selectedValues: [value] }: Press<'story-save'>): TellingRef {
  const [roundId = 0, page = 0] = value?.split('.').map(Number) ?? [args.roundId, args.page];
  return { roundId, page };
}

const readForm = (submission: ActionInteraction): StoryContent => ({
  title: getFormFieldValue(submission, 'title'),
  text: getFormFieldValue(submission, 'text'),
  principles: [submission.fields.principles ?? []].flat(),
});

export const presentInventory = async (context: InterviewContext, page = 0): Promise<MessageBlock[]> =>
  buildInventoryBlocks(await loadStoryInventory(context), page, createBrowserButtons('stories', context));

async function presentStory(
  story: StoryRecord,
  context: InterviewContext,
  part = 0,
): Promise<MessageBlock[]> {
  await cacheStoryForForm(story, context);
  return buildStoryBlocks(story, part, findLatestAssessment(story, await listPastRounds(context)));
}

const confirmSaved = async (story: StoryRecord, context: InterviewContext, part = 0): Promise<Reply> =>
  privateReply(text('Saved to My stories.'), ...(await presentStory(story, context, part)));

async function handleEdit(press: Press<'story-edit'>, context: InterviewContext): Promise<Reply> {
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
    text(`Delete **${escapeDisplayName(title)}**? ${DELETION_WARNING}`),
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
    run: async ({ args }, context) => reply(...(await presentInventory(context, args.page))),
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
      reply(...(await presentStory(await loadChosenStory(press, context), context, press.args.part))),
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
      return reply(text('The story is deleted.'), ...(await presentInventory(context)));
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
    run: async (press, context) => tellSavedStory(await loadRound(press, context), context),
  },
};
