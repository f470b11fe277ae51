/** Converts run configs that earlier versions stored. A row keeps its id, so posted buttons still find it. */
import { renameLegacyFields } from '@quorum/util';

interface LegacyDesignFault {
  readonly what: object;
}

/** Returns a stored run config with its current field names. A current one is returned as it is. */
export function upgradeDesignRunConfig(stored: { readonly trouble?: readonly LegacyDesignFault[] }): object {
  const { trouble, ...runConfig } = stored;
  if (trouble === undefined) return stored;
  const faults = trouble.map(({ what, ...timing }) => ({
    ...renameLegacyFields(timing, { at: 'atMs', lasts: 'durationMs' }),
    effect: renameLegacyFields(what, { do: 'kind' }),
  }));
  return { ...runConfig, faults };
}
