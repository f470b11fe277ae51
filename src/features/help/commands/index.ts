import * as z from 'zod';
import { bindActionHandlers } from '../../../bot/action-handlers.ts';
import { allowAll, type Command, defineCommand } from '../../../bot/command.ts';
import { type Reply, reply } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { helpActions } from '../actions.ts';
import type { HelpServices } from '../services.ts';
import { buildCommandHelp, listCommands } from '../views/commands.ts';
import { buildHomeTab } from '../views/home-tab.ts';
import { buildRoutine } from '../views/routine.ts';

/** The `/help` command, whose text is generated from the command definitions. */
const helpCommand: Command<HelpServices> = defineCommand({
  name: 'help',
  readOnly: true,
  summary: 'See how it all works, or get help with a command.',
  private: true,
  policy: allowAll,
  input: z.object({
    command: z.string().optional().describe('The command to explain').meta({ hasAutocomplete: true }),
  }),
  examples: ['/help design'],
  async run({ command: name }, context): Promise<Reply> {
    const { channelRef } = context;
    if (context.chatEvent.kind === 'home') return buildHomeTab(context);
    if (name !== undefined) return buildCommandHelp(name, context);
    return PLATFORM_TRAITS[channelRef.platform].isReadByModel
      ? listCommands(context)
      : reply(...(await buildRoutine(context)));
  },
  complete: (_option, query, { commands }) =>
    commands
      .filter(({ name }) => name.includes(query.toLowerCase()))
      .map(({ name, summary }) => ({ value: name, label: name, description: summary })),
  actions: bindActionHandlers(helpActions, {
    all: { policy: allowAll, ackMode: 'private', run: (_interaction, context) => listCommands(context) },
  }),
});

export default helpCommand;
