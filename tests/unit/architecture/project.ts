/** The project's files as the architecture rules read them. A rule can be shown a copy with a violation planted in it. */
import { globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { memoize } from 'es-toolkit';
import { parseSync, Visitor } from 'oxc-parser';
import { toPosixPath } from '../../support/runner/paths.ts';

export const ROOT = join(import.meta.dirname, '../../..');

export interface Import {
  /** A path from the root for one of the project's files, and otherwise the specifier as it is written. */
  readonly target: string;
  readonly isLocal: boolean;
  /** Each name in the target, with the name that it gets here. A namespace is `*`. */
  readonly names: readonly { readonly imported: string; readonly local: string }[];
}

export interface Module {
  readonly file: string;
  readonly text: string;
  /** The text without its comments. */
  readonly code: string;
  /** Re-exports, type-only imports and dynamic imports count too. */
  readonly imports: readonly Import[];
}

function parseModule(file: string, text: string): Module {
  const parsed = parseSync(file, text);
  if (parsed.errors[0]) throw new Error(`${file}: ${parsed.errors[0].message}`);
  const imports: Import[] = [];
  const add = (specifier: string, names: Import['names'] = []) => {
    const isLocal = specifier.startsWith('.');
    imports.push({ target: isLocal ? posix.join(file, '..', specifier) : specifier, isLocal, names });
  };
  for (const { moduleRequest, entries } of parsed.module.staticImports)
    add(
      moduleRequest.value,
      entries.map(({ importName, localName }) => ({
        imported: importName.name ?? '*',
        local: localName.value,
      })),
    );
  for (const { moduleRequest, importName, exportName } of parsed.module.staticExports.flatMap(
    (one) => one.entries,
  ))
    if (moduleRequest)
      add(moduleRequest.value, [{ imported: importName.name ?? '*', local: exportName.name ?? '*' }]);
  // Building the syntax tree is most of a parse, and few files need it.
  if (/\bimport\s*\(/.test(text))
    new Visitor({
      ImportExpression: ({ source }) => void (source.type === 'Literal' && add(String(source.value))),
      TSImportType: ({ source }) => add(source.value),
    }).visit(parsed.program);
  const code = parsed.comments.reduceRight(
    (rest, { start, end }) => rest.slice(0, start) + rest.slice(end),
    text,
  );
  return { file, text, code, imports };
}

const SOURCE = /^(src|packages\/[^/]+\/src|adapters|web|scenarios)\//;

export class Project {
  readonly modules: ReadonlyMap<string, Module>;
  /** The modules that make up the product. */
  readonly source: readonly Module[];
  readonly #planted: Readonly<Record<string, string>>;

  constructor(modules: ReadonlyMap<string, Module>, planted: Readonly<Record<string, string>> = {}) {
    this.modules = modules;
    this.source = [...modules.values()].filter(({ file }) => SOURCE.test(file));
    this.#planted = planted;
  }

  read(file: string): string {
    return this.#planted[file] ?? readFileSync(join(ROOT, file), 'utf8');
  }

  /** Returns a copy in memory with these files added, or changed by a function of their text. */
  plant(files: Readonly<Record<string, string | ((text: string) => string)>>): Project {
    const texts = Object.entries(files).map(
      ([file, text]) => [file, typeof text === 'string' ? text : text(this.read(file))] as const,
    );
    const modules = new Map(this.modules);
    for (const [file, text] of texts) if (/\.tsx?$/.test(file)) modules.set(file, parseModule(file, text));
    return new Project(modules, Object.fromEntries(texts));
  }

  listLocalImports(file: string): string[] {
    return (this.modules.get(file)?.imports ?? [])
      .filter(({ isLocal }) => isLocal)
      .map(({ target }) => target);
  }

  /** Lists the forbidden imports of the project's files and of packages, by default only those in the product. */
  findImports(
    isForbidden: (importer: string, target: string, found: Import) => unknown,
    modules: Iterable<Module> = this.source,
  ): string[] {
    return [...modules].flatMap(({ file, imports }) =>
      imports
        .filter((one) => isForbidden(file, one.target, one))
        .map(({ target }) => `${file} imports ${target}`),
    );
  }

  /** Lists the product's files whose code, ignoring comments, contains a forbidden pattern. */
  findCode(rule: { in: RegExp; except?: RegExp; forbidden: RegExp }): string[] {
    return this.source.flatMap(({ file, code }) => {
      const match = rule.in.test(file) && !rule.except?.test(file) && rule.forbidden.exec(code);
      return match ? [`${file} contains ${match[0]}`] : [];
    });
  }
}

export const loadProject = memoize((): Project => {
  const files = globSync('{src,packages,adapters,web,scenarios,content,tests,bench,tools}/**/*.{ts,tsx}', {
    cwd: ROOT,
    exclude: (path) => path.endsWith('node_modules'),
  }).map(toPosixPath);
  return new Project(
    new Map(files.map((file) => [file, parseModule(file, readFileSync(join(ROOT, file), 'utf8'))])),
  );
});
