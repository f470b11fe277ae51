/**
 * The grader for coding exercises. A learner's file runs as the nodes of an ordinary scenario, under faults,
 * and is checked against that scenario's properties.
 *
 * Reading order:
 * 1. `contract.ts` is the API that a submission is written against.
 * 2. `program.ts` is the grader's view of a submission in any language.
 * 3. `submission-adapter.ts` turns such a program into a simulator protocol.
 * 4. `exercise.ts` defines a grader, and `library.ts` loads an exercise's folder.
 * 5. `scenario-helpers.ts`, `fault-model.ts`, `churn.ts`, `script.ts`, `properties.ts`, `causality.ts` and
 *   `write-history.ts` are a grader's building blocks.
 * 6. `self-test.ts` checks that a grader rejects the mutants and accepts the correct solutions.
 * 7. `patterns/` grades a node between callers and services, and `service.ts` validates what it sends them.
 * 8. `submission-runner.ts` runs one seed of one stage.
 * 9. `grading.ts` is the service that commands call, `grade.ts` has its results, and `report.ts` describes them.
 * 10. `seed-scheduler.ts` schedules a submission's seeds, `threads.ts` runs them in `worker.ts`, and
 * `time-left.ts` estimates when they will be done.
 * 11. `explanation.ts` explains a failing run, and `presentation.ts` chooses what to draw. `run-trace.ts` and
 * `livelock.ts` describe it in text, and `failure-playback.ts` records it for the web app.
 * 12. `javascript/` runs TypeScript and JavaScript, natively or in `sandbox/`.
 * 13. `host-pool.ts` manages submissions that are processes, with `lines/` for their protocol and `java/` for
 * Java.
 * 14. `submission-code.ts` carries a local grade to the bot, and `published.ts` recognizes the project's own
 * solutions.
 * 15. `source-files.ts` carries a solution with several files as one text.
 */
export * from './grade.ts';
export {
  CHAT_GRADING_LIMITS,
  createGradingService,
  type GradingLimits,
  type GradingListeners,
  type GradingService,
} from './grading.ts';
export { MAX_SUBMISSION_CHARACTERS } from './language.ts';
export { type CodingExercise, listExerciseIds, loadExercise } from './library.ts';
