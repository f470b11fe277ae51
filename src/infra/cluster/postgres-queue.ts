/** The job queue for Postgres, built on pg-boss (https://pgboss.io), which uses a schema of its own. */
import { createHash } from 'node:crypto';
import { getOrThrow, SECONDS_PER_DAY } from '@quorum/util';
import { type JobResult, PgBoss } from 'pg-boss';
import type { AppLogger } from '../../chat/adapter.ts';
import { type JobQueue, type JobQueueDepth, MAX_JOB_RETRIES } from './queue.ts';

export interface DeadLetterJob {
  readonly id: string;
  readonly queue: string;
  readonly job: unknown;
  readonly failedAt: Date;
  readonly failureReason: string;
}

export interface PostgresJobQueue extends JobQueue {
  /** Returns the dead-lettered jobs, oldest first. */
  listDeadLetters(): Promise<readonly DeadLetterJob[]>;
  /** Moves a dead-lettered job to the back of its original queue. */
  retry(id: string): Promise<void>;
  drop(id: string): Promise<void>;
  /** Closes the connections. It never rejects. */
  close(): Promise<void>;
}

/** All queues share this dead-letter queue. */
const DEAD_LETTER_QUEUE = 'failed';
const QUEUE_OPTIONS = {
  policy: 'key_strict_fifo',
  notify: true,
  // This is the minimum that pg-boss accepts.
  heartbeatSeconds: 10,
  retryLimit: MAX_JOB_RETRIES,
  retryDelay: 1,
  retryBackoff: true,
  deadLetter: DEAD_LETTER_QUEUE,
  retentionSeconds: SECONDS_PER_DAY,
  deleteAfterSeconds: 3600,
} as const;
/**
 * Only `send` triggers a notification, so retries and the jobs of dead processes must be found by polling.
 * The queue is almost always empty and pg-boss's own polls take milliseconds to plan, so they run rarely, and
 * a cheap query at this interval triggers them when needed.
 */
const POLL_INTERVAL_MS = 2000;
const SLOW_POLL_SECONDS = 60;
const WORKER_OPTIONS = {
  batchSize: 100,
  perJobResults: true,
  pollingIntervalSeconds: SLOW_POLL_SECONDS,
  notifyPollingIntervalSeconds: SLOW_POLL_SECONDS,
} as const;
/**
 * A worker fetches again only when the slowest job of its batch is done, so a second one keeps the queue
 * moving.
 */
const WORKERS_PER_QUEUE = 2;
/**
 * Passed through to pg, so that an unresponsive connection cannot occupy one of the two pool slots forever.
 */
const POOL_OPTIONS = { query_timeout: 30_000 };

export async function openPostgresQueue(
  databaseUrl: string,
  log: Pick<AppLogger, 'debug'>,
): Promise<PostgresJobQueue> {
  const boss = new PgBoss({
    connectionString: databaseUrl,
    application_name: 'quorum queue',
    max: 2,
    ...POOL_OPTIONS,
    useListenNotify: true,
    schedule: false,
    superviseIntervalSeconds: SLOW_POLL_SECONDS,
    flowIntervalSeconds: SLOW_POLL_SECONDS,
    monitorIntervalSeconds: POLL_INTERVAL_MS / 1000,
  });
  // Every poll fails during a database outage. The heartbeat reports the outage once, so these errors are
  // logged at debug level.
  const logError = (err: unknown) => log.debug({ err }, 'failed to read the queue');
  boss.on('error', logError);
  await boss.start();
  await boss.createQueue(DEAD_LETTER_QUEUE, { retentionSeconds: SECONDS_PER_DAY });
  const queryRows = async <Row>(text: string): Promise<Row[]> => (await boss.getDb().executeSql(text)).rows;
  /** Worker ids, keyed by queue name. */
  const workers = new Map<string, string[]>();
  const stopPolling = startPolling(boss, workers, logError);

  return {
    async consume<Job>(name: string, work: (job: Job) => Promise<void>) {
      await boss.createQueue(name, QUEUE_OPTIONS);
      workers.set(name, []);
      for (let n = 0; n < WORKERS_PER_QUEUE; n++) {
        const worker: string = await boss.work<Job, unknown, typeof WORKER_OPTIONS>(
          name,
          WORKER_OPTIONS,
          async (jobs) => {
            const results = await Promise.all(jobs.map(({ id, data }) => toJobResult(id, work(data))));
            // Otherwise the next job with the same ordering key would wait for the next poll.
            setTimeout(() => boss.notifyWorker(worker), 5);
            return results;
          },
        );
        getOrThrow(workers, name).push(worker);
      }
      return async (orderingKey: string, job: Job) => {
        const singletonKey = createHash('sha256').update(orderingKey).digest('base64url');
        await boss.send(name, job as object, { singletonKey });
      };
    },
    async getDepths() {
      const depthRows = await queryRows<JobQueueDepth & { queue: string }>(QUEUE_DEPTHS_SQL);
      return Object.fromEntries(depthRows.map(({ queue, ...depth }) => [queue, depth]));
    },
    listDeadLetters: () => queryRows<DeadLetterJob>(DEAD_LETTERS_SQL),
    retry: async (id) => void (await boss.redrive(DEAD_LETTER_QUEUE, { ids: [id] })),
    drop: async (id) => void (await boss.deleteJob(DEAD_LETTER_QUEUE, id)),
    async stop() {
      await Promise.all([...workers.keys()].map((name) => boss.offWork(name, { wait: false }))).catch(
        logError,
      );
    },
    async close() {
      stopPolling();
      await boss.stop({ graceful: false }).catch(logError);
    },
  };
}

/** Polls for retries and abandoned jobs, and returns a function that stops polling. */
function startPolling(
  boss: PgBoss,
  workers: ReadonlyMap<string, string[]>,
  logError: (error: unknown) => void,
) {
  const poll = async () => {
    for (const { name, state } of (await boss.getDb().executeSql(UNFINISHED_JOBS_SQL)).rows) {
      // A permanently failed job would block its ordering key forever, even though the dead-letter queue has
      // a copy (tools/findings/pg-boss-dead-letter-still-blocks-its-key.sh).
      if (state === 'failed') await boss.getDb().executeSql(`delete from pgboss.job where state = 'failed'`);
      else if (state === 'active') await boss.supervise(name);
      else for (const worker of workers.get(name) ?? []) boss.notifyWorker(worker);
    }
  };
  let isPolling = false;
  const timer = setInterval(async () => {
    if (isPolling) return;
    isPolling = true;
    await poll().catch(logError);
    isPolling = false;
  }, POLL_INTERVAL_MS).unref();
  return () => clearInterval(timer);
}

const UNFINISHED_JOBS_SQL = `select distinct name, state from pgboss.job where state <> 'completed' order by state desc`;

const toJobResult = (id: string, work: Promise<void>): Promise<JobResult> =>
  work.then(
    () => ({ id, status: 'completed' }),
    // Only the first line is stored, because the rest may contain the parameters of a failed query.
    (error) => ({
      id,
      status: 'failed',
      output: { message: String(error).replace(/\n.*/s, '').slice(0, 200) },
    }),
  );

const QUEUE_DEPTHS_SQL = `
  select q.name as queue,
    count(*) filter (where j.name = q.name and state < 'active')::int as waiting,
    count(*) filter (where j.name = q.name and state = 'active')::int as active,
    count(*) filter (where j.name = '${DEAD_LETTER_QUEUE}')::int as failed
  from pgboss.queue q
    left join pgboss.job j on state <= 'active' and q.name in (j.name, j.source_name)
  where q.dead_letter = '${DEAD_LETTER_QUEUE}' group by 1`;

const DEAD_LETTERS_SQL = `
  select id, source_name as queue, data as job, created_on as "failedAt",
    coalesce(source_output->>'message', source_output#>>'{value,message}', 'unknown') as "failureReason"
  from pgboss.job where name = '${DEAD_LETTER_QUEUE}' order by created_on`;
