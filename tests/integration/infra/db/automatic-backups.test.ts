import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statfsSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, it, onTestFinished } from 'vitest';
import { startNightlyBackups } from '../../../../src/app/nightly-backups.ts';
import { diagnoseBackups } from '../../../../src/cli/doctor/state.ts';
import { AutomaticBackups } from '../../../../src/infra/backup/automatic.ts';
import { createBackup, createDeploymentStorage } from '../../../../src/infra/backup/index.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';

const getNoon = (day: number) => Date.UTC(2027, 0, day, 12);

function createInstallation() {
  const data = mkdtempSync(join(tmpdir(), 'quorum-nightly-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const [file, folder] = [join(data, 'quorum.db'), join(data, 'backups')];
  new Database(file).exec('create table answers (id)').close();
  return {
    file,
    folder,
    backUp: (day: number) => new AutomaticBackups(file).backUpIfDue(getNoon(day)),
    listDays: () =>
      readdirSync(folder)
        .sort()
        .map((name) => /^2027-01-(\d+)/.exec(name)?.[1] ?? name)
        .join(' '),
  };
}

it('keeps a week of backups and those of people, through restarts, a kill and a wrong clock', {
  tags: 'slow',
}, async () => {
  const { file, folder, backUp, listDays } = createInstallation();
  await createBackup(createDeploymentStorage(`file:${file}`, {}), join(folder, 'manual'), 0);
  cpSync((await backUp(30))!, join(folder, 'copied'), { recursive: true });
  mkdirSync(join(folder, '.quorum.db.partial'));
  for (const day of [1, 1]) await backUp(day);
  expect(listDays()).toBe('01 30 copied manual');
  for (let day = 2; day <= 8; day++) await backUp(day);
  expect(listDays()).toBe('02 03 04 05 06 07 08 copied manual');
  await backUp(25);
  expect(listDays()).toBe('25 copied manual');
});

it('keeps the last good backup when no new one can be made, and reports that', async ({ skip }) => {
  skip(process.platform === 'win32', 'extending a file on Windows would really fill the disk');
  const { file, folder, backUp, listDays } = createInstallation();
  for (const day of [1, 2]) await backUp(day);
  appendFileSync(join((await backUp(3))!, 'quorum.db'), 'damage');
  // A sparse file takes no space, but its copy might.
  const { bavail, bsize } = statfsSync(folder);
  truncateSync(file, bavail * bsize);
  await expect(backUp(4)).rejects.toThrow('The disk is too full');
  expect(listDays()).toBe('01 02 03');

  writeFileSync(file, 'damage'.repeat(1000));
  await expect(backUp(20)).rejects.toThrow('is corrupt');
  truncateSync(file);
  const errors: string[] = [];
  await startNightlyBackups({ DATABASE_URL: `file:${file}` }, createErrorCollectingLog(errors), () =>
    getNoon(21),
  )();
  expect([errors.length, listDays()]).toEqual([1, '02']);
  const report: string[] = [];
  for await (const { level, message } of diagnoseBackups(file, getNoon(21)))
    report.push(`${level}: ${message}`);
  expect(report.join()).toMatch(/^problem: .*is corrupt.*warning: .*2027-01-02/);
});
