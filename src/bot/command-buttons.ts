/** Buttons that run a command, so that a rare action needs neither an entry in Discord's picker nor a second handler. */
import { capitalize } from '@quorum/util';
import type { CommandOptionSpec } from '../chat/adapter.ts';
import { isClickableCommand } from '../chat/command-links.ts';
import {
  type Button,
  buttons,
  type ChatEvent,
  type Form,
  type FormField,
  type MessageBlock,
  type Platform,
  type Reply,
  toPlainText,
} from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import { getCommandOptionSpecs } from './argument-parser.ts';
import type { Command, Subcommand } from './command.ts';

/** The action id prefix of a button that runs a command line, such as `type:/quiz consensus`. */
export const COMMAND_BUTTON_PREFIX = 'type:';
/** Matches the action id of a subcommand's button or form, and captures the names of the command and subcommand. */
export const SUBCOMMAND_ACTION_PATTERN = /^run:\/(\w+) (\w+)$/;

/** Builds a button that runs a read-only command with its arguments, such as `/quiz consensus`. */
export const createCommandButton = (line: string, label: string): Button => ({
  action: COMMAND_BUTTON_PREFIX + line,
  label,
});

/**
 * Builds a button that runs any subcommand, such as `/assess extend`, under its own policy. If the subcommand has options,
 * a form asks for them first.
 */
export const createSubcommandButton = (name: `/${string} ${string}`, label: string): Button => ({
  action: `run:${name}`,
  label,
});

/** Derives a form from a subcommand's options, or returns `undefined` if it has none. */
export function buildSubcommandForm(
  action: string,
  { input, summary }: Subcommand<never>,
  platform: Platform,
): Form | undefined {
  const fields = getCommandOptionSpecs(input).map((option) =>
    toFormField(option, input.shape[option.name].meta()?.title ?? capitalize(option.name), platform),
  );
  if (fields.length === 0) return undefined;
  return { action, title: input.meta()?.title ?? 'Options', about: `${summary}.`, fields };
}

function toFormField(
  { name, summary: hint, type, required, choices, accepts }: CommandOptionSpec,
  label: string,
  platform: Platform,
): FormField {
  if (accepts) return { kind: 'file', name, label, required, accepts };
  const field = { name, label, hint, required };
  // The web app's picker knows only the people who have posted lately, so the name is typed there.
  if (type === 'member' && PLATFORM_TRAITS[platform].isBotGuest)
    return { ...field, kind: 'people', maxSelected: 1 };
  if (!choices) return { ...field, kind: 'line' };
  return { ...field, kind: 'one', options: choices.map((value) => ({ value, label: capitalize(value) })) };
}

/** Slack's limit for a button label, minus the `/quorum` prefix. */
const MAX_COMMAND_LABEL_LENGTH = 67;

/** Builds at most one row of buttons for the commands that a text mentions, unless the platform makes them clickable. */
export function buildCommandButtons(
  markdown: string,
  commands: readonly Command<never>[],
  platform: Platform,
): MessageBlock[] {
  const { formatCommand, hasClickableCommands } = PLATFORM_TRAITS[platform];
  const row = [...new Set([...markdown.matchAll(/\\.|`([^`\n]+)`/g)].map(([, line = '']) => line))]
    .filter((line) => line.length <= MAX_COMMAND_LABEL_LENGTH && isClickableCommand(line, commands))
    .slice(0, 5)
    .map((line) => createCommandButton(line, formatCommand(line)));
  return hasClickableCommands || row.length === 0 ? [] : [buttons(...row)];
}

/** Adds buttons for the commands that a reply mentions, unless the reply already has controls of its own. */
export function appendCommandButtons(
  reply: Reply,
  commands: readonly Command<never>[],
  { user, channelRef }: Pick<ChatEvent, 'user' | 'channelRef'>,
): Reply {
  const { blocks } = reply;
  if (blocks.some(({ kind }) => kind === 'buttons' || kind === 'select')) return reply;
  const markdown = toPlainText(blocks.filter(({ kind }) => kind === 'text' || kind === 'footnote'));
  const usable = commands.filter(
    ({ isForManagers }) => !isForManagers || user.isManager || channelRef.isDirect,
  );
  const row = buildCommandButtons(markdown, usable, channelRef.platform);
  return row.length === 0 ? reply : { ...reply, blocks: [...blocks, ...row] };
}
