/** Declares `memory-settings.mjs` for the load tests. */
export const MALLOC_SETTINGS: Readonly<Record<string, string>>;
export function getMemoryFlags(subcommand: string | undefined): string[];
