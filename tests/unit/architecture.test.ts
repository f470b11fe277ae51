/**
 * The rules that keep the architecture in ARCHITECTURE.md true. Each test names a rule, and the comment above it gives
 * the reason. A failure lists the files that break the rule.
 */
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { toPosixPath } from '../support/runner/paths.ts';
import { findFilesInImportCycles, listLocalImports } from './import-graph.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');

function listSourceFiles(folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true, recursive: true })
    .filter((entry) => !entry.parentPath.slice(root.length).includes('node_modules'))
    .filter((entry) => entry.isFile() && /\.tsx?$/.test(entry.name))
    .map((entry) => toPosixPath(join(entry.parentPath, entry.name).slice(root.length + 1)));
}

/** Leaves out files, such as the `.DS_Store` that macOS adds. */
const listFolders = (parent: string) =>
  readdirSync(join(root, parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);

const packageSources = globSync('packages/*/src', { cwd: root }).map(toPosixPath);
const sourceFiles = ['src', ...packageSources, 'adapters', 'web', 'scenarios'].flatMap(listSourceFiles);
const importsByFile = new Map(sourceFiles.map((file) => [file, listLocalImports(root, file)]));
const features = listFolders('src/features');

/** Lists the forbidden imports among the project's own files. Type-only and dynamic imports count too. */
function findImports(isForbidden: (importer: string, imported: string) => boolean): string[] {
  return [...importsByFile].flatMap(([importer, files]) =>
    files
      .filter((imported) => isForbidden(importer, imported))
      .map((imported) => `${importer} imports ${imported}`),
  );
}

/** Lists the files whose code, ignoring comments, contains a forbidden pattern. */
function findCode(rule: { in: RegExp; except?: RegExp; forbidden: RegExp }): string[] {
  const files = sourceFiles.filter((file) => rule.in.test(file) && !rule.except?.test(file));
  // Without this check, moving a folder would silently turn its rules off.
  expect(files, `no file matches ${rule.in}`).not.toEqual([]);
  return files.flatMap((file) => {
    const match = rule.forbidden.exec(read(file).replace(/\/\*[\s\S]*?\*\/|^\s*\/\/.*$/gm, ''));
    return match ? [`${file} contains ${match[0]}`] : [];
  });
}

const getFeature = (file: string) => /^src\/features\/([^/]+)\//.exec(file)?.[1];

describe('layers', () => {
  /** The contents of `src`, from top to bottom. Entries on one line may import each other. */
  const LAYERS = [
    ['main.ts'],
    ['cli'],
    ['app'],
    ['features'],
    ['bot'],
    ['drawings'],
    ['grader'],
    ['history-files'],
    ['content'],
    ['infra'],
    ['chat'],
    ['lib'],
  ];
  const getDepth = (file: string) =>
    LAYERS.findIndex((names) => names.some((name) => `${file}/`.startsWith(`src/${name}/`)));

  it('every file in src belongs to a layer', () => {
    expect(sourceFiles.filter((file) => file.startsWith('src/') && getDepth(file) === -1)).toEqual([]);
  });

  // A layer can then be read, tested and reused without knowing anything above it. If a lower layer needs something
  // from a higher one, it declares an interface and src/app passes the implementation in.
  it('imports point down', () => {
    expect(
      findImports(
        (importer, imported) => imported.startsWith('src/') && getDepth(imported) < getDepth(importer),
      ),
    ).toEqual([]);
  });

  // The same engines then serve chat, the command line and the browser, and can be tested without a learner.
  it('the engines and the content know nothing of chat or the database', () => {
    expect(
      findImports(
        (importer, imported) =>
          /^src\/(drawings|grader|history-files|content)\//.test(importer) &&
          /^src\/(chat|infra\/(db|cluster))\//.test(imported),
      ),
    ).toEqual([]);
  });

  // A migration stays for good, so it must do the same thing however the features change. Migrations are SQL, and
  // whatever applies them must not reach a feature, even indirectly.
  it('migrations import no feature code', () => {
    const reached = new Set(['src/app/store/migrate.ts']);
    for (const file of reached) for (const imported of importsByFile.get(file) ?? []) reached.add(imported);
    expect([...reached].filter(getFeature)).toEqual([]);
    expect(reached).toContain('src/infra/db/sql/migrations.ts');
  });

  // Files in a cycle cannot be understood one at a time, and their initialization order depends on the entry point.
  // To break a cycle, move what both sides need into a third file.
  it('files do not import each other in a cycle', () => {
    expect(findFilesInImportCycles(sourceFiles, (file) => importsByFile.get(file) ?? [])).toEqual([]);
  });
});

describe('packages', () => {
  const getPackage = (file: string) => /^packages\/([^/]+)\//.exec(file)?.[1];
  const allFiles = [
    ...sourceFiles,
    ...['packages', 'content', 'tests', 'bench', 'tools'].flatMap(listSourceFiles),
  ];

  // A package can then be packed and used alone, and can change any file that its `exports` don't name. Imports by
  // package name need no rule, because Node and the compiler refuse those that aren't declared.
  it('no import by path enters or leaves a package', () => {
    const crossings = [...new Set(allFiles)].flatMap((file) =>
      listLocalImports(root, file)
        .filter((imported) => getPackage(imported) !== getPackage(file))
        .map((imported) => `${file} imports ${imported}`),
    );
    expect(crossings).toEqual([]);
  });

  // Every workspace is installed in a clone, so an undeclared one would be missed only once the package is packed.
  it.each(packageSources)('%s imports only what its manifest declares', (folder) => {
    const { dependencies = {} } = JSON.parse(read(`${folder}/../package.json`));
    const imported = listSourceFiles(folder).flatMap(
      (file) => read(file).match(/(?<=^(?:import|export|\}).* from ')(?:@[\w-]+\/)?\w[\w-]*/gm) ?? [],
    );
    expect(new Set(imported)).toEqual(new Set(Object.keys(dependencies)));
  });
});

describe('the judge', () => {
  /** The contents of the package, from top to bottom, as its README lists them. Entries on one line may import each other. */
  const LAYERS = [
    ['index.ts', 'races.ts'],
    ['puzzle', 'stress', 'audit', 'probes'],
    ['judge.ts', 'race-cache.ts'],
    ['explain', 'readback', 'forms'],
    ['paths', 'search', 'simulation', 'capacity', 'load'],
    ['interpreter'],
    ['notation', 'problem', 'catalog', 'verdict'],
    ['units'],
  ];
  const getPart = (file: string) => /^packages\/judge\/src\/([^/]+)/.exec(file)?.[1];
  const getDepth = (file: string) => LAYERS.findIndex((names) => names.includes(getPart(file) ?? ''));

  it('every file belongs to a layer', () => {
    expect(sourceFiles.filter((file) => getPart(file) && getDepth(file) === -1)).toEqual([]);
  });

  // The tests then return data, whatever words it is later put in, and the interpreter runs without any of them.
  it('imports point down', () => {
    expect(findImports((importer, imported) => getDepth(imported) < getDepth(importer))).toEqual([]);
  });

  // What they share with the search, such as running a design in one order, belongs in the interpreter.
  it('Paths, Capacity and Load search nothing', () => {
    expect(
      findImports(
        (importer, imported) =>
          /^(paths|capacity|load)$/.test(getPart(importer) ?? '') && getPart(imported) === 'search',
      ),
    ).toEqual([]);
  });
});

describe('interviews', () => {
  /** The contents of the feature, from top to bottom. Entries on one line may import each other. */
  const LAYERS = [
    ['index.ts', 'browser.ts', 'worker.ts'],
    ['commands'],
    ['lobby'],
    ['debrief'],
    ['flows'],
    ['language-model'],
    ['card'],
    ['views'],
    ['whiteboard'],
    ['actions.ts'],
    ['store', 'services.ts'],
    ['state'],
    ['jobs.ts'],
    ['parsing'],
    ['api.ts', 'debrief-api.ts'],
  ];
  const getPart = (file: string) => /^src\/features\/interview\/([^/]+)/.exec(file)?.[1];
  const getDepth = (file: string) => LAYERS.findIndex((names) => names.includes(getPart(file) ?? ''));

  it('every file belongs to a layer', () => {
    expect(sourceFiles.filter((file) => getPart(file) && getDepth(file) === -1)).toEqual([]);
  });

  // A file's folder then says what it may use.
  it('imports point down', () => {
    expect(
      findImports((importer, imported) => getDepth(imported) >= 0 && getDepth(imported) < getDepth(importer)),
    ).toEqual([]);
  });

  it('index.ts lists the folders from the bottom up', () => {
    const listed = read('src/features/interview/index.ts').match(/(?<=\d\. `)[\w-]+(?=\/`)/g);
    expect(listed?.reverse()).toEqual(LAYERS.flat().filter((name) => !name.endsWith('.ts')));
  });
});

describe('features', () => {
  const isStoreFile = (file: string) => /^src\/(app|features\/[^/]+)\/store\//.test(file);

  function isEntryPoint(importer: string, imported: string): boolean {
    const path = imported.split('/').slice(3).join('/');
    // Job handlers load the renderer, which must stay out of the main thread.
    if (path === 'worker.ts') return importer === 'src/app/compute-worker.ts';
    // The command line needs code that the bot should not load at startup.
    if (path === 'cli.ts') return importer.startsWith('src/cli/');
    // The browser gets the types of a feature's API, and the few pure modules that it runs itself.
    if (path === 'api.ts' || path === 'browser.ts')
      return importer.startsWith('web/') || (path === 'api.ts' && importer.endsWith('/api.ts'));
    // Joins and transactions span the tables of several features, and tools open the database without loading the bot.
    if (isStoreFile(imported)) return isStoreFile(importer);
    return path === 'index.ts';
  }

  // Whatever a feature does not export can then be changed without reading the rest of the project.
  it('other modules import a feature only through its index.ts or a special-purpose entry point', () => {
    expect(
      findImports((importer, imported) => {
        const feature = getFeature(imported);
        return feature !== undefined && feature !== getFeature(importer) && !isEntryPoint(importer, imported);
      }),
    ).toEqual([]);
  });

  // The lab starts servers on the machine that runs it, so nothing that handles a remote request may reach it.
  it('the application does not import the lab [CODE-5]', () => {
    expect(findImports((_importer, imported) => imported.startsWith('tools/lab/'))).toEqual([]);
  });

  // Two features that need each other are really one. The more basic feature should describe what it needs in an
  // interface of its own, as practice/missed.ts does.
  it('features do not depend on each other in a cycle', () => {
    const getDependencies = (feature: string) =>
      [...importsByFile]
        .filter(([file]) => getFeature(file) === feature)
        .flatMap(([, files]) => files.flatMap((file) => getFeature(file) ?? []));
    expect(findFilesInImportCycles(features, getDependencies)).toEqual([]);
  });

  // The comment says what the feature is and which files to read first.
  it('every feature has an index.ts that opens with a doc comment', () => {
    expect(features.filter((feature) => !read(`src/features/${feature}/index.ts`).startsWith('/**'))).toEqual(
      [],
    );
  });

  // Commands are discovered at run time, so the compiler can check their needs only through this list.
  it('the services of every command are listed in FeatureServices', () => {
    const listed = /type FeatureServices =([^;]*);/.exec(read('src/app/services.ts'))?.[1]?.match(/\w+/g);
    const needed = sourceFiles
      .filter((file) => /^src\/features\/[^/]+\/commands\/([^/]+\/)?index\.ts$/.test(file))
      .flatMap((file) => /: Command<(\w+)> =/.exec(read(file))?.[1] ?? []);
    expect(new Set(needed)).toEqual(new Set(listed));
  });

  // A new type of question is then one new file in questions/kinds. The types are named here because an interviewer's
  // questions have kinds too, such as `estimate` and `design`, which are not types of quiz question.
  it('only the question types themselves depend on which type a question has', () => {
    expect(
      findCode({
        in: /^src\/(content\/questions|features\/(practice|daily|interview|rounds|[\w-]+\/commands))\//,
        except: /^src\/content\/questions\/kinds\//,
        forbidden:
          /\bcase '(?:choice|multi|order)'|(?:question|given|answer)\??\.kind [!=]== '(?:choice|multi|number|order|text)'/,
      }),
    ).toEqual([]);
  });

  it('question types do not import each other', () => {
    expect(findCode({ in: /^src\/content\/questions\/kinds\//, forbidden: /from '\.\// })).toEqual([]);
  });
});

// Commands and content are discovered at startup, so adding one touches one folder and no registry.
describe('discovery', () => {
  it('only commands import from a commands folder', () => {
    const isCommandFile = (file: string) => /^src\/features\/.*\/commands\//.test(file);
    expect(findImports((importer, imported) => isCommandFile(imported) && !isCommandFile(importer))).toEqual(
      [],
    );
  });

  it('src does not import a scenario or an exercise', () => {
    expect(
      findImports(
        (importer, imported) => importer.startsWith('src/') && /^(scenarios|exercises)\//.test(imported),
      ),
    ).toEqual([]);
  });
});

// Every feature works on every platform because none of them knows which platform it is running on.
describe('platforms', () => {
  it('only the composition root and the doctor and setup commands import adapters', () => {
    expect(
      findImports(
        (importer, imported) =>
          imported.startsWith('adapters/') && /^src\/(?!app\/|cli\/(doctor|setup)\.ts$)/.test(importer),
      ),
    ).toEqual([]);
  });

  it('src does not import a platform SDK', () => {
    expect(
      findCode({
        in: /^src\//,
        forbidden: /(?:from |import\()'(?:discord\.js|@(?:discordjs|slack|modelcontextprotocol)\/)/,
      }),
    ).toEqual([]);
  });

  // An adapter only translates between its platform and the shared types. It contains no business logic.
  it('adapters import nothing from src except src/chat and src/lib', () => {
    expect(
      findImports(
        (importer, imported) => importer.startsWith('adapters/') && /^src\/(?!chat\/|lib\/)/.test(imported),
      ),
    ).toEqual([]);
  });

  // Otherwise the adapters would depend on the rest of the application through it.
  it('src/chat imports only itself, Node, two utility libraries and the shared helpers', () => {
    expect(
      findCode({
        in: /^src\/chat\//,
        forbidden: /from '(?!\.\/|node:|es-toolkit\/|lru-cache'|@quorum\/util'|\.\.\/lib\/)/,
      }),
    ).toEqual([]);
  });

  // Someone who has read one adapter can then find their way around the others.
  it('every adapter has the same core files', () => {
    const required = ['index.ts', 'decode.ts', 'encode.ts', 'register.ts', 'limits.ts'];
    for (const platform of listFolders('adapters'))
      expect(readdirSync(join(root, 'adapters', platform))).toEqual(expect.arrayContaining(required));
  });
});

// A run is stored as its configuration and replayed on demand, so it must give the same trace on every machine.
describe('deterministic simulation', () => {
  it('simulations use no I/O, wall clock or Math.random', () => {
    expect(
      findCode({
        in: /^(packages|scenarios)\//,
        forbidden:
          /Date\.now|new Date\(|Math\.random|performance\.now|\bprocess\.(?:env|argv|cwd|exit|hrtime|std|on)\b|setTimeout|from 'node:/,
      }),
    ).toEqual([]);
  });

  /** These packages only compute. They give the same results everywhere, and they run in a browser too. */
  const PURE_PACKAGES = [
    '@noble/hashes/legacy.js',
    '@noble/hashes/utils.js',
    'diff',
    'es-toolkit',
    'es-toolkit/math',
    'es-toolkit/object',
  ];

  it('the packages and the scenarios import only pure libraries', () => {
    expect(
      findCode({
        in: /^(packages|scenarios)\//,
        forbidden: new RegExp(`from '(?!\\.|@quorum/|(?:${PURE_PACKAGES.join('|')})').*'`),
      }),
    ).toEqual([]);
  });

  // Those packages also have a few helpers, such as `randomInt`, that cannot be seeded.
  it('simulations take no random values from a package', () => {
    expect(
      findCode({
        in: /^(packages|scenarios)\//,
        forbidden: /import \{[^}]*\b(?:random\w*|sample\w*|shuffle)\b[^}]*\} from '(?!\.|@quorum\/)/,
      }),
    ).toEqual([]);
  });

  it('a scenario imports only its own files, the simulator and the shared helpers', () => {
    expect(
      findCode({
        in: /^scenarios\//,
        forbidden: /from '(?=\.)(?!\.\/|\.\.\/[\w-]+\.ts')|from '@quorum\/judge/,
      }),
    ).toEqual([]);
  });

  // These types accept any name, so a misspelled metric would compile.
  it('a scenario reads its metrics only through their own type', () => {
    expect(findCode({ in: /^scenarios\//, forbidden: /\b(?:RunWithMetrics|UnknownMetrics)\b/ })).toEqual([]);
  });
});

// A reader can then see all that an assistant may do in one place. Other code asks that policy about an activity, or
// `PLATFORM_TRAITS` about presentation. It may still sort a learner's stored accounts by their `userId`.
it('only the assistant policy asks whether a request comes from an assistant', () => {
  expect(
    findCode({
      in: /^src\/(?!app\/|cli\/)/,
      except: /^src\/(bot\/assistant-policy|chat\/(index|assistant-tokens))\.ts$/,
      forbidden: /['"`]mcp[:'"`]|['"^]@?assistant-|isAssistantId\((?!userId\))/,
    }),
  ).toEqual([]);
});

describe('global state', () => {
  // Configuration is validated once at startup and passed down, so a bad value cannot surface hours later. The
  // exceptions set a variable for a library that has no other way to be configured: fonts, the time zone and
  // ONNX Runtime's telemetry.
  it('only the entry points use the environment', () => {
    expect(
      findCode({
        in: /^/,
        except:
          /^src\/(main\.ts|cli\/.*|infra\/(installation|render\/fonts|minute-ticker|embeddings\/thread)\.ts)$/,
        forbidden: /process\.env/,
      }),
    ).toEqual([]);
  });

  // Tests can then simulate time zones, daylight saving time and downtime without waiting.
  it('the current time is always a parameter below the composition root', () => {
    expect(findCode({ in: /^src\/(?!app\/|cli\/)\w+\//, forbidden: /Date\.now\(\)|new Date\(\)/ })).toEqual(
      [],
    );
  });
});

// A benchmark can then be changed or deleted without breaking a test. The code that both need is in tests/support.
it('tests do not import benchmarks', () => {
  const importsBenchmark = (file: string) =>
    listLocalImports(root, file).some((imported) => imported.startsWith('bench/'));
  expect(listSourceFiles('tests').filter(importsBenchmark)).toEqual([]);
});

// Node runs the tests from source, and its type stripping rejects this valid syntax.
it('no loop variable is named `of`', () => {
  expect(findCode({ in: /^/, forbidden: /\b(?:const|let|var) of of\b/ })).toEqual([]);
});

describe('SECURITY.md', () => {
  it('cites an existing test for every threat', () => {
    const threatIds = read('SECURITY.md').match(/(?<=^\| )(?!ID )\S+/gm)!;
    // A title is a string that other arguments follow, and it can end in several IDs.
    const testedIds = listSourceFiles('tests').flatMap(
      (file) => read(file).match(/(?<= \[)[A-Z]+-\d+(?=\](?: \[[\w-]+\])*['"`],)/g) ?? [],
    );
    // Comparing lists also catches an ID that two threats share.
    expect([...new Set(testedIds)].sort()).toEqual(threatIds.sort());
  });

  it('correctly claims that packages are pinned, have integrity hashes and run no install scripts [CODE-6]', () => {
    const { dependencies, devDependencies } = JSON.parse(read('package.json'));
    expect(
      Object.values({ ...dependencies, ...devDependencies }).filter(
        (version) => !/^(\d+\.\d+\.\d+|file:tools\/node)$/.test(`${version}`),
      ),
    ).toEqual([]);
    const lockedPackages: Record<string, { integrity?: string; link?: true }> = JSON.parse(
      read('package-lock.json'),
    ).packages;
    expect(
      Object.entries(lockedPackages).filter(
        ([path, { integrity, link }]) => path.startsWith('node_modules/') && !integrity && !link,
      ),
    ).toEqual([]);
    expect(read('.npmrc')).toMatch(/^ignore-scripts=true$/m);
  });
});

// A small run of tests doesn't build first, so a path that didn't come from `getBuiltPath` could lead to a stale build.
it('the build is reached only through getBuiltPath', () => {
  const NAMES_BUILD = /\bdist(\/|', ')(bundle|page)/;
  const direct = ['src', 'adapters', 'tests']
    .flatMap(listSourceFiles)
    .filter((file) => NAMES_BUILD.test(read(file).replace(/^\s*(\/\/|\/?\*).*/gm, '')));
  // These two name the dist/ of a temporary copy.
  expect(direct.sort()).toEqual(['tests/e2e/cli/build.test.ts', 'tests/e2e/cli/startup.test.ts']);
});

// Only the launcher finds a settings file. An inherited environment has the home folder of tools/scratch-home.mjs.
it('tests, benchmarks and tools that build an environment for the launcher give it a home folder', () => {
  const unisolated = ['tests', 'bench', 'tools'].flatMap(listSourceFiles).filter((file) => {
    const code = readFileSync(join(root, file), 'utf8').replace(/^\s*(\/\/|\/?\*).*/gm, '');
    const startsLauncher = /quorum\.mjs|'npm', \[[^\]]*'(start|run)'/.test(code);
    const buildsEnvironment = /(?<!\.)\benv\b(?!(:| =) \{\s*\.\.\.process\.env)/.test(code);
    return startsLauncher && buildsEnvironment && !code.includes('QUORUM_HOME');
  });
  expect(unisolated).toEqual([]);
});
