/** Proposes a name and a kind for one box of a sketch. */
import type { ComponentSettingDefinitions } from '../design/model/kind.ts';
import { type ComponentKindId, componentKinds } from '../design/model/kinds/index.ts';
import { findComponentKindByAlias, formatComponentKind } from '../design/text/kind-names.ts';
import { parseSettingPhrase } from '../design/text/phrases.ts';
import { splitSettingPhrases } from '../design/text/statements.ts';
import type { SketchBox, SketchGroup } from './sketch.ts';
import { findProductTerm, isStorage, recognizeTerm, refineTerm, type Term } from './vocabulary.ts';

/** A line that only finishes the name above it, as in `Metadata<br>Service`. */
const NAME_ENDING =
  /^(?:service|server|balancer|gateway|worker|queue|cache|database|db|store|storage|cluster|client|app|api|engine|limiter|processor|index|manager|broker|proxy|replica|device|consumer|system|bus|dashboard|handler|member)s?(?: #?\d+)?$/i;
const COPY_COUNT = /\s+\(?(?:[x×]\s?(\d+)|(\d+)\s?[x×])\)?$/i;
const MAX_NAME_LENGTH = 40;

/** Splits the text in a box into a name that the notation allows, and captions such as `Redis` or `3 instances`. */
export function splitBoxText({ id, text }: SketchBox): { name: string; captions: string[] } {
  const [first = id, second = '', ...others] = text;
  const isWrapped =
    (NAME_ENDING.test(second) && !/\)$/.test(first) && !first.toLowerCase().includes(second.toLowerCase())) ||
    /[&/+]$/.test(first);
  const [heading, lines] = isWrapped ? [`${first} ${second}`, others] : [first, [second, ...others]];
  const [, countAfter, countBefore] = COPY_COUNT.exec(heading) ?? [];
  const count = countAfter ?? countBefore;
  const [, title = heading, remark = ''] =
    /^(.*?[\p{L}\p{N}].*?)\s*(?:[(（]|:\s(?=\d))(.*?)[)）]?$/u.exec(heading.replace(COPY_COUNT, '')) ?? [];
  const fullName = title.replace(COPY_COUNT, '');
  const captions = [
    remark,
    ...lines.map((line) => line.replace(/^\((.*)\)$/, '$1')),
    count === undefined ? '' : `${count} instances`,
    fullName.length > MAX_NAME_LENGTH ? fullName : '',
  ];
  return { name: convertToName(fullName) || 'Component', captions: captions.filter((line) => line !== '') };
}

/**
 * The name counts first, followed by the shape and the first caption.
 *
 * @param isEntrance Whether arrows leave the box and none arrives, which makes `Web App` a client.
 * @returns The term, or `undefined` if nothing says what the box is.
 */
export function classifyBox(box: SketchBox, isEntrance: boolean): Term | undefined {
  const { stereotype, suggestedKind, text } = box;
  const { name, captions } = splitBoxText(box);
  const declaredKind = findDeclaredKind(text[1] ?? '');
  if (declaredKind !== undefined && declaredKind !== 'service') return { kind: declaredKind };
  if (stereotype === 'person') return { kind: 'client' };
  const named = recognizeTerm(name);
  const product = captions.map(findProductTerm).find((term) => term !== undefined);
  if (stereotype === 'external' && !isStorage(named) && !suggestedKind) return { kind: 'external' };
  // A cylinder holds data, even if it is named after the service that owns it.
  const isOverruled =
    suggestedKind !== undefined && (named === undefined || (named.isGeneric === true && !isStorage(named)));
  if (isOverruled) return refineTerm({ kind: suggestedKind, isGeneric: true }, product);
  const term = named ? refineTerm(named, product) : recognizeTerm(captions[0] ?? '');
  return term?.role === 'frontend' && isEntrance ? { kind: 'client' } : term;
}

/** Returns the kind that a caption starts with if it is written exactly as in the notation. */
export function findDeclaredKind(caption: string): ComponentKindId | undefined {
  const [type = ''] = splitSettingPhrases(caption);
  const kind = findComponentKindByAlias(type);
  return kind !== undefined && formatComponentKind(kind) === type ? kind : undefined;
}

/** Keeps the phrases that unambiguously set a figure of this kind, and only the first for each setting. */
export function listValidSettings(kind: ComponentKindId, phrases: readonly string[]): string[] {
  const definitions: ComponentSettingDefinitions = componentKinds[kind].settings;
  const bySetting = new Map<string, string>();
  for (const phrase of phrases) {
    const parsed =
      /\d|^standby$/.test(phrase) && !/^[\d.,]+$/.test(phrase)
        ? parseSettingPhrase(definitions, phrase)
        : undefined;
    if (parsed && 'setting' in parsed && !bySetting.has(parsed.setting))
      bySetting.set(parsed.setting, phrase);
  }
  return [...bySetting.values()];
}

/** Removes whatever has a meaning in the notation, such as colons, commas and arrows. */
function convertToName(text: string): string {
  const name = text
    .replace(/\s*&\s*/g, ' and ')
    .replace(/\s*:\s+/g, ' - ')
    .replace(/#(?=\d)/g, '')
    .replace(/[-=.~]*[<>→←↔⇒]+[-=.~]*|[:,;|"“”`()[\]{}#*]|\/\//g, ' ')
    .replace(/\s+/g, ' ')
    .replace(/^(?:[^\p{L}\p{N}]+|\d+[.)] )+/u, '')
    .replace(/^((?:availability )?zone|az|region|in) /i, '$1-');
  const cut = name.length > MAX_NAME_LENGTH ? name.slice(0, MAX_NAME_LENGTH + 1).replace(/ \S*$/, '') : name;
  return cut.replace(/[\s./+–—-]+$/, '');
}

const ZONE_TITLE = /\b(?:availability zone|zone|az)[\s:-]*([a-z]|\d[a-z]?|[a-z]{2}-[a-z]+-\d[a-z])\b/i;
const REGION_TITLE =
  /\b((?:us|eu|ap|sa|ca|me|af)[- ](?:north|south|east|west|central)+(?:-\d)?)\b|^region\b[\s:-]*([\w-]+)|^([\w-]+) region\b/i;

/** Turns the groups around a box, innermost first, into phrases such as `in zone a` and `in group Data`. */
export function describePlacement(groups: readonly SketchGroup[]): string[] {
  const [zone] = groups.flatMap(({ title }) => ZONE_TITLE.exec(title)?.[1] ?? []);
  const [region] = groups.flatMap(({ title }) => REGION_TITLE.exec(title)?.slice(1).find(Boolean) ?? []);
  const group = convertToName(
    groups
      .find(({ title }) => !ZONE_TITLE.test(title) && !REGION_TITLE.test(title))
      ?.title.split(/ [–—] |[(（]/)[0] ?? '',
  );
  return [
    ...(region !== undefined ? [`in Region ${region}`] : zone !== undefined ? [`in zone ${zone}`] : []),
    ...(group === '' ? [] : [`in group ${group}`]),
  ];
}
