import { setTimeout as sleep } from 'node:timers/promises';
import { isatty } from 'node:tty';
import { collectDefaultMetrics } from 'prom-client';
import type { AppLogger, PlatformAdapter } from '../chat/adapter.ts';
import type { Platform } from '../chat/index.ts';
import { subscribeToMeasurements } from '../chat/metrics.ts';
import type { AppCluster } from '../infra/cluster/index.ts';
import { createHealthMonitor, type InstallationCheck } from '../infra/ops/health.ts';
import { createMonitoringRequestHandler } from '../infra/ops/index.ts';
import { addJournalPriority, isJournalStream } from '../infra/ops/journal.ts';
import { createLogger, createLogWriter, formatLogLineForTerminal, getLogSeverity } from '../infra/ops/log.ts';
import { watchLongRateLimits } from '../infra/ops/long-rate-limits.ts';
import { createPrometheusMetrics } from '../infra/ops/metrics.ts';
import type { AppConfig } from '../lib/config.ts';
import type { Store } from './store/index.ts';

/**
 * Creates the process's logger and routes uncaught errors to it. Node would otherwise print them unredacted.
 */
export function createProcessLogger(config: AppConfig, isMcpMode: boolean): AppLogger {
  const descriptor = isMcpMode ? 2 : 1;
  const write = createLogWriter(descriptor);
  const isJournal = isJournalStream(descriptor, config.JOURNAL_STREAM);
  // Someone who is debugging needs every line and every field.
  const isPlain = (isJournal || isatty(descriptor)) && !/^(debug|trace)$/.test(config.LOG_LEVEL);
  const log = createLogger(config, (line) => {
    const text = isPlain ? formatLogLineForTerminal(line) : line;
    if (text) write(isJournal ? addJournalPriority(text, getLogSeverity(line)) : text);
  });
  watchLongRateLimits((message) => log.warn({}, message));
  // One unhandled rejection must not take the bot down on every platform.
  process.on('unhandledRejection', (err) => log.error({ err }, 'unhandled promise rejection'));
  process.on('uncaughtException', (err) => {
    log.error({ err }, 'uncaught exception; exiting');
    process.exit(1);
  });
  return log;
}

export type Monitoring = ReturnType<typeof startMonitoring>;

/** Sets up the health checks and Prometheus metrics of this process. */
export function startMonitoring(
  config: AppConfig,
  store: Store,
  cluster: AppCluster,
  adapters: ReadonlyMap<Platform, PlatformAdapter>,
  checks: readonly InstallationCheck[],
) {
  const connecting = new Map<Platform, undefined>();
  const failedPlatforms = new Set<Platform>();
  const health = createHealthMonitor({
    probe: () => store.deliveries.isHandled('healthz'),
    platforms: () => new Map([...adapters, ...connecting]),
    failedPlatforms,
    checks,
    now: () => performance.now(),
  });
  const metrics = createPrometheusMetrics(health, cluster);
  collectDefaultMetrics({ register: metrics.registry });
  // These gauges are named like counters, which promtool rejects. Each is the sum of another metric that
  // remains.
  for (const resource of ['handles', 'requests', 'resources'])
    metrics.registry.removeSingleMetric(`nodejs_active_${resource}_total`);
  subscribeToMeasurements(health.observe);
  subscribeToMeasurements(metrics.observe);
  return {
    metrics: metrics.render,
    handle: createMonitoringRequestHandler(health, metrics.render, config.METRICS_TOKEN),
    /** Reports the platform as connecting until the promise settles, and as failed if it rejects. */
    async trackConnection(platform: Platform, connection: Promise<unknown>): Promise<void> {
      connecting.set(platform, undefined);
      await connection.catch((error: unknown) => {
        failedPlatforms.add(platform);
        throw error;
      });
      failedPlatforms.delete(platform);
      connecting.delete(platform);
    },
    /** Marks the process as ready to serve HTTP traffic. */
    markReady() {
      if (health.phase === 'starting') health.phase = 'running';
    },
    drain() {
      health.phase = 'stopping';
      return sleep(config.DRAIN_SECONDS * 1000);
    },
  };
}
