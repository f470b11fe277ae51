/** Compares the verdicts of `check-history` with those that other checkers publish for their test histories. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { InvalidInputError } from '@quorum/util';
import { UsageError } from '../../src/cli/command-line.ts';
import { checkHistory, type HistoryCheckOptions, parseHistoryFile } from '../../src/history-files/index.ts';
import { readTextFile } from '../../src/lib/text-file.ts';

interface PublishedVerdict {
  /** The path, relative to the suite's folder. */
  readonly file: string;
  readonly isValid: boolean;
  readonly options: HistoryCheckOptions;
}

const OUTCOMES = ['agree', 'disagree', 'undecided', 'unsupported', 'missing'] as const;
type Outcome = (typeof OUTCOMES)[number];

/** Prints every file that doesn't agree, then the totals. Each path is a project's checkout or a manifest. */
export function evaluateHistories(paths: readonly string[]): void {
  const all: Outcome[] = [];
  for (const path of paths) {
    if (!existsSync(path)) throw new UsageError(`Cannot read ${path}: no such file or folder.`);
    const isFolder = statSync(path).isDirectory();
    const published = isFolder ? findPublishedVerdicts(path) : readManifest(path);
    // A suite may run the same check several times, with options that don't affect the verdict.
    const distinct = new Map(published.map((verdict) => [JSON.stringify(verdict), verdict]));
    const startedAt = performance.now();
    const outcomes = [...distinct.values()].map((verdict) => {
      const [outcome, reason] = compareVerdict(isFolder ? path : dirname(path), verdict);
      if (outcome !== 'agree') console.log(`  ${outcome}: ${verdict.file}: ${reason}`);
      return outcome;
    });
    console.log(
      `${basename(path)}: ${formatCounts(outcomes)} (${((performance.now() - startedAt) / 1000).toFixed(1)} s)`,
    );
    all.push(...outcomes);
  }
  console.log(`Total: ${formatCounts(all)}`);
}

const formatCounts = (outcomes: readonly Outcome[]) =>
  `${outcomes.length} histories, ${OUTCOMES.map((name) => `${outcomes.filter((outcome) => outcome === name).length} ${name}`).join(', ')}`;

function compareVerdict(folder: string, { file, isValid, options }: PublishedVerdict): [Outcome, string?] {
  const path = resolve(folder, file);
  if (!existsSync(path)) return ['missing', 'no such file'];
  try {
    const { holds, summary } = checkHistory(parseHistoryFile(readTextFile(path)), options);
    if (holds === undefined) return ['undecided', summary];
    return holds === isValid
      ? ['agree']
      : ['disagree', `published as ${isValid ? 'valid' : 'invalid'}. ${summary}`];
  } catch (error) {
    if (error instanceof InvalidInputError) return ['unsupported', error.message];
    throw error;
  }
}

function findPublishedVerdicts(folder: string): PublishedVerdict[] {
  const verdicts = [...readPorcupineTests(folder), ...readKnossosLayout(folder), ...readElleCliTests(folder)];
  if (verdicts.length > 0) return verdicts;
  throw new UsageError(
    `${folder} has no published verdicts. Pass a checkout of Porcupine, Knossos or elle-cli, or a manifest.`,
  );
}

const readIfPresent = (path: string) => (existsSync(path) ? readTextFile(path) : '');

function readPorcupineTests(folder: string): PublishedVerdict[] {
  const calls = readIfPresent(join(folder, 'porcupine_test.go')).matchAll(
    /check(?:Jepsen|Kv)\(t, (?:(\d+)|"(.+?)"), (true|false)/g,
  );
  return [...calls].map(([, number, name, verdict]) => ({
    file: number ? `test_data/jepsen/etcd_${number.padStart(3, '0')}.log` : `test_data/kv/${name}.txt`,
    isValid: verdict === 'true',
    options: {},
  }));
}

function readKnossosLayout(folder: string): PublishedVerdict[] {
  if (!existsSync(join(folder, 'data'))) return [];
  // A multi-register's initial value isn't in its history, so it comes from the test that checks it.
  const [, initial] =
    /multi-register \{:\w+ (\d+)/.exec(readIfPresent(join(folder, 'test/knossos/core_test.clj'))) ?? [];
  return readdirSync(join(folder, 'data'), { recursive: true, encoding: 'utf8' })
    .sort()
    .flatMap((file) => {
      const [, model, verdict] = /^([\w-]+)[\\/](good|bad)[\\/].*\.edn$/.exec(file) ?? [];
      if (!model) return [];
      const options = { model, initial: model === 'multi-register' ? initial : undefined };
      return { file: join('data', file), isValid: verdict === 'good', options };
    });
}

function readElleCliTests(folder: string): PublishedVerdict[] {
  const calls = readIfPresent(join(folder, 'test.sh')).matchAll(
    /^run_test (\d) "--model (\S+).*?(histories\/[^\s"]+)(?: --consistency-models ([\w-]+))?/gm,
  );
  return [...calls].map(([, status, model, file = '', isolation]) => ({
    file,
    isValid: status === '0',
    options: { model, isolation },
  }));
}

function readManifest(path: string): PublishedVerdict[] {
  const [header = [], ...rows] = readTextFile(path)
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));
  return rows.map((row, i) => {
    const get = (column: string) => row[header.indexOf(column)] || undefined;
    const [file, expect] = [get('file'), get('expect')];
    if (!file || (expect !== 'valid' && expect !== 'invalid'))
      throw new UsageError(
        `${path}, line ${i + 2}: a manifest needs the tab-separated columns file and expect (valid or invalid).`,
      );
    return {
      file,
      isValid: expect === 'valid',
      options: { model: get('model'), initial: get('initial'), isolation: get('isolation') },
    };
  });
}
