import { expect, it } from 'vitest';
import {
  canContainSpeech,
  decodePcm,
  encodePcm,
  SAMPLE_RATE_HZ,
  splitAtPauses,
} from '../../../src/lib/audio.ts';
import { generateAudio, joinAudio, readRecording, SILENCES } from '../../support/models/audio.ts';

it('encodes samples without loss, and clips those that are too loud', () => {
  const samples = readRecording('estimate');
  expect(Buffer.from(decodePcm(encodePcm(samples)).buffer).equals(Buffer.from(samples.buffer))).toBe(true);
  expect([...decodePcm(encodePcm(Float32Array.of(2, -2)))]).toEqual([1, -1]);
});

it.each(Object.entries(SILENCES))('finds no speech in %s', (_name, samples) => {
  expect(canContainSpeech(samples)).toBe(false);
});

it('finds speech that is quiet, noisy or a small part of the clip', () => {
  const speech = readRecording('estimate');
  const noise = generateAudio(3, (_, random) => 0.02 * random);
  expect(canContainSpeech(speech.map((sample) => sample / 30))).toBe(true);
  expect(canContainSpeech(noise.map((sample, i) => sample + (speech[i] ?? 0)))).toBe(true);
  expect(canContainSpeech(joinAudio(noise, noise, speech, noise))).toBe(true);
});

it('cuts a long recording in its pauses, and loses nothing', () => {
  const isPause = (time: number) => [5, 14, 31].some((middle) => Math.abs(time - middle) <= 0.1);
  const clips = splitAtPauses(generateAudio(45, (time, noise) => (isPause(time) ? 0 : noise)));
  expect(clips.map(({ length }) => length / SAMPLE_RATE_HZ)).toEqual([14, 17, 14]);
});

it('keeps clips within the limit even if there is no pause', () => {
  const clips = splitAtPauses(generateAudio(41, (_, noise) => noise));
  expect(Math.max(...clips.map(({ length }) => length / SAMPLE_RATE_HZ))).toBeLessThanOrEqual(20);
});
