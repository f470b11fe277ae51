import { xor } from 'es-toolkit';
import { describe } from 'vitest';
import { getFeature } from './feature-shape.ts';
import { findFilesInImportCycles } from './import-graph.ts';
import { append, orderedFolder, rule } from './rule.ts';

describe('layers', () => {
  // A layer can then be read, tested and reused without knowing anything above it. If a lower layer needs something
  // from a higher one, it declares an interface and src/app passes the implementation in.
  orderedFolder(
    'src',
    [
      ['main.ts'],
      ['cli'],
      ['app'],
      ['pipeline'],
      ['features'],
      ['bot'],
      ['drawings'],
      ['grader'],
      ['history-files'],
      ['content'],
      ['infra'],
      ['chat'],
      ['lib'],
    ],
    { 'src/features/daily/index.ts': append("import '../../pipeline/inbox.ts';") },
  );

  // It runs whatever commands it is given.
  rule(
    'the pipeline imports no feature',
    (project) =>
      project.findImports((importer, target) => importer.startsWith('src/pipeline/') && getFeature(target)),
    { 'src/pipeline/route.ts': append("export * from '../features/daily/index.ts';") },
  );

  // The same engines then serve chat, the command line and the browser, and can be tested without a learner.
  rule(
    'the engines and the content know nothing of chat or the database',
    (project) =>
      project.findImports(
        (importer, target) =>
          /^src\/(drawings|grader|history-files|content)\//.test(importer) &&
          /^src\/(chat|infra\/(db|cluster))\//.test(target),
      ),
    { 'src/grader/index.ts': append("type Planted = import('../chat/index.ts').Reply;") },
    { 'src/grader/index.ts': append('await import(\n"../infra/db/index.ts"\n);') },
  );

  // A migration stays for good, so it must do the same thing however the features change. Migrations are SQL, and
  // whatever applies them must not reach a feature, even indirectly.
  rule(
    'migrations import no feature code',
    (project) => {
      const reached = new Set(['src/app/store/migrate.ts']);
      for (const file of reached)
        for (const imported of project.listLocalImports(file)) reached.add(imported);
      return [...reached].filter(getFeature);
    },
    { 'src/infra/db/sql/migrations.ts': append("import '../../../features/daily/index.ts';") },
  );

  // Files in a cycle cannot be understood one at a time, and their initialization order depends on the entry point.
  // To break a cycle, move what both sides need into a third file.
  rule(
    'files do not import each other in a cycle',
    (project) =>
      findFilesInImportCycles(
        project.source.map(({ file }) => file),
        (file) => project.listLocalImports(file),
      ),
    { 'src/pipeline/route.ts': append("import './index.ts';") },
  );

  // It is for developers, and isn't shipped. Its lab starts servers on the machine that runs it, so nothing that handles
  // a remote request may reach it.
  rule(
    'the application does not import from tools [CODE-5]',
    (project) => project.findImports((_importer, target) => target.startsWith('tools/')),
    { 'src/main.ts': append("import '../tools/lab/lab.ts';") },
  );

  // A benchmark or a contract suite can then be changed without breaking other tests. What they share is in tests/support.
  rule(
    'tests do not import benchmarks, and their support imports no contract suite',
    (project) =>
      project.findImports(
        (importer, target) =>
          (importer.startsWith('tests/') && target.startsWith('bench/')) ||
          (importer.startsWith('tests/support/') && target.startsWith('tests/contracts/')),
        project.modules.values(),
      ),
    { 'tests/unit/planted.ts': "import '../../bench/index.ts';" },
    { 'tests/support/runner/wait.ts': append("import '../../contracts/adapter.ts';") },
  );
});

describe('packages', () => {
  const getPackage = (file: string) => /^packages\/([^/]+)\//.exec(file)?.[1];

  // A package can then be packed and used alone, and can change any file that its `exports` don't name. Imports by
  // package name need no rule, because Node and the compiler refuse those that aren't declared.
  rule(
    'no import by path enters or leaves a package',
    (project) =>
      project.findImports(
        (importer, target, { isLocal }) => isLocal && getPackage(target) !== getPackage(importer),
        project.modules.values(),
      ),
    { 'src/main.ts': append("import '../packages/judge/src/judge.ts';") },
    { 'packages/judge/src/judge.ts': append("import '../../../src/lib/retry.ts';") },
  );

  // Every workspace is installed in a clone, so an undeclared one would be missed only once the package is packed.
  rule(
    'a package imports exactly what its manifest declares',
    (project) =>
      [...Map.groupBy(project.source, ({ file }) => getPackage(file))].flatMap(([name, modules]) => {
        if (!name) return [];
        const { dependencies = {} } = JSON.parse(project.read(`packages/${name}/package.json`));
        const imported = modules
          .flatMap(({ imports }) => imports.filter(({ isLocal }) => !isLocal))
          .map(({ target }) => /^(?:@[^/]+\/)?[^/]+/.exec(target)![0]);
        // A tarball bundles the shared helpers, so it needs what they do.
        if (imported.includes('@quorum/util'))
          imported.push(...Object.keys(JSON.parse(project.read('packages/util/package.json')).dependencies));
        return xor(imported, Object.keys(dependencies)).map((dependency) => `${name}: ${dependency}`);
      }),
    { 'packages/judge/src/judge.ts': append("import 'zod';") },
  );
});

describe('the judge', () => {
  // The tests then return data, whatever words it is later put in, and the interpreter runs without any of them. The
  // package's README lists these layers.
  orderedFolder(
    'packages/judge/src',
    [
      ['index.ts', 'races.ts'],
      ['puzzle', 'stress', 'audit', 'probes'],
      ['judge.ts', 'race-cache.ts'],
      ['explain', 'readback', 'forms'],
      ['paths', 'search', 'simulation', 'capacity', 'load'],
      ['interpreter'],
      ['notation', 'problem', 'catalog', 'verdict'],
      ['units'],
    ],
    { 'packages/judge/src/notation/syntax.ts': append("import '../paths/index.ts';") },
  );

  // What they share with the search, such as running a design in one order, belongs in the interpreter.
  rule(
    'Paths, Capacity and Load search nothing',
    (project) =>
      project.findImports(
        (importer, target) =>
          /^packages\/judge\/src\/(paths|capacity|load)\//.test(importer) &&
          target.startsWith('packages/judge/src/search/'),
      ),
    { 'packages/judge/src/paths/index.ts': append("import '../search/index.ts';") },
  );
});

// A folder can then be read without those that build on it. A page puts several together, and only the router loads it.
rule(
  'the web app’s folders do not depend on each other in a cycle, apart from their pages',
  (project) => {
    const getFolder = (file: string) => /^web\/([^/]+)\//.exec(file)?.[1] ?? '';
    const pages: { view: string }[] = JSON.parse(project.read('adapters/web/pages.json'));
    const isPage = (file: string) => pages.some(({ view }) => file === `web/${view}`);
    const files = project.source.map(({ file }) => file).filter((file) => getFolder(file) && !isPage(file));
    const filesByFolder = Map.groupBy(files, getFolder);
    return findFilesInImportCycles([...filesByFolder.keys()], (folder) =>
      filesByFolder.get(folder)!.flatMap((file) => project.listLocalImports(file).map(getFolder)),
    );
  },
  { 'web/lib/drafts.ts': append("import '../components/Toasts.tsx';") },
);

// Every feature works on every platform because none of them knows which platform it is running on.
describe('platforms', () => {
  rule(
    'only the composition root and the doctor and setup commands import adapters',
    (project) =>
      project.findImports(
        (importer, target) =>
          target.startsWith('adapters/') && /^src\/(?!app\/|cli\/(doctor|setup)\.ts$)/.test(importer),
      ),
    { 'src/pipeline/route.ts': append("import '../../adapters/slack/index.ts';") },
  );

  rule(
    'src does not import a platform SDK',
    (project) =>
      project.findImports(
        (importer, target) =>
          importer.startsWith('src/') &&
          /^(discord\.js|@(discordjs|slack|modelcontextprotocol)\/)/.test(target),
      ),
    { 'src/main.ts': append("await import('@slack/bolt');") },
  );

  // An adapter only translates between its platform and the shared types. It contains no business logic.
  rule(
    'adapters import nothing from src except src/chat and src/lib',
    (project) =>
      project.findImports(
        (importer, target) => importer.startsWith('adapters/') && /^src\/(?!chat\/|lib\/)/.test(target),
      ),
    { 'adapters/web/routes.ts': append("import '../../src/bot/command.ts';") },
  );

  // Otherwise the adapters would depend on the rest of the application through it.
  rule(
    'src/chat imports only itself, Node, two utility libraries and the shared helpers',
    (project) =>
      project.findImports(
        (importer, target) =>
          importer.startsWith('src/chat/') &&
          !/^(src\/(chat|lib)\/|node:|es-toolkit\/|lru-cache$|@quorum\/util$)/.test(target),
      ),
    { 'src/chat/index.ts': append("import 'zod';") },
  );

  // Someone who has read one adapter can then find their way around the others.
  rule(
    'every adapter has the same core files',
    ({ modules }) =>
      [...new Set([...modules.keys()].flatMap((file) => /^adapters\/[^/]+\//.exec(file) ?? []))]
        .flatMap((folder) =>
          ['index', 'decode', 'encode', 'register', 'limits'].map((name) => `${folder}${name}.ts`),
        )
        .filter((file) => !modules.has(file)),
    { 'adapters/teams/index.ts': '' },
  );
});
