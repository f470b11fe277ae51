/** Parses and validates the YAML between the two `---` lines at the top of a content file. */

import { findClosestMatch, getElementOrThrow } from '@quorum/util';
import { isMap, LineCounter, parseDocument } from 'yaml';
import type * as z from 'zod';
import { describeExpectedValue } from '../lib/validation.ts';
import { ContentFileError } from './body.ts';

export interface FrontMatter<T> {
  readonly data: T;
  /** Returns a field's line number, for use in error messages. */
  getFieldLine(field: string): number;
  readonly lines: readonly string[];
  /** The index in `lines` of the closing `---`. */
  readonly endLineIndex: number;
}

/**
 * Parses a file's front matter against a schema.
 * @param contentKind Names the kind of file in error messages, such as `a question`.
 * @throws ContentFileError if the front matter is missing or invalid.
 */
export function parseFrontMatter<Schema extends z.ZodObject>(
  source: string,
  file: string,
  schema: Schema,
  contentKind: string,
): FrontMatter<z.output<Schema>> {
  const lines = source.split('\n');
  if (lines[0]?.trim() !== '---')
    throw new ContentFileError(file, 1, `${contentKind} must begin with --- and a header`);
  const endLineIndex = lines.findIndex((line, i) => i > 0 && line.trim() === '---');
  if (endLineIndex < 0) throw new ContentFileError(file, 1, 'the header has no closing ---');
  return {
    ...parseAndValidateYaml(lines.slice(1, endLineIndex).join('\n'), file, schema),
    lines,
    endLineIndex,
  };
}

function parseAndValidateYaml<Schema extends z.ZodObject>(yaml: string, file: string, schema: Schema) {
  const counter = new LineCounter();
  const document = parseDocument(yaml, { lineCounter: counter });
  // The header starts on the second line of the file.
  const syntaxError = document.errors[0];
  if (syntaxError !== undefined)
    throw new ContentFileError(
      file,
      counter.linePos(syntaxError.pos[0]).line + 1,
      `the header is not valid YAML: ${syntaxError.message.split('\n')[0]?.replace(/ at line .*$/, '')}`,
    );
  const getFieldLine = (field: string): number => {
    if (!isMap(document.contents)) return 2;
    const pair = document.contents.items.find((item) => String(item.key) === field);
    const range = (pair?.key as { range?: readonly [number, number, number] } | undefined)?.range;
    return range === undefined ? 2 : counter.linePos(range[0]).line + 1;
  };
  const parsed = schema.safeParse(document.toJS() ?? {}, { error: describeExpectedValue });
  if (parsed.success) return { data: parsed.data, getFieldLine };
  const { issues } = parsed.error;
  // A misspelled field is reported first, because it is often the reason why another field is missing.
  const issue = issues.find((i) => i.code === 'unrecognized_keys') ?? getElementOrThrow(issues, 0);
  if (issue.code === 'unrecognized_keys') {
    const key = getElementOrThrow(issue.keys, 0);
    const suggestion = findClosestMatch(key, Object.keys(schema.shape));
    throw new ContentFileError(
      file,
      getFieldLine(key),
      `unknown header field ${key}${suggestion ? `; did you mean ${suggestion}?` : `; the fields are ${Object.keys(schema.shape).join(', ')}`}`,
    );
  }
  const field = String(issue.path[0] ?? '');
  const isMissing = field !== '' && !document.has(field);
  throw new ContentFileError(
    file,
    getFieldLine(field),
    field === ''
      ? 'the header must contain fields such as id: and topic:'
      : `${field}: ${isMissing ? 'is missing; it must be ' : 'must be '}${issue.message}`,
  );
}
