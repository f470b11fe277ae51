// @module-tag slow

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const packageRoot = join(import.meta.dirname, '..');

it('prints the output that the README shows for its example', () => {
  const readme = readFileSync(join(packageRoot, 'README.md'), 'utf8');
  const [example, shownOutput] = [...readme.matchAll(/^```\w+\n(.*?)^```$/gms)].map(([, code]) => code);
  const output = execFileSync(process.execPath, ['--input-type=module'], {
    input: example,
    cwd: packageRoot,
    encoding: 'utf8',
  });
  expect(output).toBe(shownOutput);
});
