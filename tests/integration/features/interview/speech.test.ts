/** Tests the endpoints for spoken answers. */
import { afterAll, expect, it } from 'vitest';
import { createBot } from '../../../../src/bot/index.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { createSpeechRecognizer } from '../../../../src/infra/speech/recognizer.ts';
import { encodePcm } from '../../../../src/lib/audio.ts';
import { createTestApp } from '../../../support/app/test-app.ts';
import { generateAudio, readRecording } from '../../../support/models/audio.ts';
import { silentLog } from '../../../support/runner/log.ts';

const site = await createTestApp('file::memory:', [mock], () => 1_800_000_000_000);
afterAll(() => site.store.close());

const speech = createSpeechRecognizer(async ({ length }) => `${length} samples`, silentLog);
const botWithSpeech = createBot([mock], { ...site.services, speech }, silentLog);
const SPEECH = readRecording('estimate');
const toBase64 = (samples: Float32Array) => Buffer.from(encodePcm(samples)).toString('base64');

function call(endpoint: string, input: object, bot = botWithSpeech) {
  const web = { platform: 'page', workspaceId: 'page' } as const;
  const channelRef = { ...web, channel: '@ana', isDirect: true };
  return bot.callEndpoint({
    endpoint,
    input,
    id: 'call',
    user: { ...web, id: 'ana', name: 'Ana' },
    channelRef,
  });
}

it('says so if the speech model is not installed', async () => {
  expect(await call('mock/speech', {}, site.bot)).toEqual({ output: { isAvailable: false } });
  expect(await call('mock/transcribe', { audio: toBase64(SPEECH) }, site.bot)).toEqual({
    failure: 'invalid',
    message: expect.stringContaining('no speech model'),
  });
});

it('returns the text of a clip, and none for the longest silence', async () => {
  expect(await call('mock/speech', {})).toEqual({ output: { isAvailable: true } });
  expect(await call('mock/transcribe', { audio: toBase64(SPEECH) })).toEqual({
    output: { text: `${SPEECH.length} samples` },
  });
  expect(await call('mock/transcribe', { audio: toBase64(generateAudio(20, () => 0)) })).toEqual({
    output: { text: '' },
  });
});

it.each([
  ['is too long', toBase64(generateAudio(21, () => 0))],
  ['is not base64', 'not audio!'],
  ['ends in half a sample', 'AAAA'],
  ['is not a string', [1, 2]],
])('says what is accepted if the audio %s', async (_problem, audio) => {
  expect(await call('mock/transcribe', { audio })).toEqual({
    failure: 'invalid',
    message: expect.stringContaining('up to 20 seconds of 16-bit mono audio'),
  });
});
