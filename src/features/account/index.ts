/**
 * A learner's own account: `/settings`, linking identities across platforms, and `/privacy` (export and erasure).
 *
 * Reading order:
 * 1. `rules/settings.ts` parses settings, and `rules/credentials.ts` has the lifetimes of links and codes.
 * 2. `store/privacy.ts` hides or erases a learner, and `store/export.ts` collects their data. `store/account-links.ts`
 *    keeps link codes, and `store/merge-learners.ts` merges two learners into one.
 * 3. `views/` has the messages and forms, starting with `settings.ts`. `data-export.ts` makes an export's files.
 * 4. `flows/settings.ts` saves settings, `link.ts` links accounts and `erasure.ts` erases one. `guest-sessions.ts` signs
 *    people in to the web app with a link from chat, and `assistant-tokens.ts` admits their assistants.
 * 5. `commands/` has the two commands, and the endpoints in `api.ts`, which also keep the web app's drafts.
 *
 * These operations span the tables of all other features, so no other feature may import this one.
 */

export type { AccountApi } from './api.ts';
export { createAssistantTokens } from './flows/assistant-tokens.ts';
export { createGuestSessions } from './flows/guest-sessions.ts';
export type { AccountServices } from './services.ts';
