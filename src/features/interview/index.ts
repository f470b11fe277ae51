/**
 * Mock system design interviews (`/mock`), led by the bot, a partner or a panel.
 *
 * Reading order:
 * 1. `interview.ts` is the state of a running interview, and `stages.ts` is its agenda. The problems come from
 *    `src/content/problems`.
 * 2. `reading/` finds rubric points, clarifying questions and estimates in a message.
 * 3. `state-machine.ts` applies a move, and is pure. `conversation/` chooses the reply and the next question,
 *    `transitions.ts` moves between stages, and `tick.ts` reacts to the clock. They return the effects in `effects.ts`.
 * 4. `turn.ts` applies one move, stores it and performs its effects. `timekeeper.ts` calls time,
 *    and `thread.ts` checks what the bot can hear.
 * 5. `design/` takes the candidate's design to the judge and gets the questions about it, and `fault-run.ts` injects a
 *    fault into a protocol. `submissions.ts` has the rules for what a design earns, and `retakes.ts` for what a retake asks.
 * 6. `rubric.ts` and `score.ts` turn verified results into a scorecard, which `scorecard/` draws. `scope.ts` says what it covers.
 * 7. `participants.ts` and `kit.ts` cover pairs and panels, and `card/` shows them. `access.ts` says who may do what,
 *    and `scheduling/` arranges meetings.
 * 8. `commands/` is the chat interface, and `store/` holds interviews and meetings. `commands/endpoints/` serves
 *    the web app's problem pages and interview room, as declared in `api.ts`.
 * 9. `behavioral/` is the Leadership Principles round, which has its own state machine. Start with `round.ts`.
 * 10. `interviewer/` lets a language model or an MCP assistant conduct a solo interview. Start with `actions.ts`.
 */

export { EXPECTED_SCOPE } from './behavioral/follow-ups.ts';
export { listFullStories } from './behavioral/full-stories.ts';
export {
  type BehavioralRoundState,
  choosePrinciples,
  listToldStories,
  RETELLING_DAYS,
} from './behavioral/round.ts';
export { computeScoreCoverage, loadInterviewScope } from './scope.ts';
export { getVerifiedScore } from './score.ts';
export type { InterviewServices } from './services.ts';
export { INTERVIEW_DURATION_MS, LEVEL_NAMES } from './stages.ts';
export type { InterviewRecord } from './store/interviews.ts';
