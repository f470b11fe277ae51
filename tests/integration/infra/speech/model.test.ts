/** Tests the child process, with the real model where it is installed. */
import { cpSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { diagnoseSpeechModel } from '../../../../src/cli/doctor/models.ts';
import {
  getRuntimeFolder,
  getSpeechFolder,
  RUNTIME_MANIFEST_FOLDER,
} from '../../../../src/infra/local-models/installation.ts';
import { openSpeechRecognizer } from '../../../../src/infra/speech/index.ts';
import { createSpeechProcess } from '../../../../src/infra/speech/process.ts';
import { createSpeechRecognizer } from '../../../../src/infra/speech/recognizer.ts';
import { NOISES, readRecording } from '../../../support/models/audio.ts';
import {
  isSpeechUnavailable,
  MODEL_FOLDER,
  SPEECH_REQUIRED_MESSAGE,
} from '../../../support/models/speech-model.ts';
import { silentLog } from '../../../support/runner/log.ts';

const SPEECH = readRecording('claim');

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

it('offers no speech without the model, and explains a damaged one', {
  tags: 'slow',
  timeout: 60_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-speech-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  expect((await diagnoseSpeechModel(folder).next()).done).toBe(true);
  cpSync(RUNTIME_MANIFEST_FOLDER, getRuntimeFolder(folder), { recursive: true });
  mkdirSync(getSpeechFolder(folder));
  expect(openSpeechRecognizer(folder, silentLog)).toBeUndefined();
  expect((await diagnoseSpeechModel(folder).next()).value).toEqual({
    level: 'warning',
    message: expect.stringMatching(/missing or damaged.*quorum model install speech/),
  });
});

it('kills a process that runs out of time [INPUT-8]', async () => {
  const speechProcess = createSpeechProcess(MODEL_FOLDER, { timeoutMs: 1 });
  const transcript = speechProcess.transcribe(SPEECH);
  const pid = speechProcess.pid!;
  await expect(transcript).rejects.toThrow('It took more than');
  await expect.poll(() => isRunning(pid), { timeout: 10_000 }).toBe(false);
});

it('reports a crash, and starts a new process for the next clip', async ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no POSIX signals');
  const speechProcess = createSpeechProcess(MODEL_FOLDER);
  for (let attempt = 0; attempt < 2; attempt++) {
    const transcript = speechProcess.transcribe(SPEECH);
    process.kill(speechProcess.pid!, 'SIGKILL');
    await expect(transcript).rejects.toThrow(/SIGKILL|EPIPE|ECONNRESET/);
    expect(speechProcess.pid).toBeUndefined();
  }
});

it('transcribes speech but not noise, and runs only while it is needed', {
  tags: 'slow',
  timeout: 180_000,
}, async ({ skip }) => {
  skip(isSpeechUnavailable, SPEECH_REQUIRED_MESSAGE);
  const speechProcess = createSpeechProcess(MODEL_FOLDER, { idleMs: 1000 });
  onTestFinished(speechProcess.stop);
  const recognizer = createSpeechRecognizer(speechProcess.transcribe, silentLog);
  expect(speechProcess.pid).toBeUndefined();
  expect(await recognizer.transcribe(SPEECH)).toMatch(
    /linearizable reads.* quorum that it is still the leader/,
  );
  for (const [name, samples] of Object.entries(NOISES))
    expect(await recognizer.transcribe(samples), name).toBe('');
  const pid = speechProcess.pid!;
  await expect.poll(() => isRunning(pid), { timeout: 10_000 }).toBe(false);
});

it('replaces a process that has used too much memory', { tags: 'slow', timeout: 90_000 }, async ({
  skip,
}) => {
  skip(isSpeechUnavailable, SPEECH_REQUIRED_MESSAGE);
  const speechProcess = createSpeechProcess(MODEL_FOLDER, { maxMemoryBytes: 1 });
  expect(await speechProcess.transcribe(readRecording('estimate'))).toMatch(/12 ?K/i);
  expect(speechProcess.pid).toBeUndefined();
});
