/**
 * The child process that runs the speech model. Its argument is the models' folder. It answers each clip with its
 * transcript, and exits when its parent does.
 */
import { requireDefined } from '@quorum/util';
import { getSpeechFolder, verifyInstallation } from '../local-models/installation.ts';
import { SPEECH_SOURCE } from './files.ts';
import { loadWhisper } from './whisper.ts';

export type SpeechWorkerReply =
  | { readonly text: string; readonly peakMemoryBytes: number }
  | { readonly failure: string };

const modelFolder = requireDefined(process.argv[2], 'the folder');
let transcribe: Awaited<ReturnType<typeof loadWhisper>> | undefined;

async function answer(samples: Float32Array): Promise<SpeechWorkerReply> {
  try {
    if (!transcribe) {
      await verifyInstallation(modelFolder, SPEECH_SOURCE, getSpeechFolder(modelFolder));
      transcribe = await loadWhisper(modelFolder);
    }
    return { text: await transcribe(samples), peakMemoryBytes: process.resourceUsage().maxRSS * 1024 };
  } catch (error) {
    return { failure: (error as Error).message.split('\n')[0] ?? '' };
  }
}

process.on('message', async (samples: Float32Array) => process.send?.(await answer(samples)));
