/** Parses the faults that a design states in words, such as `zone c fails at 60 s for 5 minutes`. */
import { numberParam } from '@quorum/sim';
import type { DesignComponent, DesignFault } from '../model/design.ts';
import { listFailureDomains } from '../model/regions.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../model/values.ts';

/** This limit bounds the length of a run, which is extended to cover its faults. */
export const MAX_FAULT_SECONDS = 600;
/** A fault without a time starts late enough for the run to show normal operation first. */
const DEFAULT_START_MS = 20_000;
const MAX_LINE_LENGTH = 160;

const TIME_PARAM = numberParam({
  description: 'time',
  unit: 'ms',
  default: 1000,
  min: 1000,
  max: MAX_FAULT_SECONDS * 1000,
});

/** Every wording of a fault, as the reference and error messages list them. */
export const EXAMPLE_STATED_FAULTS = [
  'orders dies at 30 s',
  'one orders node dies at 30 s',
  '2 shop instances die at 30 s',
  'zone c fails at 1 min for 5 min',
  'Region eu-west-1 fails at 1 min',
  'shop gets 10x slower at 20 s',
  'seats is flushed at 20 s',
  'traffic doubles at 30 s',
  'traffic spikes 5x at 30 s',
] as const;

const TIME = String.raw`\d[\d.]* ?[a-z]+`;
const TIMED_EFFECT = new RegExp(`^(.+?)(?: at (${TIME}))?(?: for (${TIME}))?$`);
const SURGE = /^traffic (?:doubles|spikes ([1-9]\d{0,2})x)$/;
const SLOWDOWN = /^(.+) gets (\d+)x slower$/;
const FLUSH = /^(.+) is flushed$/;
const OUTAGE = /^(.+) (?:dies?|fails?)$/;
const INSTANCES = /^(one|[1-9]\d*) (.+) (?:instance|node)s?$/;
const FAULT_WORD =
  /\b(?:down|offline|dark|kill(?:ed)?|unavailable|dies?|fails?|crash(?:es)?|outage|failure|los(?:es?|s|t)|slower|slows|flush(?:ed|es)?|wiped|emptied|cleared|cold)\b/i;

const parseMs = (text: string): number => Number(parseDesignSettingValue(TIME_PARAM, text).value);

/** Checks whether text speaks of something going wrong, in which case it must not pass for a name or a description. */
export const mentionsFault = (text: string): boolean => FAULT_WORD.test(text);

/** Returns the fault that a line describes, or `undefined` unless it is worded like one of the examples. */
export function parseStatedFault(
  written: string,
  components: readonly DesignComponent[],
): DesignFault | undefined {
  if (written.length > MAX_LINE_LENGTH) return undefined;
  const text = written
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/^[-*•] /, '');
  const [, effectText = '', start, duration] = TIMED_EFFECT.exec(text) ?? [];
  const effect = parseEffect(effectText, components);
  if (effect === undefined) return undefined;
  try {
    return {
      atMs: start === undefined ? DEFAULT_START_MS : parseMs(start),
      durationMs: duration === undefined ? Number.POSITIVE_INFINITY : parseMs(duration),
      effect,
    };
  } catch (error) {
    if (error instanceof SettingValueParseError) return undefined;
    throw error;
  }
}

function parseEffect(
  text: string,
  components: readonly DesignComponent[],
): DesignFault['effect'] | undefined {
  const findServer = (name: string | undefined) =>
    components.find((component) => component.kind !== 'client' && component.name.toLowerCase() === name);

  const surge = SURGE.exec(text);
  if (surge) return { kind: 'traffic', factor: Number(surge[1] ?? 2) };

  const [, slowName, factor] = SLOWDOWN.exec(text) ?? [];
  const slowed = findServer(slowName);
  if (slowed) return { kind: 'slow', component: slowed.name, factor: Number(factor) };

  const flushed = findServer(FLUSH.exec(text)?.[1]);
  if (flushed?.kind === 'cache') return { kind: 'cold-cache', component: flushed.name };

  const subject = OUTAGE.exec(text)?.[1];
  if (subject === undefined) return undefined;
  // The name of a Region's failure domain already starts with `region`.
  const zone = listFailureDomains({ components }).find((domain) =>
    [`zone ${domain}`, domain].some(
      (name) => name.toLowerCase() === subject && /^(?:zone|region) /.test(subject),
    ),
  );
  if (zone !== undefined) return { kind: 'lose-zone', zone };
  const killed = findServer(subject);
  if (killed) return { kind: 'kill', component: killed.name };

  const [, count, fleetName] = INSTANCES.exec(subject) ?? [];
  const fleet = findServer(fleetName);
  const instances = count === 'one' ? 1 : Number(count);
  // A database's first instance is its primary, so more than one would not be a choice that the author made.
  if (fleet === undefined || (fleet.kind === 'database' && instances > 1)) return undefined;
  return { kind: 'kill', component: fleet.name, instances };
}
