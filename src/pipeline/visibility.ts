/** Decides who sees a reply, and how much of it. */

import { escapeMarkdown, formatTruncatedInlineCode, MINUTE_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import type { Command, RequestContext } from '../bot/command.ts';
import { COMMAND_BUTTON_PREFIX } from '../bot/command-buttons.ts';
import {
  assertCanPublish,
  buildRefusalNote,
  findOwnWriteRefusal,
  HOME_CHANNEL_TOPIC,
  type PublishRefusal,
} from '../bot/publishing.ts';
import type { AppLogger } from '../chat/adapter.ts';
import { disambiguateName } from '../chat/display-names.ts';
import {
  buttons,
  type ChannelRef,
  type ChatEvent,
  footnote,
  formatChannelTag,
  type MessageBlock,
  type Reply,
} from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { getWorkspaceScope } from '../infra/db/index.ts';
import type { RouteMatch } from './route.ts';
import { buildPublicBlocks, createShareButton } from './saved-replies.ts';
import type { BotServices } from './services.ts';

type HandlerMatch = Extract<RouteMatch, { readonly command: Command }>;

/** Fills this process's cache of home channels, and keeps it in step with the other processes. */
export async function loadHomeChannels({ store, cluster }: BotServices, log: AppLogger): Promise<void> {
  const reload = () =>
    store.workspaces.loadHomeChannels().catch((err) => log.warn({ err }, 'failed to load the home channels'));
  cluster?.subscribe(HOME_CHANNEL_TOPIC, reload, reload);
  await reload();
}

const isPublicByDefinition = (match: HandlerMatch): boolean =>
  'run' in match ? !match.private : match.action.ackMode === 'reply' || match.action.isResultPublic === true;

const isAlwaysPublic = (match: HandlerMatch): boolean =>
  'action' in match && match.action.isAlwaysPublic === true;

/** Whether the reply is meant for the channel, but works just as well for the user alone. */
const isOptionallyPublic = (match: HandlerMatch): boolean =>
  isPublicByDefinition(match) && !isAlwaysPublic(match) && !match.command.isGroupActivity;

const canHaveHomeChannel = ({ platform, isDirect, isBotAbsent }: ChannelRef): boolean =>
  PLATFORM_TRAITS[platform].isBotGuest === true && !isDirect && !isBotAbsent;

/** Returns the home channel, if there is one and the request comes from outside it and its threads. */
function findDistantHome(channelRef: ChannelRef, { store }: BotServices): string | undefined {
  const home = canHaveHomeChannel(channelRef) ? store.workspaces.getCachedHomeChannel(channelRef) : undefined;
  return home === channelRef.channel ? undefined : home;
}

/**
 * Whether a new reply is private, because its handler says so, its button is on a private message or the request
 * comes from outside the home channel. It does no I/O, because Discord fixes visibility at the acknowledgment.
 */
export const isReplyPrivate = (match: HandlerMatch, event: ChatEvent, services: BotServices): boolean =>
  !isPublicByDefinition(match) ||
  (event.private === true && !isAlwaysPublic(match)) ||
  (isOptionallyPublic(match) && findDistantHome(event.channelRef, services) !== undefined);

/**
 * Says who asked for a public reply and how, where the platform doesn't, so that other members can try the same.
 * A mention is already in the channel, and a group activity introduces itself.
 */
function creditRequest(match: HandlerMatch, { chatEvent: event, learner }: RequestContext): MessageBlock[] {
  const { hidesCommands, formatCommand } = PLATFORM_TRAITS[event.channelRef.platform];
  if (!hidesCommands || event.kind === 'message' || !isOptionallyPublic(match)) return [];
  let line = `/${match.command.name}`;
  if (event.kind === 'command') line = `/${event.name} ${event.argumentText ?? ''}`;
  else if (event.kind === 'press' && event.action.startsWith(COMMAND_BUTTON_PREFIX))
    line = event.action.slice(COMMAND_BUTTON_PREFIX.length);
  const command = formatTruncatedInlineCode(formatCommand(line.trim()));
  return [
    footnote(`${learner.hidden ? 'A member' : escapeMarkdown(disambiguateName(learner))} used ${command}`),
  ];
}

/**
 * Checks a button that shares the member's work in the channel, before its handler records that as done.
 *
 * @throws UserError if they may not share there.
 */
export async function assertCanShareHere(
  match: HandlerMatch,
  context: RequestContext & BotServices,
): Promise<void> {
  if (isAlwaysPublic(match) && !match.command.isGroupActivity)
    await assertCanPublish(context.channelRef, context);
}

/**
 * Says why a reply that would be public must not be. A form's reply may repeat what was entered, so it is always checked.
 * Any other is checked only if its event casts doubt, because asking the platform would slow every reply, and not if it
 * only redraws a message.
 */
async function findReplyRefusal(
  { command }: HandlerMatch,
  isEdit: boolean,
  context: RequestContext & BotServices,
): Promise<PublishRefusal | undefined> {
  const isForm = context.chatEvent.kind === 'submit';
  if (!isForm && (isEdit || !context.user.isRestricted)) return undefined;
  const refusal = await findOwnWriteRefusal(context.channelRef, context);
  // In a read-only channel, a group can still run its activity with buttons.
  return refusal === 'read-only' && command.isGroupActivity && !isForm ? undefined : refusal;
}

/**
 * Creates the last step of every handler. It sets the reply's visibility, shortens it if a channel will see it, and
 * otherwise offers to share it. A reply stays private if its requester couldn't write there.
 */
export function createReplyPresenter(services: BotServices, log: AppLogger) {
  const usableHomes = new LRUCache<string, boolean>({ max: 1000, ttl: 5 * MINUTE_MS });

  /** Replies stay private when the home channel is gone, because the organizers wanted the other channels quiet. */
  async function explainHomeChannel(
    { platform, workspaceId }: ChannelRef,
    home: string,
  ): Promise<MessageBlock> {
    const homeRef = { platform, workspaceId, channel: home };
    const key = `${getWorkspaceScope(homeRef)} ${home}`;
    let isUsable = usableHomes.get(key);
    if (isUsable === undefined) {
      const check = services.messenger(platform)?.checkCanPost(homeRef);
      isUsable = (await check?.catch(() => undefined)) === undefined;
      usableHomes.set(key, isUsable);
    }
    return footnote(
      isUsable
        ? `I reply publicly only in ${formatChannelTag(home)}.`
        : 'I can’t reach my home channel, so replies are private. An administrator can fix this with **Home channel** under `/setup schedules`.',
    );
  }

  return async (
    response: Reply,
    match: HandlerMatch,
    isEdit: boolean,
    context: RequestContext & BotServices,
  ): Promise<Reply> => {
    const { chatEvent: event, channelRef, store } = context;
    const { summary, ...full } = response;
    // An edit cannot change a message's visibility, so a private message stays private.
    let isPrivate = isEdit ? event.private === true : isReplyPrivate(match, event, services);
    const followsHome = !isEdit && isOptionallyPublic(match) && canHaveHomeChannel(channelRef);
    if (followsHome) {
      // This process may have missed a change. A public acknowledgment can still be withdrawn, unlike a private one.
      await store.workspaces.loadHomeChannels(channelRef);
      isPrivate ||= isReplyPrivate(match, event, services);
    }
    const visible = isPrivate || (isEdit && channelRef.isDirect) ? { ...full, private: !isEdit } : full;
    if (channelRef.isDirect || full.isRejection || full.blocks.length === 0) return visible;

    const refusal = !isPrivate && !full.private && (await findReplyRefusal(match, isEdit, context));
    if (refusal) return { ...full, private: true, blocks: [...full.blocks, buildRefusalNote(refusal)] };

    const buildBlocks = async (): Promise<readonly MessageBlock[]> => {
      if (!isPrivate && !full.private)
        return [
          ...(await buildPublicBlocks(response, match.command, context)),
          ...(isEdit ? [] : creditRequest(match, context)),
        ];
      if (!summary && (isEdit || full.private || !isOptionallyPublic(match))) return full.blocks;
      const home = followsHome && !event.private ? findDistantHome(channelRef, services) : undefined;
      return [
        ...full.blocks,
        ...(home === undefined ? [] : [await explainHomeChannel(channelRef, home)]),
        buttons(await createShareButton(response, match.command, context)),
      ];
    };
    const blocks = await buildBlocks().catch((err) => {
      log.warn({ err }, 'failed to save a reply; showing it in full');
      return full.blocks;
    });
    return { ...visible, blocks };
  };
}
