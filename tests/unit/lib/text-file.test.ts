import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { readTextFile } from '../../../src/lib/text-file.ts';

it.each(['utf8', 'utf16le'] as const)('reads a file that Windows saved as %s', (encoding) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-text-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'lesson.md');
  writeFileSync(file, '\ufeff# Café\r\n\r\nText\r\n', encoding);
  expect(readTextFile(file)).toBe('# Café\n\nText\n');
});

it('is the only reader of content and evaluation cases, whose parsers expect Unix line endings', () => {
  const files = globSync(['src/{content,features,grader}/**/*.ts', 'tools/{content,eval}/**/*.ts'], {
    cwd: projectRoot,
  });
  expect(files).not.toEqual([]);
  expect(
    files.filter((file) => /readFile(Sync)?\([^;]*'utf-?8'/.test(readTextFile(join(projectRoot, file)))),
  ).toEqual([]);
});
