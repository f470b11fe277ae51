import { createHash } from 'node:crypto';
import {
  type APIApplicationCommandOptionChoice,
  type APIMessageTopLevelComponent,
  ButtonStyle,
  ComponentType,
  type RawFile,
  type RESTAPIAttachment,
} from 'discord.js';
import { chunk } from 'es-toolkit/array';
import type { Button, MessageBlock, SelectOption } from '../../src/chat/index.ts';
import { footnote } from '../../src/chat/index.ts';
import { DISCORD_LIMITS } from './limits.ts';
import { renderBlocksAsDiscordTexts, truncateAtSentence } from './text.ts';

/** One Discord message, consisting of its JSON body and its files. */
export interface DiscordMessagePart {
  readonly body: {
    readonly content: string;
    readonly components: APIMessageTopLevelComponent[];
    /** This is always present, because on an edit it also lists which existing files to keep (none). */
    readonly attachments: RESTAPIAttachment[];
    /** Limits who is notified, so that a name in ordinary text never pings anyone. */
    readonly allowed_mentions: {
      readonly parse: [];
      readonly users?: readonly string[];
      readonly roles?: readonly string[];
    };
  };
  readonly files: RawFile[];
}

export interface EncodedDiscordReply {
  readonly parts: readonly DiscordMessagePart[];
  /**
   * The index of the part with the images and buttons. That part is the one to edit, look up or open a thread
   * under.
   */
  readonly mainPartIndex: number;
}

type ActionRow = Extract<APIMessageTopLevelComponent, { type: ComponentType.ActionRow }>;

/**
 * Encodes a reply as one Discord message, or several if it is too long. `extras` selects the part that
 * carries the images and buttons: `last` for a new reply, and `first` or an index when a message is edited in
 * place.
 *
 * The deduplication key must be searchable in the history, but Discord forgets nonces within minutes. The key
 * is therefore appended to the first component's custom_id or, failing that, added as a footnote.
 */
export function encodeDiscordReply(
  blocks: readonly MessageBlock[],
  options: { readonly extras: 'first' | 'last' | number; readonly dedupeKey?: string },
): EncodedDiscordReply {
  const pendingKey: PendingDedupeKey = { key: options.dedupeKey };
  const { files, tooLarge } = collectFiles(blocks);
  const rowGroups = buildActionRows(blocks, pendingKey);
  const textBlocks = [...blocks, ...tooLarge];
  if (pendingKey.key !== undefined) textBlocks.push(footnote(`ref \`${pendingKey.key}\``));
  const texts = renderBlocksAsDiscordTexts(textBlocks);
  const fileGroups = chunk(files, DISCORD_LIMITS.files);

  const extras = Array.from({ length: Math.max(rowGroups.length, fileGroups.length) }, (_, i) => ({
    rows: rowGroups[i] ?? [],
    files: fileGroups[i] ?? [],
  }));
  const userIds = blocks.flatMap((block) =>
    block.kind === 'mention' ? block.users.map(({ id }) => id) : [],
  );
  const roles = blocks.flatMap((block) => (block.kind === 'mention' && block.group) || []);
  const createPart = createPartFactory(userIds, roles);
  const textParts = texts.map((content) => createPart(content, [], []));
  const preferredIndex =
    options.extras === 'first' ? 0 : options.extras === 'last' ? texts.length : options.extras;
  const mainPartIndex = Math.max(0, Math.min(preferredIndex, texts.length - 1));
  const carrier = extras.shift();
  if (!carrier) return { parts: textParts, mainPartIndex };
  const parts = texts.length === 0 ? [createPart('', [], [])] : textParts;
  parts[mainPartIndex] = createPart(texts[mainPartIndex] ?? '', carrier.rows, carrier.files);
  return { parts: [...parts, ...extras.map((e) => createPart('', e.rows, e.files))], mainPartIndex };
}

interface OutgoingFile {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly mime?: string;
  readonly alt?: string;
}

const createPartFactory =
  (userIds: readonly string[], roles: readonly string[]) =>
  (content: string, components: ActionRow[], files: readonly OutgoingFile[]): DiscordMessagePart => ({
    body: {
      content,
      components,
      attachments: files.map((f, i) => ({
        id: String(i),
        filename: f.name,
        description: f.alt === undefined ? undefined : truncateAtSentence(f.alt, DISCORD_LIMITS.altText),
      })),
      allowed_mentions: {
        parse: [],
        ...(userIds.length > 0 && { users: userIds.slice(0, DISCORD_LIMITS.mentions) }),
        ...(roles.length > 0 && { roles }),
      },
    },
    files: files.map((f) => ({ name: f.name, data: Buffer.from(f.bytes), contentType: f.mime })),
  });

function collectFiles(blocks: readonly MessageBlock[]): { files: OutgoingFile[]; tooLarge: MessageBlock[] } {
  const files: OutgoingFile[] = [];
  const tooLarge: MessageBlock[] = [];
  for (const block of blocks) {
    if (block.kind !== 'image' && block.kind !== 'file') continue;
    if (block.bytes.length > DISCORD_LIMITS.fileBytes) {
      const formatMegabytes = (n: number) => (n / 1024 / 1024).toFixed(1);
      tooLarge.push(
        footnote(
          `${block.name} is ${formatMegabytes(block.bytes.length)} MB, which is over Discord's ${formatMegabytes(DISCORD_LIMITS.fileBytes)} MB limit.`,
        ),
      );
    } else {
      files.push(
        block.kind === 'image'
          ? { name: block.name, bytes: block.bytes, mime: block.mime, alt: block.alt }
          : { name: block.name, bytes: block.bytes },
      );
    }
  }
  return { files, tooLarge };
}

interface PendingDedupeKey {
  key: string | undefined;
}

/** Groups action rows into messages of at most five rows. Each custom_id is unique within its message. */
function buildActionRows(blocks: readonly MessageBlock[], pendingKey: PendingDedupeKey): ActionRow[][] {
  const messages: ActionRow[][] = [];
  let used = new Set<string>();
  const add = (make: (id: (action: string) => string) => ActionRow) => {
    let rows = messages.at(-1);
    if (!rows || rows.length === DISCORD_LIMITS.rows) {
      rows = [];
      messages.push(rows);
      used = new Set();
    }
    rows.push(
      make((action) => {
        const id = createDiscordCustomId(action, used, pendingKey.key);
        if (parseDiscordCustomId(id).dedupeKey !== undefined) pendingKey.key = undefined;
        used.add(id);
        return id;
      }),
    );
  };
  for (const block of blocks) {
    if (block.kind === 'buttons')
      for (const buttons of chunk(block.buttons, DISCORD_LIMITS.buttonsInRow))
        add((id) => ({
          type: ComponentType.ActionRow,
          components: buttons.map((x) => encodeButton(x, id(x.action))),
        }));
    if (block.kind === 'select') {
      const lists = chunk(block.options, DISCORD_LIMITS.options);
      for (const [i, options] of lists.entries()) {
        const suffix = lists.length === 1 ? '' : ` (${i + 1} of ${lists.length})`;
        add((id) => ({
          type: ComponentType.ActionRow,
          components: [
            {
              type: ComponentType.StringSelect,
              custom_id: id(block.action),
              placeholder:
                truncateAtSentence(block.placeholder, DISCORD_LIMITS.placeholder - suffix.length) + suffix,
              options: options.map(encodeDiscordSelectOption),
              min_values: Math.min(block.min ?? 1, options.length),
              max_values: Math.min(block.max ?? 1, options.length),
            },
          ],
        }));
      }
    }
  }
  return messages;
}

const STYLES = { primary: ButtonStyle.Primary, danger: ButtonStyle.Danger } as const;

const encodeButton = (button: Button, id: string) => ({
  type: ComponentType.Button as const,
  style: button.style ? STYLES[button.style] : (ButtonStyle.Secondary as const),
  label: truncateAtSentence(button.label, DISCORD_LIMITS.buttonLabel),
  custom_id: id,
  disabled: button.disabled ?? false,
});

export function encodeDiscordSelectOption(option: SelectOption) {
  if (option.value.length > DISCORD_LIMITS.optionText)
    throw new Error(`an option's value is at most ${DISCORD_LIMITS.optionText} characters: ${option.value}`);
  return {
    value: option.value,
    label: truncateAtSentence(option.label, DISCORD_LIMITS.optionText),
    description: option.description
      ? truncateAtSentence(option.description, DISCORD_LIMITS.optionText)
      : undefined,
  };
}

/**
 * Builds a custom_id from the action. If needed, it adds a suffix with a number that makes it unique and the
 * deduplication key.
 */
export function createDiscordCustomId(
  action: string,
  used: ReadonlySet<string>,
  dedupeKey: string | undefined,
): string {
  const candidates: string[] = [];
  const encodedKey =
    dedupeKey === undefined ? undefined : encodeURIComponent(dedupeKey).replaceAll('~', '%7E');
  for (let n = 0; n <= used.size; n++) {
    if (encodedKey !== undefined) candidates.push(`${action}~${n}~${encodedKey}`);
  }
  if (!SUFFIX_PATTERN.test(action)) candidates.push(action);
  for (let n = 0; n <= used.size; n++) candidates.push(`${action}~${n}~`);
  const id = candidates.find((c) => c.length <= DISCORD_LIMITS.customId && !used.has(c));
  if (id === undefined) throw new Error(`the action is too long to make a unique component ID: ${action}`);
  return id;
}

/** The suffix always has two tildes, so everything before it is the action. */
const SUFFIX_PATTERN = /~\d+~([^~]*)$/;

/** Extracts the action and the deduplication key from an id built by `createDiscordCustomId`. */
export function parseDiscordCustomId(id: string): { action: string; dedupeKey?: string } {
  const suffix = SUFFIX_PATTERN.exec(id);
  if (!suffix) return { action: id };
  const action = id.slice(0, suffix.index);
  return suffix[1] ? { action, dedupeKey: decodeURIComponent(suffix[1]) } : { action };
}

/**
 * Encodes autocomplete suggestions. Values that Discord cannot represent are omitted rather than truncated.
 */
export function encodeAutocompleteChoices(
  options: readonly SelectOption[],
  numeric: boolean,
): APIApplicationCommandOptionChoice<string | number>[] {
  return options
    .filter((option) =>
      numeric ? Number.isFinite(Number(option.value)) : option.value.length <= DISCORD_LIMITS.choiceText,
    )
    .slice(0, DISCORD_LIMITS.choices)
    .map((option) => ({
      name: truncateAtSentence(
        [option.label, option.description].filter(Boolean).join(' · '),
        DISCORD_LIMITS.choiceText,
      ),
      value: numeric ? Number(option.value) : option.value,
    }));
}

/** Creates a deterministic nonce for one part of a post, so that a retry uses the same nonce. */
export function createMessageNonce(channel: string, key: string, partIndex: number): string {
  return createHash('sha256')
    .update(`${channel}:${key}:${partIndex}`)
    .digest('hex')
    .slice(0, DISCORD_LIMITS.nonce);
}
