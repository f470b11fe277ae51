/** The list of commands and the help for one, which are generated from the commands' definitions. */

import { findClosestMatch, formatTruncatedInlineCode, joinWithOr } from '@quorum/util';
import { formatCommandUsage, getCommandOptionSpecs } from '../../../bot/argument-parser.ts';
import { allowAll, type Command, type Subcommand, UserError } from '../../../bot/command.ts';
import { createCommandButton } from '../../../bot/command-buttons.ts';
import { buttons, footnote, heading, type Reply, reply, text } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { HelpViewContext } from '../services.ts';

export const listCommands = ({ commands, user, channelRef }: HelpViewContext): Reply =>
  reply(
    text(
      commands
        .filter(({ isForManagers }) => user.isManager || !isForManagers)
        .toSorted((a, b) => getDisplayRank(a) - getDisplayRank(b))
        .flatMap(({ name, summary, subcommands, defaultSubcommand }) =>
          subcommands && !defaultSubcommand
            ? Object.entries(subcommands).map(([verb, one]) => `\`/${name} ${verb}\` ${one.summary}.`)
            : `\`/${name}\` ${summary}`,
        )
        .join('\n'),
    ),
    footnote(
      'For a command’s options, add its name, as in `/help design`. You can also mention me with a command or a question.',
    ),
    // Discord hides `/setup` from someone who manages only a channel.
    ...(user.isManager && !channelRef.isDirect
      ? [buttons(createCommandButton('/setup schedules', 'Manage the group'))]
      : []),
  );

/** The commands that a new user needs come first. The others follow in alphabetical order. */
const FEATURED_COMMANDS = [
  'simulate',
  'daily',
  'mock',
  'leaderboard',
  'season',
  'puzzle',
  'design',
  'quiz',
  'review',
  'learn',
  'ask',
  'plan',
  'progress',
];
const getDisplayRank = ({ name }: Command<never>): number =>
  FEATURED_COMMANDS.includes(name) ? FEATURED_COMMANDS.indexOf(name) : FEATURED_COMMANDS.length;

/** @throws UserError if there is no such command. */
export function buildCommandHelp(name: string, { commands, channelRef }: HelpViewContext): Reply {
  const requested = commands.find((c) => c.name === name.replace(/^\//, '').toLowerCase());
  if (requested === undefined) {
    const names = commands.map((c) => c.name);
    const suggestion = findClosestMatch(name, names);
    throw new UserError(
      `Unknown command ${formatTruncatedInlineCode(name)}.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available commands: ${names.join(', ')}.`,
    );
  }
  return reply(
    heading(PLATFORM_TRAITS[channelRef.platform].formatCommand(`/${requested.name}`)),
    text(formatCommandHelp(requested)),
  );
}

/** Writes one paragraph per command or subcommand, with its usage, summary, permissions and options. */
function formatCommandHelp(definition: Command<never>): string {
  const describe = (name: string, { input, summary, policy }: Command<never> | Subcommand<never>): string => {
    const options = (input ? getCommandOptionSpecs(input) : []).map((o) => {
      const range = o.choices
        ? `. Choose ${joinWithOr(o.choices.map((c) => `\`${c}\``))}.`
        : o.min !== undefined && o.max !== undefined
          ? `. Enter a number from ${o.min} to ${o.max}.`
          : '';
      return `- \`${o.name}\`: ${range ? o.summary.replace(/\.$/, '') : o.summary}${range}`;
    });
    const restriction = policy && policy !== allowAll ? [`*Only for ${policy.audienceDescription}.*`] : [];
    return [`\`${formatCommandUsage(name, input)}\``, summary, ...restriction, ...options].join('\n');
  };
  const subcommands = Object.entries(definition.subcommands ?? {});
  const parts =
    subcommands.length === 0
      ? [describe(definition.name, definition)]
      : [
          definition.summary,
          ...subcommands.map(([verb, one]) => describe(`${definition.name} ${verb}`, one)),
        ];
  if (definition.examples)
    parts.push(
      `${definition.examples.length === 1 ? 'Example' : 'Examples'}: \`${definition.examples.join('`, `')}\``,
    );
  return parts.join('\n\n');
}
