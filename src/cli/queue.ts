import type { Command } from '@commander-js/extra-typings';
import { formatCountWithNoun } from '@quorum/util';
import type { Store } from '../app/store/index.ts';
import { formatUtcDateTime } from '../chat/index.ts';
import { type DeadLetterJob, openPostgresQueue } from '../infra/cluster/postgres-queue.ts';
import { isPostgresUrl } from '../infra/db/index.ts';
import { UNCLAIMED_DELIVERY_OWNER } from '../infra/db/repositories/deliveries.ts';
import { formatQuorumCommand } from '../infra/installation.ts';
import type { OrphanedChatEvent } from '../pipeline/orphan-recovery.ts';
import { sanitizeForTerminal, UsageError, writeOutput } from './command-line.ts';
import { readDatabaseUrl, withConfiguredStore } from './configured-store.ts';

type JobQueue = Awaited<ReturnType<typeof openPostgresQueue>>;

const ID_DESCRIPTION = 'a job ID from the list, or `all`';

export function configureCliCommand(command: Command): void {
  command.addHelpText(
    'after',
    '\nThe queue passes work between processes that share the Postgres database in DATABASE_URL.',
  );
  command
    .command('list', { isDefault: true })
    .description('Show queue depths and the jobs that failed permanently in the last day (the default)')
    .action(() =>
      runOnQueue(async (queue) => {
        const depths = Object.entries(await queue.getDepths()).map(
          ([name, depth]) =>
            `${name}: ${depth.waiting} waiting, ${depth.active} active, ${depth.failed} failed`,
        );
        const failedJobs = await queue.listDeadLetters();
        return [...depths, failedJobs.map(formatFailedJob).join('\n') || 'No failed jobs.'].join('\n');
      }),
    );
  command
    .command('retry')
    .description('Put failed jobs back in the queue')
    .argument('<id>', ID_DESCRIPTION)
    .action((id) =>
      runOnQueue(async (queue) => {
        const jobs = await findFailedJobs(queue, id);
        for (const job of jobs) await queue.retry(job.id);
        return `Requeued ${formatCountWithNoun(jobs.length, 'job')}.`;
      }),
    );
  command
    .command('drop')
    .description('Delete failed jobs, including the user input they contain')
    .argument('<id>', ID_DESCRIPTION)
    .action((id) =>
      runOnQueue(async (queue, store) => {
        const jobs = await findFailedJobs(queue, id);
        for (const job of jobs) {
          await store.deliveries.removeAnswered(getDeliveryKey(job), UNCLAIMED_DELIVERY_OWNER);
          await queue.drop(job.id);
        }
        return `Dropped ${formatCountWithNoun(jobs.length, 'job')}.`;
      }),
    );
}

/** Connects to the queue and prints the text that `action` returns. */
async function runOnQueue(action: (queue: JobQueue, store: Store) => Promise<string>): Promise<void> {
  const url = readDatabaseUrl();
  if (!isPostgresUrl(url))
    return writeOutput(
      'With SQLite, the queue is in the bot’s memory. See /metrics for its depth. Failed jobs are retried at the next start.',
    );
  await withConfiguredStore(async (store) => {
    const queue = await openPostgresQueue(url, { debug() {} });
    try {
      writeOutput(await action(queue, store));
    } finally {
      await queue.close();
    }
  });
}

async function findFailedJobs(queue: JobQueue, id: string): Promise<DeadLetterJob[]> {
  const jobs = (await queue.listDeadLetters()).filter((job) => id === 'all' || job.id === id);
  if (jobs.length === 0 && id !== 'all')
    throw new UsageError(
      `No failed job has the ID ${id}. Run \`${formatQuorumCommand('queue')}\` to list them.`,
    );
  return jobs;
}

function getDeliveryKey(failed: DeadLetterJob): string {
  return (failed.job as OrphanedChatEvent).key;
}

function formatFailedJob(job: DeadLetterJob): string {
  return sanitizeForTerminal(
    `${job.id}  ${formatUtcDateTime(job.failedAt.getTime())}  ${getDeliveryKey(job)}  ${job.failureReason}`,
  );
}
