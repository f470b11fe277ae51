/** `/setup` and the bot's greeting. They only lead to other features' actions, each of which has its own policy. */

export type { SetupServices } from './services.ts';
