/** Gives each box of a sketch a name and a kind, and attaches the arrows of groups to their boxes. */
import type { ComponentSettingDefinitions } from '../../model/kind.ts';
import { type ComponentKindId, componentKinds } from '../../model/kinds/index.ts';
import { findComponentKindByAlias, formatComponentKind } from '../kind-names.ts';
import { parseSettingPhrase } from '../phrases.ts';
import { splitSettingPhrases } from '../statements.ts';
import {
  ArchitectureGraph,
  type GraphNode,
  isBroker,
  isCompute,
  isFrontDoor,
  isStoreOrCache,
} from './graph.ts';
import { checkDiagramSize, type Sketch, type SketchBox, type SketchGroup } from './sketch.ts';
import {
  findProductTerm,
  findStorageProduct,
  isStorage,
  recognizeTerm,
  refineTerm,
  type Term,
} from './vocabulary.ts';

/** A box such as `... more servers` only says that there could be more of its neighbors. */
const ELLIPSIS = /^(?:\.{2,}|…|etc\b|and (?:so on|more)|\+ ?\w+ more|more\b.*(?:\.{2,}|…)$)/i;

/** A group such as `Crawler Pod 2` shows what is inside one instance. */
const NUMBERED_INSTANCE = /\b(?:pod|instance|node|server|worker) (?:\d+|n)$/i;

export function buildGraph(sketch: Sketch): ArchitectureGraph {
  const graph = new ArchitectureGraph(sketch.format);
  const nodesById = new Map<string, GraphNode>();
  const addBox = (box: SketchBox) => {
    const node = createNode(box, listEnclosingGroups(sketch, box.group));
    graph.nodes.push(node);
    nodesById.set(box.id, node);
    return node;
  };
  for (const box of sketch.boxes) addBox(box);
  for (const { id, text } of sketch.boxes) {
    const node = nodesById.get(id);
    if (node && ELLIPSIS.test(text[0] ?? '')) node.role = 'ellipsis';
  }
  const listMembers = (id: string) =>
    sketch.boxes
      .filter((box) => listEnclosingGroups(sketch, box.group).some((group) => group.id === id))
      .flatMap((box) => nodesById.get(box.id) ?? []);

  const ends = new Set(sketch.arrows.flatMap(({ from, to }) => [from, to]));
  for (const group of sketch.groups.filter(({ id }) => ends.has(id) && !nodesById.has(id))) {
    const members = listMembers(group.id);
    const whole = createNode({ id: group.id, text: group.title.split(/ [–—] /), line: group.line }, []);
    const isInternalPart = ({ basis, role, kind }: GraphNode) =>
      basis !== 'name' || role === 'operations' || kind === whole.kind;
    const isCluster = /\bcluster\b/i.test(group.title) && (isBroker(whole) || isStoreOrCache(whole));
    const hasConnectedMember = sketch.boxes.some(
      ({ id }) =>
        members.some((member) => member === nodesById.get(id) && member.role !== 'operations') &&
        ends.has(id),
    );
    const isOneComponent =
      ((isCluster || isBroker(whole)) &&
        members.every(isInternalPart) &&
        !/s$/i.test(isCluster ? '' : group.title)) ||
      (isCompute(whole) && NUMBERED_INSTANCE.test(group.title));
    if (members.length > 0 && (!isOneComponent || hasConnectedMember)) continue;
    graph.nodes = [...graph.nodes.filter((node) => !members.includes(node)), whole];
    for (const [id, node] of nodesById) if (members.includes(node)) nodesById.set(id, whole);
    nodesById.set(group.id, whole);
    if (members.length > 0)
      graph.assume(
        group,
        `The boxes in \`${whole.name}\` are its internal parts, so it is simulated as one component.`,
      );
  }

  const boxArrows = sketch.arrows.map(({ from, to }) => ({
    from: nodesById.get(from),
    to: nodesById.get(to),
  }));
  const resolveEnd = (id: string, side: 'from' | 'to', line: number): GraphNode[] => {
    const node = nodesById.get(id);
    if (node) return [node];
    const members = [...new Set(listMembers(id))];
    if (members.length === 0) return [addBox({ id, text: [], line })];
    // An arrow enters a group at the start of its inner paths, and leaves it at their last service.
    const inner = boxArrows.flatMap(({ from, to }) =>
      from && to && from !== to && members.includes(from) && members.includes(to) ? [{ from, to }] : [],
    );
    const candidates =
      side === 'to'
        ? members.filter((member) => !inner.some(({ to }) => to === member))
        : members.filter(
            (member) =>
              !isStoreOrCache(member) &&
              !inner.some(({ from, to }) => from === member && !isStoreOrCache(to)),
          );
    // A group with a gateway is entered there, and only the boxes that run code make its calls.
    const preferred = candidates.filter(side === 'to' ? isFrontDoor : (one) => !isFrontDoor(one));
    const isEntrance = side === 'to' && inner.some(({ from }) => preferred.includes(from));
    if (preferred.length > 0 && (side === 'from' || isEntrance)) return preferred;
    return candidates.length > 0 ? candidates : members;
  };
  for (const { from, to, label, heads, isDotted = false, line } of sketch.arrows) {
    const [sources, targets] = [resolveEnd(from, 'from', line), resolveEnd(to, 'to', line)];
    const group = sketch.groups.find(({ id }) => (id === from || id === to) && !nodesById.has(id));
    if (group && sources.length + targets.length > 2) {
      graph.groupArrowLines.push(line);
      graph.assume({ line }, `The arrows of the group \`${group.title}\` apply to the boxes in it.`);
    }
    checkDiagramSize('arrows', graph.edges.length + sources.length * targets.length, line);
    checkDiagramSize('boxes', graph.nodes.length, line);
    for (const source of sources)
      for (const target of targets) {
        // Between a layer of services and a layer of stores, `Order DB` belongs to `Order Service`.
        const owners = isStoreOrCache(target) ? sources.filter((one) => isNamedAfter(target, one)) : [];
        if (targets.length > 1 && owners.length > 0 && !owners.includes(source)) continue;
        // An arrow to a layer of services means that each request needs one of them, not all of them.
        const isSpread = isCompute(source) && targets.length > 2 && targets.every(isCompute);
        const settings = isSpread ? [`${Math.ceil(100 / targets.length)}%`] : [];
        if (source !== target || sketch.format === 'arrows')
          graph.edges.push({ from: source, to: target, label, heads, isAsync: isDotted, settings, line });
      }
  }
  return graph;
}

const getSubject = ({ name }: GraphNode) => name.toLowerCase().split(' ', 1)[0]?.replace(/s$/, '');
const isNamedAfter = (store: GraphNode, service: GraphNode): boolean =>
  isCompute(service) && getSubject(store) === getSubject(service);

/** Lists the groups around a box, starting with the innermost. */
function listEnclosingGroups({ groups }: Sketch, innermost: string | undefined): SketchGroup[] {
  const enclosing = new Set(groups.filter(({ id }) => id === innermost).slice(0, 1));
  for (const { parent } of enclosing)
    for (const group of groups) if (group.id === parent) enclosing.add(group);
  return [...enclosing];
}

/** A line that only finishes the name above it, as in `Metadata<br>Service`. */
const NAME_ENDING =
  /^(?:service|server|balancer|gateway|worker|queue|cache|database|db|store|storage|cluster|client|app|api|engine|limiter|processor|index|manager|broker|proxy|replica|device|consumer|system|bus|dashboard|handler|member)s?(?: #?\d+)?$/i;
const COPY_COUNT = /\s+\(?(?:[x×]\s?(\d+)|(\d+)\s?[x×])\)?$/i;
const MAX_NAME_LENGTH = 40;

function createNode(box: SketchBox, groups: readonly SketchGroup[]): GraphNode {
  const [first = box.id, second = '', ...others] = box.text;
  const declaredKind = findDeclaredKind(second);
  const isWrapped =
    (NAME_ENDING.test(second) && !/\)$/.test(first) && !first.toLowerCase().includes(second.toLowerCase())) ||
    /[&/+]$/.test(first) ||
    /^\S+\?$/.test(second);
  const [heading, lines] = isWrapped ? [`${first} ${second}`, others] : [first, [second, ...others]];
  const [, count, countBefore] = COPY_COUNT.exec(heading) ?? [];
  const [, title = heading, remark = ''] =
    /^(.*?[\p{L}\p{N}].*?)\s*(?:[(（]|:\s(?=\d))(.*?)[)）]?$/u.exec(heading.replace(COPY_COUNT, '')) ?? [];
  const name = convertToName(title.replace(COPY_COUNT, '')) || convertToName(box.id) || 'Component';
  const captions = [remark, ...lines]
    .map((line) => line.replace(/^\((.*)\)$/, '$1'))
    .filter((line) => line !== '');
  const phrases = [
    ...captions.flatMap(splitSettingPhrases),
    ...((count ?? countBefore) ? [`${count ?? countBefore} instances`] : []),
  ];
  const isDeclared = declaredKind !== undefined && listValidSettings(declaredKind, phrases).length > 0;
  const { term, basis } = isDeclared
    ? { term: { kind: declaredKind }, basis: 'declaration' as const }
    : classifyBox(box, title, captions, groups);
  return {
    name,
    kind: term.kind,
    role:
      basis === 'declaration'
        ? term.role
        : isNote(box, groups)
          ? 'note'
          : isProcessStep(box, title)
            ? 'step'
            : term.role,
    basis,
    isApproximate: term.isApproximate,
    isTentative: term.isHeadOnly === true && box.suggestedKind === undefined,
    isDecision: box.isDiamond === true || box.text.some((line) => /[?？]$/.test(line)),
    groupTitles: groups.map((group) => group.title),
    captions,
    settings: listValidSettings(term.kind, phrases),
    placement: describePlacement(groups),
    line: box.line,
  };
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
export function convertToName(text: string): string {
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

const EXTERNAL_GROUP =
  /\b(?:externals?|(?:external|(?:third|3rd)[- ]party) (?:service|system|api|dependenc|integration)\w*|(?:third|3rd)[- ]part(?:y|ies)|providers?|vendors?|payment processors)$/i;

/** The boxes in such a group are topics, whatever they are named after. */
const BROKER_GROUP = /^(?:(?:apache )?kafka(?: (?:topics?|input|output))?|(?:\w+ )?topics)$/i;

const STORAGE_CAPTION = /^(?:(?!\w+s )\w+ )?(?:topic|queue|table|bucket)$/i;

/** Plural nouns in snake case, such as `order_items`, are how tables are named. */
const TABLE_NAME = /^[a-z]+(?:_[a-z]+)+[^s_]s$/;

/** A sentence, or a role that any kind of component can have, does not say what the boxes in a group are. */
const UNINFORMATIVE_GROUP = /^(?:\w+ ){3}\w|\b(?:master|primary|standby)\b(?! (?:db|database))/i;

const isInfrastructure = (term: Term): boolean =>
  isStorage(term) || term.kind === 'cdn' || term.kind === 'dns' || term.role === 'operations';

/** A box is not a subnet just because its caption or its group says that it is in one. */
const isPassage = ({ role }: Term): boolean => role === 'network' || role === 'feature';

const contradictsStereotype = ({ stereotype }: SketchBox, { kind, role }: Term): boolean =>
  stereotype === 'internal' && (role === 'person' || kind === 'external');

/** The name counts first, followed by the shape, a caption and the group. The box's id is the last resort. */
function classifyBox(
  box: SketchBox,
  title: string,
  captions: readonly string[],
  groups: readonly SketchGroup[],
): { readonly term: Term; readonly basis: GraphNode['basis'] } {
  if (box.stereotype === 'person') return { term: { kind: 'client', role: 'person' }, basis: 'declaration' };
  const named = recognizeTerm(title);
  const product = captions.map(findProductTerm).find((term) => term !== undefined);
  const groupTitle = groups[0]?.title ?? '';
  if (
    box.stereotype === 'external' &&
    !(named && (isInfrastructure(named) || named.role === 'device')) &&
    !box.suggestedKind
  )
    return { term: { kind: 'external' }, basis: 'declaration' };
  // A cylinder holds data, even if it is named after the service that owns it.
  if (box.suggestedKind && isStorage({ kind: box.suggestedKind }) && !(named && isInfrastructure(named))) {
    const described = findStorageProduct(box.text.join(' ')) ?? captions.map(recognizeTerm).find(isStorage);
    if (described) return { term: described, basis: 'caption' };
    const isOtherProduct = named !== undefined && !named.isGeneric && !/firebase/i.test(title);
    if (!isOtherProduct && !BROKER_GROUP.test(groupTitle))
      return { term: { kind: /\borigin\b/i.test(title) ? 's3' : box.suggestedKind }, basis: 'shape' };
  }
  if (BROKER_GROUP.test(groupTitle) && (named === undefined || named.isHeadOnly || named.kind === 'gateway'))
    return { term: { kind: 'kafka' }, basis: 'group' };
  // `Fetched Pages (Kafka topic)` is named after what it holds.
  const container = STORAGE_CAPTION.test(captions[0] ?? '') ? recognizeTerm(captions[0] ?? '') : undefined;
  if (named?.isHeadOnly && !isStorage(named) && container) return { term: container, basis: 'caption' };
  // A cylinder labeled `Users` holds users, and a C4 container named `Admin` is not a person.
  const isOverruled =
    named?.isHeadOnly === true &&
    ((box.suggestedKind !== undefined && !isStorage(named)) ||
      contradictsStereotype(box, named) ||
      (named.role === 'operations' && isStorage(product)));
  if (named !== undefined && !isOverruled) {
    // The name says that it is a service, and the group only says who runs it.
    const isExternal =
      named.kind === 'service' &&
      (named.role === undefined || /site/i.test(title)) &&
      EXTERNAL_GROUP.test(groupTitle);
    if (isExternal) return { term: { kind: 'external' }, basis: 'group' };
    const refined =
      /object|blob|bucket/i.test(title) && named.kind === 's3' ? named : refineTerm(named, product);
    // A topic in a Kafka group is a Kafka topic.
    const isInKafka = refined.kind === 'topic' && refined.isGeneric && /kafka/i.test(groupTitle);
    return { term: isInKafka ? { kind: 'kafka' } : refined, basis: 'name' };
  }
  if (box.suggestedKind !== undefined) {
    const described = product ?? captions.map(recognizeTerm).find(isStorage);
    return isStorage(described) && described
      ? { term: described, basis: 'caption' }
      : { term: { kind: box.suggestedKind }, basis: 'shape' };
  }
  // A long caption is a description, and the last word of `reads from Kafka` does not say what the box is.
  const isTypeCaption = (caption: string) =>
    caption.split(' ').length <= 3 && !/^[a-z]+(?:s|ed|ing) |%/.test(caption);
  const findTerm = (texts: readonly string[]) =>
    texts
      .map(recognizeTerm)
      .find(
        (term) =>
          term !== undefined &&
          term.role !== 'operations' &&
          !isPassage(term) &&
          !contradictsStereotype(box, term),
      );
  const captioned = findTerm(captions.slice(0, 1).filter(isTypeCaption));
  if (captioned !== undefined && !isOverruled) return { term: captioned, basis: 'caption' };
  if (EXTERNAL_GROUP.test(groupTitle)) return { term: { kind: 'external' }, basis: 'group' };
  const grouped = UNINFORMATIVE_GROUP.test(groupTitle) ? undefined : recognizeTerm(groupTitle);
  if (
    grouped !== undefined &&
    !isPassage(grouped) &&
    (['client', 'service', 'processor'].includes(grouped.kind) || isInfrastructure(grouped))
  )
    return { term: grouped, basis: 'group' };
  if (TABLE_NAME.test(title)) return { term: { kind: 'database' }, basis: 'name' };
  const identified = isOverruled || isArbitraryId(box.id, title) ? undefined : findTerm([box.id]);
  if (identified !== undefined) return { term: identified, basis: 'caption' };
  return { term: { kind: 'service' }, basis: box.stereotype === 'internal' ? 'declaration' : 'default' };
}

/** A short id often just counts boxes, as `S3` does after `S2`, or abbreviates a name, as `DB` does `Debounce`. */
const isArbitraryId = (id: string, name: string): boolean =>
  /^[a-z]\d+$/i.test(id) ||
  (/^[a-z]{1,3}\d*$/i.test(id) && new RegExp(`^${[...id.replace(/\d/g, '')].join('.*')}`, 'i').test(name));

const ACTION =
  /^(?:\d+[.)]\s*)?(?:(?:check|return|send|get|fetch|save|validate|verify|generate|create|update|delete|calculate|compute|parse|extract|show|display|render|select|choose|pick|determine|wait|handle|apply|add|remove|set|mark|reject|allow|deny|define|identify|receive|enter|click|open|submit|notify|insert|increment|look ?up|forward|convert|run|use|try|is|has|does|do|find|make|go|step)\s|(?:store|write|read|log|publish|push|route|redirect|upload|load|query|process)\s(?:\w+\s)?(?:to|in|into|from)\s)/i;
const OUTCOME =
  /^(?:(?:http )?[1-5]\d\d\b|(?:start|begin|end|stop|done|finish|success|failure|error|reject(?:ed)?|allow(?:ed)?|den(?:y|ied)|yes|no|retry|(?:cache )?(?:hit|miss))$|(?:GET|POST|PUT|DELETE) \/|(?:response|reply|results?) (?:to|sent|returned)\b|(?:token|response) stream$|debounce$)|\b(?:response|results?|[1-5]\d\d (?:ok|error))$/i;

/** In `Click Receivers` or `Update Scheduler`, the first word is a noun. */
const AGENT_NOUN_PHRASE =
  /^\w+ (?!customer|provider|transfer|parameter|container)(?:[a-z]{5,}[eo]r|ui|app)s?$/i;

const NOTE_TITLE =
  /^(?:notes?|legend|key (?:concept|point|insight)s?|tips?|pros|cons|benefits|trade-?offs?|assumptions)\b\s*(?::|$)/i;
const MIN_WORDS_IN_PROSE = 7;

/** Checks whether a box is a note, an entry of a legend or a calculation. */
function isNote({ id, text, suggestedKind }: SketchBox, groups: readonly SketchGroup[]): boolean {
  const [heading = ''] = text;
  if ([heading, ...groups.map(({ title }) => title)].some((title) => NOTE_TITLE.test(title))) return true;
  if (suggestedKind !== undefined) return false;
  const isProse =
    /^[^(]*(?:[:.!]$|[a-zA-Z]{2}\. )/.test(heading) && heading.split(' ').length >= MIN_WORDS_IN_PROSE;
  const term = recognizeTerm(heading);
  const isNamed = term !== undefined && !term.isHeadOnly;
  const isCalculation = text.some((line) => /\d\W* [×*/+-] \W*\d.*[=≈]/.test(line));
  return (
    isProse ||
    (!isNamed &&
      (isCalculation || (text.length > 0 && heading !== id && /^(?:note|legend|annotation)_?\d*$/i.test(id))))
  );
}

/** Checks whether a box is a decision, an action or an outcome instead of a component. */
function isProcessStep(box: SketchBox, title: string): boolean {
  if (box.stereotype !== undefined || box.suggestedKind !== undefined) return false;
  if (box.text.some((line) => /[?？]$/.test(line))) return true;
  const term = recognizeTerm(title);
  if (OUTCOME.test(title)) return !/[/+&]/.test(title) || !isStorage(term);
  if (term !== undefined && term.isHeadOnly !== true) return false;
  return isAction({ name: title }) || (box.isDiamond === true && term === undefined);
}

export const isAction = ({ name }: Pick<GraphNode, 'name'>): boolean =>
  ACTION.test(name) && !AGENT_NOUN_PHRASE.test(name);

const ZONE_TITLE = /\b(?:availability zone|zone|az)[\s:-]*([a-z]|\d[a-z]?|[a-z]{2}-[a-z]+-\d[a-z])\b/i;
const REGION_TITLE =
  /\b((?:us|eu|ap|sa|ca|me|af)[- ](?:north|south|east|west|central)+(?:-\d)?)\b|^region\b[\s:-]*([\w-]+)|^([\w-]+) region\b/i;

function describePlacement(groups: readonly SketchGroup[]): string[] {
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
