/** Startup steps whose failures are only logged, and never prevent the application from starting. */

import type { AppLogger } from '../chat/adapter.ts';
import type { CertificateKeyStore } from '../features/exam/index.ts';
import type { GradingService } from '../grader/index.ts';
import { formatInstallationProblem, type InstallationCheck } from '../infra/ops/health.ts';
import { describeOutdatedTimeZones, findOutdatedTimeZones } from '../lib/time/outdated-zones.ts';
import type { Store } from './store/index.ts';

export async function logJavaGradingAvailability(grading: GradingService, log: AppLogger): Promise<void> {
  const unavailableReason = await grading.getJavaUnavailableReason();
  log.info(
    {},
    unavailableReason
      ? `Java grading is available only on the command line. ${unavailableReason} The doctor has the details.`
      : 'Java grading is enabled: the sandbox passed its self-test',
  );
}

/** Warns only about the zones that a schedule uses. The doctor lists them all. */
export async function warnAboutStaleTimeZones(store: Store, log: AppLogger): Promise<void> {
  const outdatedZones = findOutdatedTimeZones();
  if (outdatedZones.length === 0) return;
  // The scheduler reports it if the schedules can't be read.
  const schedules = await store.schedules.listActive().catch(() => []);
  const zones = outdatedZones.filter((zone) => schedules.some((schedule) => schedule.timezone === zone));
  if (zones.length > 0) log.warn({}, describeOutdatedTimeZones(zones));
}

/**
 * Creates the certificate signing key if there is none, and encrypts the keys with a new `SECRET_KEY`. Everything else
 * works without that, so a full disk does not prevent startup.
 */
export async function tryPrepareSigningKey(
  issuer: CertificateKeyStore,
  keyCheck: InstallationCheck,
  log: AppLogger,
): Promise<void> {
  try {
    if (await keyCheck.hasProblem()) log.error({}, formatInstallationProblem(keyCheck));
    const previous = (await issuer.listKeys()).at(-1);
    const { did } = await issuer.ensureSigningKey();
    if (!previous) log.info({ did }, 'created a certificate signing key');
    else if (!previous.privateKey)
      log.warn(
        { did },
        'created a certificate signing key because the secret is lost; issued certificates stay valid',
      );
    if (await issuer.encryptKeys())
      log.info({ notice: true }, 'the certificate keys are now encrypted with SECRET_KEY');
  } catch (err) {
    log.warn(
      { err },
      'failed to create or encrypt the certificate signing key; the next start will try again',
    );
  }
}
