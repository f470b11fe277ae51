import { relative } from 'node:path';
import { getElementOrThrow } from '@quorum/util';
import { isNode, LineCounter, parseDocument } from 'yaml';
import type * as z from 'zod';
import { projectRoot } from '../infra/content-loader.ts';
import { diskCache } from '../infra/disk-cache.ts';
import { readTextFile } from '../lib/text-file.ts';
import { describeExpectedValue } from '../lib/validation.ts';
import { ContentFileError } from './body.ts';

/**
 * Reads and validates a YAML file, or takes the result from the cache if the file is unchanged.
 *
 * @throws ContentFileError with the line and path of the first invalid value.
 */
export function readYamlFile<Schema extends z.ZodType>(path: string, schema: Schema): z.output<Schema> {
  const source = readTextFile(path);
  const file = relative(projectRoot, path);
  return diskCache.getOrCompute(file, source, () => parseYamlContent(source, schema, file));
}

/**
 * Parses YAML content and validates it against a schema.
 *
 * @param file Says where the text came from in error messages, such as a path relative to the project root.
 * @throws ContentFileError with the line and path of the first invalid value.
 */
export function parseYamlContent<Schema extends z.ZodType>(
  source: string,
  schema: Schema,
  file: string,
): z.output<Schema> {
  const lineCounter = new LineCounter();
  const document = parseDocument(source, { lineCounter, prettyErrors: false });
  const createError = (offset: number, message: string) =>
    new ContentFileError(file, lineCounter.linePos(offset).line, message);
  const [syntaxError] = document.errors;
  if (syntaxError) throw createError(syntaxError.pos[0], `this is not valid YAML: ${syntaxError.message}`);
  // The parser builds a quoted string one character at a time, and only a copy drops those fragments from memory.
  const parsed = schema.safeParse(structuredClone(document.toJS()), { error: describeExpectedValue });
  if (parsed.success) return parsed.data;
  const { path, message } = getElementOrThrow(parsed.error.issues, 0);
  // A missing value has no line of its own, so the closest value that contains it is reported.
  const node = path.map((_, i) => document.getIn(path.slice(0, i + 1), true)).findLast(isNode);
  throw createError(node?.range?.[0] ?? 0, `${path.join('.') || 'the file'}: must be ${message}`);
}
