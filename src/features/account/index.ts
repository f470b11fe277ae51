/**
 * A learner's own account: `/settings`, linking identities across platforms, and `/privacy` (export and erasure).
 *
 * Reading order:
 * 1. `commands/settings/` and `commands/privacy/` are the two commands.
 * 2. `store/privacy.ts` hides or erases a learner, and `store/export.ts` collects their data, which `data-export.ts` makes into files.
 * 3. `store/account-links.ts` issues link codes, and `store/merge-learners.ts` merges two learners into one.
 * 4. `guest-sessions.ts` signs people in to the web app with a link from chat, and `assistant-tokens.ts` admits their assistants.
 * 5. `api.ts` declares the endpoints that keep the web app's drafts in the account.
 *
 * These operations span the tables of all other features, so no other feature may import this one.
 */

export type { AccountApi } from './api.ts';
export { createAssistantTokens } from './assistant-tokens.ts';
export { createGuestSessions } from './guest-sessions.ts';
export type { AccountServices } from './services.ts';
