/** Parses the faults that a design states in words, such as `zone c fails at 60 s for 5 minutes`. */
import { numberParam } from '../../sim/params.ts';
import type { DesignComponent, DesignFault } from '../model/design.ts';
import { listFailureDomains } from '../model/regions.ts';
import { parseDesignSettingValue, SettingValueParseError } from '../model/values.ts';
import { findComponentKindByAlias } from './kind-names.ts';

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
const TIME = String.raw`(\d[\d.]* ?(?:s|secs?|seconds?|m|mins?|minutes?|h|hours?))\b`;
const START = new RegExp(
  String.raw`(?:(?:\b(?:at|after|from) |@ ?)(?:t ?[=+] ?)?|\bt ?[=+] ?)${TIME}(?: in\b)?`,
);
const DURATION = new RegExp(
  String.raw`\b(?:for|lasting|(?:and )?(?:comes back|back|recovers|returns|restarts|restored)(?: up)?(?: after| in)?) ${TIME}(?: later)?`,
);
const END = new RegExp(
  String.raw`\b(?:until|to|(?:and )?(?:comes back|back|recovers|returns|restored)(?: up)? at) (?:t ?= ?)?${TIME}`,
);
const OUTAGE =
  /\b(?:(?:goes|go|is|are|taken|gets?) )?(?:down|offline|dark|killed|lost|unavailable|dies?|fails?|crash(?:es)?|outage|failure|kill|loses?|loss)\b/g;
const SLOWDOWN =
  /\b(?:(?:gets|becomes|is|runs) )?(?:(\d+) ?(?:x|times) slower|slows(?: down)?(?: by)? (\d+) ?(?:x|times))/;
const FLUSH = /\b(?:(?:is|gets|goes) )?(?:flush(?:ed|es)?|wiped|emptied|cleared|cold)\b/;
const SURGE =
  /^(?:traffic|load) (?:(?:spikes?|surges?|jumps|goes up)(?: to| by)? ([1-9]\d{0,2}) ?(?:x|times)|(doubles|triples))$/;
const FILLER =
  /\b(?:the|of|in|we|then|suddenly|entire|whole|completely|permanently|all|its)\b|['’]s\b|[,:.()]/g;
const COUNTS: Readonly<Record<string, number>> = { a: 1, an: 1, one: 1, two: 2, three: 3, four: 4, five: 5 };
const INSTANCE = /^(?:node|instance|server|broker|pod|host|box|boxe|machine|primary|leader|master|writer)s?$/;

const parseMs = (text: string): number =>
  Number(parseDesignSettingValue(TIME_PARAM, text.replace(/(?<=\d) ?m$/, ' min')).value);
const splitWords = (text: string): string[] => text.replace(FILLER, ' ').split(' ').filter(Boolean);

/** Checks whether text speaks of something going wrong, in which case it must not pass for a name or a description. */
export const mentionsFault = (text: string): boolean =>
  [OUTAGE, SLOWDOWN, FLUSH].some((pattern) => text.toLowerCase().search(pattern) >= 0);

/** Returns the fault that a line describes, or `undefined` unless every word of the line is accounted for. */
export function parseStatedFault(
  written: string,
  components: readonly DesignComponent[],
): DesignFault | undefined {
  if (written.length > MAX_LINE_LENGTH) return undefined;
  const text = written
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(
      /^(?:[-*•] )?(?:(?:fault|failure|scenario|chaos|event|incident|inject|test|what if|simulate):? )?/,
      '',
    );
  const withoutEnd = text.replace(END, ' ').replace(DURATION, ' ');
  const effect = parseEffect(withoutEnd.replace(START, ' '), components);
  if (effect === undefined) return undefined;
  const [start, duration, end] = [START.exec(withoutEnd)?.[1], DURATION.exec(text)?.[1], END.exec(text)?.[1]];
  try {
    const atMs = start === undefined ? DEFAULT_START_MS : parseMs(start);
    const durationMs = end ? parseMs(end) - atMs : duration ? parseMs(duration) : Number.POSITIVE_INFINITY;
    return durationMs > 0 ? { atMs, durationMs, effect } : undefined;
  } catch (error) {
    if (error instanceof SettingValueParseError) return undefined;
    throw error;
  }
}

function parseEffect(
  text: string,
  components: readonly DesignComponent[],
): DesignFault['effect'] | undefined {
  const [, multiple, word] = SURGE.exec(splitWords(text).join(' ')) ?? [];
  const factor = word === undefined ? Number(multiple) : word === 'doubles' ? 2 : 3;
  if (factor > 0) return { kind: 'traffic', factor };
  const slowdown = SLOWDOWN.exec(text);
  const verb = [SLOWDOWN, FLUSH, OUTAGE].find((pattern) => text.search(pattern) >= 0);
  if (verb === undefined) return undefined;
  // The size of the fleet adds nothing in `2 of the 6 instances`.
  const words = splitWords(text.replace(verb, ' ').replace(/ (?:out )?of (?:the |its )?\d+ /, ' '));
  const zone = verb === OUTAGE ? findZone(words.join(' '), components) : undefined;
  if (zone !== undefined) return { kind: 'lose-zone', zone };
  const subject = findSubject(words, components);
  if (subject === undefined) return undefined;
  const { component, otherWords } = subject;
  const { name, kind } = component;
  if (otherWords.length === 0) {
    if (slowdown) return { kind: 'slow', component: name, factor: Number(slowdown[1] ?? slowdown[2]) };
    if (verb === FLUSH) return kind === 'cache' ? { kind: 'cold-cache', component: name } : undefined;
    return { kind: 'kill', component: name };
  }
  const [first = '', ...nouns] = otherWords;
  const count = INSTANCE.test(first) && !first.endsWith('s') ? 1 : (COUNTS[first] ?? Number(first));
  // A database's first instance is its primary, so more than one would not be a choice that the author made.
  const isValid = Number.isInteger(count) && count > 0 && (count === 1 || kind !== 'database');
  return verb === OUTAGE && isValid && nouns.every((noun) => INSTANCE.test(noun))
    ? { kind: 'kill', component: name, instances: count }
    : undefined;
}

function findZone(words: string, components: readonly DesignComponent[]): string | undefined {
  const domains = listFailureDomains({ components });
  if (/^(?:an?|one|1) (?:availability zone|zone|az)$/.test(words)) return domains[0];
  const toKey = (text: string) =>
    text
      .toLowerCase()
      .replace(/\b(?:availability zone|zone|az|region)\b[ -]?/, '')
      .trim();
  return domains.find((domain) => toKey(domain) === toKey(words) && words.length > 1);
}

/** Finds the component that the words name, either by its name or by a type that only it has. */
function findSubject(words: readonly string[], components: readonly DesignComponent[]) {
  const servers = components.filter(({ kind }) => kind !== 'client');
  const padded = ` ${words.join(' ')} `;
  for (const component of servers.toSorted((a, b) => b.name.length - a.name.length)) {
    const name = ` ${splitWords(component.name.toLowerCase()).join(' ')} `;
    if (!padded.includes(name)) continue;
    const rest = splitWords(padded.replace(name, ' '));
    const isType = (word: string) =>
      !INSTANCE.test(word) && findComponentKindByAlias(word) === component.kind;
    return { component, otherWords: rest.filter((word) => !isType(word)) };
  }
  const [cluster, otherCluster] = servers.filter(({ kind }) => kind === 'kafka');
  if (cluster && !otherCluster && /^brokers?$/.test(words.at(-1) ?? ''))
    return { component: cluster, otherWords: words };
  for (const word of words.filter((one) => !INSTANCE.test(one))) {
    const [component, other] = servers.filter(({ kind }) => kind === findComponentKindByAlias(word));
    if (component && !other) return { component, otherWords: words.filter((one) => one !== word) };
  }
  return undefined;
}
