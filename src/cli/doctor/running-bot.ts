/** Asks the running bot how it is. Valid settings prove nothing about a process that has stopped, or that started with others. */
import { capitalize } from '@quorum/util';
import * as z from 'zod';
import { SECOND_PROCESS_DESCRIPTION } from '../../app/installation-checks.ts';
import {
  createHealthOkResult,
  createHealthProblemResult,
  createHealthWarningResult,
  type HealthCheck,
} from '../../chat/diagnostics.ts';
import { SECOND_COPY_ADVICE, SECOND_COPY_PROBLEM } from '../../chat/second-copy.ts';
import { isSqliteFileInUse } from '../../infra/db/sqlite/process-lock.ts';
import { IS_INSTALLED_PACKAGE } from '../../infra/installation.ts';
import { type AppConfig, getLocalUrl } from '../../lib/config.ts';

const RESPONSE_TIMEOUT_MS = 5000;

/** This is enough of `HealthReport` to tell Quorum from another program on its port. */
const reportSchema = z.looseObject({ live: z.literal(true), why: z.record(z.string(), z.string()) });

const STARTUP_ADVICE = 'If Quorum has just started, run the doctor again in a minute.';

/** Unlike `/healthz/ready`, `/healthz` also notices a revoked token. */
async function fetchHealthReport(url: string) {
  try {
    const response = await fetch(`${url}/healthz`, { signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) });
    return { report: reportSchema.parse(await response.json()) };
  } catch (error) {
    const cause = (error as Error).cause as NodeJS.ErrnoException | undefined;
    return { isPortFree: cause?.code === 'ECONNREFUSED' };
  }
}

/**
 * Says whether Quorum is running and connected to each configured platform, and reports every problem that it knows of.
 *
 * @param installation.sqliteFile The database's path, if it has one. Its lock tells this installation from another one.
 * @param installation.hasStartedBefore Whether a server is known to have run on this database.
 */
export async function* diagnoseRunningBot(
  config: AppConfig,
  { sqliteFile, hasStartedBefore }: { readonly sqliteFile?: string; readonly hasStartedBefore: boolean },
): HealthCheck {
  if (config.PORT === 0)
    return yield createHealthWarningResult('PORT is 0, so the doctor cannot tell whether Quorum is running.');
  const url = getLocalUrl(config);
  const platforms = [
    ...(config.DISCORD_TOKEN ? ['discord'] : []),
    ...(config.SLACK_BOT_TOKEN || config.SLACK_CLIENT_ID ? ['slack'] : []),
  ];
  const { report, isPortFree } = await fetchHealthReport(url);
  const isLocked = sqliteFile !== undefined && isSqliteFileInUse(sqliteFile);
  const portAdvice = `set another PORT in ${config.QUORUM_SETTINGS_FILE ?? '.env'}`;
  if (report && sqliteFile && !isLocked)
    yield createHealthProblemResult(
      `Quorum is not running on this database, and another copy is at ${url}. Stop that one, or ${portAdvice}.`,
    );
  else if (report) yield* diagnoseReport(report, platforms, url);
  else if (isLocked)
    yield createHealthProblemResult(
      `${capitalize(SECOND_PROCESS_DESCRIPTION.problem)}, but doesn't respond at ${url}. ${STARTUP_ADVICE} Otherwise, restart it.`,
    );
  else if (!isPortFree)
    yield createHealthProblemResult(
      `Quorum doesn't respond at ${url}. If another program has that port, ${portAdvice}. Otherwise, check HOST and restart Quorum.`,
    );
  else {
    const advice = `Start its service, or run \`${IS_INSTALLED_PACKAGE ? 'quorum' : 'npm'} start\`.`;
    // Nobody is left waiting before the first start, or while someone's own web app is closed.
    yield hasStartedBefore && (platforms.length > 0 || config.PUBLIC_URL)
      ? createHealthProblemResult(`Quorum is stopped, so your group can't use it. ${advice}`)
      : createHealthWarningResult(`Quorum is not running. ${advice}`);
  }
}

async function* diagnoseReport(
  report: z.infer<typeof reportSchema>,
  platforms: readonly string[],
  url: string,
): HealthCheck {
  const problems = Object.entries(report.why).map(
    ([component, problem]) =>
      `${component === 'page' ? 'Web app' : capitalize(component)}: ${problem}. ${getAdvice(problem)}`,
  );
  for (const platform of platforms)
    if (!(platform in report) && !report.why.process)
      problems.push(`It started before ${capitalize(platform)} was set up. Restart it.`);
  for (const problem of problems)
    yield createHealthProblemResult(`Quorum is running, but is not healthy. ${problem}`);
  if (problems.length > 0) return;
  const connected = platforms.map((platform) => capitalize(platform)).join(' and ');
  yield createHealthOkResult(
    `Quorum is running at ${url}${connected && `, and is connected to ${connected}`}.`,
  );
}

function getAdvice(problem: string): string {
  if (problem === SECOND_COPY_PROBLEM) return SECOND_COPY_ADVICE;
  if (problem === 'starting' || problem === 'connecting') return `${STARTUP_ADVICE} Otherwise, read its log.`;
  return 'Fix any problem above, and restart Quorum if you have changed a setting since it started.';
}
