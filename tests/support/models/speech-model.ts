/** The real speech model, for tests. Call `skip(isSpeechUnavailable, SPEECH_REQUIRED_MESSAGE)` first. */
import { readModelSettings } from '../../../src/cli/configured-model.ts';
import { isSpeechModelInstalled } from '../../../src/infra/speech/index.ts';

export const MODEL_FOLDER = readModelSettings().folder;
export const SPEECH_REQUIRED_MESSAGE = 'needs the speech model: `npm run quorum -- model install speech`';
export const isSpeechUnavailable = !isSpeechModelInstalled(MODEL_FOLDER);
