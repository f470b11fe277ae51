/**
 * `/simulate`, which runs a scenario and shows what happened. It is a small example of a feature's shape, in which each
 * folder imports only from those before it. `run-view` has the table of runs, the buttons' IDs and a run's own message,
 * because lessons and exercises show runs too.
 *
 * Reading order:
 * 1. `rules/` has pure functions. `request.ts` separates a request's words from its options.
 * 2. `services.ts` says what the other folders may use. A feature with tables of its own has a `store/` here too.
 * 3. `views/` reads and words, and can't write. Start with `saved-run.ts`, which finds the run that a button is about.
 * 4. `flows/` writes. `runs.ts` decides which run to simulate and save, and `questions.ts` starts a quiz about one.
 * 5. `commands/` calls a flow, or a view if there is nothing to write. `index.ts` is the chat command with its buttons, and
 *    `endpoints.ts` implements `api.ts` for the web app.
 */

export type { SimulateServices } from './services.ts';
