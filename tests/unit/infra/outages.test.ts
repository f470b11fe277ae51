import { MINUTE_MS } from '@quorum/util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { watchOutages } from '../../../src/infra/ops/outages.ts';

it('warns once about a lasting outage, says when it ends, and ignores a brief one', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  let isConnected = true;
  watchOutages(new Map([['discord', { isReady: () => isConnected }]]), {
    info: (_, message) => lines.push(`info: ${message}`),
    warn: (_, message) => lines.push(`warn: ${message}`),
  });
  for (isConnected of [true, false, true, false, false, false, true, true]) vi.advanceTimersByTime(MINUTE_MS);
  expect(lines).toEqual([
    'warn: Discord has been disconnected for over a minute',
    'info: Discord is connected again',
  ]);
});
