import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { DiskCache } from '../../../src/infra/disk-cache.ts';

let folder: string;
let entry: string;
const read = (source: string, buildId: string | null = 'build 1') =>
  new DiskCache(folder, buildId).getOrCompute('lessons/raft.md', source, () => 'computed again');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-cache-'));
  new DiskCache(folder, 'build 1').set('lessons/raft.md', 'text', 'stored value');
  entry = join(folder, readdirSync(folder)[0]!);
  return () => rmSync(folder, { recursive: true });
});

it('returns what an earlier process computed', () => {
  expect(read('text')).toBe('stored value');
});

it.each([
  ['an edited file', 'edited text', 'build 1'],
  ['another build', 'text', 'build 2'],
  ['code that is not built', 'text', null],
])('computes the value again for %s, without growing', (_, source, buildId) => {
  expect(read(source, buildId)).toBe('computed again');
  expect(readdirSync(folder)).toHaveLength(1);
});

it('repairs an entry that is truncated or changed at any byte', () => {
  const bytes = readFileSync(entry);
  for (const [i, byte] of bytes.entries())
    for (const damaged of [bytes.subarray(0, i), bytes.with(i, byte ^ 1)]) {
      writeFileSync(entry, damaged);
      expect(read('text')).toBe('computed again');
    }
  expect(new DiskCache(folder, 'build 1').get('lessons/raft.md', 'text')).toBe('computed again');
});

it('works without a folder that it can write to', () => {
  expect(new DiskCache(join(entry, 'below a file'), 'build 1').getOrCompute('name', 'text', () => 7)).toBe(7);
});
