/**
 * Mock system design interviews (`/mock`), led by Quorum, a language model or people.
 *
 * The folders follow an interview's life:
 * 1. `lobby/` gathers people, books a time, and keeps the interview's one card in its channel.
 * 2. `preparation/` has the agenda, the prep sheet and the start. Its `sketch.ts` studies a problem without an interview.
 * 3. `running/` has the state, in `interview.ts`. `state-machine.ts` applies a move and is pure, `turn.ts` saves it, and
 *    `timekeeper.ts` calls time.
 *    - People lead it from the private `guide/`, and `card/` shows it in their thread.
 *    - Otherwise, Quorum leads from `conversation/` and `reading/`, or a model from `interviewer/`. `views/` shows those.
 *    - `drawing/` takes a picture, and `design/` takes a written design to the judge.
 * 4. `credit/` records who took part, and decides once, in `conclude.ts`, for whom a round counts.
 * 5. `feedback/` collects the interviewers' verdicts for the private `debrief/`, whose `load.ts` builds it as data.
 *
 * `behavioral/` is the Leadership Principles round, which has its own state machine, and `amazon/` joins one to a design.
 * `stories/` keeps the stories that a member prepares for those rounds.
 * `commands/` is the chat interface, and its `endpoints/` serve MCP and the web app, as `api.ts` declares. `access.ts`
 * says who may do what, and `store/` has the tables.
 */

export type { InterviewApi } from './api.ts';
export { EXPECTED_SCOPE } from './behavioral/follow-ups.ts';
export {
  AMAZON_ROUND,
  type BehavioralRoundState,
  choosePrinciples,
  listToldStories,
  RETELLING_DAYS,
} from './behavioral/round.ts';
export { withdrawFromInterviews } from './lobby/erasure.ts';
export { INTERVIEW_DURATION_MS, LEVEL_NAMES } from './preparation/agenda.ts';
export { DEFAULT_LEVEL, getTargetLevel } from './preparation/level.ts';
export type { InterviewServices, InterviewUnitSource } from './services.ts';
export { MY_STORIES_BUTTON } from './stories/actions.ts';
export { buildStoryInventory } from './stories/inventory.ts';
