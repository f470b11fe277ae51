/** The faults that a lesson, a question or `quorum design run --fault` can inject. */
export const DESIGN_FAULT_TYPES = [
  'kill',
  'kill-one',
  'slow',
  'errors',
  'cold-cache',
  'poison',
  'traffic',
  'lose-zone',
] as const;
