/**
 * `/help`, Slack's Home tab and the explanation of a group's routine.
 *
 * Reading order:
 * 1. `views/`: `routine.ts` says what a member does here, `commands.ts` lists and explains the commands, and
 *   `home-tab.ts` builds the Home tab.
 * 2. `commands/` chooses among them.
 */

export type { HelpServices } from './services.ts';
export { buildRoutine } from './views/routine.ts';
