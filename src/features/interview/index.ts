/**
 * Mock interviews (`/mock`), led by Quorum, a language model or people.
 *
 * A round is a design interview, a behavioral round, or an Amazon round, which has one of each as its two parts. Designs and
 * stories have their own state machines, in the files named `design*` and `behavioral*`, and share everything around them.
 * Before it starts, a round is a lobby, in which people gather and book a time.
 *
 * Read the folders in this order. Each imports only those that come before it, which a test enforces.
 *  1. `reading/` finds questions, figures and commands in what a candidate writes. It is pure.
 *  2. `state/` has the rules, and is pure too. Start with `design.ts`, and `design-machine.ts`, which applies a move to it.
 *     `clock.ts` has the time limits, `credit-rules.ts` says what counts, and `lobby-changes.ts` what is due in a lobby.
 *  3. `store/` has the tables. Its `rounds.ts` loads any kind of round as one type.
 *  4. `whiteboard/` has the candidate's own work: a drawing, a sketch, or a written design on its way to the judge.
 *  5. `views/` words what members see, with its buttons, and posts nothing.
 *  6. `card/` keeps a team's live card, which moves down its thread.
 *  7. `language-model/` gives a model its turns.
 *  8. `flows/` saves what happens in a running round, from `start-*.ts` through `*-turn.ts` to `conclude.ts`.
 *     `timekeeper.ts` runs every minute, and `feedback-reminder.ts` follows the end.
 *  9. `debrief/` builds the private debrief, starting in `load.ts`.
 * 10. `lobby/` opens, books and starts a lobby. `advance.ts` runs every minute.
 * 11. `commands/` handles commands, presses and messages, and its `endpoints/` serve the web app and MCP.
 *
 * Beside this file, `actions.ts` has the IDs of the buttons, `api.ts` and `debrief-api.ts` the endpoints' types, and
 * `services.ts` what the feature needs. `worker.ts` runs `jobs.ts` off the main thread, and `browser.ts` is for the web app.
 *
 * To add:
 * - A rule: write it in `state/`, unless it says who may press something, which is a policy in `commands/policies.ts`.
 * - A button: give it an ID in `actions.ts`, show it from `views/` or `card/`, and bind it in `commands/index.ts`.
 * - A reminder, or any message that nobody asked for: define a `MessageKind` (see `src/bot/outbox.ts`), and enqueue it in the
 *   transaction that makes it due. `flows/timekeeper.ts` delivers a round's kinds, and `lobby/change.ts` a lobby's.
 */

export { MY_STORIES_BUTTON } from './actions.ts';
export type { InterviewApi } from './api.ts';
export { buildStoryInventory } from './flows/story-inventory.ts';
export { withdrawFromInterviews } from './lobby/erasure.ts';
export type { InterviewServices, InterviewUnitSource } from './services.ts';
export { DEFAULT_LEVEL, getTargetLevel, INTERVIEW_DURATION_MS, LEVEL_NAMES } from './state/agenda.ts';
export {
  AMAZON_ROUND,
  type BehavioralRoundState,
  choosePrinciples,
  listToldStories,
  RETELLING_DAYS,
} from './state/behavioral.ts';
export { EXPECTED_SCOPE } from './state/behavioral-questions.ts';
