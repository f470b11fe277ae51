import { describe } from 'vitest';
import { append, rule } from './rule.ts';

// A run is stored as its configuration and replayed on demand, so it must give the same trace on every machine.
describe('deterministic simulation', () => {
  const SIMULATION = /^(packages|scenarios)\//;
  const plantInRaft = (code: string) => ({ 'scenarios/raft/scenario.ts': append(code) });

  rule(
    'simulations use no I/O, wall clock or Math.random',
    (project) =>
      project.findCode({
        in: SIMULATION,
        forbidden:
          /Date\.now|new Date\(|Math\.random|performance\.now|\bprocess\.(?:env|argv|cwd|exit|hrtime|std|on)\b|setTimeout/,
      }),
    plantInRaft('const jitter = Math.random();'),
  );

  /** These packages only compute. They give the same results everywhere, and they run in a browser too. */
  const PURE_PACKAGES = [
    '@noble/hashes/legacy.js',
    '@noble/hashes/utils.js',
    'diff',
    'es-toolkit',
    'es-toolkit/math',
    'es-toolkit/object',
    'fastest-levenshtein',
  ];

  rule(
    'the packages and the scenarios import only pure libraries',
    (project) =>
      project.findImports(
        (importer, target, { isLocal }) =>
          SIMULATION.test(importer) &&
          !isLocal &&
          !target.startsWith('@quorum/') &&
          !PURE_PACKAGES.includes(target),
      ),
    plantInRaft("import 'node:fs';"),
  );

  // Those packages also have a few helpers, such as `randomInt`, that cannot be seeded.
  rule(
    'simulations take no random values from a package',
    (project) =>
      project.findImports(
        (importer, target, { names }) =>
          SIMULATION.test(importer) &&
          PURE_PACKAGES.includes(target) &&
          names.some(({ imported }) => /^(random|sample|shuffle)/.test(imported)),
      ),
    plantInRaft("import { shuffle as mix } from 'es-toolkit';"),
  );

  rule(
    'a scenario imports only its own files, the simulator and the shared helpers',
    (project) =>
      project.findImports((importer, target, { isLocal }) => {
        const folder = /^scenarios\/[^/]+\//.exec(importer)?.[0];
        return folder && (isLocal ? !target.startsWith(folder) : target.startsWith('@quorum/judge'));
      }),
    plantInRaft("import '../../src/lib/retry.ts';"),
    plantInRaft("import '@quorum/judge';"),
  );

  // These types accept any name, so a misspelled metric would compile.
  rule(
    'a scenario reads its metrics only through their own type',
    (project) => project.findCode({ in: /^scenarios\//, forbidden: /\b(?:RunWithMetrics|UnknownMetrics)\b/ }),
    plantInRaft('type Metrics = UnknownMetrics;'),
  );
});

describe('global state', () => {
  // Configuration is validated once at startup and passed down, so a bad value cannot surface hours later. The
  // exceptions set a variable for a library that has no other way to be configured: fonts, the time zone and
  // ONNX Runtime's telemetry.
  rule(
    'only the entry points use the environment',
    (project) =>
      project.findCode({
        in: /^/,
        except:
          /^src\/(main\.ts|cli\/.*|infra\/(installation|render\/fonts|minute-ticker|embeddings\/thread)\.ts)$/,
        forbidden: /process\.env/,
      }),
    // What looks like the start of a comment in a string hides nothing.
    { 'adapters/web/routes.ts': append("const [path, port] = ['/api/*', process.env.PORT]; /* The end. */") },
  );

  // Tests can then simulate time zones, daylight saving time and downtime without waiting.
  rule(
    'the current time is always a parameter below the composition root',
    (project) =>
      project.findCode({ in: /^src\/(?!app\/|cli\/)[\w-]+\//, forbidden: /Date\.now\(\)|new Date\(\)/ }),
    { 'src/history-files/index.ts': append('const startedAt = Date.now();') },
  );
});
