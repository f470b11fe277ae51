/** Writes the line that gives a component a size, so that advice about a size can be followed as it stands. */
import { isEqual, once, uniq } from 'es-toolkit';
import { COMPONENT_SIZES, SIZE_UNITS } from '../catalog/index.ts';
import { formatComponent } from './format.ts';
import { type Line, splitIntoLines } from './lines.ts';
import { parseFlowDesign } from './parse.ts';
import { type Script, splitScript } from './sql/ddl/script.ts';
import { COMPONENT_TYPES, type Component, type ComponentSize, type Mistake } from './syntax.ts';
import { COMMENT, findWord, isWord, joinTokens, MAX_TOKENS_PER_LINE, splitAt } from './tokens.ts';

export interface SizeChange {
  readonly component: Component;
  /** Only the sizes that change. */
  readonly size: ComponentSize;
}

interface SizeEdit {
  /** The component's whole line, such as `redis: redis, 4 shards`. */
  readonly declaration: string;
  /** The numbers of the lines that it replaces. A component that is only used, as in `table t in redis`, has none. */
  readonly replacedLines: readonly number[];
}

const COUNT = String.raw`\b\d+(?:,\d{3})*(?:\.\d+)? ?(?:read )?`;
const COUNTED_UNITS = Object.values(SIZE_UNITS).flatMap(({ singular, plural }) => (plural ? singular : []));
const COUNTED_SIZE = new RegExp(String.raw`${COUNT}(?:${COUNTED_UNITS.join('|')})s?\b`, 'gi');

/** Lists the new sizes, each with a `text` such as `8 vCPUs`. */
export const listSizes = ({ component, size }: SizeChange) =>
  (Object.keys(size) as (keyof ComponentSize)[]).map((name) => {
    // Kinesis calls a partition a shard.
    const { singular, plural } =
      SIZE_UNITS[name === 'partitions' && component.size.kinesis ? 'shards' : name];
    const count = size[name];
    return { name, unit: singular, text: plural ? `${count} ${count === 1 ? singular : plural}` : singular };
  });

/** Keeps the learner's wording, unless that states a size in other terms, such as an instance class. */
function createEdit(writtenLines: readonly Line[], change: SizeChange): SizeEdit {
  const { component } = change;
  const { tokens = [] } =
    writtenLines.find(({ tokens: [name, colon] }) => name?.value === component.name && isWord(colon, ':')) ??
    {};
  let reworded = joinTokens(tokens);
  for (const { name, unit, text } of listSizes(change))
    reworded =
      component.size[name] === undefined
        ? `${reworded}, ${text}`
        : reworded.replace(new RegExp(String.raw`${COUNT}${unit}s?\b`, 'i'), text);
  const size = { ...component.size, ...change.size };
  const hasNewSize = isEqual(parseFlowDesign(reworded).design.components[0]?.size, size);
  return {
    declaration: hasNewSize ? reworded : formatComponent({ ...component, size }),
    replacedLines: uniq(tokens.map(({ line }) => line)),
  };
}

/** Returns an imperative in lowercase, such as "add the line `redis: redis, 4 shards`". */
export const describeEdit = ({ declaration, replacedLines: [first, ...others] }: SizeEdit): string =>
  first === undefined
    ? `add the line \`${declaration}\``
    : `replace ${others.length > 0 ? `lines ${first} to ${others.at(-1)}` : `line ${first}`} with \`${declaration}\``;

/** Writes sizes into a design. New declarations go at the end, so that every line keeps the number that a verdict cites. */
export function writeSizes(
  text: string,
  changes: readonly SizeChange[],
): { text: string; edits: SizeEdit[] } {
  const writtenLines = splitIntoLines(splitScript(text).rest);
  const edits = changes.map((change) => createEdit(writtenLines, change));
  const lines = text.split(/\r\n?|\n/);
  for (const { declaration, replacedLines } of edits) {
    if (replacedLines.length === 0) lines.push(declaration);
    for (const [index, number] of replacedLines.entries()) {
      const line = lines[number - 1] ?? '';
      lines[number - 1] = line.replace(line.replace(COMMENT, '').trim(), () =>
        index === 0 ? declaration : '',
      );
    }
  }
  return { text: lines.join('\n'), edits };
}

/** Finds the store of a table or a cache, or the service of a flow, from a line that could not be parsed. */
function findOwner({ tokens, number }: Line, components: readonly Component[]): Component | undefined {
  const isFlow = isWord(tokens[0], 'on', 'every');
  const [head = [], ...options] = splitAt(tokens, ',');
  const isBackground = isWord(head[0], 'every') || head.some((token) => isWord(token, 'in'));
  const name = isFlow
    ? (options.find(([first]) => isWord(first, 'in'))?.[1]?.value ?? (isBackground ? 'worker' : 'api'))
    : (head[findWord(head, ['in']) + 1]?.value ??
      (components.length === 0 ? 'postgres' : components.find(({ type }) => type === 'postgres')?.name));
  const type = isFlow ? 'service' : COMPONENT_TYPES.find((one) => one === name);
  return (
    components.find((one) => one.name === name) ??
    (name && type ? { name, type, size: {}, line: number } : undefined)
  );
}

function adviseOnSizes(
  sizes: string,
  component: Component | undefined,
  writtenLines: readonly Line[],
): string {
  const removal = `A size goes on a component’s own line. Remove \`${sizes}\` here`;
  if (!component) return `${removal}, and declare the store, as in \`db: postgres, 8 vCPUs\`.`;
  const { name, type } = component;
  if (Object.keys(COMPONENT_SIZES[type]).length === 0)
    return `Remove \`${sizes}\`. A \`${type}\` component has no size to choose.`;
  const { design, errors } = parseFlowDesign(`${name}: ${type}, ${sizes}`);
  const size = design.components[0]?.size;
  return size
    ? `${removal}, and ${describeEdit(createEdit(writtenLines, { component, size }))}.`
    : `${removal}. ${errors[0]?.message ?? ''}`;
}

/** Rewords the syntax error of a table, a cache or a flow that has a size on its line. */
export function explainMisplacedSizes(
  script: Script,
  { lines, design }: ReturnType<typeof parseFlowDesign>,
  mistakes: readonly Mistake[],
): Mistake[] {
  const getWrittenLines = once(() => splitIntoLines(script.rest));
  const explained = new Map(mistakes.map(({ line }): [number, string | undefined] => [line, undefined]));
  for (const line of [...lines, ...script.statements]) {
    const { tokens } = line;
    if (!isWord(tokens[0], 'table', 'cache', 'create', 'on', 'every') || isWord(tokens[1], ':')) continue;
    const blamed = tokens.find((token) => explained.has(token.line));
    if (!blamed || tokens.length > MAX_TOKENS_PER_LINE) continue;
    const sizes = [
      ...(joinTokens(tokens.filter(({ kind }) => kind !== 'string')).match(COUNTED_SIZE) ?? []),
      ...splitAt(tokens, ',').flatMap(([first]) =>
        first && isWord(first, 'standby', 'shield') ? first.value : [],
      ),
    ].join(', ');
    if (sizes)
      explained.set(blamed.line, adviseOnSizes(sizes, findOwner(line, design.components), getWrittenLines()));
  }
  return mistakes.map((one) => ({ ...one, message: explained.get(one.line) ?? one.message }));
}
