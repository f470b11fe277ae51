/** Expands the wordings that do not map to one setting of the component on whose line they are. */
import { formatDuration } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { Design, DesignComponent, DesignDoubt } from '../model/design.ts';
import { listRequestCalls } from '../model/pushes.ts';
import type { DesignDiagnostic } from './diagnostic.ts';

/** Turns `hot row 20%` into `keys hot:0.2`. Any other phrase is returned as it is. */
export const expandHotKey = (phrase: string): string =>
  phrase.replace(
    /^hot (?:key|row) (\d+(?:\.\d+)?) ?%$/i,
    (_, percent) => `keys hot:${Number((Number(percent) / 100).toPrecision(12))}`,
  );

const PERCENTILE = /^(median|p99) (\d+(?:\.\d+)?) ?(ms|s)$/;
/** The 99th percentile of the standard normal distribution. */
const P99_Z_SCORE = 2.3263;

/**
 * Replaces the two percentiles with the lognormal distribution that has them.
 *
 * @returns The new phrases and a sentence for the author, or `undefined` unless both percentiles are stated and
 *   the p99 is at least the median.
 */
export function fitProcessingTimeToPercentiles(
  componentName: string,
  phrases: readonly string[],
): { readonly phrases: readonly string[]; readonly assumption: string } | undefined {
  const percentiles = phrases.flatMap((phrase) => {
    const [, name, amount, unit] = PERCENTILE.exec(phrase.toLowerCase()) ?? [];
    return name === undefined ? [] : [{ phrase, name, ms: Number(amount) * (unit === 's' ? 1000 : 1) }];
  });
  const median = percentiles.find(({ name }) => name === 'median');
  const p99 = percentiles.find(({ name }) => name === 'p99');
  if (median === undefined || p99 === undefined || median.ms === 0 || p99.ms < median.ms) return undefined;
  const mu = Math.log(median.ms);
  const sigma = (Math.log(p99.ms) - mu) / P99_Z_SCORE;
  return {
    phrases: [
      ...phrases.filter((phrase) => phrase !== median.phrase && phrase !== p99.phrase),
      `lognormal:${Number(mu.toFixed(4))}:${Number(sigma.toFixed(4))}`,
    ],
    assumption: `The processing time of \`${componentName}\` is assumed to be lognormal, with a median of ${formatDuration(median.ms)} and a p99 of ${formatDuration(p99.ms)}.`,
  };
}

type DesignParts = Pick<Design, 'components' | 'calls'>;

/**
 * Divides each client's open connections among its WebSocket gateways, except for those that state their own number.
 *
 * @returns The components in the same order, a remark for each such gateway, and a doubt for each client that has
 *   connections but no gateway.
 */
export function assignConnections(design: DesignParts): {
  readonly components: readonly DesignComponent[];
  readonly diagnostics: readonly DesignDiagnostic[];
  readonly doubts: readonly DesignDoubt[];
} {
  const clients = design.components
    .filter(({ kind, settings }) => kind === 'client' && settings.connections !== 0)
    .map(({ name, settings }) => ({
      name,
      count: Number(settings.connections),
      gateways: listWebSocketGateways(design, name),
    }));
  const diagnostics: DesignDiagnostic[] = [];
  const components = design.components.map((component) => {
    const { name, settings, defaultedSettings, line = 1 } = component;
    const connections = sumBy(clients, ({ count, gateways }) =>
      gateways.includes(name) ? Math.ceil(count / gateways.length) : 0,
    );
    if (connections === 0 || settings.connections !== 0) return component;
    const message = `\`${name}\` holds ${connections.toLocaleString('en-US')} connections from its clients.`;
    diagnostics.push({ line, kind: 'assumed', message });
    return {
      ...component,
      settings: { ...settings, connections },
      defaultedSettings: defaultedSettings.filter((key) => key !== 'connections'),
    };
  });
  const doubts = clients
    .filter(({ gateways }) => gateways.length === 0)
    .map(({ name }) => ({ reason: `the connections of \`${name}\` have no effect`, components: [name] }));
  return { components, diagnostics, doubts };
}

/** Lists the gateways that push to a client or, if there are none, those that its requests reach. */
function listWebSocketGateways(design: DesignParts, clientName: string): readonly string[] {
  const gateways = design.components.filter(({ kind }) => kind === 'websocket').map(({ name }) => name);
  const pushing = gateways.filter((name) =>
    design.calls.some(({ from, to }) => from === name && to === clientName),
  );
  if (pushing.length > 0) return pushing;
  const calls = listRequestCalls(design);
  const reached = new Set([clientName]);
  for (const name of reached) for (const { from, to } of calls) if (from === name) reached.add(to);
  return gateways.filter((name) => reached.has(name));
}
