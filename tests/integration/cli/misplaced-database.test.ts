import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { prepareToStart } from '../../../src/app/store/lost-database.ts';
import { readConfig } from '../../../src/lib/config.ts';

it('refuses to start empty while the database is in a folder that is named ~', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-'));
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(folder);
  onTestFinished(() => {
    cwd.mockRestore();
    rmSync(folder, { recursive: true });
  });
  const { DATABASE_URL } = readConfig({ DATABASE_URL: 'file:~/quorum-test/quorum.db' });
  await prepareToStart(DATABASE_URL, 'start', false);
  const misplaced = join(folder, '~', 'quorum-test');
  mkdirSync(misplaced, { recursive: true });
  writeFileSync(join(misplaced, 'quorum.db'), 'rows');
  await expect(prepareToStart(DATABASE_URL, 'start', false)).rejects.toThrow(
    `Move everything in ${misplaced} to`,
  );
});
