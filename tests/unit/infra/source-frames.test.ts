import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { toSourceFrame } from '../../../src/infra/ops/source-frames.ts';
import { getBuiltPath } from '../../../src/lib/built-path.ts';

it('translates a position in the bundle to its source', () => {
  const readBefore = (path: string) =>
    readFileSync(path, 'utf8').split('await runCliProgram')[0]!.split('\n');
  const main = getBuiltPath('bundle/src/main.js');
  const [bundled, source] = [readBefore(main), readBefore('src/main.ts')];
  const url = pathToFileURL(main);
  expect(toSourceFrame(`at run (${url}:${bundled.length}:${bundled.at(-1)!.length + 1})`)).toBe(
    `at run (${join(projectRoot, 'src/main.ts')}:${source.length}:1)`,
  );
});

it('keeps a frame that has no source map', () => {
  expect(toSourceFrame('at file:///missing.js:1:2')).toBe('at file:///missing.js:1:2');
});
