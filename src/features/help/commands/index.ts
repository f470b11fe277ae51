import { findClosestMatch, joinWithOr } from '@quorum/util';
import * as z from 'zod';
import { formatCommandUsage, getCommandOptionSpecs } from '../../../bot/argument-parser.ts';
import { allowAll, type Command, defineCommand, type Subcommand, UserError } from '../../../bot/command.ts';
import { canOpenInBrowser, createFirstStepButtons } from '../../../bot/links.ts';
import { buildCommandButtons } from '../../../bot/route.ts';
import { buttons, footnote, heading, type Reply, text } from '../../../chat/index.ts';
import type { HelpServices } from '../services.ts';

/** The `/help` command, whose text is generated from the command definitions. */
const helpCommand: Command<HelpServices> = defineCommand({
  name: 'help',
  readOnly: true,
  summary: 'List all commands, or get help with one.',
  private: true,
  policy: allowAll,
  input: z.object({
    command: z.string().optional().describe('The command to explain').meta({ hasAutocomplete: true }),
  }),
  examples: ['/help design'],
  run({ command: name }, context): Reply {
    const { commands, scenarios, channelRef } = context;
    const requested =
      name === undefined ? undefined : commands.find((c) => c.name === name.replace(/^\//, '').toLowerCase());
    if (name !== undefined && requested === undefined) {
      const suggestion = findClosestMatch(
        name,
        commands.map((c) => c.name),
      );
      throw new UserError(
        `Unknown command \`${name.slice(0, 40)}\`.${suggestion ? ` Did you mean \`${suggestion}\`?` : ''} Available commands: ${commands.map((c) => c.name).join(', ')}.`,
      );
    }
    if (requested) return { blocks: [heading(`/${requested.name}`), text(formatCommandHelp(requested))] };
    const commandList = commands
      .toSorted((a, b) => getDisplayRank(a) - getDisplayRank(b))
      .map((c) => `\`/${c.name}\` ${c.summary}`)
      .join('\n');
    return {
      blocks: [
        heading('Quorum'),
        text(
          'I help you prepare for system design interviews, with a judge that accepts your design or shows how it fails. Start with a puzzle (`/design review`), a problem (`/design submit`) or a mock interview (`/mock start`).',
        ),
        buttons(...createFirstStepButtons(channelRef)),
        text(commandList),
        text(
          `Mention me with a question, or use \`/simulate\` to browse ${scenarios.ids.length} scenarios.${canOpenInBrowser(context) ? ' Use `/settings browser` to open the web app.' : ''}`,
        ),
        footnote(
          'For details about a command, add its name, as in `/help design`. If slash commands aren’t available, mention me instead. In a thread that I started, you can just type your reply. If I don’t respond there, mention me.',
        ),
        ...buildCommandButtons(commandList, commands, channelRef.platform),
      ],
    };
  },
  complete: () => [],
});

export default helpCommand;

/** The commands that a new user needs come first. The others follow in alphabetical order. */
const FEATURED_COMMANDS = ['design', 'mock', 'plan', 'progress', 'learn', 'ask', 'quiz', 'review'];
const getDisplayRank = ({ name }: Command<never>): number =>
  FEATURED_COMMANDS.includes(name) ? FEATURED_COMMANDS.indexOf(name) : FEATURED_COMMANDS.length;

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
          ...subcommands.map(([name, subcommandDefinition]) =>
            describe(`${definition.name} ${name}`, subcommandDefinition),
          ),
        ];
  if (definition.examples)
    parts.push(
      `${definition.examples.length === 1 ? 'Example' : 'Examples'}: \`${definition.examples.join('`, `')}\``,
    );
  return parts.join('\n\n');
}
