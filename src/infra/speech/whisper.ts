/** Runs Whisper. The runtime is loaded from the models' folder, because it is not among the project's dependencies. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { requireDefined } from '@quorum/util';
import { SAMPLE_RATE_HZ } from '../../lib/audio.ts';
import { getRuntimeFolder, getSpeechFolder, type ModelFile } from '../local-models/installation.ts';
import { SPEECH_FILES } from './files.ts';
import { computeSpectrogram, MEL_BANDS, SPECTROGRAM_FRAMES } from './spectrogram.ts';
import { VOCABULARY_PROMPT } from './vocabulary.ts';

type Tensors = Record<string, { readonly data: Float32Array } | undefined>;

/** The parts of `onnxruntime-node` that are used here. */
interface OnnxRuntime {
  readonly Tensor: new (
    type: 'float32' | 'int64' | 'bool',
    data: ArrayLike<number | bigint | boolean>,
    dimensions: number[],
  ) => { data: Float32Array };
  readonly InferenceSession: {
    create(
      file: string,
      options: object,
    ): Promise<{ inputNames: string[]; run(inputs: Tensors): Promise<Tensors> }>;
  };
}

/** The parts of `@huggingface/tokenizers` that are used here. */
interface Tokenizers {
  readonly Tokenizer: new (
    definition: object,
    config: object,
  ) => { encode(text: string, options: object): { ids: number[] }; decode(ids: number[]): string };
}

/** The tokens that stand for text come before `endOfText`. */
const TOKENS = {
  endOfText: 50_256,
  startOfTranscript: 50_257,
  startOfPrompt: 50_360,
  noSpeech: 50_361,
  noTimestamps: 50_362,
};
const VOCABULARY_SIZE = 51_864;
/** The shape of an attention cache that holds no tokens: one clip, six heads and 64 values per head. */
const EMPTY_CACHE_SHAPE = [1, 6, 0, 64];
/** Whisper sometimes repeats a phrase without end. Fast speech has about four words per second. */
const MAX_TOKENS_PER_SECOND = 8;
const MIN_TOKEN_LIMIT = 10;
/** Synthetic speech scored up to 0.23, for one syllable in heavy noise. Generated noises scored 0.36 and more. */
const MAX_NO_SPEECH_PROBABILITY = 0.3;

/** Loads the model, and returns a function that transcribes a clip. Its calls must not overlap. */
export async function loadWhisper(modelFolder: string): Promise<(samples: Float32Array) => Promise<string>> {
  const loadPackage = createRequire(join(getRuntimeFolder(modelFolder), 'package.json'));
  const { InferenceSession, Tensor }: OnnxRuntime = loadPackage('onnxruntime-node');
  const { Tokenizer }: Tokenizers = loadPackage('@huggingface/tokenizers');
  const locate = ({ path }: ModelFile) => join(getSpeechFolder(modelFolder), path);
  const readJson = (file: ModelFile) => JSON.parse(readFileSync(locate(file), 'utf8'));
  const tokenizer = new Tokenizer(readJson(SPEECH_FILES.tokenizer), readJson(SPEECH_FILES.tokenizerConfig));
  const generation: Record<'suppress_tokens' | 'begin_suppress_tokens', number[]> = readJson(
    SPEECH_FILES.generationConfig,
  );
  // A single thread leaves the other cores to the rest of the application. Memory patterns would add about 50 MB.
  const options = { intraOpNumThreads: 1, logSeverityLevel: 3, enableMemPattern: false };
  const encoder = await InferenceSession.create(locate(SPEECH_FILES.encoder), options);
  const decoder = await InferenceSession.create(locate(SPEECH_FILES.decoder), options);
  const cacheNames = decoder.inputNames.filter((name) => name.startsWith('past_key_values'));
  const start = [TOKENS.startOfTranscript, TOKENS.noTimestamps];
  const prompt = tokenizer.encode(` ${VOCABULARY_PROMPT}`, { add_special_tokens: false }).ids;

  /** Returns a function that feeds further tokens to the decoder, and gives the logits of the token after them. */
  function startDecoding(encodedAudio: Tensors[string]): (tokens: number[]) => Promise<Float32Array> {
    const cache: Tensors = {};
    for (const name of cacheNames) cache[name] = new Tensor('float32', [], EMPTY_CACHE_SHAPE);
    let hasCache = false;
    return async (tokens) => {
      const outputs = await decoder.run({
        ...cache,
        input_ids: new Tensor('int64', tokens.map(BigInt), [1, tokens.length]),
        encoder_hidden_states: encodedAudio,
        use_cache_branch: new Tensor('bool', [hasCache], [1]),
      });
      // Only the first step computes the attention keys and values of the audio.
      for (const name of cacheNames)
        if (!hasCache || name.includes('decoder'))
          cache[name] = outputs[name.replace('past_key_values', 'present')];
      hasCache = true;
      return requireDefined(outputs.logits, 'the logits').data.subarray(-VOCABULARY_SIZE);
    };
  }

  return async (samples) => {
    const { last_hidden_state: encodedAudio } = await encoder.run({
      input_features: new Tensor('float32', computeSpectrogram(samples), [1, MEL_BANDS, SPECTROGRAM_FRAMES]),
    });
    // Whisper invents words for noise. It is asked about that without the prompt, which makes it expect speech.
    const firstLogits = await startDecoding(encodedAudio)([TOKENS.startOfTranscript]);
    if (computeProbability(firstLogits, TOKENS.noSpeech) > MAX_NO_SPEECH_PROBABILITY) return '';

    const predict = startDecoding(encodedAudio);
    const maxTokens = MIN_TOKEN_LIMIT + (MAX_TOKENS_PER_SECOND * samples.length) / SAMPLE_RATE_HZ;
    const transcript: number[] = [];
    while (transcript.length < maxTokens) {
      const isFirst = transcript.length === 0;
      const logits = await predict(
        isFirst ? [TOKENS.startOfPrompt, ...prompt, ...start] : transcript.slice(-1),
      );
      const token = chooseToken(logits, [
        ...generation.suppress_tokens,
        ...(isFirst ? generation.begin_suppress_tokens : []),
      ]);
      if (token === TOKENS.endOfText) break;
      transcript.push(token);
    }
    return transcript.length > 0 ? tokenizer.decode(transcript).trim() : '';
  };
}

/** Applies the softmax function, and returns the result for one token. */
function computeProbability(logits: Float32Array, token: number): number {
  const own = logits[token] as number;
  return 1 / logits.reduce((sum, logit) => sum + Math.exp(logit - own), 0);
}

/** Returns the most likely token that is text or ends the text. It overwrites the logits of the suppressed tokens. */
function chooseToken(logits: Float32Array, suppressedTokens: readonly number[]): number {
  for (const token of suppressedTokens) logits[token] = Number.NEGATIVE_INFINITY;
  let best = 0;
  for (let token = 1; token <= TOKENS.endOfText; token++)
    if ((logits[token] as number) > (logits[best] as number)) best = token;
  return best;
}
