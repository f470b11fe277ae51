/** Checks what an installation can't recreate: its certificate keys and its backups. */
import { DAY_MS } from '@quorum/util';
import {
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
} from '../../chat/diagnostics.ts';
import type { CertificateKeyStore } from '../../features/exam/cli.ts';
import { AutomaticBackups } from '../../infra/backup/automatic.ts';
import { formatQuorumCommand } from '../../infra/installation.ts';

/** @throws ConfigError with the message that would stop the next start, if `SECRET_KEY` is wrong. */
export async function* diagnoseCertificateKeys(issuer: CertificateKeyStore): HealthCheck {
  await issuer.assertSecretFits();
  const keys = await issuer.listKeys();
  const lostCount = keys.filter(({ privateKey }) => !privateKey).length;
  yield createHealthOkResult(
    `Certificate signing keys: ${keys.length || 'none yet (one will be created at the next start)'}${lostCount > 0 ? `, of which ${lostCount} can only verify` : ''}.`,
  );
}

export async function* diagnoseBackups(databaseFile: string, now: number): HealthCheck {
  const backups = new AutomaticBackups(databaseFile);
  const { lastGood, failure } = await backups.getStatus(now);
  if (failure !== undefined)
    yield createHealthProblemResult(`The last nightly backup failed. ${failure || 'The disk was full.'}`);
  if (lastGood && now - lastGood.madeAt < 2 * DAY_MS)
    yield createHealthOkResult(`The latest good backup is ${lastGood.folder}.`);
  else
    yield createHealthWarningResult(
      `${lastGood ? `The latest good backup, ${lastGood.folder}, is more than two days old` : 'There is no good automatic backup'}. Start the bot to get one, or run \`${formatQuorumCommand('backup')}\`.`,
    );
}
