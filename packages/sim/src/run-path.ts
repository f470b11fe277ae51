/** Formats the web app's address of a run. Its query uses the same settings as `/simulate` in chat. */
import { findClosestMatch, InvalidInputError } from '@quorum/util';
import { listRunSettings } from './run-config.ts';
import type { RunConfig } from './run-types.ts';

interface RunPathOptions {
  /** The playhead's position, in µs. */
  readonly atUs?: number;
  /** The scenario's presets. Without them, the path always names the variant, in case the preset runs a buggy one. */
  readonly presets?: Readonly<Record<string, { readonly mutant?: string }>>;
}

/**
 * Returns a path such as `/simulate/raft?preset=leader-crash&seed=7&inject=crash:n3:616.393&t=700`, with times in ms.
 * A schedule found by the model checker cannot be expressed, so do not link to a config that has one.
 */
export function formatRunPath(config: RunConfig, { atUs, presets }: RunPathOptions = {}): string {
  const isPresetVariant = presets !== undefined && config.mutant === presets[config.preset]?.mutant;
  const settings = [
    ['preset', config.preset],
    ['seed', String(config.seed)],
    ...listRunSettings(config, isPresetVariant),
    ...(atUs ? [['t', String(Math.round(atUs) / 1000)]] : []),
  ];
  const query = settings.map((pair) => pair.map(encodeQueryText).join('=')).join('&');
  return `/simulate/${encodeURIComponent(config.scenario)}?${query}`;
}

/** Keeps the punctuation of faults readable, and encodes parentheses because they would end a Markdown link. */
const encodeQueryText = (text: string): string =>
  encodeURIComponent(text)
    .replace(/%(3A|2C|40)/g, decodeURIComponent)
    .replaceAll('(', '%28')
    .replaceAll(')', '%29');

export function createUnknownScenarioError(id: string, ids: readonly string[]): InvalidInputError {
  const hint = findClosestMatch(id, ids);
  return new InvalidInputError(
    `Unknown scenario \`${id.slice(0, 40)}\`.${hint ? ` Did you mean ${hint}?` : ''} Available scenarios: ${ids.join(', ')}.`,
  );
}
