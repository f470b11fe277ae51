/** Prints a parsed design as text, so that tests can state what the parser understood in the format's own words. */
import type { Design, DesignCall, DesignSettingValue } from '../../src/load-simulator/model/design.ts';
import type { ComponentSetting } from '../../src/load-simulator/model/kind.ts';
import { isCallImplicitlyAsync } from '../../src/load-simulator/text/build.ts';
import { DESIGN_CALL_SETTINGS } from '../../src/load-simulator/text/call.ts';
import { formatComponentDefinition } from '../../src/load-simulator/text/component.ts';
import { formatSettingPhrase } from '../../src/load-simulator/text/phrases.ts';
import { parseDesignStatements } from '../../src/load-simulator/text/statements.ts';
import { formatDesignTarget } from '../../src/load-simulator/text/targets.ts';

/**
 * Formats a design so that `parseDesign` reads it back unchanged. Components, calls, targets, comments and
 * unrecognized lines keep their original order.
 */
export function formatDesign(design: Design): string {
  const { title, components, calls, targets, preservedLines = [] } = design;
  const lines: { line: number; rank: number; text: string }[] = [];
  // An item that was added after parsing has no line number, so it follows the last item of its type.
  const add = (rank: number, all: readonly { readonly line?: number; readonly text: string }[]) => {
    const last = Math.max(0, ...lines.map(({ line }) => line), ...all.map(({ line }) => line ?? 0));
    for (const { line, text } of all) lines.push({ line: line ?? last, rank, text });
  };
  add(
    0,
    components.map((c) => ({ line: c.line, text: `${c.name}: ${formatComponentDefinition(c)}` })),
  );
  add(1, formatCallChains(design, calls));
  add(
    2,
    targets.map((target) => ({ line: target.line, text: formatDesignTarget(target) })),
  );
  add(3, preservedLines);
  lines.sort((a, b) => a.line - b.line || a.rank - b.rank);
  return [formatTitleLine(title), ...lines.map(({ text }) => text)].join('\n');
}

/** Marks a title with `#` if it would otherwise be parsed as another statement. */
function formatTitleLine(title: string): string {
  const [first] = parseDesignStatements(title);
  return first?.kind === 'title' && first.title === title ? title : `# ${title}`;
}

/** Returns what follows a call's colon, such as `reads seats, timeout 200 ms`. It may be empty. */
const formatCallPhrases = ({ components }: Design, call: DesignCall): string =>
  [
    ...(call.label === '' ? [] : [call.label]),
    ...formatCallSettingPhrases(call, { async: isCallImplicitlyAsync(call, components) }),
  ].join(', ');

/** Joins the calls that were written on one line into a chain, such as `shoppers -> shop -> seats`. */
function formatCallChains(design: Design, calls: readonly DesignCall[]): { line?: number; text: string }[] {
  const chains: { line?: number; text: string; end: string; isOpen: boolean }[] = [];
  for (const call of calls) {
    const phrases = formatCallPhrases(design, call);
    const previous = chains.at(-1);
    const continuesChain =
      previous?.isOpen &&
      previous.end === call.from &&
      previous.line !== undefined &&
      previous.line === call.line;
    const text = `${continuesChain ? previous.text : call.from} -> ${call.to}${phrases === '' ? '' : `: ${phrases}`}`;
    if (continuesChain) chains.pop();
    chains.push({ line: call.line, text, end: call.to, isOpen: phrases === '' });
  }
  return chains;
}

const getDefault = (name: keyof typeof DESIGN_CALL_SETTINGS) =>
  Number(DESIGN_CALL_SETTINGS[name].param.default);

/** Returns the settings from which `createDesignCall` creates this call. A default value is `undefined`. */
function getCallSettingValues(
  call: DesignCall,
): Record<keyof typeof DESIGN_CALL_SETTINGS, DesignSettingValue | undefined> {
  const { retries, breaker } = call;
  return {
    onMiss: call.onMiss || undefined,
    share: call.share === 1 ? undefined : call.share,
    times: call.times === 1 ? undefined : call.times,
    fanOut: undefined,
    toAllInstances: call.toAllInstances || undefined,
    requiredResponses: call.requiredResponses,
    runsBeforeRouting: call.runsBeforeRouting || undefined,
    isOptional: call.isOptional || undefined,
    onReads: call.operation === 'reads' || undefined,
    onWrites: call.operation === 'writes' || undefined,
    async: call.async || undefined,
    isParallel: call.isParallel || undefined,
    timeout: call.timeout,
    retries: retries.maxRetries === 0 ? undefined : retries.maxRetries,
    backoff: retries.backoff === getDefault('backoff') ? undefined : retries.backoff,
    budget: retries.budget,
    failureThreshold: breaker?.failureThreshold,
    breaker: undefined,
    openDurationMs:
      breaker === undefined || breaker.openDurationMs === getDefault('openDurationMs')
        ? undefined
        : breaker.openDurationMs,
    bulkhead: call.bulkhead,
    hedgeDelayMs: call.hedgeDelayMs,
    idempotent: call.idempotent || undefined,
  };
}

/** Returns the phrases for a call's settings. `implied` leaves out what the call's ends already say. */
function formatCallSettingPhrases(call: DesignCall, implied: { readonly async: boolean }): readonly string[] {
  const values = getCallSettingValues({ ...call, async: call.async && !implied.async });
  return (Object.keys(DESIGN_CALL_SETTINGS) as (keyof typeof DESIGN_CALL_SETTINGS)[]).flatMap((name) => {
    const value = values[name];
    const setting: ComponentSetting<unknown> = DESIGN_CALL_SETTINGS[name];
    return value === undefined ? [] : [formatSettingPhrase(setting, value)];
  });
}
