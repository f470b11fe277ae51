import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { writeFileAtomically } from '../../../src/lib/atomic-file.ts';

let folder: string;
let file: string;
beforeEach(({ skip }) => {
  skip(process.platform === 'win32', 'Windows has neither file modes nor ulimit.');
  folder = fs.mkdtempSync(join(tmpdir(), 'quorum-atomic-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  file = join(folder, 'settings');
  fs.writeFileSync(file, 'old', { mode: 0o644 });
});

it('replaces the target of a link, with the given mode', () => {
  fs.symlinkSync(file, join(folder, 'link'));
  writeFileAtomically(join(folder, 'link'), 'new', { mode: 0o600 });
  expect([fs.readFileSync(file, 'utf8'), fs.statSync(file).mode & 0o777]).toEqual(['new', 0o600]);
});

it('keeps the old file if only a part of the new one fits', () => {
  const script = `
    import { writeFileAtomically } from './src/lib/atomic-file.ts';
    process.on('SIGXFSZ', () => {});
    writeFileAtomically(process.argv[1], 'x'.repeat(5000));`;
  const args = ['-c', 'ulimit -f 1 && exec "$@"', 'sh', process.execPath, '--eval', script, file];
  expect(spawnSync('sh', args, { encoding: 'utf8' }).stderr).toContain('EFBIG');
  expect([fs.readdirSync(folder), fs.readFileSync(file, 'utf8')]).toEqual([['settings'], 'old']);
});
