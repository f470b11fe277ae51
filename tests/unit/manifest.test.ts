/** Keeps package.json to the rules in docs/contributing/dependencies.md. */
import { globSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const { dependencies } = JSON.parse(read('package.json'));

/** The code that the server and the command line run. The package leaves out bin/build. */
const RUNTIME_FILES = ['bin/*.mjs', '{src,adapters,scenarios,content,packages/*/src}/**/*.{ts,mjs}'];

/** These match the ways to load a package. An import of types alone loads nothing. */
const LOAD_PATTERNS = [
  /^(?:import|export) (?!type )(?:[\w*, ]*(?:\{[^}]*\})? from )?'([^']+)'/gm,
  /(?:(?<!typeof )\bimport|import\.meta\.resolve|createRequire\(import\.meta\.url\)(?:\.resolve)?)\(\s*'([^']+)'/g,
];

const INDIRECTLY_LOADED = [
  // src/infra/render/fonts.ts computes these names from the font families.
  '@expo-google-fonts/chocolate-classical-sans',
  '@expo-google-fonts/gowun-dodum',
  // This is a peer dependency of @commander-js/extra-typings.
  'commander',
];

function listLoadedPackages(file: string): string[] {
  const code = read(file);
  return LOAD_PATTERNS.flatMap((pattern) => [...code.matchAll(pattern)].map(([, specifier]) => specifier!))
    .filter((specifier) => !specifier.startsWith('.') && !isBuiltin(specifier))
    .map((specifier) => /^(?:@[^/]+\/)?[^/]+/.exec(specifier)![0]);
}

// The project's own workspaces are in the bundle. No registry has them, so listing one would break an installation.
it('lists as dependencies exactly the third-party packages that the server and the command line load', {
  tags: 'slow',
}, () => {
  const loaded = globSync(RUNTIME_FILES, { cwd: root })
    .flatMap(listLoadedPackages)
    .filter((name) => !name.startsWith('@quorum/'));
  expect(Object.keys(dependencies).sort()).toEqual([...new Set([...loaded, ...INDIRECTLY_LOADED])].sort());
});

// A registry's address would send every installation to the mirror of whoever last changed the file.
it.for(['package-lock.json', 'tools/maintenance/package-lock.json'])(
  'has no registry addresses in %s',
  (file) => {
    expect(read(file)).not.toMatch(/"resolved": "https?:/);
  },
);
