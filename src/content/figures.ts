/** Hand-drawn SVG figures, which lessons and model answers embed as Markdown images. See `docs/contributing/figures.md`. */
import { join, posix } from 'node:path';
import { projectRoot } from '../infra/content-loader.ts';
import { readTextFile } from '../lib/text-file.ts';

export interface AuthoredFigure {
  /** The SVG file, relative to the project root. */
  readonly path: string;
  /** What the figure shows, for readers who can't see it. */
  readonly description: string;
}

/** Matches an image on a line of its own. Its one group is the whole line, for use with `split`. */
export const FIGURE_LINE = /^(!\[.*\]\(\S+\))$/m;

/**
 * @param line A match of `FIGURE_LINE`.
 * @param file The Markdown file that contains the line, relative to the project root.
 */
export function parseFigureLine(line: string, file: string): AuthoredFigure {
  const end = line.lastIndexOf('](');
  return { path: posix.join(posix.dirname(file), line.slice(end + 2, -1)), description: line.slice(2, end) };
}

export const readFigureSvg = ({ path }: AuthoredFigure): string => readTextFile(join(projectRoot, path));
