/**
 * Mock interviews (`/mock`). The interviewer is the bot's script, a language model, or one or more people (a team).
 *
 * A round has a design part, a behavioral part, in which the candidate tells stories, or both, which makes it an Amazon
 * round. Each kind of part has its own state machine, in the files named `design*` and `behavioral*`, and they share
 * everything else. People gather and book a time in a lobby, which then starts the round.
 *
 * Read the folders in this order. Each imports only those that come before it, which a test enforces.
 *  1. `parsing/` finds questions, figures and commands in what a candidate writes. It is pure.
 *  2. `rules/` has the rules and record types, and is pure too. Start with `design.ts`, and `design-machine.ts`, which
 *     accepts or refuses a move. `clock.ts` has the time limits, `lobby-rules.ts` a lobby's deadlines, and
 *     `credit-rules.ts` what earns points.
 *  3. `store/` has the tables. `interviews.ts` holds the design parts, and `rounds.ts` loads either kind as one type.
 *  4. `whiteboard/` has the candidate's drawings and written designs, and takes those to the design checker (the judge).
 *  5. `views/` words what members see, with its buttons. Its services can't write or post.
 *  6. `card/` builds and posts the controls of a team's running round, which move down its thread.
 *  7. `language-model/` gives a model its turns.
 *  8. `flows/` runs a round, from `start-*.ts` through `*-turn.ts`, which applies and saves a move, to `conclude.ts`.
 *     Each minute, `timekeeper.ts` visits the unfinished rounds, and delivers the messages that are due about any round.
 *     `focus.ts` and `focus-sharing.ts` carry a candidate's advice from one round into the next.
 *  9. `debrief/` builds and shows the candidate's private results, starting in `load.ts`.
 * 10. `lobby/` opens, books and starts a lobby. `partner-request.ts` asks recent players to join one, and `advance.ts`
 *     applies its deadlines each minute.
 * 11. `pairing/` draws the weekly pairs once a unit has opened, and opens a pair's lobby.
 * 12. `commands/` handles commands, presses and messages, and its `endpoints/` serve the web app and MCP.
 *
 * Beside this file, `actions.ts` has the IDs of the buttons, `api.ts` the endpoints' types, and
 * `services.ts` what the feature needs. `worker.ts` runs `jobs.ts` off the main thread, and `browser.ts` is for the web app.
 *
 * Above `rules/`, three verbs mark a function that writes on its way to a reply. `reveal…` records that the reader has seen
 * a model answer, `offer…` caches the text of a form that the reply's buttons open, and `publish…` posts or edits a card.
 *
 * To add:
 * - A rule: write it in `rules/`. Who may do something is instead a policy in `commands/policies.ts`, which buttons and
 *   endpoints both name.
 * - A button: give it an ID in `actions.ts`, and list it in `views/design.ts`, `views/behavioral.ts` or `views/lobby-card.ts`,
 *   or for a team's design, in `card/design-card.ts`. Then bind it to a policy and a handler in `commands/behavioral.ts`,
 *   `commands/lobby.ts` or, for a design, `commands/index.ts`.
 * - A query: add it to a repository in `store/`. A view can call it if its name starts with a reading verb, such as `list`.
 * - A reminder about a round: define a `MessageKind` (see `src/bot/outbox.ts`) in `flows/`, add it to the list in
 *   `timekeeper.ts`, and enqueue it with the change that calls for it. Until it is due, it renders as `{ nextAt }`, as in
 *   `feedback-reminder.ts`.
 * - A reminder about a lobby: return it from `getDueChange` in `rules/lobby-rules.ts`, and word it in `lobby/direct-notices.ts`.
 */

export { MY_STORIES_BUTTON } from './actions.ts';
export type { InterviewApi } from './api.ts';
export { loadProblemResults, type ProblemResult, rankWeakProblems } from './debrief/problem-results.ts';
export { cacheFocusForm } from './flows/focus.ts';
export { withdrawFromInterviews } from './lobby/erasure.ts';
export { DEFAULT_LEVEL, getTargetLevel, INTERVIEW_DURATION_MS, LEVEL_NAMES } from './rules/agenda.ts';
export {
  AMAZON_ROUND,
  type BehavioralRoundState,
  choosePrinciples,
  listToldStories,
  RETELLING_DAYS,
} from './rules/behavioral.ts';
export { EXPECTED_SCOPE } from './rules/behavioral-questions.ts';
export { interviewPreferences } from './rules/preferences.ts';
export type { InterviewServices, InterviewUnitSource } from './services.ts';
export { loadLatestAdvice, toExcerpt } from './views/advice.ts';
export { createFocusButton, formatAdvice, formatFocus } from './views/focus.ts';
export { buildStoryInventory } from './views/story-inventory.ts';
