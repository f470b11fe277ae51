/**
 * The simulator runs protocols in virtual time with seeded randomness and faults, and checks what they did.
 * It imports only `src/lib` and pure packages, and does no I/O. Read it in this order:
 *
 *   protocol.ts     Handlers return effects as data, and the kernel performs them.
 *   scenario.ts     A protocol with its properties, mutants, and presentation (also `scenario-group.ts`).
 *                   Scenarios share `network-params.ts`, `counters.ts`, `message-styles.ts` and `client.ts`.
 *   run-types.ts    The run config, which `run-config.ts` parses and `run.ts` executes.
 *   kernel.ts       The event loop.
 *   trace.ts        The events of a run, queried by `trace-queries.ts` and described by `summary.ts`.
 *   playback.ts     A run as plain data for the live simulator, built by `playback-recorder.ts`.
 *   history.ts      Checkers for linearizability and weaker models, implemented in `histories/`.
 *   transactions/   The checker for isolation levels (`check.ts`).
 *   explore.ts      The model checker. `fuzz.ts` generates and shrinks random faults.
 *   fault-options.ts  The faults a user can inject. `explorer/faults.ts` finds the fewest that expose a bug.
 *   aws/            AWS limits and prices with their sources, for scenarios and designs.
 *
 * Import each module directly, so that a worker thread loads only what it needs.
 */
export {};
