/** Moves what a component's line says about its calls onto those calls, and the other way around. */

import type { DesignCall, DesignComponent, DesignDoubt, DesignSettingValue } from '../model/design.ts';
import { formatDesignDuration } from '../model/format.ts';
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { createDesignCall, parseCallSettingPhrase } from './call.ts';
import { parseReplicaSource } from './labels.ts';
import { isValidSettingPhrase } from './phrases.ts';
import type { DesignDiagnostic } from './remark.ts';
import { rewriteSettingPhrase } from './rewrites.ts';

const CALLER_SETTINGS = ['retries', 'backoff', 'budget', 'breaker', 'opensAt', 'hedge'];

interface InheritedCallSetting {
  /** Whether the setting applies to the calls `from` the component or to those `to` it. */
  readonly end: 'from' | 'to';
  readonly setting: string;
  readonly value: DesignSettingValue;
}

/**
 * Reads a call setting on a component's line. A timeout limits the calls to the component. Retries and the like
 * belong to the calls that it makes or, if it makes none, to those that it receives.
 */
export function parseInheritedCallSetting(
  kind: ComponentKindId,
  phrase: string,
  { isCaller, isCallee }: { readonly isCaller: boolean; readonly isCallee: boolean },
): InheritedCallSetting | undefined {
  const definition = componentKinds[kind];
  if (definition.stores === 'messages' || !/time|deadline|retr|back|breaker|hedg/i.test(phrase))
    return undefined;
  if (isValidSettingPhrase(definition.settings, phrase) || rewriteSettingPhrase(definition, phrase))
    return undefined;
  const parsed = parseCallSettingPhrase(phrase);
  if (!('setting' in parsed) || !['timeout', ...CALLER_SETTINGS].includes(parsed.setting)) return undefined;
  const end = isCaller && parsed.setting !== 'timeout' ? 'from' : 'to';
  return end === 'from' || isCallee ? { end, setting: parsed.setting, value: parsed.value } : undefined;
}

/** Adds the replication that `replica of orders` implies, and drops fan-outs that a search cluster does itself. */
export function applyImpliedCalls(
  components: readonly DesignComponent[],
  written: readonly DesignCall[],
): {
  readonly calls: readonly DesignCall[];
  readonly remarks: readonly DesignDiagnostic[];
  readonly doubts: readonly DesignDoubt[];
} {
  const remarks: DesignDiagnostic[] = [];
  const doubts: DesignDoubt[] = [];
  const calls = written.map((call): DesignCall => {
    const callee = components.find(({ name }) => name === call.to);
    const isToEveryShard =
      call.toAllInstances || (call.together && call.times > 1 && call.times === callee?.settings.shards);
    if (callee?.kind !== 'search' || !isToEveryShard || call.waitsFor !== undefined) return call;
    const words = `\`${call.to}\` sends each query to all of its shards, so \`${call.from}\` makes one call.`;
    remarks.push({ line: call.line ?? 1, kind: 'assumed', words });
    const { toAllInstances: _, ...rest } = call;
    return { ...rest, times: 1, together: false };
  });
  for (const { name, kind, notes = [], line } of components)
    for (const sourceName of notes.flatMap((note) => parseReplicaSource(note) ?? [])) {
      const source = components.find((one) => one.name.toLowerCase() === sourceName.toLowerCase());
      if (source?.kind !== kind || source.name === name || componentKinds[kind].stores !== 'data') {
        const reason = `\`${name}\` is a replica of \`${sourceName}\`, which is not another data store of its type`;
        doubts.push({ reason, components: [name] });
      } else if (!calls.some(({ from, to }) => from === source.name && to === name)) {
        calls.push(
          createDesignCall(
            {
              from: source.name,
              to: name,
              label: '',
              line: Math.max(line ?? 1, ...calls.map((call) => call.line ?? 1)),
            },
            { async: true },
          ),
        );
        remarks.push({
          line: line ?? 1,
          kind: 'assumed',
          words: `\`${source.name}\` replicates to \`${name}\` asynchronously.`,
        });
      }
    }
  return { calls, remarks, doubts };
}

/** An exponentially distributed job exceeds this multiple of its mean once in 22,000 times. */
const VISIBILITY_PER_JOB_TIME = 10;

/** Lengthens a default visibility timeout that would redeliver slow jobs, which its author never asked for. */
export function inferVisibilityTimeouts(
  written: readonly DesignComponent[],
  calls: readonly DesignCall[],
): { readonly components: readonly DesignComponent[]; readonly remarks: readonly DesignDiagnostic[] } {
  const remarks: DesignDiagnostic[] = [];
  const components = written.map((component) => {
    const { name, settings, assumed, line = 1 } = component;
    if (!assumed.includes('visibility')) return component;
    const jobTimesMs = written
      .filter((consumer) => calls.some(({ from, to }) => from === name && to === consumer.name))
      .map(({ settings: { work } }) => (typeof work === 'object' && 'mean' in work ? work.mean : 0));
    const visibility = Math.min(
      componentKinds.queue.settings.visibility.param.max ?? 0,
      Math.ceil((VISIBILITY_PER_JOB_TIME * Math.max(0, ...jobTimesMs)) / 1000) * 1000,
    );
    if (visibility <= Number(settings.visibility)) return component;
    const words = `\`${name}\` is assumed to have \`visibility timeout ${formatDesignDuration(visibility)}\`, because its jobs are slow.`;
    remarks.push({ line, kind: 'assumed', words });
    return {
      ...component,
      settings: { ...settings, visibility },
      assumed: assumed.filter((key) => key !== 'visibility'),
    };
  });
  return { components, remarks };
}
