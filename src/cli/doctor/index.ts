/**
 * Runs the doctor's checks in order, continuing after failures. Platform-specific checks live in the
 * adapters.
 */
import { existsSync } from 'node:fs';
import { capitalize } from '@quorum/util';
import { createCertificateKeyCheck, createPoolerCheck } from '../../app/installation-checks.ts';
import { createStore, type Store } from '../../app/store/index.ts';
import { describeLostDatabase } from '../../app/store/lost-database.ts';
import {
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
  type HealthCheckResult,
} from '../../chat/diagnostics.ts';
import { openCertificateKeyStore } from '../../features/exam/cli.ts';
import { isPostgresUrl } from '../../infra/db/index.ts';
import { openDatabaseForReading } from '../../infra/db/inspect.ts';
import { toSqlitePath } from '../../infra/db/open.ts';
import type { Database } from '../../infra/db/sql/index.ts';
import { formatInstallationProblem, type InstallationCheck } from '../../infra/ops/health.ts';
import { LONG_WAIT_MS, NOTICEABLE_WAIT_MS, watchLongRateLimits } from '../../infra/ops/long-rate-limits.ts';
import { listConfigSecretValues, redactSecrets } from '../../infra/ops/redact.ts';
import { type AppConfig, getDataFolder, getEmbeddingModelFolder, getSecretKeys } from '../../lib/config.ts';
import { createPostgresTimeSource, diagnoseDatabase } from './database.ts';
import { diagnoseJava } from './java.ts';
import {
  createHttpTimeSource,
  diagnoseClock,
  diagnoseDataFolder,
  diagnoseImageRendering,
} from './machine.ts';
import { diagnoseEmbeddingModel, diagnoseLanguageModel } from './models.ts';
import { diagnoseNativeModules } from './native-modules.ts';
import { diagnoseRunningBot } from './running-bot.ts';
import { diagnoseBackups, diagnoseCertificateKeys } from './state.ts';

export interface PlatformDiagnostics {
  readonly name: string;
  /** The base URL of the platform's API. The web app has none. */
  readonly url?: string;
  /** @param store For reading only. It is undefined if there is no database with the current schema. */
  examine(store: Store | undefined): Promise<HealthCheck>;
}

/** Yields the check's problem, if any, and returns whether there was one. */
async function* reportInstallationProblem(check: InstallationCheck) {
  const hasProblem = await check.hasProblem();
  if (hasProblem) yield createHealthProblemResult(capitalize(formatInstallationProblem(check)));
  return hasProblem;
}

/**
 * Runs every check and reports each result with secrets redacted. A check that throws is reported as a
 * problem. So is one that meets a long rate limit, which is left waiting. A shorter limit is explained and waited out.
 */
export async function runDiagnostics(
  config: AppConfig,
  platforms: readonly PlatformDiagnostics[],
  now: () => number,
  report: (section: string, diagnostic: HealthCheckResult) => void,
): Promise<void> {
  const runSection = async (name: string, startChecks: () => HealthCheck | Promise<HealthCheck>) => {
    const reportRedacted = ({ level, message }: HealthCheckResult) =>
      report(name, { level, message: redactSecrets(message, listConfigSecretValues(config)) });
    const runChecks = async () => {
      for await (const diagnostic of await startChecks()) reportRedacted(diagnostic);
    };
    let stopWatching: (() => void) | undefined;
    try {
      await new Promise<void>((resolve, reject) => {
        stopWatching = watchLongRateLimits((message, waitMs) => {
          if (waitMs >= LONG_WAIT_MS) reject(new Error(message));
          else reportRedacted(createHealthWarningResult(`${message} The doctor is waiting for it to end.`));
        }, NOTICEABLE_WAIT_MS);
        runChecks().then(resolve, reject);
      });
    } catch (error) {
      const [firstLine = ''] = (error as Error).message.split('\n');
      reportRedacted(createHealthProblemResult(firstLine));
    } finally {
      stopWatching?.();
    }
  };
  const { DATABASE_URL: url } = config;
  const getSqliteFile = () => (isPostgresUrl(url) ? undefined : toSqlitePath(url));
  const timeSources = Object.fromEntries(
    platforms.flatMap(({ name, url }) => (url ? [[name, createHttpTimeSource(url)] as const] : [])),
  );
  const opened: { database?: Database; store?: Store } = {};
  // A check that needs one of these is skipped, because it would report the same problem with worse advice.
  const failedModules = new Set<string>();
  await runSection('modules', () => diagnoseNativeModules(failedModules));
  await runSection('database', async function* () {
    const path = getSqliteFile();
    if (path === ':memory:')
      return yield createHealthWarningResult(
        'The database is in memory, so all data is lost on shutdown. Point DATABASE_URL at a file.',
      );
    const loss = failedModules.has('better-sqlite3') ? undefined : await describeLostDatabase(url);
    if (loss) return yield createHealthProblemResult(capitalize(loss));
    if (path && !existsSync(path))
      return yield createHealthOkResult(`${path} does not exist yet. It will be created on the first start.`);
    if (path && failedModules.has('better-sqlite3')) return;
    if (!path && (yield* reportInstallationProblem(createPoolerCheck(url)))) return;
    const database = await openDatabaseForReading(url);
    opened.database = database;
    if (!path) timeSources.Postgres = createPostgresTimeSource(database);
    yield* diagnoseDatabase(database, () => {
      opened.store = createStore(database);
    });
  });
  await runSection('folder', () => diagnoseDataFolder(getDataFolder(url), getSqliteFile()));
  await runSection('keys', async function* () {
    if (!opened.store) return;
    const issuer = openCertificateKeyStore(opened.store.certificateKeys, getSecretKeys(config));
    yield* reportInstallationProblem(createCertificateKeyCheck(issuer, opened.store.certificates));
    yield* diagnoseCertificateKeys(issuer);
  });
  if (opened.database?.dialect === 'sqlite')
    await runSection('backups', () => diagnoseBackups(toSqlitePath(url), now()));
  await runSection('clock', () => diagnoseClock(timeSources, now));
  if (!failedModules.has('sharp')) await runSection('fonts', diagnoseImageRendering);
  await runSection('Java', diagnoseJava);
  await runSection('model', () => diagnoseEmbeddingModel(getEmbeddingModelFolder(config)));
  await runSection('model', () => diagnoseLanguageModel(config, now));
  for (const platform of platforms) await runSection(platform.name, () => platform.examine(opened.store));
  // This comes last, which gives a bot that has just started the time to connect.
  await runSection('status', async () => {
    const path = getSqliteFile();
    return diagnoseRunningBot(config, {
      sqliteFile: path === ':memory:' || failedModules.has('better-sqlite3') ? undefined : path,
      // The server creates its cookie secret at the first start.
      hasStartedBefore: Boolean(await opened.store?.webChat.getSecret()),
    });
  });
  await opened.database?.close();
}
