import type { TraceEvent } from '@quorum/sim';
import { defineScenario, MetricCounters, type ScenarioDisplayConfig, type SimulationRun } from '@quorum/sim';
import {
  formatCountWithNoun,
  formatThousands,
  getElementOrThrow,
  joinWithAnd,
  requireDefined,
} from '@quorum/util';
import { layoutTransactionAnomaly } from '../../infra/render/anomaly.ts';
import { convertSvgToPng, renderLayoutSvg, renderTimelineView } from '../../infra/render/render.ts';
import { buildTimelineView, type TimelineView } from '../../infra/render/timeline/view.ts';
import { withSubmissionPresentation } from '../presentation.ts';
import type { MaelstromResult } from './result.ts';
import type { MaelstromRecording } from './run.ts';

/** Only this many messages of a message storm are drawn. */
const MAX_STORM_MESSAGES = 200;
/** More bright arrows of one type than this would hide everything else. */
const MAX_BRIGHT_ARROWS = 50;

/**
 * Builds the timeline of a run. A passing run is shown whole, and a failing run shows the offending requests
 * and the time between them.
 */
export function buildMaelstromTimeline(
  id: string,
  recording: MaelstromRecording,
  result: MaelstromResult,
): TimelineView {
  const { settings } = recording;
  const violated = result.verdicts.find(({ holds }) => !holds);
  const offendingOps = new Set(violated?.ops);
  const events = recording.events.filter(
    (event) => offendingOps.size === 0 || !('op' in event) || offendingOps.has(event.op),
  );
  const relevantEvents = events.filter((event) =>
    offendingOps.size > 0 ? 'op' in event : event.kind === 'send',
  );
  // A liveness violation may have been caused at any time, so the whole run is shown.
  const window =
    violated?.kind === 'always' ? getWindowAround(relevantEvents.slice(0, MAX_STORM_MESSAGES)) : undefined;
  const headline = formatHeadline(recording, result, offendingOps);
  const presentation: ScenarioDisplayConfig<unknown> = {
    lanes: ['node'],
    states: {},
    messages: dimFrequentMessages(
      events.filter(({ at }) => !window || (at >= window.from && at <= window.to)),
    ),
    headline: () => headline,
    window: () => window,
    footer:
      result.property === 'efficiency'
        ? result.detail
        : `Times are wall-clock times.${offendingOps.size > 0 ? ' c1@n0 means client 1 calling n0. Unrelated requests are hidden.' : ''}`,
  };
  const counts = [
    formatCountWithNoun(settings.nodeIds.length, 'node'),
    formatCountWithNoun(requireDefined(result.metrics.messages, 'the message count'), 'message'),
  ];
  return {
    ...buildTimelineView(
      withSubmissionPresentation(toSimulationRun(id, { ...recording, events }, result, presentation)),
    ),
    headline,
    subtitle: [id, `seed ${settings.seed}`, ...counts].join(' · '),
  };
}

/** Returns a PNG of the transaction anomaly if the run failed because of one, and of its timeline otherwise. */
export async function renderMaelstromDiagram(
  id: string,
  recording: MaelstromRecording,
  result: MaelstromResult,
): Promise<Uint8Array> {
  if (!result.isolationViolation)
    return (await renderTimelineView(buildMaelstromTimeline(id, recording, result))).bytes;
  const { anomaly, isolation } = result.isolationViolation;
  const layout = layoutTransactionAnomaly(anomaly, {
    isolation,
    subtitle: `${id} · seed ${recording.settings.seed}`,
  });
  return (await convertSvgToPng(await renderLayoutSvg(layout))).bytes;
}

function formatHeadline(
  recording: MaelstromRecording,
  { property, metrics }: MaelstromResult,
  offendingOps: ReadonlySet<number>,
): string {
  if (property === 'efficiency') return 'Every value arrived, but an efficiency target was missed';
  if (property === 'no-message-storm') return 'A message storm begins';
  if (property) return `A check failed for clients of ${formatOffendingNodes(recording, offendingOps)}`;
  if (recording.calls.length === 0) return 'The nodes ran without any requests';
  const successCount = requireDefined(metrics.ops_ok, 'the success count');
  return `${formatThousands(successCount)} of ${formatCountWithNoun(recording.calls.length, 'request')} succeeded`;
}

/** Lists the nodes that received the offending requests. */
function formatOffendingNodes({ calls }: MaelstromRecording, offendingOps: ReadonlySet<number>): string {
  const nodes = new Set(calls.filter(({ op }) => offendingOps.has(op)).map(({ node }) => node));
  return joinWithAnd(nodes);
}

function dimFrequentMessages(events: readonly TraceEvent[]): ScenarioDisplayConfig<unknown>['messages'] {
  const types = new MetricCounters<string>();
  for (const event of events) if (event.kind === 'send') types.add(event.type);
  const frequentTypes = Object.entries(types.counts)
    .filter(([, count = 0]) => count > MAX_BRIGHT_ARROWS)
    .map(([type]) => type);
  const legend = frequentTypes.length > 2 ? `${frequentTypes[0]} and others` : frequentTypes.join(', ');
  return Object.fromEntries(frequentTypes.map((type) => [type, { style: 'quiet', legend }]));
}

function getWindowAround(events: readonly TraceEvent[]): { from: number; to: number } | undefined {
  if (events.length === 0) return undefined;
  const [from, to] = [getElementOrThrow(events, 0).at, getElementOrThrow(events, -1).at];
  const margin = Math.max(5_000, Math.round((to - from) / 6));
  return { from: from - margin, to: to + margin };
}

/**
 * The renderer expects a simulation run, so the recording is wrapped in a scenario that has a presentation
 * and nothing to simulate.
 */
function toSimulationRun(
  id: string,
  { settings, events, clients, haltReason }: MaelstromRecording,
  result: MaelstromResult,
  presentation: ScenarioDisplayConfig<unknown>,
): SimulationRun {
  const lanes = new Set(settings.nodeIds);
  for (const event of events) if (event.kind === 'send') lanes.add(event.to);
  const actors = [
    ...[...lanes].map((id) => ({ id, role: 'node' })),
    ...clients.map((id) => ({ id, role: 'client' })),
  ];
  const durationUs = Math.round(
    Math.max(events.at(-1)?.at ?? 0, 1000 * (haltReason ? 0 : settings.loadMs)) * 1.04,
  );
  return {
    scenario: defineScenario({
      id,
      presets: {},
      roles: {},
      properties: {},
      actors: () => actors,
      durationMs: () => durationUs / 1000,
      presentation,
    }),
    runConfig: { scenario: id, preset: '', seed: settings.seed, settings: {}, interventions: [] },
    params: {},
    durationUs,
    events,
    verdicts: result.verdicts,
    observedProperties: {},
    metrics: result.metrics,
    actors,
    steps: events.length,
  };
}
