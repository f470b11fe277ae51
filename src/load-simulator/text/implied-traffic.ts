/** Fills in what a design implies about its traffic without stating it. */

import { formatRequestRate } from '@quorum/util';
import {
  type Design,
  type DesignCall,
  type DesignComponent,
  type DesignDoubt,
  type DesignSettingValue,
  type DesignTarget,
  getTargetRequestClass,
  type RequestOperation,
} from '../model/design.ts';
import client, { deriveRequestRate, getClientSettings, getReadShare } from '../model/kinds/client.ts';
import { listRequestCalls } from '../model/pushes.ts';
import type { DesignDiagnostic } from './diagnostic.ts';

type DesignParts = Pick<Design, 'components' | 'calls' | 'targets'>;

/** Most systems that interviews ask about are read-heavy. The figure is our assumption. */
const DEFAULT_MIX = '90% reads';

/**
 * Derives a client's rate from its users or from its rates per class, gives it a share of reads if the design
 * treats reads and writes differently, and passes its open connections on to its WebSocket gateways.
 *
 * @returns The components in the same order, a remark for each assumption, and a doubt for each client whose
 *   connections no gateway holds.
 */
export function inferTrafficSettings(design: DesignParts): {
  readonly components: readonly DesignComponent[];
  readonly diagnostics: readonly DesignDiagnostic[];
  readonly doubts: readonly DesignDoubt[];
} {
  const diagnostics: DesignDiagnostic[] = [];
  const components = design.components.map((component) => {
    const inferences = listInferences(design, component);
    for (const { message } of inferences)
      diagnostics.push({ line: component.line ?? 1, kind: 'assumed', message });
    const values = Object.fromEntries(
      inferences.flatMap(({ inferredSetting }) => (inferredSetting ? [inferredSetting] : [])),
    );
    return {
      ...component,
      settings: { ...component.settings, ...values },
      defaultedSettings: component.defaultedSettings.filter((name) => !(name in values)),
    };
  });
  const doubts = components
    .filter((component) => hasUnusedConnections(design, component))
    .map(({ name }) => ({ reason: `the connections of \`${name}\` have no effect`, components: [name] }));
  return { components, diagnostics, doubts };
}

/** Once a client states its mix of reads and writes, an arrow labeled only `reads` or `writes` carries just that class. */
export function inferCallClasses(
  components: readonly DesignComponent[],
  calls: readonly DesignCall[],
): { readonly calls: readonly DesignCall[]; readonly diagnostics: readonly DesignDiagnostic[] } {
  const hasClasses = components.some(
    (component) => component.kind === 'client' && getReadShare(getClientSettings(component)) !== undefined,
  );
  const diagnostics: DesignDiagnostic[] = [];
  const classified = calls.map((call): DesignCall => {
    const operation = (['reads', 'writes'] as const).find((word) => word === call.label.toLowerCase());
    if (!hasClasses || operation === undefined || call.operation !== undefined) return call;
    const message = `\`${call.from} -> ${call.to}\` is assumed to be made only \`on ${operation}\`.`;
    diagnostics.push({ line: call.line ?? 1, kind: 'assumed', message });
    return { ...call, operation, label: '' };
  });
  return { calls: classified, diagnostics };
}

interface Inference {
  readonly message: string;
  readonly inferredSetting?: readonly [setting: string, value: DesignSettingValue];
}

const hasUnusedConnections = (design: DesignParts, { kind, name, settings }: DesignComponent): boolean =>
  kind === 'client' && settings.connections !== 0 && listWebSocketGateways(design, name).length === 0;

function listInferences(design: DesignParts, component: DesignComponent): readonly Inference[] {
  if (component.kind === 'websocket') return inferConnections(design, component);
  if (component.kind !== 'client') return [];
  const { name } = component;
  return [
    ...inferRate(component),
    ...inferMix(design, component),
    ...(hasUnusedConnections(design, component)
      ? [
          {
            message: `The connections of \`${name}\` are not counted, because it does not connect to a WebSocket gateway.`,
          },
        ]
      : []),
  ];
}

function inferRate(component: DesignComponent): readonly Inference[] {
  const settings = getClientSettings(component);
  const derived = deriveRequestRate(settings);
  if (derived === undefined) return [];
  const rate = Number(derived.perSecond.toPrecision(4));
  if (component.defaultedSettings.includes('requestRate'))
    return [
      {
        message: `\`${component.name}\` sends ${formatRequestRate(rate)}, based on ${derived.basis}.`,
        inferredSetting: [
          'requestRate',
          client.settings.requestRate.param.parse(`poisson:${rate}`, 'the request rate'),
        ],
      },
    ];
  return rate === settings.requestRate.rate || derived.isFallback
    ? []
    : [
        {
          message: `\`${component.name}\` sends its stated rate and not the ${formatRequestRate(rate)} that would follow from ${derived.basis}.`,
        },
      ];
}

function inferMix(
  { components, calls, targets }: DesignParts,
  component: DesignComponent,
): readonly Inference[] {
  const settings = getClientSettings(component);
  const usesClasses =
    settings.prioritizedClass !== 0 ||
    calls.some(({ operation }) => operation !== undefined) ||
    targets.some((target) => getTargetRequestClass(components, target) !== undefined);
  if (!usesClasses || getReadShare(settings) !== undefined) return [];
  return [
    {
      message: `\`${component.name}\` is assumed to send \`${DEFAULT_MIX}\`, because the design treats reads and writes differently.`,
      inferredSetting: ['reads', client.settings.reads.param.parse(DEFAULT_MIX, 'the share of reads')],
    },
  ];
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

function inferConnections(design: DesignParts, { name, settings }: DesignComponent): readonly Inference[] {
  if (settings.connections !== 0) return [];
  let total = 0;
  for (const other of design.components.filter(({ kind }) => kind === 'client')) {
    const gateways = listWebSocketGateways(design, other.name);
    if (gateways.includes(name)) total += Math.ceil(getClientSettings(other).connections / gateways.length);
  }
  return total === 0
    ? []
    : [
        {
          message: `\`${name}\` holds ${total.toLocaleString('en-US')} connections from its clients.`,
          inferredSetting: ['connections', total],
        },
      ];
}

const REQUEST_TARGETS: ReadonlySet<DesignTarget['kind']> = new Set([
  'latency',
  'mean-latency',
  'availability',
  'throughput',
]);

/** Returns the request class that a target is about, as in `p99 for reads < 50 ms` or `write p99 < 1 s`. */
export function parseRequestClassScope(target: DesignTarget): RequestOperation | undefined {
  if (!REQUEST_TARGETS.has(target.kind) || !('scope' in target)) return undefined;
  const noun = /^(?:all |the )?(read|write)(?:s| requests| path| traffic)?$/.exec(
    target.scope?.toLowerCase() ?? '',
  )?.[1];
  if (noun === undefined) return undefined;
  return noun === 'read' ? 'reads' : 'writes';
}
