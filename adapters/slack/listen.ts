import type { App, Context } from '@slack/bolt';
import type { Bot } from '../../src/chat/adapter.ts';
import {
  type DecodedSlackPayload,
  decodeBlockAction,
  decodeHomeOpened,
  decodeSlackDmOrThreadMessage,
  decodeSlackMention,
  decodeSlashCommand,
  decodeViewSubmission,
} from './decode.ts';
import type { encodeSlackModal } from './form.ts';
import { createMultiWorkspaceMessenger, type SlackWorkspaceRegistry } from './workspace.ts';

export type ModalAckResponse =
  | { readonly response_action: 'update'; readonly view: ReturnType<typeof encodeSlackModal> }
  | { readonly response_action: 'errors'; readonly errors: Record<string, string> };

export type SlackPayloadHandler = (
  delivery: DecodedSlackPayload | undefined,
  ack: (response?: ModalAckResponse) => Promise<void>,
) => Promise<void>;

/**
 * Returns the workspace whose installation the payload is for, as determined by Bolt. In a shared channel,
 * the team named in an event or form may be the other organization's
 * (https://github.com/slackapi/bolt-js/issues/687 and /1614).
 */
const getWorkspaceId = (context: Context) => context.teamId ?? '';

/**
 * If both sides of a shared channel have the bot, Slack delivers each message to only one of them, regardless
 * of which was addressed (https://github.com/slackapi/bolt-js/issues/2008). It may be meant for any workspace
 * that it names.
 */
const getCandidateWorkspaces = (context: Context, body: { readonly team_id: string }, event: object) =>
  new Set([getWorkspaceId(context), body.team_id, ...('team' in event ? [String(event.team)] : [])]);

const AMBIGUOUS_WORKSPACE_NOTICE =
  "This channel is shared by several workspaces that use Quorum, and I can't tell which one is yours. Use `/quorum` or the buttons instead.";

/** Decodes every kind of Slack payload and passes it to `acceptDelivery`. */
export function registerSlackListeners(
  app: App,
  bot: Bot,
  workspaces: SlackWorkspaceRegistry,
  acceptDelivery: SlackPayloadHandler,
): void {
  deferEventAcks(app);
  app.command(/^\//, ({ body, ack }) => acceptDelivery(decodeSlashCommand(body), () => ack()));
  app.event('app_mention', async ({ event, body, context }) => {
    for (const workspaceId of getCandidateWorkspaces(context, body, event)) {
      const me = (await workspaces.get(workspaceId))?.botIdentity;
      if (!me || event.user === me.userId || !event.text.includes(`<@${me.userId}`)) continue;
      const delivery = decodeSlackMention(event, workspaceId, me.userId);
      // Mentions wait for this check too, or they would overtake earlier messages.
      if (delivery?.event.channelRef.thread) await bot.isListening(delivery.event.channelRef);
      return acceptDelivery(delivery, context.acknowledge);
    }
    const workspace = body.is_ext_shared_channel ? await workspaces.get(getWorkspaceId(context)) : undefined;
    const delivery =
      workspace &&
      !event.bot_id &&
      decodeSlackMention(event, getWorkspaceId(context), workspace.botIdentity.userId);
    await context.acknowledge();
    if (delivery) await workspace.responder.notifyUser(delivery, AMBIGUOUS_WORKSPACE_NOTICE);
  });
  app.event('message', async ({ event, body, context }) => {
    // Most messages in a workspace are irrelevant to the bot, so skip them without a database lookup.
    const message = event.subtype === 'message_changed' ? event.message : event;
    if (event.channel_type !== 'im' && !('thread_ts' in message)) return;
    for (const workspaceId of getCandidateWorkspaces(context, body, event)) {
      const me = (await workspaces.get(workspaceId))?.botIdentity;
      const delivery = me && decodeSlackDmOrThreadMessage(event, workspaceId, me.userId);
      if (delivery && (!delivery.overheard || (await bot.isListening(delivery.event.channelRef))))
        return acceptDelivery(delivery, context.acknowledge);
    }
  });
  app.event('app_home_opened', ({ event, body, context }) =>
    acceptDelivery(decodeHomeOpened(event, getWorkspaceId(context), body.event_id), context.acknowledge),
  );
  app.action({ type: 'block_actions' }, ({ body, ack, context }) =>
    acceptDelivery(decodeBlockAction(body, getWorkspaceId(context)), () => ack()),
  );
  app.view({ type: 'view_submission' }, ({ body, ack, context }) =>
    acceptDelivery(
      body.type === 'view_submission' ? decodeViewSubmission(body, getWorkspaceId(context)) : undefined,
      (response) => (response ? ack(response) : ack()),
    ),
  );
  app.event('member_joined_channel', async ({ event: { user, channel }, context }) => {
    const workspaceId = getWorkspaceId(context);
    if (user === (await workspaces.get(workspaceId))?.botIdentity.userId)
      await bot.workspaces?.greet(
        { platform: 'slack', workspaceId, channel },
        createMultiWorkspaceMessenger(workspaces),
      );
  });
  app.event('app_uninstalled', ({ body }) => workspaces.onRevoked(body.team_id, body.event_time * 1000));
  app.event('tokens_revoked', async ({ event, body }) => {
    if (event.tokens.bot?.length) await workspaces.onRevoked(body.team_id, body.event_time * 1000);
  });
}

/**
 * Bolt acknowledges events before dispatching them. We defer that until the event is stored, so that Slack
 * resends it if storing fails.
 */
function deferEventAcks(app: App): void {
  const processEvent = app.processEvent.bind(app);
  app.processEvent = async (event) => {
    if (event.body.type !== 'event_callback') return processEvent(event);
    let acknowledged: Promise<void> | undefined;
    const acknowledge = () => (acknowledged ??= event.ack());
    const customProperties = { ...event.customProperties, acknowledge };
    await processEvent({ ...event, ack: async () => undefined, customProperties });
    // Acknowledge events that no listener needed to answer.
    await acknowledge();
  };
  // The receiver logs the error. If this handler resolved, Bolt would acknowledge an event that it failed to authorize
  // (tools/findings/bolt-acknowledges-what-it-cannot-authorize.sh).
  app.error((error) => Promise.reject(error));
}
