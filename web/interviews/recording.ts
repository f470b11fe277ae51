/** Records the microphone and has the server transcribe it. The audio exists only in memory. */

import { MINUTE_MS } from '@quorum/util';
import { encodePcm, SAMPLE_RATE_HZ, splitAtPauses } from '../../src/lib/audio.ts';
import { retry } from '../../src/lib/retry.ts';
import { isTransientError, RETRY_DELAYS_MS } from '../lib/http.ts';
import { interviewApi } from './api.ts';

export const MAX_RECORDING_MINUTES = 2;

export interface Recording {
  /** Resolves when the recording is stopped, reaches its time limit or loses its microphone. */
  readonly finished: Promise<Blob>;
  stop(): void;
}

/** Browsers offer the microphone only on localhost and over HTTPS. */
export const canRecord = (): boolean => 'mediaDevices' in navigator && 'MediaRecorder' in window;

/**
 * Asks for the microphone and starts recording. The microphone is released when the recording ends or `signal` aborts.
 *
 * @throws Error with a message for the user if there is no microphone, or the page may not use it.
 */
export async function startRecording(signal: AbortSignal): Promise<Recording> {
  const stream = await navigator.mediaDevices.getUserMedia({ audio: true }).catch((error: Error) => {
    throw new Error(
      error.name === 'NotAllowedError'
        ? 'This page isn’t allowed to use the microphone. Allow it in your browser, or type your answer.'
        : 'No working microphone was found. Connect one, or type your answer.',
    );
  });
  const releaseMicrophone = () => {
    for (const track of stream.getTracks()) track.stop();
  };
  try {
    signal.throwIfAborted();
    const recorder = new MediaRecorder(stream);
    recorder.start();
    const stop = () => recorder.stop();
    const timer = setTimeout(stop, MAX_RECORDING_MINUTES * MINUTE_MS);
    signal.addEventListener('abort', stop);
    const finished = new Promise<Blob>((resolve) => {
      // Without a time slice, the recorder delivers all of its data at once, when it stops.
      recorder.ondataavailable = ({ data }) => {
        clearTimeout(timer);
        releaseMicrophone();
        resolve(data);
      };
    });
    return { finished, stop };
  } catch (error) {
    releaseMicrophone();
    throw error;
  }
}

/** Yields the text of each clip of a recording in which something was said. */
export async function* transcribeRecording(recording: Blob, signal: AbortSignal): AsyncGenerator<string> {
  for (const clip of splitAtPauses(await decodeRecording(recording))) {
    const audio = btoa(Array.from(encodePcm(clip), (byte) => String.fromCharCode(byte)).join(''));
    const { text } = await retry(() => interviewApi.callSlow('mock/transcribe', { audio }, { signal }), {
      delayMs: RETRY_DELAYS_MS,
      shouldRetry: isTransientError,
      signal,
    });
    if (text) yield text;
  }
}

/** Resamples a recording and mixes its channels. One that was stopped at once can't be decoded, and gives no samples. */
async function decodeRecording(recording: Blob): Promise<Float32Array> {
  const decoded = await new OfflineAudioContext(1, 1, SAMPLE_RATE_HZ)
    .decodeAudioData(await recording.arrayBuffer())
    .catch(() => undefined);
  if (!decoded) return new Float32Array();
  const mixer = new OfflineAudioContext(1, decoded.length, SAMPLE_RATE_HZ);
  const source = new AudioBufferSourceNode(mixer, { buffer: decoded });
  source.connect(mixer.destination);
  source.start();
  return (await mixer.startRendering()).getChannelData(0);
}
