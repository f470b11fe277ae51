/** Declares `home-path.mjs`, which the launcher shares with the bundle. */
export function expandHomePath(path: string): string;
