import { type APIApplicationCommandOption, ApplicationCommandOptionType as Option } from 'discord.js';
import type { TestUpload } from '../platforms/test-chat.ts';
import { uploadAttachment } from './cdn.ts';
import type { DiscordJson, FakeDiscordChannel } from './entities.ts';
import type { FakeDiscordState } from './state.ts';

/** Parses slash commands as Discord's client does, and throws for input that the client would not send. */

/**
 * Returns Discord's interaction context type: 0 for a guild, 1 for a direct message with the bot, and 2 for a
 * group chat.
 */
export const getInteractionContext = ({ guild, person }: FakeDiscordChannel): number =>
  guild ? 0 : person ? 1 : 2;

/** https://docs.discord.com/developers/interactions/application-commands#contexts */
function listAvailableCommands(world: FakeDiscordState, channel: FakeDiscordChannel): DiscordJson[] {
  const install = world.canReceive(world.bot.id, channel) ? 0 : 1;
  const allows = (list: unknown, value: number) => !Array.isArray(list) || list.includes(value);
  const global = (world.commands.get('global') ?? []).filter(
    (c) => allows(c.integration_types, install) && allows(c.contexts, getInteractionContext(channel)),
  );
  return [...(world.commands.get(channel.guild ?? '') ?? []), ...global];
}

const DEFAULT_SUBCOMMAND =
  /^(\/(?:design(?= submit)|daily(?= now)|exercise(?= list| show)|assess(?= status)|settings(?= set)|plan(?= today)|progress(?= me))) \w+/;
const UNLISTED_SUBCOMMAND =
  /^\/(?:design (?:stress|problem|help|saved)|exercise (?:submit|status|break)|settings (?:link|browser|assistant|home)|mock (?:status|end)|progress (?:weak|group)|(?:daily|assess|plan) \w+)\b/;

/**
 * Lets a test use one spelling on every platform. It returns what a user would choose in Discord's picker, or undefined
 * if they would have to mention the bot.
 */
export function toPickerCommand(world: FakeDiscordState, line: string): string | undefined {
  const [name, word] = line.slice(1).split(' ');
  const registered = [...world.commands.values()].flat().find((one) => one.name === name);
  const options = (registered?.options ?? []) as APIApplicationCommandOption[];
  if (!registered || options.some((one) => one.type === Option.Subcommand && one.name === word)) return line;
  const command = line.replace(/^\/design review\b/, '/puzzle').replace(DEFAULT_SUBCOMMAND, '$1');
  return command === line && UNLISTED_SUBCOMMAND.test(line.replace(/ \w+[=:].*/s, '')) ? undefined : command;
}

/** Builds the data for `/name subcommand option=value` that the picker doesn't list, so that a load test gets an acknowledgment. */
export function buildCachedSubcommand(world: FakeDiscordState, line: string): DiscordJson {
  const [name, subcommand, ...pairs] = line.slice(1).split(' ');
  const { id } = [...world.commands.values()].flat().find((command) => command.name === name)!;
  const options = pairs
    .map((pair) => pair.split('='))
    .map(([key, value]) => ({ name: key, type: Option.String, value }));
  return { data: { id, name, type: 1, options: [{ name: subcommand, type: Option.Subcommand, options }] } };
}

/** Parses `/name [subcommand] value name=value "two words"`, or Discord's own `name:value`, into interaction data. */
export function parseSlashCommand(
  world: FakeDiscordState,
  channel: FakeDiscordChannel,
  line: string,
  files: Readonly<Record<string, TestUpload>> = {},
  isAutocomplete = false,
): DiscordJson {
  // In Discord's syntax, a value extends to the next option's name.
  const quoted = /^[^"=]* [a-z]+:\S/.test(line)
    ? line.replace(/ ([a-z]+):(.*?)(?= [a-z]+:|$)/g, ' $1="$2"')
    : line;
  const tokens = [...quoted.replace(/^\//, '').matchAll(/(?:[^\s"]|"[^"]*")+/g)].map((m) =>
    m[0].replaceAll('"', ''),
  );
  if (isAutocomplete && /\s$/.test(line)) tokens.push('');
  const name = tokens.shift();
  const command = listAvailableCommands(world, channel).find((c) => c.name === name);
  if (!command) throw new Error(`Discord knows no command /${name}`);
  let specs = (command.options ?? []) as APIApplicationCommandOption[];
  let sub: APIApplicationCommandOption | undefined;
  if (specs[0]?.type === Option.Subcommand) {
    const subcommandName = tokens.shift();
    sub = specs.find((s) => s.name === subcommandName);
    if (!sub)
      throw new Error(`Discord does not send /${name} without one of ${specs.map((s) => s.name).join(', ')}`);
    specs = ('options' in sub && sub.options ? sub.options : []) as APIApplicationCommandOption[];
  }
  const options: DiscordJson[] = [];
  const attachments: Record<string, unknown> = {};
  const listUnfilledOptions = () =>
    specs.filter((s) => !options.some((g) => g.name === s.name) && s.type !== Option.Attachment);
  for (const [i, token] of tokens.entries()) {
    const [, key, rest] = /^(\w[\w-]*)=([\s\S]*)$/.exec(token) ?? [];
    const spec = specs.find((s) => s.name === key) ?? listUnfilledOptions()[0];
    const last = options.at(-1);
    if (!spec && last?.type === Option.String) {
      last.value = `${last.value} ${token}`;
      continue;
    }
    if (!spec) throw new Error(`/${name} has no option for “${token}”`);
    const input = spec.name === key ? rest! : token;
    const focused = isAutocomplete && i === tokens.length - 1;
    options.push({
      name: spec.name,
      type: spec.type,
      value: focused ? input : parseOptionValue(world, spec, input),
      ...(focused ? { focused } : {}),
    });
  }
  for (const [option, upload] of Object.entries(files)) {
    const spec = specs.find((s) => s.name === option && s.type === Option.Attachment);
    if (!spec) throw new Error(`/${name} takes no file as ${option}`);
    const file = uploadAttachment(world, upload, 'file_types' in spec ? spec.file_types : undefined);
    attachments[file.id] = file;
    options.push({ name: option, type: Option.Attachment, value: file.id });
  }
  const missing = specs.filter(
    (s) => 'required' in s && s.required && !options.some((g) => g.name === s.name),
  );
  if (!isAutocomplete && missing.length > 0)
    throw new Error(`Discord does not send /${name} without ${missing.map((m) => m.name).join(', ')}`);
  return {
    data: {
      id: command.id,
      name,
      type: 1,
      ...(command.guild_id ? { guild_id: command.guild_id } : {}),
      options: sub ? [{ name: sub.name, type: Option.Subcommand, options }] : options,
      ...(Object.keys(attachments).length > 0 ? { resolved: { attachments } } : {}),
    },
  };
}

function parseOptionValue(
  world: FakeDiscordState,
  spec: APIApplicationCommandOption,
  input: string,
): string | number | boolean {
  const createError = (reason: string) => new Error(`Discord does not send ${spec.name}=${input}: ${reason}`);
  switch (spec.type) {
    case Option.Boolean:
      return /^(true|on|yes|1)$/i.test(input);
    case Option.Integer:
    case Option.Number: {
      const n = Number(input);
      if (!Number.isFinite(n) || (spec.type === Option.Integer && !Number.isInteger(n)))
        throw createError('not such a number');
      if ((spec.min_value ?? -Infinity) > n || (spec.max_value ?? Infinity) < n)
        throw createError('out of range');
      return n;
    }
    case Option.String:
      if (spec.choices?.length && !spec.choices.some((c) => c.value === input))
        throw createError('not on the list');
      if (input.length > (spec.max_length ?? 6000)) throw createError('too long');
      return input;
    case Option.Channel:
      return [...world.channels.values()].find((c) => `#${c.name}` === input || c.id === input)?.id ?? input;
    case Option.User:
      return world.user(input.replace(/^@/, '')).id;
    default:
      return input;
  }
}
