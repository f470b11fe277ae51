/**
 * Mock system design interviews (`/mock`), led by Quorum, a language model or people.
 *
 * Reading order:
 * 1. `agenda.ts` is what every interviewer asks, and `interview.ts` is the state of an interview, with `clock.ts`.
 * 2. `state-machine.ts` applies a person's move, and `transitions.ts` goes along the agenda. Both are pure, and return
 *    the effects in `effects.ts`. `turn.ts` saves them, and `timekeeper.ts` calls time.
 * 3. There are three kinds of interviewer. `conversation/` is Quorum's own turn, for which `reading/` finds clarifying
 *    questions. `interviewer/` is a model's. `sheet.ts` prepares a person, `kit.ts` guides them, and `ticks.ts` joins
 *    everyone's assessments.
 * 4. `design/` takes a written design to the judge, and turns a counterexample into a question.
 * 5. `debrief/` is the private result. `feedback/` collects what the interviewers add to it.
 * 6. `lobby/` gathers people and books a time, `card/` shows a team its interview, and
 *    `access.ts` says who may do what.
 * 7. `commands/` is the chat interface, and `store/` holds interviews and lobbies. `commands/endpoints/` serves
 *    MCP and the web app, as declared in `api.ts`.
 * 8. `behavioral/` is the Leadership Principles round, which has its own state machine. Start with `round.ts`.
 *    `amazon/` joins one to an interview.
 * 9. `sketch.ts` is how a problem is studied without an interview: a sketch, and then the model answer.
 * 10. `credit/` records who took part, and decides once, in `conclude.ts`, for whom a round counts.
 */

export { EXPECTED_SCOPE } from './behavioral/follow-ups.ts';
export { listFullStories } from './behavioral/full-stories.ts';
export {
  AMAZON_ROUND,
  type BehavioralRoundState,
  choosePrinciples,
  endRound,
  isRoundOver,
  listToldStories,
  RETELLING_DAYS,
} from './behavioral/round.ts';
export { hasWholeStory, isDesignCompleted } from './credit/rules.ts';
export { withdrawFromInterviews } from './lobby/erasure.ts';
export { INTERVIEW_DURATION_MS, LEVEL_NAMES } from './preparation/agenda.ts';
export { DEFAULT_LEVEL, getTargetLevel } from './preparation/level.ts';
export { getElapsedMs, wasAbandoned } from './running/clock.ts';
export { type InterviewState, isTeamInterview } from './running/interview.ts';
export type { InterviewServices, InterviewUnitSource } from './services.ts';
