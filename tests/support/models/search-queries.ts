/** Reads the labeled queries in `tests/fixtures/search-queries`. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { type AskCase, toLessonId } from '../../../tools/eval/ask.ts';

export function readSearchQueries(split: 'open' | 'apart'): AskCase[] {
  return readFileSync(join(projectRoot, `tests/fixtures/search-queries/${split}.txt`), 'utf8')
    .trim()
    .split('\n')
    .map((line, i) => {
      const [question = '', labels = ''] = line.split('|');
      return { id: `${split}-${i + 1}`, question, expected: (labels.match(/\S+/g) ?? []).map(toLessonId) };
    });
}
