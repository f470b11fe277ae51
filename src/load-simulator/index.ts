/**
 * The load simulator reads a system that an author has described in text, simulates it under load and faults, checks
 * its SLOs and draws the result. It is the source of lesson figures, question proofs and incidents, and
 * `docs/contributing/load-simulator.md` is its guide. It knows nothing about chat or the database. Each folder imports
 * only from those above it. Read it in this order:
 *
 *   model/       What a design is (`design.ts`). `kind.ts` and `kinds/` define the component types.
 *   text/        `parse.ts` turns text into a design.
 *   simulation/  Follows requests through a design (`index.ts`) and measures the run (`metrics.ts`).
 *   analysis/    `evaluate.ts` checks the targets and finds the bottleneck. `report-text.ts` puts the result into words.
 *   diagram/     `figure.ts` runs a design and decides what its diagram shows, and `svg.ts` renders it.
 *
 * `question-runs.ts` runs the design of a lesson or a question.
 *
 * It is frozen: fix what the content needs, and add nothing.
 *
 * Import each module directly, so that a worker thread loads only what it needs.
 */
export {};
