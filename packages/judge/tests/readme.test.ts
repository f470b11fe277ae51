// @module-tag slow

import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('prints what the README says that its example prints', () => {
  const readme = readFileSync(new URL('../README.md', import.meta.url), 'utf8');
  const [example, output] = [...readme.matchAll(/^```(?:js|text)\n(.*?)^```$/gms)].map(([, code]) => code);
  const options = { input: example, cwd: import.meta.dirname, encoding: 'utf8' } as const;
  expect(execFileSync(process.execPath, ['--input-type=module'], options)).toBe(output);
});
