/** Transcribes spoken answers. The text only goes back to the browser, where the speaker checks it and sends it. */

import * as z from 'zod';
import { UserError } from '../../../../bot/command.ts';
import { BYTES_PER_SAMPLE, decodePcm, MAX_CLIP_SECONDS, SAMPLE_RATE_HZ } from '../../../../lib/audio.ts';
import type { InterviewContext } from '../../services.ts';

const MAX_BASE64_LENGTH = 4 * Math.ceil((MAX_CLIP_SECONDS * SAMPLE_RATE_HZ * BYTES_PER_SAMPLE) / 3);
const FORMAT_MESSAGE = `Send up to ${MAX_CLIP_SECONDS} seconds of 16-bit mono audio at 16 kHz, in base64.`;

export const clipInput = z.object({ audio: z.string(FORMAT_MESSAGE).max(MAX_BASE64_LENGTH, FORMAT_MESSAGE) });

/** @throws UserError if the audio is malformed, or the speech model is missing, busy or broken. */
export async function transcribeClip(
  { audio }: z.infer<typeof clipInput>,
  { speech }: InterviewContext,
): Promise<{ text: string }> {
  if (!speech) throw new UserError('This server has no speech model, so please type your answer.');
  const bytes = Buffer.from(audio, 'base64');
  // Node skips characters that aren't base64, which would turn them into noise.
  if (bytes.length % BYTES_PER_SAMPLE !== 0 || bytes.toString('base64') !== audio)
    throw new UserError(FORMAT_MESSAGE);
  return { text: await speech.transcribe(decodePcm(bytes)) };
}
