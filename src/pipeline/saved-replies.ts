/**
 * Adds the Details and Share buttons to replies, and handles them. `visibility.ts` decides which one a reply gets. Both
 * show a saved copy, so no feature has to reproduce a reply, and what is shared is what the learner saw. The cost is
 * that the buttons expire, and do so early if the copy may name someone who has since erased their data or hidden.
 */
import { hash } from 'node:crypto';
import { DAY_MS, escapeMarkdown } from '@quorum/util';
import { assertCanReadChannel, isRequestFromChannel } from '../bot/access.ts';
import { bindActionHandlers } from '../bot/action-handlers.ts';
import { assertSenderCan } from '../bot/assistant-policy.ts';
import { type ActionInteraction, type Command, type RequestContext, UserError } from '../bot/command.ts';
import { SAVED_REPLY_COMMAND, savedReplyActions } from '../bot/links.ts';
import { assertCanPublish } from '../bot/publishing.ts';
import { disambiguateName } from '../chat/display-names.ts';
import {
  type Button,
  buttons,
  footnote,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { postOnce } from '../chat/post-once.ts';
import type { SavedReply } from '../infra/db/index.ts';
import { deserializeBlocks, serializeBlocks } from './reply-serialization.ts';
import type { BotServices } from './services.ts';

type Context = RequestContext & BotServices;
type Interaction = ActionInteraction<{ readonly replyId: string }>;

const RETENTION_MS: Readonly<Record<SavedReply['kind'], number>> = { details: 30 * DAY_MS, share: DAY_MS };

/** @returns The action id of the button that uses the saved blocks. */
async function saveBlocks(
  kind: SavedReply['kind'],
  blocks: readonly MessageBlock[],
  { isImpersonal }: Command,
  { store, learner, channelRef, eventKey, now }: Context,
): Promise<string> {
  // The id depends only on the event, so a request that is repeated after a restart saves nothing twice.
  const id = hash('sha256', `${kind} ${eventKey}`).slice(0, 20);
  const expiresAt = now() + RETENTION_MS[kind];
  const content = serializeBlocks(blocks);
  await store.savedReplies.save(
    { id, kind, learner: learner.id, channelRef, content, expiresAt, isImpersonal: isImpersonal === true },
    now(),
  );
  return savedReplyActions[kind].id({ replyId: id });
}

/** Returns what a channel sees of a reply: its summary and a Details button, or all of it if it has no summary. */
export async function buildPublicBlocks(
  { blocks, summary }: Reply,
  command: Command,
  context: Context,
): Promise<readonly MessageBlock[]> {
  if (!summary || !PLATFORM_TRAITS[context.channelRef.platform].isBotGuest) return blocks;
  const shownActions = summary.flatMap(listButtons).map(({ action }) => action);
  const details = blocks.flatMap((block) => {
    // The images are already in the channel, and Slack could not show them privately there.
    if (block.kind === 'image') return [];
    if (block.kind !== 'buttons') return block;
    const others = block.buttons.filter(({ action }) => !shownActions.includes(action));
    return others.length > 0 ? buttons(...others) : [];
  });
  const detailsButton = { action: await saveBlocks('details', details, command, context), label: 'Details' };
  return [
    ...summary.filter(({ kind }) => kind !== 'buttons'),
    buttons(...summary.flatMap(listButtons), detailsButton),
  ];
}

const listButtons = (block: MessageBlock): readonly Button[] =>
  block.kind === 'buttons' ? block.buttons : [];

/** Returns a button that posts a private reply in the channel where it was requested. */
export const createShareButton = async (
  response: Reply,
  command: Command,
  context: Context,
): Promise<Button> => ({
  action: await saveBlocks('share', await buildPublicBlocks(response, command, context), command, context),
  label: 'Share with channel',
});

async function requireSavedReply(
  kind: SavedReply['kind'],
  { args }: Interaction,
  { store, now }: BotServices,
): Promise<SavedReply> {
  const saved = await store.savedReplies.get(args.replyId, now());
  if (saved?.kind === kind) return saved;
  throw new UserError('This button has expired. Please run the command again.');
}

/** A request can be canceled after crashes, so a reply counts as shared only once its post has succeeded. */
const UNFINISHED_SHARE = 'unfinished';

async function shareReply(interaction: Interaction, context: Context): Promise<Reply> {
  const { store, learner, eventKey } = context;
  const { id, channelRef, content, sharedBy } = await requireSavedReply('share', interaction, context);
  const channel = formatChannelTag(channelRef.channel);
  const isInChannel = isRequestFromChannel(channelRef, context);
  // A press in the channel has passed `assertCanShareHere`.
  if (!isInChannel && sharedBy !== eventKey) await assertCanPublish(channelRef, context);
  const claimant = isInChannel || sharedBy === eventKey ? eventKey : UNFINISHED_SHARE;
  if (!(await store.savedReplies.claim(id, claimant)))
    throw new UserError(`This has already been shared in ${channel}.`);
  const blocks = [
    footnote(`Shared by ${escapeMarkdown(disambiguateName(learner))}`),
    ...deserializeBlocks(content),
  ];
  if (isInChannel) return reply(...blocks);

  // The private reply was delivered as a direct message, so an answer to this click would not reach the channel.
  if (sharedBy !== eventKey) {
    const messenger = context.messenger(channelRef.platform);
    const problem = messenger ? await messenger.checkCanPost(channelRef) : 'Please try again in a moment.';
    if (!messenger || problem) throw new UserError(`I can’t post in that channel. ${problem}`);
    // Presses in one conversation are handled in order, so an unfinished attempt is no longer running.
    await postOnce(messenger, channelRef, { blocks, dedupeKey: id }, sharedBy !== null);
    await store.savedReplies.transferClaim(id, eventKey);
  }
  return privateReply(text(`This is now shared in ${channel}.`));
}

/** Owns the two buttons. It is not registered, so it cannot be typed and does not appear in help. */
export const savedReplyCommand: Command<BotServices> = {
  name: SAVED_REPLY_COMMAND,
  summary: 'Expands or shares a reply.',
  actions: bindActionHandlers(savedReplyActions, {
    details: {
      policy: {
        audienceDescription: 'people in the channel',
        async check(interaction, context) {
          const { channelRef } = await requireSavedReply('details', interaction, context);
          if (!isRequestFromChannel(channelRef, context))
            throw new UserError('That reply belongs to another channel.');
        },
      },
      ackMode: 'private',
      run: async (interaction, context) =>
        privateReply(
          ...deserializeBlocks((await requireSavedReply('details', interaction, context)).content),
        ),
    },
    share: {
      policy: {
        audienceDescription: 'the person who made the request',
        async check(interaction, context) {
          assertSenderCan('share-in-channel', context);
          const { learner, channelRef } = await requireSavedReply('share', interaction, context);
          if (learner !== context.learner.id) throw new UserError('You can share only your own replies.');
          await assertCanReadChannel(channelRef, context);
        },
      },
      ackMode: 'reply',
      isAlwaysPublic: true,
      run: shareReply,
    },
  }),
};
