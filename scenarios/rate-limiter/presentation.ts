import type { ScenarioDisplayConfig, SimulationRun } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { isBucket } from './algorithms.ts';
import { findBusiestSecond, type RateLimiterMetrics } from './metrics.ts';
import type { RateLimiterParams } from './params.ts';
import { findEvents } from './protocol.ts';

const ALGORITHM_NAMES: Record<RateLimiterParams['algorithm'], string> = {
  'token-bucket': 'Token bucket',
  'leaky-bucket': 'Leaky bucket',
  'fixed-window': 'Fixed window',
  'sliding-log': 'Sliding window log',
  'sliding-counter': 'Sliding window counter',
};

export const rateLimiterPresentation: ScenarioDisplayConfig<RateLimiterParams, RateLimiterMetrics> = {
  lanes: ['client', 'gateway', 'store'],
  states: {
    'using the store': { tone: 'quiet', legend: 'using the store' },
    'failing open': { tone: 'warning', legend: 'failing open' },
    'failing closed': { tone: 'bad', legend: 'failing closed' },
    'limiting locally': { tone: 'secondary', legend: 'limiting locally' },
  },
  messages: {
    Request: { style: 'reply', legend: 'request' },
    Allowed: { style: 'decide', legend: 'allowed' },
    Rejected: { style: 'bad', legend: 'rejected (429)' },
    Check: { style: 'quiet', legend: 'store call', noun: 'check' },
    Decision: { style: 'quiet', legend: 'store call', noun: 'decision' },
    Get: { style: 'quiet', legend: 'store call', noun: 'read' },
    Value: { style: 'quiet', legend: 'store call', noun: 'count' },
    Set: { style: 'quiet', legend: 'store call', noun: 'write' },
  },
  charts: [
    {
      title: 'requests in the last second',
      unit: 'requests',
      series: [
        { name: 'allowed', legend: 'allowed', tone: 'good', chartType: 'step' },
        { name: 'sent', legend: 'sent', tone: 'strong', chartType: 'step' },
      ],
      limit: { legend: 'limit', param: 'limit' },
    },
    {
      title: 'tokens in the bucket',
      unit: 'tokens',
      series: [{ name: 'tokens', legend: 'tokens', tone: 'secondary', chartType: 'area' }],
    },
    {
      title: 'requests in the queue',
      unit: 'requests',
      series: [{ name: 'queued', legend: 'queued', tone: 'secondary', chartType: 'area' }],
    },
    {
      title: 'the limiter’s count',
      unit: 'requests',
      series: [{ name: 'counted', legend: 'count', tone: 'secondary', chartType: 'area' }],
    },
  ],
  headline: formatHeadline,
  headlineChart: () => 'requests in the last second',
  span: findBusiestSpan,
  footer: (params) =>
    `One client, which never retries. ${isBucket(params) ? `The bucket’s capacity is ${params.capacity}.` : 'The window is one second.'}`,
};

function formatHeadline(run: SimulationRun<RateLimiterParams, RateLimiterMetrics>): string {
  const { algorithm, limit, gateways, counters, fallback } = run.params;
  const { sent, allowed, rejected, peak, fallbacks, max_delay_ms: delayMs } = run.metrics;
  const unanswered = sent - allowed - rejected;
  if (unanswered > 0) return `No response to ${unanswered} of ${formatCountWithNoun(sent, 'request')}`;
  const peakText = `${peak} allowed in one second, limit ${limit}`;
  if (fallbacks > 0 && fallback === 'closed')
    return `Failing closed: ${formatCountWithNoun(fallbacks, 'request')} rejected without a check`;
  if (fallbacks > 0) return `${fallback === 'open' ? 'Failing open' : 'Local fallback'}: ${peakText}`;
  if (gateways > 1)
    return `${counters === 'local' ? `${gateways} local counters` : 'One shared counter'}: ${peakText}`;
  const name = ALGORITHM_NAMES[algorithm];
  if (delayMs !== undefined)
    return `${name}: ${allowed} of ${sent} allowed, delayed by up to ${Math.round(delayMs)} ms`;
  return `${name}: ${peak > limit ? peakText : `${allowed} of ${formatCountWithNoun(sent, 'request')} allowed`}`;
}

/** Finds the busiest second, if more than the limit was allowed in it. */
function findBusiestSpan(run: SimulationRun<RateLimiterParams>) {
  const timesUs = findBusiestSecond(findEvents(run, 'allow').map(({ at }) => at));
  const [from, to] = [timesUs[0], timesUs.at(-1)];
  if (from === undefined || to === undefined || timesUs.length <= run.params.limit) return undefined;
  return { from, to, label: `${timesUs.length} allowed in ${formatUsAsMs(to - from)}` };
}
