/**
 * The design lab's engine reads a system that is described in text, simulates it under load and faults, checks its
 * SLOs and draws the result. It knows nothing about chat or the database. Each folder imports only from those
 * above it. Read it in this order:
 *
 *   model/       What a design is (`design.ts`). `kind.ts` and `kinds/` define the component types.
 *   text/        `parse.ts` turns text into a design, and `format.ts` turns it back.
 *   simulation/  Follows requests through a design (`index.ts`) and measures the run (`metrics.ts`).
 *   verdict/     `evaluate.ts` checks the targets and finds the bottleneck. `report-text.ts` puts the result into words.
 *   judge/       Judges the answer to a problem, which has a notation of its own (`judge.ts`).
 *   diagram/     `lab-response.ts` answers a request with a report and a diagram, which `svg.ts` renders.
 *   examples/    The sandbox's examples (`library.ts`), the judged problems (`judged-problems.ts`), and the questions
 *                that a run generates or proves.
 *
 * Import each module directly, so that a worker thread loads only what it needs.
 */
export {};
