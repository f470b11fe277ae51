/**
 * The Slack adapter. A payload passes through `receiver.ts`, `listen.ts`, `decode.ts`, `process.ts` and
 * `answer.ts`, and `messenger.ts` posts messages. `workspace.ts` bundles everything that uses one token.
 * Multi-workspace support is in `install.ts`, `installed.ts` and `tokens.ts`.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { App } from '@slack/bolt';
import type { Inbox, PlatformAdapter, Refusal } from '../../src/chat/adapter.ts';
import type { ClusterCoordination } from '../../src/chat/cluster.ts';
import { createNonDurableInbox } from '../../src/chat/inbox.ts';
import { type AckMode, type Form, getChatEventKey, text } from '../../src/chat/index.ts';
import { startAckTimer } from '../../src/chat/metrics.ts';
import { runWithCurrentChatEvent } from '../../src/chat/request-context.ts';
import { createSecondCopyAlarm } from '../../src/chat/second-copy.ts';
import { createBoltLogger } from './api.ts';
import { type DecodedSlackPayload, serializeModalMetadata } from './decode.ts';
import { createSlackSectionBlock } from './encode.ts';
import { encodeSlackModal } from './form.ts';
import { runWithSlackHistoryCache } from './history.ts';
import { getInstallUrl } from './install.ts';
import { createMultiWorkspaceRegistry, type MultiWorkspaceConfig } from './installed.ts';
import { SLACK_LIMITS } from './limits.ts';
import { type ModalAckResponse, registerSlackListeners, type SlackPayloadHandler } from './listen.ts';
import { createOpenedFormLog, openSlackForm } from './open-form.ts';
import { createFormError, rejectSlackPayloadAsBusy } from './overload.ts';
import { createSlackPayloadProcessor } from './process.ts';
import { createSlackHttpReceiver, createSlackSocketReceiver } from './receiver.ts';
import { createAppTokenError } from './register.ts';
import { postToResponseUrl } from './respond.ts';
import {
  connectSingleWorkspace,
  createMultiWorkspaceMessenger,
  type SlackWorkspaceOptions,
} from './workspace.ts';

export interface SlackAdapterOptions extends SlackWorkspaceOptions {
  /** Stores acknowledged events until they are answered. Without it, a restart loses them. */
  readonly inbox?: Inbox;
  readonly cluster?: ClusterCoordination;
  /** The bot token (`xoxb-…`) for a single-workspace deployment. */
  readonly botToken?: string;
  /** Replaces `botToken` to serve every workspace that installs the bot. */
  readonly multiWorkspace?: MultiWorkspaceConfig;
  /** The app token (`xapp-…`), which enables Socket Mode. It takes precedence over the signing secret. */
  readonly appToken?: string;
  /** Enables receiving events over HTTP, through `PlatformAdapter.handle`. */
  readonly signingSecret?: string;
  /** The delay between opening the first and second sockets, in milliseconds. */
  readonly secondSocketDelayMs?: number;
}

export const SLACK_EVENTS_PATH = '/slack/events';
/** How long the acknowledgment of a click waits for its form to open. */
const FORM_OPEN_WAIT_MS = 500;

/**
 * Connects to a single workspace, or to every workspace that has installed the bot. If Slack is down, it waits
 * indefinitely.
 *
 * @throws Error with a one-line message that names the variable, if Slack rejects a token or the stored
 *   tokens cannot be decrypted.
 */
export async function startSlackAdapter(options: SlackAdapterOptions): Promise<PlatformAdapter> {
  const { bot, log, inbox = createNonDurableInbox(log), multiWorkspace } = options;
  const workspaces = multiWorkspace
    ? await createMultiWorkspaceRegistry(multiWorkspace, options)
    : await connectSingleWorkspace(options.botToken ?? '', options);
  const secondCopy = createSecondCopyAlarm('Slack', 1, log);
  const { app, http, sockets } = createBoltApp(options, () => {
    // Every process of a cluster has connections of its own.
    if (!options.cluster?.isMultiProcess) secondCopy.recordSign();
  });
  const processDelivery = createSlackPayloadProcessor({ bot, log });
  const openedForms = createOpenedFormLog(options.cluster);
  const jobs = new Set<Promise<unknown>>();
  const track = async (job: Promise<unknown>) => {
    jobs.add(job);
    await job.finally(() => jobs.delete(job));
  };

  /** Without a token, the response_url is the only way to reply. */
  const replyNotInstalled = async ({ surface: { responseUrl } }: DecodedSlackPayload) => {
    const { notInstalledMessage } = workspaces;
    if (responseUrl)
      await postToResponseUrl(
        responseUrl,
        { text: notInstalledMessage, blocks: [createSlackSectionBlock(notInstalledMessage)] },
        false,
        log,
      );
  };

  /** Resolves to an explanation for the user if the form could not be opened. */
  const tryOpenForm = async (delivery: DecodedSlackPayload, form: Form) => {
    const workspace = await workspaces.get(delivery.event.channelRef.workspaceId);
    if (!workspace) return workspaces.notInstalledMessage;
    const failureMessage = await openSlackForm(delivery, form, workspace, log);
    if (!failureMessage) openedForms.add(getChatEventKey(delivery.event));
    return failureMessage;
  };

  const answer = async (
    delivery: DecodedSlackPayload,
    ackMode: AckMode,
    opening?: ReturnType<typeof tryOpenForm>,
  ) => {
    const workspace = await workspaces.get(delivery.event.channelRef.workspaceId);
    if (!workspace) return replyNotInstalled(delivery);
    if (ackMode.type !== 'form') return processDelivery(delivery, ackMode, workspace);
    const failureMessage = await (opening ?? tryOpenForm(delivery, ackMode.form));
    if (failureMessage) await workspace.responder.notifyUser(delivery, failureMessage);
    // The form stands in for the bot's reply, but handling the event lets the bot recognize duplicates.
    await bot.handle(delivery.event);
  };

  const refuse = async (
    delivery: DecodedSlackPayload,
    { message, isTemporary }: Refusal,
    acknowledge: (response?: ModalAckResponse) => Promise<void>,
  ) => {
    const { event } = delivery;
    const formError = createFormError(delivery, message);
    await acknowledge(formError);
    // An outsider who chats in an interview's thread has asked the bot for nothing.
    if (formError || (delivery.overheard && !isTemporary)) return;
    const workspace = await workspaces.get(event.channelRef.workspaceId);
    if (!workspace) return replyNotInstalled(delivery);
    if (event.kind === 'home') await workspace.responder.publishHome(event.user.id, [text(message)]);
    else await workspace.responder.notifyUser(delivery, message);
  };

  /** Stores the event, acknowledges it and then answers it, in order within each conversation. */
  const acceptDelivery: SlackPayloadHandler = async (delivery, ack) => {
    const stopAckTimer = startAckTimer('slack');
    const acknowledge = (response?: ModalAckResponse) =>
      // If the socket has closed, Slack redelivers the event and the bot recognizes the duplicate.
      ack(response).then(stopAckTimer, (error: unknown) =>
        log.warn({ err: error }, 'failed to acknowledge a Slack event'),
      );
    if (!delivery || openedForms.has(getChatEventKey(delivery.event))) return acknowledge();
    const refusal = bot.allowlist && (await bot.allowlist.findRefusal(delivery.event));
    if (refusal) return refuse(delivery, refusal, acknowledge);
    const ackMode = bot.getAckMode(delivery.event);
    if (ackMode.type === 'form' && delivery.event.kind === 'submit') {
      const missing =
        (await workspaces.get(delivery.event.channelRef.workspaceId))?.botIdentity.missingScopes ?? [];
      return acknowledge({
        response_action: 'update',
        view: encodeSlackModal(ackMode.form, serializeModalMetadata(delivery), missing),
      });
    }
    // Opening a form cannot wait for the database, and once it is open there is nothing left to do.
    const opening = ackMode.type === 'form' ? tryOpenForm(delivery, ackMode.form) : undefined;
    if (
      opening &&
      !(await Promise.race([opening.catch(() => 'failed'), sleep(FORM_OPEN_WAIT_MS, 'slow', { ref: false })]))
    )
      return acknowledge();
    const overload = inbox.checkOverload?.(delivery.event, ackMode);
    // If the form opens after all, do not tell the user that the request was rejected.
    if (overload && opening && !(await opening)) return acknowledge();
    if (overload) return rejectSlackPayloadAsBusy(overload, delivery, workspaces, acknowledge);
    const { persisted, done } = inbox.accept(delivery.event, ackMode, delivery.surface, () =>
      answer(delivery, ackMode, opening),
    );
    await Promise.all([persisted.then(() => acknowledge()), done]);
  };
  registerSlackListeners(app, bot, workspaces, (delivery, ack) =>
    runWithCurrentChatEvent(delivery?.event, () => track(acceptDelivery(delivery, ack))),
  );

  if (sockets)
    await app.start().catch(async (error: unknown) => {
      await workspaces.close?.();
      throw createAppTokenError(error);
    });
  log.info(
    {
      notice: true,
      install: multiWorkspace && getInstallUrl(multiWorkspace),
      by: sockets ? 'Socket Mode' : `HTTP at ${SLACK_EVENTS_PATH}`,
    },
    'Slack is connected',
  );
  if (multiWorkspace)
    log.info({ notice: true }, `To add Quorum to a Slack workspace, open ${getInstallUrl(multiWorkspace)}`);

  const { now = Date.now } = options;
  let isClosed = false;
  return {
    ...createMultiWorkspaceMessenger(workspaces),
    resume: () =>
      inbox.resume('slack', ({ event, replyContext, at }) =>
        track(
          runWithSlackHistoryCache(at, () =>
            answer(
              {
                event,
                surface: replyContext as DecodedSlackPayload['surface'],
                isExpired: now() - at > SLACK_LIMITS.responseUrlLifetimeMs,
              },
              bot.getAckMode(event),
            ),
          ),
        ),
      ),
    isReady: () => !isClosed && (sockets?.isReady() ?? true),
    isTokenRejected: workspaces.isTokenRejected,
    hasSecondCopy: secondCopy.isRaised,
    handle: (request) =>
      new URL(request.url).pathname === SLACK_EVENTS_PATH
        ? http?.handle(request)
        : workspaces.handle?.(request),
    async close() {
      isClosed = true;
      await workspaces.close?.();
      await app.stop();
      await Promise.allSettled(jobs);
    },
  };
}

/** Creates a Bolt app that uses Socket Mode if there is an app token, and HTTP otherwise. */
function createBoltApp(options: SlackAdapterOptions, onExtraConnections: () => void) {
  const { now = Date.now } = options;
  const logger = createBoltLogger(options.log);
  const http = options.appToken
    ? undefined
    : createSlackHttpReceiver({ signingSecret: options.signingSecret ?? '', logger, now });
  const sockets = options.appToken
    ? createSlackSocketReceiver({
        appToken: options.appToken,
        logger,
        secondSocketDelayMs: options.secondSocketDelayMs ?? 30_000,
        onExtraConnections,
        ...(options.apiUrl && { apiUrl: options.apiUrl }),
      })
    : undefined;
  const app = new App({
    receiver: http ?? sockets,
    // Bolt gets no token, because it would cache a client per token forever and acknowledge events whose
    // lookup failed.
    authorize: async () => ({}),
    convoStore: false,
    logger,
    ...(options.apiUrl && { clientOptions: { slackApiUrl: options.apiUrl } }),
  });
  return { app, http, sockets };
}
