/** Parses components that are written without a colon or commas, such as `shop service 4 instances 20 ms`. */
import { type ComponentKindId, componentKinds } from '../model/kinds/index.ts';
import { findComponentKindByAlias, inferComponentKindFromName } from './names.ts';
import { isValidSettingPhrase } from './phrases.ts';

export interface FreeformComponentLine {
  readonly name: string;
  readonly phrases: readonly string[];
}

/** A number starts a new phrase unless the word before it expects one, as in `5 to 10 ms` or `queue of 100`. */
const PHRASE_BOUNDARY = /(?<!\b(?:to|and|of|at|after|in|for|with|than))\s+(?=[x×]?\d)/i;
const MAX_NAME_WORDS = 5;

/** Splits text such as `4 instances 20 ms` into phrases. It reads `x2` as `2 instances`. */
export const splitUnpunctuatedSettings = (text: string): readonly string[] =>
  text
    .split(PHRASE_BOUNDARY)
    .map((phrase) => phrase.replace(/^[x×]\s?(\d+)$/i, '$1 instances').trim())
    .filter((phrase) => phrase !== '');

const BARE_NUMBER = /^[\d.,\s]+$/;

/** Checks whether any of the phrases is a setting of the given kind or, if there is none, of any kind. */
const hasValidSetting = (
  kind: ComponentKindId | undefined,
  phrases: readonly string[],
  allowsBareNumber: boolean,
): boolean =>
  (kind === undefined ? Object.values(componentKinds) : [componentKinds[kind]]).some(({ settings }) =>
    phrases.some(
      (phrase) => (allowsBareNumber || !BARE_NUMBER.test(phrase)) && isValidSettingPhrase(settings, phrase),
    ),
  );

/**
 * Parses a line that consists of a name, an optional type and numeric settings.
 *
 * @param connectedNames The names that appear on arrows, in lowercase.
 * @param couldBeTitle Whether this is the first line, which is a component only if its name implies a type.
 */
export function parseFreeformComponentLine(
  parts: readonly string[],
  connectedNames: ReadonlySet<string>,
  couldBeTitle: boolean,
): FreeformComponentLine | undefined {
  const [first = '', ...others] = parts;
  const [, head = first, settings = ''] = /^([^\d]*?[^\d\s])[\s=–-]+([x×]?\d.*)$/i.exec(first) ?? [];
  const words = head.replace(/\s*[=–-]+$/, '').split(' ');
  if (/\d/.test(words.join('')) || words.length > MAX_NAME_WORDS) return undefined;
  const phrases = [settings, ...others].flatMap(splitUnpunctuatedSettings);
  // The name is the longest prefix that appears on an arrow, and the remaining words are the type.
  for (let end = words.length; end > 0; end--) {
    const name = words.slice(0, end).join(' ');
    const type = words
      .slice(end)
      .join(' ')
      .replace(/^(?:[=–-]|is)\s+/, '');
    if (couldBeTitle || !connectedNames.has(name.toLowerCase())) continue;
    if (type !== '' && findComponentKindByAlias(type) !== undefined)
      return { name, phrases: [type, ...phrases] };
    if (type === '' && hasValidSetting(inferComponentKindFromName(name), phrases, true))
      return { name, phrases };
  }
  const name = words.join(' ');
  const kind = inferComponentKindFromName(name);
  return (kind !== undefined || !couldBeTitle) &&
    hasValidSetting(kind, phrases, findComponentKindByAlias(name) !== undefined)
    ? { name, phrases }
    : undefined;
}
