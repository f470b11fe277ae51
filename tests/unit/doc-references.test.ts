import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isProjectCommand, listDocumentedCommands } from '../support/processes/doc-commands.ts';

const root = join(import.meta.dirname, '../..');

/** The link checker reads only Markdown, but error messages, comments and config files point to the docs too. */
const FILES = [
  '{bin,src,packages,adapters,bench,tools}/**/*.{ts,mjs,java,yaml}',
  'deploy/*',
  '.env.example',
  'compose.yaml',
  'Dockerfile',
];
const INSTALLED_TOOLS = 'tools/maintenance/node_modules';

/** Matches a repository path such as `docs/setup/web.md`, but not the same text inside a URL. */
const DOC_PATH = /(?<![\w/.])docs\/[\w/-]+\.(?:md|py)\b/g;

it('mentions only documentation files that exist', () => {
  const missing = globSync(FILES, { cwd: root, exclude: [INSTALLED_TOOLS] }).flatMap((file) =>
    [...readFileSync(join(root, file), 'utf8').matchAll(DOC_PATH)]
      .filter(([docPath]) => !existsSync(join(root, docPath)))
      .map(([docPath]) => `${file} mentions ${docPath}`),
  );
  expect(missing).toEqual([]);
});

it('keeps a script in tools/findings exactly if a workaround cites it', () => {
  const cited = globSync([...FILES, '.npmrc', 'tests/support/**/*.ts'], {
    cwd: root,
    exclude: [INSTALLED_TOOLS],
  }).flatMap(
    (file) => readFileSync(join(root, file), 'utf8').match(/(?<=tools\/findings\/)[\w-]+\.sh/g) ?? [],
  );
  expect(new Set(cited)).toEqual(new Set(readdirSync(join(root, 'tools/findings'))));
});

it('shows only shell commands that `npm run test:full -- tests/docs` can run, or that have an excuse', () => {
  const unexcused = listDocumentedCommands().filter(({ kind, excuse }) => kind === 'shell' && !excuse);
  expect(unexcused.filter(({ text }) => !isProjectCommand(text))).toEqual([]);
});

// Outside a clone, that would download and run the registry's package of the same name, which is somebody else's.
it('never tells anyone to run Quorum through npx', () => {
  const files = globSync(
    [...FILES, '*.md', '{docs,content,plugin,questions,packages,web,.github}/**/*.{md,ts,tsx,yml}'],
    { cwd: root, exclude: ['CHANGELOG.md', INSTALLED_TOOLS] },
  );
  const runsFromRegistry = /\b(?:npx|npm (?:exec|x))\s+(?:-\S*\s+)*quorum\b/;
  expect(files.filter((file) => runsFromRegistry.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
});
