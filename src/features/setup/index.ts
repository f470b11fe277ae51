/**
 * `/setup` and the bot's greeting, both in `commands/index.ts`. They only lead to other features' actions, each of which
 * has its own policy. The forms and the list of schedules are in `daily/views/setup/`.
 */

export type { SetupServices } from './services.ts';
