import type { Messenger } from '../../src/chat/adapter.ts';
import { createNonDurableInbox } from '../../src/chat/inbox.ts';
import type {
  AckMode,
  AttachmentsByField,
  ChatEvent,
  Form,
  FormField,
  NamedUser,
} from '../../src/chat/index.ts';
import { createConversationQueue } from '../../src/chat/ordering.ts';
import { ReplySeriesTracker } from '../../src/chat/reply-series.ts';
import { getWebEventIdPrefix, isDirectChannel } from '../../src/chat/web-store.ts';
import { createPendingWork } from '../../src/lib/pending-work.ts';
import {
  answerWebEvent,
  type PendingWebEvent,
  type StoredWebEventPayload,
  type WebReplyServices,
} from './answer.ts';
import { canUserSeeMessage, createFormSeal, readFormSeal } from './auth.ts';
import { decodeClientEvent, HttpRequestError, type WebEventContext } from './decode.ts';
import { encodeUserText } from './encode.ts';
import { deserializeAttachments, serializeAttachments } from './files.ts';
import type { EventStreamHub } from './hub.ts';
import { OVERLOAD_RETRY_SECONDS } from './limits.ts';
import { createWebChannelRef, WebMessageWriter } from './message-writer.ts';
import { createWebMessenger } from './messenger.ts';
import type { WebServices } from './options.ts';
import { hasChannel, listSharedChannels } from './register.ts';
import { parseMarkdownToRichText } from './rich-text.ts';
import type {
  ClientEvent,
  ClientEventAck,
  ConversationRef,
  SignedForm,
  WebChatMessage,
  WebFormField,
} from './wire.ts';

/** Accepts events from browsers and has the bot answer them. */
export interface WebChatService {
  /**
   * Resolves once the event is stored.
   *
   * @throws HttpRequestError if the event is invalid or the bot is overloaded.
   */
  accept(event: ClientEvent, sender: Sender, files: AttachmentsByField): Promise<ClientEventAck>;
  /** Starts recovering events that a process acknowledged but never answered. */
  resume(): Promise<void>;
  readonly messenger: Messenger;
  canAccessChannel(channel: string, userId: string): Promise<boolean>;
  /** Resolves when no replies are in progress. */
  waitUntilIdle(): Promise<void>;
  /** Stops displaying replies. */
  close(): void;
}

type Sender = Pick<ChatEvent, 'user' | 'networkId' | 'locale' | 'timezone' | 'theme'>;

export function createWebChatService(services: WebServices, hub: EventStreamHub): WebChatService {
  const { bot, log, inbox = createNonDurableInbox(log) } = services;
  const closing = new AbortController();
  const messageWriter = new WebMessageWriter(services, hub);
  const replyServices: WebReplyServices = {
    ...services,
    hub,
    messageWriter,
    enqueue: createConversationQueue(),
    waitingIndicators: new Map(),
    series: new ReplySeriesTracker(),
    closeSignal: closing.signal,
  };
  const { track, waitUntilIdle } = createPendingWork();
  const start = (request: PendingWebEvent) => track(answerWebEvent(replyServices, request));
  return {
    async accept(event, sender, files) {
      // The first copy may have removed its own button or message, so a resent event is not validated again.
      const eventId = getWebEventIdPrefix(sender.user.id) + event.id;
      if (
        event.kind !== 'write' &&
        (await inbox.hasEvent({ id: eventId, channelRef: createWebChannelRef('') }))
      )
        return {};
      const context = { ...sender, files, ...(await loadEventContext(services, event, sender.user.id)) };
      const chatEvent = decodeClientEvent(event, context);
      const ackMode = chatEvent && bot.getAckMode(chatEvent);
      if (ackMode?.type === 'form' && event.kind !== 'write')
        return { form: await prepareForm(services, ackMode.form, event.message, context) };
      const overload = chatEvent && ackMode && inbox.checkOverload?.(chatEvent, ackMode);
      if (overload)
        throw new HttpRequestError(
          429,
          `${overload.reason} Retrying in ${OVERLOAD_RETRY_SECONDS} seconds.`,
          OVERLOAD_RETRY_SECONDS,
        );
      const own =
        event.kind === 'write' ? await storeUserMessage(replyServices, event, context, ackMode) : undefined;
      if (chatEvent && ackMode && ackMode.type !== 'nothing') {
        const isPrivate = (own ?? context.message)?.to !== undefined;
        const replyContext: StoredWebEventPayload = {
          event,
          userMessageId: own?.id,
          isPrivate,
          files: await serializeAttachments(files),
        };
        const { persisted, done } = inbox.accept(chatEvent, ackMode, replyContext, () =>
          start({ ...replyContext, chatEvent, ackMode }),
        );
        void track(done);
        await persisted;
      }
      return { message: own };
    },
    resume: () =>
      inbox.resume('page', (pending) => {
        const replyContext = pending.replyContext as StoredWebEventPayload;
        const chatEvent = {
          ...pending.event,
          ...(replyContext.files && { files: deserializeAttachments(replyContext.files) }),
        };
        return start({ ...replyContext, chatEvent, ackMode: bot.getAckMode(chatEvent) });
      }),
    messenger: createWebMessenger(services.store, messageWriter),
    canAccessChannel: (channel, userId) => canAccessChannel(services, channel, userId),
    waitUntilIdle,
    close: () => closing.abort(new Error('the web app shut down before the reply was shown')),
  };
}

const canAccessChannel = async ({ store }: WebServices, channel: string, userId: string) =>
  canUserSeeMessage(userId, { channel }) && (isDirectChannel(channel) || hasChannel(store, channel));

/**
 * Returns the location of a channel or thread, and the thread's first message.
 *
 * @throws HttpRequestError if it does not exist or the user may not see it.
 */
export async function loadConversation(
  services: WebServices,
  { channel, thread }: ConversationRef,
  userId: string,
) {
  if (!(await canAccessChannel(services, channel, userId)))
    throw new HttpRequestError(404, "That channel doesn't exist.");
  const channelRef = createWebChannelRef(channel, thread);
  if (thread === undefined) return { channelRef };
  const root = await services.store.get(thread);
  if (!root || root.thread !== undefined || root.channel !== channel || !canUserSeeMessage(userId, root))
    throw new HttpRequestError(404, 'That thread is no longer available.');
  return { channelRef, root };
}

/** `root` is the first message of the thread that the user is writing in. */
type ThreadContext = WebEventContext & { readonly root?: WebChatMessage };

/** Loads the channel and message that an event refers to, and checks that the user may access them. */
async function loadEventContext(
  services: WebServices,
  event: ClientEvent,
  userId: string,
): Promise<Omit<ThreadContext, 'user' | 'files'>> {
  const { store, bot, secret } = services;
  if (event.kind === 'write') {
    const { channelRef, root } = await loadConversation(services, event, userId);
    const isOnlyUser =
      !event.text.startsWith('/') && (await store.listMembers()).every(({ id }) => id === userId);
    return { channelRef, root, isOnlyUser, isBotListening: root && (await bot.isListening(channelRef)) };
  }
  const message = await store.get(event.message);
  const { isValid, origin } = event.kind === 'submit' ? readFormSeal(secret, userId, event) : {};
  const place = message ?? origin;
  if (!place || !canUserSeeMessage(userId, place))
    throw new HttpRequestError(404, 'That message is no longer available. Please run the command again.');
  return {
    channelRef: createWebChannelRef(place.channel, place.thread),
    message,
    ...(event.kind === 'submit' && {
      hasValidFormSignature: isValid,
      recentUsers: await listOtherRecentPosters(store, place.channel, userId),
    }),
  };
}

function storeUserMessage(
  { messageWriter, now }: WebReplyServices,
  event: Extract<ClientEvent, { kind: 'write' }>,
  { user: { id, name }, root }: ThreadContext,
  ackMode: AckMode | undefined,
): Promise<WebChatMessage> {
  const { channel, thread } = event;
  const typed = event.text.trim();
  return messageWriter.write({
    channel,
    thread,
    from: { id, name },
    to: ackMode?.type === 'reply' && ackMode.private && !isDirectChannel(channel) ? id : root?.to,
    at: now(),
    blocks: encodeUserText(typed),
    typed,
    event: event.id,
    idempotencyKey: `${id}:${event.id}`,
  });
}

async function prepareForm(
  { store, secret }: WebServices,
  form: Form,
  message: string,
  context: WebEventContext,
): Promise<SignedForm> {
  const { id } = context.user;
  // The bot may delete a shared card while someone is still filling in its form.
  const isShared = context.message?.to === undefined && !context.channelRef.isDirect;
  return {
    form: {
      ...form,
      fields: form.fields.flatMap(
        createPickerConverter(
          await listOtherRecentPosters(store, context.channelRef.channel, id),
          await listSharedChannels(store, id),
        ),
      ),
    },
    ...(form.about !== undefined && { about: parseMarkdownToRichText(form.about) }),
    message,
    seal: createFormSeal(
      secret,
      id,
      { message, action: form.action },
      isShared ? context.channelRef : undefined,
    ),
  };
}

const MAX_SCANNED_MESSAGES = 200;

/** Lists the other users who have recently posted in a channel. */
async function listOtherRecentPosters(
  store: WebServices['store'],
  channel: string,
  viewerId: string,
): Promise<readonly NamedUser[]> {
  const { messages } = await store.listRecentMessages({ channel, viewerId, limit: MAX_SCANNED_MESSAGES });
  const people = new Map(messages.map(({ from }) => [from.id, from]));
  return [...people.values()]
    .filter(({ id, bot }) => !bot && id !== viewerId)
    .map(({ id, name }) => ({ id, name }));
}

/**
 * Returns a function that converts pickers to selects, because the browser has no directory of users or channels.
 */
const createPickerConverter =
  (people: readonly NamedUser[], channels: readonly string[]) =>
  (field: FormField): WebFormField[] => {
    const { name, label, hint, required } = field;
    switch (field.kind) {
      case 'people': {
        const options = people.map((person) => ({ value: person.id, label: person.name }));
        return options.length === 0 ? [] : [{ kind: 'several', name, label, hint, required, options }];
      }
      case 'channel': {
        const options = channels.map((value) => ({ value, label: `#${value}` }));
        return [{ ...field, kind: 'one', options, value: field.value ? [field.value] : [] }];
      }
      case 'role':
        return [];
      default:
        return [field];
    }
  };
