/** Loads and submits code that tries to exceed each of the sandbox's limits. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import type { Bot } from '../../../src/chat/adapter.ts';
import { type ChatEvent, toPlainText } from '../../../src/chat/index.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { buildCommandEvent } from '../database/store.ts';

export interface HostileSubmission {
  readonly kind: string;
  readonly file: string | Uint8Array;
  /** The reply to the submission's author must match this pattern. */
  readonly expectedMessage: RegExp;
}

/** Loads the submissions in `hostile-submissions.txt` and adds those that a text file cannot express. */
export function loadHostileSubmissions(): HostileSubmission[] {
  const [, ...sections] = readFileSync(
    join(projectRoot, 'tests/fixtures/hostile-submissions.txt'),
    'utf8',
  ).split(/^## /m);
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
      toPlainText(requireDefined(help, 'the reply to /help').blocks).includes('/simulate')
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

function buildSubmissionEvent(userName: string, exercise: string, file: string | Uint8Array): ChatEvent {
  const bytes = Buffer.from(file);
  return {
    ...buildCommandEvent(userName, 'exercise', `submit ${exercise}`),
    files: { file: [{ name: 'mine.ts', sizeBytes: bytes.length, read: async () => bytes }] },
  };
}
