import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import type { Bot } from '../src/chat/adapter.ts';
import { toPlainText } from '../src/chat/index.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { buildCommandEvent, buildSubmissionEvent, createHeadlessBot } from './grading-bot.ts';
import type { BenchmarkResult } from './result.ts';

export interface HostileSubmission {
  readonly kind: string;
  readonly file: string | Uint8Array;
  /** The reply to the submission's author must match this pattern. */
  readonly expectedMessage: RegExp;
}

/** Loads the submissions in hostile.txt and adds those that a text file cannot express. */
export function loadHostileSubmissions(): HostileSubmission[] {
  const [, ...sections] = readFileSync(join(projectRoot, 'bench/hostile.txt'), 'utf8').split(/^## /m);
  const fromFile = sections.flatMap((section) => {
    const [head = '', ...lines] = section.trim().split('\n');
    const [kind = '', pattern = ''] = head.split(' :: ');
    const toSourceFile = (line: string) =>
      line.startsWith('file ')
        ? line.slice(5).replaceAll('⏎', '\n')
        : `export function onStart(node) { ${line} }`;
    return lines.map((line) => ({ kind, file: toSourceFile(line), expectedMessage: new RegExp(pattern) }));
  });
  const kind = 'no source file';
  return [
    ...fromFile,
    { kind, file: '// 10 MB \n'.repeat(1e6), expectedMessage: /is too large/ },
    {
      kind,
      file: Uint8Array.from({ length: 4096 }, (_, i) => i),
      expectedMessage: /is not a UTF-8 text file/,
    },
    {
      kind,
      file: Buffer.from('export function onStart() {}', 'utf16le'),
      expectedMessage: /not a UTF-8 text file/,
    },
    { kind, file: ' \n', expectedMessage: /is empty/ },
  ];
}

/**
 * Submits a file while another user keeps running `/help`. Returns the reply to the author and the other
 * user's response times in milliseconds.
 */
export async function submitHostileFile(bot: Bot, { file, expectedMessage }: HostileSubmission) {
  const verdict = bot.handle(buildSubmissionEvent('Mallory', 'leader-election', file));
  const latenciesMs: number[] = [];
  let due = performance.now();
  do {
    const help = await bot.handle(buildCommandEvent('Ana', 'help', ''));
    latenciesMs.push(
      toPlainText(requireDefined(help, 'the reply to /help').blocks).includes('/exercise')
        ? performance.now() - due
        : Number.POSITIVE_INFINITY,
    );
    due = performance.now() + 100;
  } while (!(await Promise.race([verdict, sleep(100)])));
  // Ignore the code block that quotes the author's own source.
  const replyText = toPlainText(
    requireDefined(await verdict, 'the verdict').blocks.filter(({ kind }) => kind !== 'code'),
  );
  return {
    replyText,
    waits: latenciesMs,
    clear: expectedMessage.test(replyText) && !replyText.includes('FOUND') && replyText.length < 3000,
  };
}

/** Uses the same resource limits as chat, but only two seeds per grading. */
export async function benchmarkHostileSubmissions(): Promise<BenchmarkResult[]> {
  const { bot, close } = await createHeadlessBot({ seeds: 2 });
  const outcomes: { kind: string; clear: boolean; waits: number[]; ms: number }[] = [];
  for (const hostile of loadHostileSubmissions()) {
    const startMs = performance.now();
    const { replyText, ...result } = await submitHostileFile(bot, hostile);
    if (!result.clear)
      process.stderr.write(`${hostile.file.slice(0, 200)}\n  reply: ${replyText.slice(0, 300)}\n`);
    outcomes.push({ ...result, kind: hostile.kind, ms: performance.now() - startMs });
  }
  await close();
  const summarizeOutcomes = (name: string, subset: typeof outcomes): BenchmarkResult => {
    const value = subset.filter((outcome) => outcome.clear).length;
    return {
      name: `${name}: received the expected verdict`,
      value,
      unit: 'files',
      target: `${subset.length}`,
      ok: value === subset.length,
    };
  };
  const latenciesMs = outcomes.flatMap((outcome) => outcome.waits);
  const longest = Math.max(...latenciesMs);
  return [
    ...[...new Set(outcomes.map(({ kind }) => kind))].map((kind) =>
      summarizeOutcomes(
        kind,
        outcomes.filter((outcome) => outcome.kind === kind),
      ),
    ),
    summarizeOutcomes('all', outcomes),
    { name: 'slowest verdict', value: Math.max(...outcomes.map(({ ms }) => ms)) / 1000, unit: 's' },
    {
      name: `concurrent user: slowest of ${latenciesMs.length} replies`,
      value: longest,
      unit: 'ms',
      target: '<= 1000',
      ok: longest <= 1000,
    },
  ];
}
