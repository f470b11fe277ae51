/** Converts between a run and its address, `/simulate/<scenario>?preset=…&seed=…&<param>=…&inject=…&t=…&contrast=…&show=…`. */

import type { RunConfig } from '@quorum/sim';
import { createInvalidSeedError, formatRunPath } from '@quorum/sim';
import { InvalidInputError } from '@quorum/util';
import { findCatalogEntry } from './catalog.ts';
import type { RunSettings } from './worker-messages.ts';

/** This leaves room for the 50 faults that a run can have. */
const MAX_QUERY_LENGTH = 4000;

const isSeed = (text: string): boolean => /^\d+$/.test(text) && Number.isSafeInteger(Number(text));

/** It has either `request` or `error`. */
export interface ParsedRunUrl {
  /** Pass it to `useSimulation`, which checks the preset, the parameters and the faults as chat does. */
  readonly request?: RunSettings;
  /** The playhead's position, in µs. */
  readonly atUs?: number;
  /** A story opens on its moments, unless this is `prediction`, `takeaway` or `controls`. */
  readonly show?: string | undefined;
  readonly error?: Error;
}

/** @param search The query string, still percent-encoded as in `location.search`. The leading `?` is optional. */
export function parseRunUrl(scenario: string, search: string): ParsedRunUrl {
  if (search.length > MAX_QUERY_LENGTH)
    return { error: new InvalidInputError('This address is too long. Remove some of its settings.') };
  // A plus sign is part of a fault such as `clock:n1+250:300`, and no setting needs a space.
  const { preset, seed, t, contrast, show, ...settings } = Object.fromEntries(
    new URLSearchParams(search.replaceAll('+', '%2B')),
  );
  if (seed !== undefined && !isSeed(seed)) return { error: createInvalidSeedError(seed) };
  if (t !== undefined && !/^\d{1,12}(\.\d+)?$/.test(t))
    return {
      error: new InvalidInputError(
        `t must be a time in milliseconds, such as 430; got \`${t.slice(0, 20)}\`.`,
      ),
    };
  return {
    show,
    request: {
      scenario,
      ...(preset && { preset }),
      ...(seed !== undefined && { seed: Number(seed) }),
      settings,
      // A bare `contrast` is the main one, at index 0.
      ...(contrast !== undefined && { contrastIndex: Number(contrast) }),
    },
    ...(t !== undefined && { atUs: Math.round(Number(t) * 1000) }),
  };
}

/** Sets or removes some values of a query string. The rest stay as they were typed, so the simulation doesn't run again. */
export function editQuery(
  search: string,
  values: Readonly<Record<string, string | number | undefined>>,
): string {
  const kept = search.split(/[?&]/).filter((pair) => pair && !Object.hasOwn(values, pair.replace(/=.*/, '')));
  const added = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${value}`,
  );
  return [...kept, ...added].join('&');
}

/** Returns the app path that reproduces a run, with the playhead at `atUs`. */
export const formatRunUrl = (config: RunConfig, atUs?: number): string =>
  formatRunPath(config, { atUs, presets: findCatalogEntry(config.scenario)?.presets });
