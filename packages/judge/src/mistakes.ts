/** The kinds of mistake for which the judge rejects a design. A lesson's front matter lists those that it explains. */
export const DESIGN_MISTAKES = [
  'data-model',
  'race',
  'repeated-request',
  'repeated-message',
  'partial-failure',
  'lost-lease',
  'stale-read',
  'stale-cache',
  'overload',
  'sizing',
  'lost-server',
  'outage',
  'cold-cache',
] as const;
export type DesignMistake = (typeof DESIGN_MISTAKES)[number];
