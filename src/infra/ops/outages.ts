import { MINUTE_MS } from '@quorum/util';
import { capitalize } from 'es-toolkit';
import type { AppLogger, PlatformAdapter } from '../../chat/adapter.ts';
import type { Platform } from '../../chat/index.ts';

/**
 * Logs a warning when a platform is disconnected at two checks in a row, a minute apart, and a notice when it is back.
 * The adapters log each reconnection quietly, because most take only a moment.
 */
export function watchOutages(
  adapters: ReadonlyMap<Platform, Pick<PlatformAdapter, 'isReady'>>,
  log: Pick<AppLogger, 'info' | 'warn'>,
): void {
  const missedChecks = new Map<Platform, number>();
  setInterval(() => {
    for (const [platform, adapter] of adapters) {
      const before = missedChecks.get(platform) ?? 0;
      const missed = adapter.isReady() ? 0 : before + 1;
      missedChecks.set(platform, missed);
      if (missed === 2) log.warn({}, `${capitalize(platform)} has been disconnected for over a minute`);
      if (missed === 0 && before >= 2)
        log.info({ notice: true }, `${capitalize(platform)} is connected again`);
    }
  }, MINUTE_MS).unref();
}
