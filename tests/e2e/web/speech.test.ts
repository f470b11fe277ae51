// @module-tag slow

/** Speaks in the interview room, in a real browser whose microphone plays a WAV file. */
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { getRuntimeFolder, getSpeechFolder } from '../../../src/infra/local-models/installation.ts';
import { canContainSpeech, decodePcm, SAMPLE_RATE_HZ } from '../../../src/lib/audio.ts';
import { locateRecording, readRecording } from '../../support/models/audio.ts';
import {
  isSpeechUnavailable,
  MODEL_FOLDER,
  SPEECH_REQUIRED_MESSAGE,
} from '../../support/models/speech-model.ts';
import { auditView, startWorkspace, type Workspace } from '../../support/web/workspace.ts';

const modelFolder = mkdtempSync(join(tmpdir(), 'quorum-speech-'));
let workspace: Workspace;
beforeAll(async () => {
  // The server gets only the speech model, because it would index every lesson with the embedding model.
  if (!isSpeechUnavailable)
    for (const locate of [getRuntimeFolder, getSpeechFolder])
      symlinkSync(locate(MODEL_FOLDER), locate(modelFolder));
  workspace = await startWorkspace({ LOG_LEVEL: 'debug', EMBEDDING_MODEL_DIR: modelFolder }, [
    '--use-fake-ui-for-media-stream',
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-audio-capture=${locateRecording('estimate')}%noloop`,
  ]);
}, 120_000);
afterAll(async () => {
  await workspace?.close();
  rmSync(modelFolder, { recursive: true });
});
afterEach(() => expect(workspace.pageErrors).toEqual([]));

const RECORDING_MS = (1000 * readRecording('estimate').length) / SAMPLE_RATE_HZ + 1000;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const getMessageBox = (page: Page) => page.getByRole('combobox', { name: 'Reply in this thread' });

/** @param isAvailable Overrides whether the server has the speech model. */
async function openRoom(name: string, isAvailable?: boolean): Promise<Page> {
  const page = await workspace.openPage(name, '/interviews?problem=file-sync');
  if (isAvailable !== undefined)
    await page.route('**/mock/speech', (route) => route.fulfill({ json: { isAvailable } }));
  await press(page, 'Start interview');
  await getMessageBox(page).waitFor();
  return page;
}

async function startSpeaking(page: Page): Promise<void> {
  await press(page, 'Speak your answer');
  await page.getByText('Recording, for up to').waitFor();
}

it('answers from a WAV file, once the candidate has confirmed the text', async ({ skip }) => {
  skip(isSpeechUnavailable, SPEECH_REQUIRED_MESSAGE);
  const page = await openRoom('Ana');
  const transcript = /About 12 ?K.per.second/i;
  await startSpeaking(page);
  await page.waitForTimeout(RECORDING_MS);
  await press(page, 'Stop and transcribe');
  await page.getByText('Check the text before you send it').waitFor();
  expect(await getMessageBox(page).inputValue()).toMatch(transcript);
  expect(await page.getByRole('log').getByText(transcript).count()).toBe(0);
  expect(workspace.server.output).not.toMatch(transcript);
  expect(workspace.server.output, 'audio in the log').not.toMatch(/[\w+/]{200}/);
  await page.keyboard.press('Enter');
  await page.getByRole('log').getByText(transcript).first().waitFor();
}, 180_000);

it('uploads only what was not discarded, and adds its text to what was typed meanwhile', async () => {
  const page = await openRoom('Ben', true);
  const uploads: Float32Array[] = [];
  await page.route('**/mock/transcribe', (route) => {
    uploads.push(decodePcm(Buffer.from(route.request().postDataJSON().input.audio, 'base64')));
    return route.fulfill({ body: `${JSON.stringify({ output: { text: 'Spoken.' } })}\n` });
  });
  await startSpeaking(page);
  await press(page, 'Discard the recording');

  await startSpeaking(page);
  await getMessageBox(page).fill('Typed.');
  await page.waitForTimeout(RECORDING_MS);
  await press(page, 'Stop and transcribe');
  await page.getByText('Check the text before you send it').waitFor();
  expect(await getMessageBox(page).inputValue()).toBe('Typed. Spoken.');
  expect(uploads.map(canContainSpeech)).toEqual([true]);

  await page.evaluate(
    `void (navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('', 'NotAllowedError')))`,
  );
  await press(page, 'Speak your answer');
  await page.getByText('isn’t allowed to use the microphone').waitFor();
  expect(await getMessageBox(page).inputValue()).toBe('Typed. Spoken.');
  expect(await auditView(page, 'room-speech')).toEqual([]);
}, 180_000);

it('has no microphone button without the model', async () => {
  const page = await openRoom('Cem', false);
  await getMessageBox(page).fill('How many users are there?');
  await page.keyboard.press('Enter');
  await page.getByRole('log').getByText('How many users are there?').first().waitFor();
  expect(await page.getByRole('button', { name: 'Speak your answer' }).count()).toBe(0);
}, 120_000);
