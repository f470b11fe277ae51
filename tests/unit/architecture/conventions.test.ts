import { xor } from 'es-toolkit';
import { describe } from 'vitest';
import type { Project } from './project.ts';
import { append, rule } from './rule.ts';

/** These files plant what the rules forbid. */
const listModules = ({ modules }: Project, folders: RegExp) =>
  [...modules.values()].filter(
    ({ file }) => folders.test(file) && !file.startsWith('tests/unit/architecture/'),
  );

// A reader can then see all that an assistant may do in one place. Other code asks that policy about an activity, or
// `PLATFORM_TRAITS` about presentation. It may still sort a learner's stored accounts by their `userId`.
rule(
  'only the assistant policy asks whether a request comes from an assistant',
  (project) =>
    project.findCode({
      in: /^src\/(?!app\/|cli\/)/,
      except: /^src\/(bot\/assistant-policy|chat\/(index|assistant-tokens))\.ts$/,
      forbidden: /['"`]mcp[:'"`]|['"^]@?assistant-|isAssistantId\((?!userId\))/,
    }),
  { 'src/features/daily/index.ts': append('const isAssistant = isAssistantId(user.id);') },
);

// Node runs the tests from source, and its type stripping rejects this valid syntax.
rule(
  'no loop variable is named `of`',
  (project) => project.findCode({ in: /^/, forbidden: /\b(?:const|let|var) of of\b/ }),
  { 'src/main.ts': append('for (const of of []);') },
);

describe('SECURITY.md', () => {
  rule(
    'cites an existing test for every threat',
    (project) => {
      const threatIds = project.read('SECURITY.md').match(/(?<=^\| )(?!ID )\S+/gm)!;
      // A title is a string that other arguments follow, and it can end in several IDs.
      const testedIds = [...project.modules.values()].flatMap(({ file, code }) =>
        file.startsWith('tests/')
          ? (code.match(/(?<= \[)[A-Z]+-\d+(?=\](?: \[[\w-]+\])*['"`],)/g) ?? [])
          : [],
      );
      return [
        ...xor(testedIds, threatIds),
        ...threatIds.filter((id, index) => threatIds.indexOf(id) < index),
      ];
    },
    { 'SECURITY.md': append('| NEW-1 | A threat without a test |') },
    { 'SECURITY.md': append('| CODE-6 | A second threat with this ID |') },
  );

  rule(
    'correctly claims that packages are pinned, have integrity hashes and run no install scripts [CODE-6]',
    (project) => {
      const { dependencies, devDependencies } = JSON.parse(project.read('package.json'));
      const locked: Record<string, { integrity?: string; link?: true }> = JSON.parse(
        project.read('package-lock.json'),
      ).packages;
      return [
        ...Object.values({ ...dependencies, ...devDependencies }).filter(
          (version) => !/^(\d+\.\d+\.\d+|file:bin\/node)$/.test(`${version}`),
        ),
        ...Object.entries(locked).filter(
          ([path, { integrity, link }]) => path.startsWith('node_modules/') && !integrity && !link,
        ),
        ...(/^ignore-scripts=true$/m.test(project.read('.npmrc')) ? [] : ['.npmrc']),
      ];
    },
    { 'package.json': (text) => text.replace('"zod": "', '"zod": "^') },
    { 'package-lock.json': (text) => text.replace('"integrity"', '"hash"') },
    { '.npmrc': '' },
  );
});

// A small run of tests doesn't build first, so a path that didn't come from `getBuiltPath` could lead to a stale build.
rule(
  'the build is reached only through getBuiltPath',
  (project) =>
    listModules(project, /^(src|adapters|tests)\//)
      .filter(({ code }) => /\bdist(\/|', ')(bundle|page)/.test(code))
      .map(({ file }) => file)
      // These two name the dist/ of a temporary copy.
      .filter((file) => !/^tests\/e2e\/cli\/(build|startup)\.test\.ts$/.test(file)),
  { 'src/main.ts': append("const page = 'dist/page/index.html';") },
);

// Only the launcher finds a settings file. An inherited environment has the home folder of tools/scratch-home.mjs.
rule(
  'tests, benchmarks and tools that build an environment for the launcher give it a home folder',
  (project) =>
    listModules(project, /^(tests|bench|tools)\//)
      .filter(({ code }) => {
        const startsLauncher = /quorum\.mjs|'npm', \[[^\]]*'(start|run)'/.test(code);
        const buildsEnvironment = /(?<!\.)\benv\b(?!(:| =) \{\s*\.\.\.process\.env)/.test(code);
        return startsLauncher && buildsEnvironment && !code.includes('QUORUM_HOME');
      })
      .map(({ file }) => file),
  { 'tests/e2e/planted.ts': "spawn('node', ['bin/quorum.mjs'], { env: {} });" },
);
