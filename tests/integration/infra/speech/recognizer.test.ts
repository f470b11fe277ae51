/** Tests the queue and the corrections around the model. The tests decide when the model answers. */
import { globSync, readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { runAsRequester } from '../../../../src/chat/request-context.ts';
import { BusyError } from '../../../../src/chat/user-error.ts';
import { createSpeechRecognizer } from '../../../../src/infra/speech/recognizer.ts';
import { cleanTranscript } from '../../../../src/infra/speech/vocabulary.ts';
import { readRecording, SILENCES } from '../../../support/models/audio.ts';
import { silentLog } from '../../../support/runner/log.ts';

const SPEECH = readRecording('estimate');
afterEach(() => vi.useRealTimers());

function startRecognizer() {
  const runs: PromiseWithResolvers<string>[] = [];
  const warnings: object[] = [];
  const recognizer = createSpeechRecognizer(
    () => {
      runs.push(Promise.withResolvers());
      return runs.at(-1)!.promise;
    },
    { ...silentLog, warn: (details) => warnings.push(details) },
  );
  const speak = (user: string, { network = user, signal }: { network?: string; signal?: AbortSignal } = {}) =>
    runAsRequester({ fairnessKey: [network, user], signal }, () => recognizer.transcribe(SPEECH));
  return { recognizer, runs, warnings, speak };
}

it('never runs the model for silence', async () => {
  const { recognizer, runs } = startRecognizer();
  for (const samples of Object.values(SILENCES)) expect(await recognizer.transcribe(samples)).toBe('');
  expect(runs).toEqual([]);
});

it('lets users take turns, and refuses only the one who sends too much [INPUT-8]', async () => {
  const { runs, speak } = startRecognizer();
  const transcripts = Promise.all([speak('Ana'), speak('Ana'), speak('Ana'), speak('Ben')]);
  await expect(speak('Ana')).rejects.toThrow(BusyError);
  for (const turn of [0, 1, 2, 3]) {
    expect(runs).toHaveLength(turn + 1);
    runs[turn]!.resolve(`Turn ${turn}`);
    await setImmediate();
  }
  expect(await transcripts).toEqual(['Turn 0', 'Turn 1', 'Turn 3', 'Turn 2']);
});

it('keeps room for others when one network uses many names', async () => {
  const { runs, speak } = startRecognizer();
  const flood = new AbortController();
  const results = Promise.allSettled(
    Array.from({ length: 50 }, (_, i) => speak(`Name ${i}`, { network: 'one', signal: flood.signal })),
  );
  const transcript = speak('Ben');
  for (const turn of [0, 1, 2]) {
    if (turn === 2) flood.abort();
    runs[turn]!.resolve(`Turn ${turn}`);
    await setImmediate();
  }
  expect(await transcript).toBe('Turn 2');
  await results;
  expect(runs).toHaveLength(3);
});

it('gives up on a clip that has waited for a minute', async () => {
  vi.useFakeTimers();
  const { speak } = startRecognizer();
  void speak('Ana');
  const waiting = speak('Ben');
  vi.advanceTimersByTime(60_000);
  await expect(waiting).rejects.toThrow(BusyError);
});

it('logs only the reason of a failure, and goes on to the next clip', async () => {
  const { runs, warnings, speak } = startRecognizer();
  const [failing, next] = [speak('Ana'), speak('Ben')];
  runs[0]!.reject(new Error('It crashed.'));
  await expect(failing).rejects.toThrow('type your answer');
  await setImmediate();
  runs[1]!.resolve('Like at CD, at 120KQPS.');
  expect(await next).toBe('Like etcd, at 120K QPS.');
  expect(warnings).toEqual([{ reason: 'It crashed.' }]);
});

it('drops a transcript that is only a filler sound', () => {
  expect(['Mm.', 'Uh, um...', 'you', '.'].map(cleanTranscript)).toEqual(['', '', '', '']);
  expect(['No.', 'Um, 50.', 'A.'].map(cleanTranscript)).toEqual(['No.', 'Um, 50.', 'A.']);
});

it('corrects nothing in the project’s own writing', { tags: 'slow' }, () => {
  const files = globSync('{content/{lessons,glossary,problems},questions}/**/*.{md,yaml}');
  expect(files.length).toBeGreaterThan(100);
  const isAltered = (text: string) => cleanTranscript(text) !== text;
  expect(files.filter((file) => isAltered(readFileSync(file, 'utf8')))).toEqual([]);
});
