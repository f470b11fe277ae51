/** Recorded speech and generated noise, at 16 kHz. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodePcm, SAMPLE_RATE_HZ } from '../../../src/lib/audio.ts';

const WAV_HEADER_BYTES = 44;

/** `tests/fixtures/speech/README.md` says what each recording contains. */
export const locateRecording = (name: 'estimate' | 'claim'): string =>
  join(import.meta.dirname, `../../fixtures/speech/${name}.wav`);

export const readRecording = (name: Parameters<typeof locateRecording>[0]): Float32Array =>
  decodePcm(readFileSync(locateRecording(name)).subarray(WAV_HEADER_BYTES));

/** Samples a signal, which gets the time in seconds and a repeatable random number from -1 to 1. */
export function generateAudio(
  seconds: number,
  signal: (time: number, noise: number) => number,
): Float32Array {
  let state = 1;
  return Float32Array.from({ length: seconds * SAMPLE_RATE_HZ }, (_, i) => {
    state = (state * 48_271) % 2_147_483_647;
    return signal(i / SAMPLE_RATE_HZ, state / 2 ** 30 - 1);
  });
}

export const joinAudio = (...parts: Float32Array[]): Float32Array =>
  Float32Array.from(parts.flatMap((part) => [...part]));

const playTone = (hertz: number, time: number) => Math.sin(2 * Math.PI * hertz * time);

/** What a microphone hears when nobody speaks. Its loudness alone shows that it isn't speech. */
export const SILENCES = {
  'an empty clip': new Float32Array(),
  zeros: generateAudio(3, () => 0),
  'a constant offset': generateAudio(3, () => 0.1),
  'a faint hiss': generateAudio(3, (_, noise) => 0.001 * noise),
  'a loud fan': generateAudio(3, (_, noise) => 0.2 * noise),
  'a fan after the microphone starts': generateAudio(3, (time, noise) => (time < 1 ? 0 : 0.05 * noise)),
  'mains hum': generateAudio(3, (time, noise) => 0.1 * playTone(60, time) + 0.002 * noise),
  typing: generateAudio(3, (time, noise) => noise * (0.001 + 0.5 * Math.exp(-(time % 0.2) / 0.008))),
};

/** Sounds that are as long and as loud as a syllable, so that only the model can tell that they aren't speech. */
export const NOISES = {
  'a breath': generateAudio(
    3,
    (time, noise) => noise * (0.001 + 0.05 * Math.exp(-(((time - 1.5) / 0.3) ** 2))),
  ),
  'a beep': generateAudio(
    3,
    (time, noise) => 0.001 * noise + (time > 1 && time < 1.4 ? 0.3 * playTone(880, time) : 0),
  ),
  'a knock': generateAudio(
    3,
    (time, noise) => 0.001 * noise + 0.5 * Math.exp(-(time % 1) / 0.06) * playTone(120, time),
  ),
  'a rising hiss': generateAudio(3, (time, noise) => 0.02 * time * noise),
};
