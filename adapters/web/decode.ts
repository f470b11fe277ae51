import type { Context } from 'hono';
import * as z from 'zod';
import type { AttachmentsByField, ChannelRef, ChatEvent, ChatUser, NamedUser } from '../../src/chat/index.ts';
import { getWebEventIdPrefix } from '../../src/chat/web-store.ts';
import { MAX_FORM_FIELD_LENGTH, MAX_FORM_FIELDS, MAX_MESSAGE_LENGTH, MAX_SELECT_VALUES } from './limits.ts';
import type { BrowserSettings } from './options.ts';
import type { ClientEvent, WebAutocompleteQuery, WebChatMessage } from './wire.ts';

const id = z.string().regex(/^[\w-]{8,64}$/, 'must have 8 to 64 letters, digits, hyphens or underscores.');
const channel = z.string().min(1).max(80);
const thread = id.optional();
const action = z.string().min(1).max(100);
const value = z.string().max(MAX_FORM_FIELD_LENGTH);

export const readBrowserSettings = ({ req }: Context): BrowserSettings => ({
  timezone: req.header('x-timezone')?.slice(0, 60),
  theme: req.header('x-theme') === 'light' ? 'light' : 'dark',
});

export const eventIdSchema = id;
export const conversationSchema = z.object({ channel, thread });

export const clientEventSchema: z.ZodType<ClientEvent> = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('write'), id, channel, thread, text: z.string() }),
  z.object({ kind: z.literal('press'), id, message: id, action, replaces: id.optional() }),
  z.object({
    kind: z.literal('choose'),
    id,
    message: id,
    action,
    values: z.array(value).max(MAX_SELECT_VALUES),
  }),
  z.object({
    kind: z.literal('submit'),
    id,
    message: id,
    action,
    seal: z.string().max(200),
    fields: z
      .record(z.string().max(100), z.union([value, z.array(value).max(MAX_SELECT_VALUES)]))
      .refine(
        (fields) => Object.keys(fields).length <= MAX_FORM_FIELDS,
        `A form can have up to ${MAX_FORM_FIELDS} fields.`,
      ),
  }),
]);

export const autocompleteQuerySchema: z.ZodType<WebAutocompleteQuery> = z.object({
  name: z.string().max(40),
  subcommand: z.string().max(40).optional(),
  option: z.string().max(40),
  partialValue: z.string().max(200),
  enteredOptions: z.record(z.string().max(40), z.string().max(400)).optional(),
  channel,
  thread,
});

/** Thrown to reject a request before it has any effect. The message is shown to the user. */
export class HttpRequestError extends Error {
  readonly status: 400 | 401 | 403 | 404 | 405 | 413 | 429;
  readonly retryAfterSeconds: number | undefined;
  constructor(status: HttpRequestError['status'], message: string, retryAfterSeconds?: number) {
    super(message);
    this.status = status;
    this.retryAfterSeconds = retryAfterSeconds;
  }
}

/** Describes who sent an event, where, and which message it refers to. */
export interface WebEventContext {
  readonly user: ChatUser;
  readonly channelRef: ChannelRef;
  readonly networkId?: string;
  readonly locale?: string;
  readonly timezone?: string;
  readonly theme?: ChatEvent['theme'];
  readonly files: AttachmentsByField;
  /** The users who can be selected in a form. */
  readonly recentUsers?: readonly NamedUser[];
  readonly message?: WebChatMessage;
  /** True if the submitted form was issued to this user for this message. */
  readonly hasValidFormSignature?: boolean;
  /** True if the bot follows this thread, so that it receives messages without a mention. */
  readonly isBotListening?: boolean;
  /** True if nobody else has joined the web app, so that a message can only be meant for the bot. */
  readonly isOnlyUser?: boolean;
}

const MENTION_PATTERN = /(^|[^\p{L}\p{N}_@.-])@quorum(?![\p{L}\p{N}_-])[,:]?/giu;

/**
 * Converts a browser event to a chat event, or returns undefined if the message is not meant for the bot.
 *
 * @throws HttpRequestError if the event is invalid or refers to a control that no longer exists.
 */
export function decodeClientEvent(event: ClientEvent, context: WebEventContext): ChatEvent | undefined {
  const { user, channelRef, networkId, locale, timezone, theme, message } = context;
  // Clients choose their own event ids, so the ids are namespaced by user.
  const base = {
    id: getWebEventIdPrefix(user.id) + event.id,
    channelRef,
    user,
    ...(networkId && { networkId }),
    ...(locale && { locale }),
    ...(timezone && { timezone }),
    ...(theme && { theme }),
    ...(message?.to !== undefined && { private: true }),
  };
  switch (event.kind) {
    case 'write': {
      const text = event.text.trim();
      if (text.length === 0) throw new HttpRequestError(400, "You can't send an empty message.");
      if (text.length > MAX_MESSAGE_LENGTH)
        throw new HttpRequestError(
          400,
          `Your message has ${text.length} characters, and the limit is ${MAX_MESSAGE_LENGTH}. Please shorten it or split it up.`,
        );
      if (text.startsWith('/')) {
        // Also accept `/quorum simulate …`, which Slack users are used to typing.
        const [, name = '', argumentText = ''] = /^\/(?:quorum\s+\/?)?(\S*)\s*([\s\S]*)$/i.exec(text) ?? [];
        if (name === '') throw new HttpRequestError(400, 'Type a command after the slash, such as /help.');
        return { ...base, kind: 'command', name: name.toLowerCase(), argumentText, files: context.files };
      }
      const isMentioned = text.search(MENTION_PATTERN) >= 0;
      const hasFiles = Object.values(context.files).some((files) => files.length > 0);
      const said = {
        ...base,
        kind: 'message' as const,
        ...(hasFiles && { ignoredContent: 'attachment' as const, files: context.files }),
      };
      if (!channelRef.isDirect && !isMentioned) {
        if (context.isBotListening) return { ...said, text, overheard: true };
        if (!context.isOnlyUser) return undefined;
      }
      return { ...said, text: text.replace(MENTION_PATTERN, '$1').trim() };
    }
    case 'press': {
      const isAvailable = message?.blocks.some(
        (b) => b.kind === 'buttons' && b.buttons.some((x) => x.action === event.action && !x.disabled),
      );
      if (!isAvailable) throw createExpiredError('button');
      return { ...base, kind: 'press', action: event.action, message: event.message };
    }
    case 'choose': {
      const select = message?.blocks.find((b) => b.kind === 'select' && b.action === event.action);
      if (select?.kind !== 'select') throw createExpiredError('menu');
      const { values } = event;
      const { min = 1, max = 1 } = select;
      if (values.length < min || values.length > max)
        throw new HttpRequestError(
          400,
          min === max
            ? `Select ${min} ${min === 1 ? 'option' : 'options'}.`
            : `Select ${min} to ${max} options.`,
        );
      if (!values.every((v) => select.options.some((o) => o.value === v))) throw createExpiredError('choice');
      return { ...base, kind: 'choose', action: event.action, values, message: event.message };
    }
    case 'submit': {
      if (!context.hasValidFormSignature) throw createExpiredError('form');
      return { ...base, ...decodeSubmission(event, context) };
    }
  }
}

function decodeSubmission(
  { action, fields, message }: Extract<ClientEvent, { readonly kind: 'submit' }>,
  { files, recentUsers = [] }: WebEventContext,
) {
  const chosen = new Set(Object.values(fields).flat());
  const selectedUsers = recentUsers.filter(({ id }) => chosen.has(id));
  return {
    kind: 'submit' as const,
    action,
    fields,
    files,
    ...(selectedUsers.length > 0 && { selectedUsers }),
    message,
  };
}

const createExpiredError = (element: string) =>
  new HttpRequestError(404, `That ${element} has expired. Please run the command again.`);
