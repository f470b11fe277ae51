/** Cosmetic changes that someone might make to pass off a published solution as their own. */
import { transformSync } from 'esbuild';
import { transform } from 'sucrase';

type Disguise = (source: string) => string;

const stripTypes: Disguise = (source) =>
  transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;

/** Renames every variable and function with a real scope-aware renamer, which reuses short names. */
const renameAndReformat: Disguise = (source) =>
  transformSync(source, { loader: 'ts', format: 'esm', minifyIdentifiers: true }).code;

/** Reverses the blocks between blank lines that start at the given indentation. */
const reorderBlocks = (source: string, indentation = '') =>
  source
    .split(new RegExp(`\\n\\n(?=${indentation}\\S)`))
    .reverse()
    .join('\n\n');

/** Inserts a statement after every fourth simple statement inside a function. */
function insertDeadCode(source: string, createStatement: (n: number) => string): string {
  let count = 0;
  return source.replace(/^ {2,}(?:node|const)\b.*;$(?!\s*else)/gm, (line) =>
    ++count % 4 === 0 ? `${line}\n${createStatement(count)}` : line,
  );
}

const addDeadCode: Disguise = (source) =>
  `${insertDeadCode(source, (n) => `var unused${n} = ${n} * 2;`)}\nfunction describe(list) { return list.map((one) => String(one)).join(); }`;

export const TYPESCRIPT_DISGUISES: Readonly<Record<string, Disguise>> = {
  semicolons: (source) => `${source.replace(/;(?=\n\s*[\w}/])/g, '')};`,
  'comments and style': (source) =>
    source
      .replaceAll(';\n', '; // Mine.\r\n')
      .replaceAll('===', '==')
      .replaceAll(/\bconst (?=[\w[{])/g, 'let '),
  'types stripped': stripTypes,
  'formatted on one line': (source) => transformSync(source, { loader: 'ts', minifyWhitespace: true }).code,
  renamed: renameAndReformat,
  reordered: (source) => reorderBlocks(source),
  'dead code': addDeadCode,
  'all at once': (source) => addDeadCode(renameAndReformat(reorderBlocks(source))),
};

/** Renames the names that have a capital letter inside, except those of the API and the standard library. */
const renameJava: Disguise = (source) =>
  source.replace(/(?<![.\w])(?!on[A-Z])(?:[a-z]+[A-Z]\w*|[A-Z_]{4,})\b/g, (name) => `my${name}`);

export const JAVA_DISGUISES: Readonly<Record<string, Disguise>> = {
  'all at once': (source) =>
    insertDeadCode(
      reorderBlocks(renameJava(source).replaceAll('@Override', '// Mine.'), '  '),
      (n) => `int unused${n} = ${n} * 2;`,
    ),
};
