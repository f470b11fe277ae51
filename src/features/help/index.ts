/**
 * `/help` and Slack's Home tab. All of it is in
 * `commands/index.ts`.
 */

export type { HelpServices } from './services.ts';
