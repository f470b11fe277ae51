/**
 * Prints a random sample of exported names, field names, union tags and comments for a readability check. Give the sample
 * to someone who has not seen the project, ask what each item means, and compare the answers with the code.
 *
 * @example
 * node tools/readability-sample.ts 7              # the sample for seed 7
 * node tools/readability-sample.ts 7 --locations  # the same sample, with the file and line of each item
 */
import { globSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { createRandomStream, shuffleList } from '@quorum/sim';
import { truncate } from '@quorum/util';
import { parseSync, type Span, type TSType, type TSTypeLiteral, Visitor } from 'oxc-parser';

const NAME_COUNT = 100;
const FIELD_COUNT = 100;
const COMMENT_COUNT = 40;
const MAX_TYPE_LENGTH = 160;
const EXPORTED_NAME = /^export (?:async |abstract )?(?:function\*?|const|class|interface|type) \w+/gm;
/** Matches a doc comment or a run of line comments, together with the line of code that follows. */
const COMMENT = /^ *(?:\/\*\*[\s\S]*?\*\/\n|(?: *\/\/ (?!biome-ignore).*\n)+).*/gm;

interface SourceFile {
  readonly path: string;
  readonly code: string;
}

interface SampleItem {
  readonly text: string;
  /** The item's position in its file, in characters. */
  readonly offset: number;
}

const { values, positionals } = parseArgs({
  options: { locations: { type: 'boolean' } },
  allowPositionals: true,
});
const seed = Number(positionals[0] ?? 1);
const files: SourceFile[] = globSync(
  '{src,packages/*/src,adapters,web,scenarios,content/exercises}/**/*.{ts,tsx}',
)
  .sort()
  .map((path) => ({ path, code: readFileSync(path, 'utf8') }));

const listMatches = (pattern: RegExp, { code }: SourceFile): SampleItem[] =>
  [...code.matchAll(pattern)].map((match) => ({ text: match[0].trim(), offset: match.index }));

/**
 * Lists the fields and string tags of a file's interfaces and type aliases, such as `RunConfig.seed: number` and
 * `'ok' in OperationOutcome: 'ok' | 'fail' | 'unknown'`. A field of a discriminated union is shown with its variant, as
 * in `Fault{kind: 'crash'}.node: NodeId`. Comments are left out, because a name should need none.
 */
function listFieldsAndTags({ path, code }: SourceFile): SampleItem[] {
  const items: SampleItem[] = [];
  /** The name of the type that is being visited, followed by the fields that lead to the current node. */
  const owners: string[] = [];
  /** The tag of each variant that has been found so far, such as `{kind: 'crash'}`, by the offsets of its other fields. */
  const variantTags = new Map<number, string>();
  const quote = ({ start, end }: Span) =>
    truncate(
      code
        .slice(start, end)
        .replace(/\/\*[\s\S]*?\*\/|\/\/.*|readonly /g, '')
        .replace(/\s+/g, ' ')
        .trim(),
      MAX_TYPE_LENGTH,
    );
  const addTags = (type: TSType) => {
    const members = type.type === 'TSUnionType' ? type.types : [type];
    for (const member of members) {
      if (member.type !== 'TSLiteralType' || !code.startsWith("'", member.start)) continue;
      const union = members.length > 1 ? `: ${quote(type)}` : '';
      items.push({ text: `${quote(member)} in ${owners.join('')}${union}`, offset: member.start });
    }
  };
  const recordVariant = ({ members }: TSTypeLiteral) => {
    const tag = members.find((member) => /^\w+: '/.test(quote(member)));
    if (!tag) return;
    for (const member of members) {
      if (member !== tag) variantTags.set(member.start, `{${quote(tag).replace(/[;,]$/, '')}}`);
    }
  };
  new Visitor({
    TSUnionType({ types }) {
      for (const type of types) if (type.type === 'TSTypeLiteral') recordVariant(type);
    },
    TSInterfaceDeclaration: ({ id }) => owners.push(id.name),
    'TSInterfaceDeclaration:exit': () => owners.pop(),
    TSTypeAliasDeclaration({ id, typeAnnotation }) {
      owners.push(id.name);
      addTags(typeAnnotation);
    },
    'TSTypeAliasDeclaration:exit': () => owners.pop(),
    TSPropertySignature({ key, typeAnnotation, start }) {
      // A type that is written inline, such as a parameter's, has no name to show.
      if (owners.length === 0) return;
      owners.push(`${variantTags.get(start) ?? ''}.${quote(key)}`);
      if (!typeAnnotation) return;
      items.push({ text: `${owners.join('')}${quote(typeAnnotation)}`, offset: start });
      addTags(typeAnnotation.typeAnnotation);
    },
    'TSPropertySignature:exit': () => owners.pop(),
  }).visit(parseSync(path, code).program);
  return items;
}

function printSample(title: string, count: number, listItems: (file: SourceFile) => SampleItem[]): void {
  const items = files.flatMap((file) => listItems(file).map((item) => ({ file, ...item })));
  const sample = shuffleList(items, createRandomStream(seed, title)).slice(0, count);
  console.log(`# ${title}`);
  for (const [index, { file, text, offset }] of sample.entries()) {
    const line = file.code.slice(0, offset).split('\n').length;
    const location = values.locations ? ` (${file.path}:${line})` : '';
    console.log(`${index + 1}.${location} ${text}`);
  }
}

printSample('Exported names', NAME_COUNT, (file) => listMatches(EXPORTED_NAME, file));
printSample('Fields and union tags', FIELD_COUNT, listFieldsAndTags);
printSample('Comments', COMMENT_COUNT, (file) => listMatches(COMMENT, file));
