/** Splits the text of a design into statements and classifies each one. `build.ts` gives them their meaning. */
import type { DesignTarget } from '../model/design.ts';
import { parseCallSettingPhrase } from './call.ts';
import { findComponentKindByAlias } from './kind-names.ts';
import { isTargetLabel, looksLikeTarget, parseDesignTarget, parseLabeledTarget } from './targets.ts';

interface SourceText {
  /** The line number, starting at 1. */
  readonly line: number;
  /** The statement as it was typed. */
  readonly raw: string;
}

/** One arrow. Either end may list several components. */
export interface DesignCallArrow {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly async: boolean;
  /** The phrases written on the arrow or after the colon. */
  readonly phrases: readonly string[];
}

export type DesignStatement = SourceText &
  (
    | { readonly kind: 'comment' }
    | { readonly kind: 'title'; readonly title: string }
    | {
        readonly kind: 'targets';
        readonly targets: readonly DesignTarget[];
        /** What is wrong with each unrecognized target that has a known form, by its text. */
        readonly errors?: ReadonlyMap<string, string>;
      }
    | {
        readonly kind: 'component';
        readonly name: string;
        readonly phrases: readonly string[];
      }
    /** A line such as `zone a: shop, orders`. `location` is the phrase that each member gets, such as `in zone a`. */
    | { readonly kind: 'placement'; readonly location: string; readonly members: readonly string[] }
    | { readonly kind: 'arrows'; readonly arrows: readonly DesignCallArrow[] }
    /** `reason` says what is wrong and `suggestion` is a corrected line. `reason` is empty if the line resembles nothing. */
    | { readonly kind: 'unrecognized'; readonly reason: string; readonly suggestion?: string }
  );

/**
 * Matches `->`, `-->`, `=>`, `>>`, `→`, ` > `, `<-`, `<->` and what autocorrect makes of them, with an optional
 * `|label|`. An arrow with dots or a tilde is asynchronous.
 */
const ARROW =
  /\s*(<?(?:[-–—=.~]+>|[-–—] >|>>)|(?<=\s)>(?=\s)|<[-–—=.~]+(?!\S*>)|[→⟶➔➜⇒⇢↔←])\s*(?:\|([^|]*)\|\s*)?/u;
/** Matches a location such as `zone a`. A group needs `in`, because `group chat` could be a component. */
const PLACE = /^(?:(?:in\s+)?(?:(?:availability\s+)?zone|az|region)|in\s+group)\s+\S/i;
const COMMENT = /^(?:#|\/\/|%%|```|~~~)/;
const TRAILING_COMMENT = /\s(?=(?:#|\/\/)\s)/;
const HEADING =
  /^(?:[-=_*\s]+|\**(?:the\s+)?(?:components?|calls?|arrows?|connections|(?:data |request )?flows?|(?:read|write) path|architecture|targets?|goals?|sl[oa]s?|nfrs?|notes?|assumptions|(?:(?:non[- ]?)?functional )?requirements?)\s*:?\**:?)$/i;
const MARKED_TITLE = /^(?:#\s*|(?:title|design|problem):\s*)([^#\s].*)$/i;
const BULLET = /^(?:[-*•]|\d+[.)])\s+/;
const LABELED_LINE = /^([^:,"|]*[^:,"|\s])\s*:(?!\/\/)\s*(.*)$/;
const MAX_NAME_LENGTH = 60;

/** Splits at commas, except those within a number, and at `with` or `and` before a number. */
const splitSettingPhrases = (text: string): readonly string[] =>
  text
    .split(
      // Without `(?=\s)`, the lookbehind runs at every position, which takes cubic time on a long number.
      /(?<!\d),|,(?!\d)|\s+with\s+(?=\d|(?:exponential )?back-?off)|(?=\s)(?<!between\s[\d.,]+\s?\w*)\s+and\s+(?=\d)/i,
    )
    .map((phrase) => phrase.trim())
    .filter((phrase) => phrase !== '');

const hasArrow = (text: string): boolean => ARROW.test(text);
const normalize = (raw: string): string => raw.replace(BULLET, '').replace(/\s+/g, ' ');

export function parseDesignStatements(text: string): readonly DesignStatement[] {
  const statements = classifyLines(text);
  const connectedNames = new Set(
    statements
      .flatMap((s) => (s.kind === 'arrows' ? s.arrows.flatMap(({ from, to }) => [...from, ...to]) : []))
      .map((name) => name.toLowerCase()),
  );
  // Some lines can be recognized as components only once the names on the arrows are known.
  return statements.map((statement): DesignStatement => {
    const { kind, line, raw } = statement;
    if (kind === 'targets' && statement.targets.some((target) => target.kind === 'unrecognized')) {
      const [, name = '', rest = ''] = LABELED_LINE.exec(normalize(raw)) ?? [];
      return connectedNames.has(name.toLowerCase())
        ? createComponentStatement({ line, raw }, name, rest)
        : statement;
    }
    return statement;
  });
}

function classifyLines(text: string): readonly DesignStatement[] {
  let isFirst = true;
  return text.split(/\r\n|[\n\r\u2028\u2029]/).flatMap((lineText, i) =>
    splitLine(lineText.trim(), isFirst).flatMap((part): readonly DesignStatement[] => {
      const raw = part.trim();
      if (raw === '') return [];
      const source = { line: i + 1, raw };
      const title = MARKED_TITLE.exec(raw)?.[1];
      if (isFirst && title) {
        isFirst = false;
        return [{ ...source, kind: 'title', title }];
      }
      if (COMMENT.test(raw) || HEADING.test(raw)) return [{ ...source, kind: 'comment' }];
      const statement = classifyStatement(source);
      const couldBeTitle = isFirst && !(looksLikeTarget(raw) && /\d/.test(raw));
      isFirst = false;
      if (statement.kind !== 'unrecognized' || statement.reason !== '') return [statement];
      return [couldBeTitle ? { ...source, kind: 'title', title: raw.replace(BULLET, '') } : statement];
    }),
  );
}

/** Splits a line at semicolons. A comment extends to the end of the line, but a `# title` does not. */
function splitLine(text: string, isFirst: boolean): readonly string[] {
  if (COMMENT.test(text)) return isFirst && text.startsWith('#') ? text.split(';') : [text];
  const commentStart = text.search(TRAILING_COMMENT);
  return commentStart < 0
    ? text.split(';')
    : [...text.slice(0, commentStart).split(';'), text.slice(commentStart)];
}

function classifyStatement(source: SourceText): DesignStatement {
  const text = normalize(source.raw);
  const [, label = '', rest = ''] = LABELED_LINE.exec(text) ?? [];
  const targets = parseTargetLine(source, text, label, rest);
  if (targets !== undefined) return targets;
  // In `uptime > 99` the sign is a comparison, not an arrow.
  const withoutComparisons = text.replace(/["“”][^"“”]*["“”]|\s>\s(?=[\d$])/g, ' ');
  if (hasArrow(withoutComparisons)) return parseArrowLine(source, text);
  if (PLACE.test(label)) {
    const members = splitSettingPhrases(rest);
    if (members.every(isName))
      return { ...source, kind: 'placement', location: `in ${label.replace(/^in\s+/i, '')}`, members };
    return {
      ...source,
      kind: 'unrecognized',
      reason: 'a zone must list the names of its components',
      suggestion: `${label}: ${members.filter(isName).join(', ') || 'shop, orders'}`,
    };
  }
  return isName(label)
    ? createComponentStatement(source, label, rest)
    : { ...source, kind: 'unrecognized', reason: '' };
}

const createComponentStatement = (source: SourceText, name: string, settings: string): DesignStatement => ({
  ...source,
  kind: 'component',
  name,
  phrases: splitSettingPhrases(settings),
});

const hasComponentType = (settings: string): boolean =>
  splitSettingPhrases(settings).some((phrase) => findComponentKindByAlias(phrase) !== undefined);

/** Parses a line of SLOs. Its invalid phrases become unrecognized targets, so that they appear in the report. */
function parseTargetLine(
  source: SourceText,
  text: string,
  label: string,
  rest: string,
): DesignStatement | undefined {
  if (hasComponentType(rest) || /->|→/.test(text)) return undefined;
  const isLabeled = isTargetLabel(label) && rest !== '';
  const phrases = splitSettingPhrases(isLabeled ? rest : text).flatMap((phrase) =>
    phrase.split(/\s+and\s+(?=p\d|availability)/i),
  );
  const results = phrases.map((phrase) =>
    isLabeled ? parseLabeledTarget(label, phrase) : parseDesignTarget(phrase),
  );
  if (phrases.length === 0 || (!isLabeled && results[0] === undefined)) return undefined;
  const errors = new Map<string, string>();
  const targets = phrases.map((phrase, i): DesignTarget => {
    const result = results[i];
    if (result !== undefined && 'target' in result) return result.target;
    // The text must still be recognizable as an SLO when it is formatted on a line of its own.
    const ownText = isLabeled ? `${label}: ${phrase}` : result === undefined ? `SLO: ${phrase}` : phrase;
    if (result !== undefined) errors.set(ownText, result.reason);
    return { kind: 'unrecognized', text: ownText };
  });
  return { ...source, kind: 'targets', targets, errors };
}

/** Checks whether text can name a component, which requires that its line is parsed as a component's line. */
const isName = (text: string): boolean =>
  /^[^:,;"“”|]+$/.test(text) &&
  text.length <= MAX_NAME_LENGTH &&
  ![PLACE, COMMENT, TRAILING_COMMENT, BULLET, ARROW, /\s&\s/].some((other) => other.test(`${text} `));

function parseArrowLine(source: SourceText, text: string): DesignStatement {
  const reject = (reason: string): DesignStatement => ({
    ...source,
    kind: 'unrecognized',
    reason,
    suggestion: correctArrowLine(text),
  });
  // A caption may precede the arrows, as in `Write path: api -> orders`.
  const uncaptioned = text.replace(/^[\w ]*\b(?:path|flow|reads?|writes?):\s*/i, '');
  const [, head = '', quote = '', tail = ''] =
    /^([^:"“”]*)(?:["“]([^"“”]*)["”])?\s*:?\s*(.*)$/.exec(uncaptioned) ?? [];
  if (!hasArrow(head))
    return reject('call settings must come after the arrow, as in `shop -> orders: timeout 200 ms`');
  // Settings may be in parentheses, as in `shop -> orders (on a miss)`.
  const [, chain = head, aside = ''] = /^(.*\S)\s+\(([^()]+)\)\s*$/.exec(head) ?? [];
  const hasAside = splitSettingPhrases(aside).some(isCallSetting);
  const trailingPhrases = splitSettingPhrases([hasAside ? aside : '', quote, tail].join(', '));
  if (trailingPhrases.some(hasArrow))
    return reject('only the last arrow on a line can have settings, so put each call on its own line');
  // The parts are a name, an arrow and its label, then the next name, and so on.
  const parts = (hasAside ? chain : head).split(new RegExp(ARROW, 'u'));
  const arrows: DesignCallArrow[] = [];
  for (let i = 0; i + 3 < parts.length; i += 3) {
    const [left, arrow = '', label = '', right] = parts.slice(i, i + 4);
    const ends = [left, right].map((side) => (side ?? '').split(/\s+&\s+|,/).map((name) => name.trim()));
    if (ends.flat().some((name) => name.length > MAX_NAME_LENGTH))
      return reject(`a component name can have at most ${MAX_NAME_LENGTH} characters`);
    if (!ends.flat().every(isName)) return reject('an arrow must connect two components');
    const [from = [], listed = []] = /^(?:<(?!.*>)|←)/.test(arrow) ? ends.toReversed() : ends;
    // The colon may be missing, as in `shop -> orders, timeout 200 ms`.
    const firstSetting = listed.findIndex((item, at) => at > 0 && isCallSetting(item));
    const to = firstSetting < 0 ? listed : listed.slice(0, firstSetting);
    const settings = firstSetting < 0 ? [] : listed.slice(firstSetting);
    const [, lastName, onMiss] = /^(.*\S)\s+(on (?:a )?(?:cache )?miss)$/i.exec(to.at(-1) ?? '') ?? [];
    arrows.push({
      from,
      to: lastName === undefined ? to : [...to.slice(0, -1), lastName],
      async: /[.~⇢]/.test(arrow),
      phrases: [...splitSettingPhrases(label), ...settings, ...(onMiss === undefined ? [] : [onMiss])],
    });
  }
  const last = arrows.pop();
  if (last === undefined) return reject('an arrow must connect two components');
  return {
    ...source,
    kind: 'arrows',
    arrows: [...arrows, { ...last, phrases: [...last.phrases, ...trailingPhrases] }],
  };
}

const isCallSetting = (phrase: string): boolean => 'setting' in parseCallSettingPhrase(phrase);

/** Builds valid calls from the names and the valid settings on a malformed line. */
function correctArrowLine(text: string): string {
  const stops = text
    .split(new RegExp(ARROW, 'u'))
    .filter((_, i) => i % 3 === 0)
    .map((part, i) => {
      const pieces = part.split(':').map((piece) => piece.trim());
      const name = ((i === 0 ? pieces.at(-1) : pieces[0]) ?? '').slice(0, MAX_NAME_LENGTH).trim();
      return { name, settings: i === 0 ? [] : splitSettingPhrases(pieces[1] ?? '').filter(isCallSetting) };
    })
    .filter(({ name }) => isName(name));
  if (stops.length < 2) return `${stops[0]?.name ?? 'shop'} -> orders`;
  return stops
    .slice(1)
    .map(
      ({ name, settings }, i) =>
        `${stops[i]?.name} -> ${name}${settings.length > 0 ? `: ${settings.join(', ')}` : ''}`,
    )
    .join('; ');
}
