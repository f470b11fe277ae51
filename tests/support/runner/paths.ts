import { sep } from 'node:path';

/** Gives a path from `globSync`, `readdirSync` or `join` forward slashes, so that it compares the same on Windows. */
export const toPosixPath = (path: string): string => path.replaceAll(sep, '/');
