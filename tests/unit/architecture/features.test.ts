import { xor } from 'es-toolkit';
import { afterAll, describe } from 'vitest';
import { openStore } from '../../../src/app/store/index.ts';
import {
  findForbiddenServices,
  findMisplacedWriters,
  findShapeViolations,
  getFeature,
  getRole,
} from './feature-shape.ts';
import { findFilesInImportCycles } from './import-graph.ts';
import type { Project } from './project.ts';
import { append, rule } from './rule.ts';

const isCommandModule = (file: string) => /^src\/features\/[^/]+\/commands\/([^/]+\/)?index\.ts$/.test(file);
const listFeatures = ({ source }: Project) => [
  ...new Set(source.flatMap(({ file }) => getFeature(file) ?? [])),
];

describe('inside a feature', async () => {
  const store = await openStore('file::memory:');
  afterAll(() => store.close());

  // A file's folder then says what it may touch.
  rule(
    'every file has a role, and imports point down the roles',
    findShapeViolations,
    { 'src/features/daily/stray.ts': '' },
    { 'src/features/daily/lobby/open.ts': '' },
    { 'src/features/daily/views/planted.ts': "import '../flows/reminder.ts';" },
    {
      'src/features/plan/rules/preferences.ts': append("import type { PlanContext } from '../services.ts';"),
    },
    { 'src/features/interview/views/planted.ts': "import '../card/live-card.ts';" },
  );

  // The compiler then refuses a write in a view, and a rule can be tested without a database.
  rule(
    'a view takes only read-only services, and a rule takes none',
    findForbiddenServices,
    {
      'src/features/daily/views/planted.ts': "import type { DailyContext as Context } from '../services.ts';",
    },
    { 'src/features/daily/views/planted.ts': "import type { Messenger } from '../../../chat/adapter.ts';" },
    {
      'src/features/daily/rules/planted.ts':
        "import type { LearnerRepository } from '../../../infra/db/index.ts';",
    },
  );

  // `ReadOnly` goes by a method's name, and so does a reader.
  rule(
    'no view or rule writes, and neither does a function that is named for a read',
    (project) => findMisplacedWriters(project, store),
    { 'src/features/daily/views/planted.ts': 'const pause = (context) => context.store.schedules.pause(1);' },
    {
      'src/features/daily/store/planted.ts':
        'const repository = { get: () => database.write((db) => db.delete(posts)) };',
    },
    {
      'src/features/daily/flows/first.ts': 'export const award = ({ learning }) => learning.submitAnswer();',
      'src/features/daily/flows/second.ts':
        "import { award as give } from './first.ts'; const findResult = (context) => give(context);",
    },
  );

  // The comment says what the feature is and which files to read first.
  rule(
    'index.ts opens with a doc comment that names each of the feature’s folders',
    (project) =>
      listFeatures(project).flatMap((feature) => {
        const comment = /^\/\*\*.*?\*\//s.exec(project.read(`src/features/${feature}/index.ts`))?.[0] ?? '';
        const roles = project.source
          .filter(({ file }) => getFeature(file) === feature)
          .map(({ file }) => getRole(file)!);
        return [...new Set(roles)]
          .filter((role) => !role.endsWith('.ts') && !comment.includes(`\`${role}/`))
          .map((role) => `${feature}: ${role}`);
      }),
    { 'src/features/daily/index.ts': (text) => text.replaceAll('`views/', '`') },
  );

  // It has more folders than ARCHITECTURE.md lists, so that page sends the reader here for their order.
  rule(
    'interview’s index.ts lists each folder after those that it imports',
    (project) => {
      const listed: string[] = project
        .read('src/features/interview/index.ts')
        .match(/(?<=\d\. `)[\w-]+(?=\/`)/g)!;
      const getPlace = (file: string) =>
        getFeature(file) === 'interview' ? listed.indexOf(getRole(file)!) : -1;
      return project.findImports(
        (importer, target) => getPlace(importer) >= 0 && getPlace(target) > getPlace(importer),
      );
    },
    { 'src/features/interview/parsing/planted.ts': "import '../rules/design.ts';" },
    { 'src/features/interview/index.ts': (text) => text.replace('3. `store/`', '3. `lobby/`') },
  );
});

describe('between features', () => {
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
    if (/^(store|rules)\//.test(path) && /^src\/(app|features\/[^/]+)\/store\//.test(importer)) return true;
    // A store imports rules, so these must not load the bot either.
    return path === 'index.ts' || (path === 'rules/preferences.ts' && getRole(importer) === 'rules');
  }

  // Whatever a feature does not export can then be changed without reading the rest of the project.
  rule(
    'other modules import a feature only through its index.ts or a special-purpose entry point',
    (project) =>
      project.findImports((importer, target) => {
        const feature = getFeature(target);
        return feature && feature !== getFeature(importer) && !isEntryPoint(importer, target);
      }),
    { 'src/features/plan/index.ts': append("import '../daily/store/schedules.ts';") },
    { 'src/features/plan/index.ts': append("import '../design/worker.ts';") },
  );

  // Two features that need each other are really one. The more basic feature should describe what it needs in an
  // interface in its `services.ts`.
  rule(
    'features do not depend on each other in a cycle',
    (project) =>
      findFilesInImportCycles(listFeatures(project), (feature) =>
        project.source
          .filter(({ file }) => getFeature(file) === feature)
          .flatMap(({ imports }) => imports.flatMap(({ target }) => getFeature(target) ?? [])),
      ),
    { 'src/features/season/index.ts': append("import type { PlanServices } from '../plan/index.ts';") },
  );

  // Commands are discovered at run time, so the compiler can check their needs only through this list.
  rule(
    'the services of every command are listed in FeatureServices',
    (project) =>
      xor(
        /type FeatureServices =([^;]*);/.exec(project.read('src/app/services.ts'))![1]!.match(/\w+/g)!,
        project.source
          .filter(({ file }) => isCommandModule(file))
          .flatMap(({ code }) => /: Command<(\w+)> =/.exec(code)?.[1] ?? []),
      ),
    { 'src/features/daily/commands/new/index.ts': 'export const command: Command<NewServices> = define();' },
  );

  // A new type of question is then one new file in questions/kinds. The types are named here because an interviewer's
  // questions have kinds too, such as `estimate` and `design`, which are not types of quiz question.
  rule(
    'only the question types themselves depend on which type a question has',
    (project) =>
      project.findCode({
        in: /^src\/(content\/questions|features\/(practice|daily|interview|[\w-]+\/(commands|flows|views)))\//,
        except: /^src\/content\/questions\/kinds\//,
        forbidden:
          /\bcase '(?:choice|multi|order)'|(?:question|given|answer)\??\.kind [!=]== '(?:choice|multi|number|order|text)'/,
      }),
    { 'src/features/practice/index.ts': append("const isChoice = question.kind === 'choice';") },
  );

  rule(
    'question types do not import each other',
    (project) =>
      project.findImports((importer, target) =>
        [importer, target].every((file) => file.startsWith('src/content/questions/kinds/')),
      ),
    { 'src/content/questions/kinds/order.ts': append("import './choice.ts';") },
  );
});

// Commands and content are discovered at startup, so adding one touches one folder and no registry.
describe('discovery', () => {
  rule(
    'only commands import a module that defines a command',
    (project) =>
      project.findImports((importer, target) => isCommandModule(target) && getRole(importer) !== 'commands'),
    { 'src/features/daily/index.ts': append("export * from './commands/index.ts';") },
  );

  rule(
    'src does not import a scenario or an exercise',
    (project) =>
      project.findImports(
        (importer, target) => importer.startsWith('src/') && /^(scenarios|content\/exercises)\//.test(target),
      ),
    { 'src/main.ts': append("import '../scenarios/raft/scenario.ts';") },
    { 'src/main.ts': append("import '../content/exercises/raft/churn.ts';") },
  );
});
