import type { ModelFile, ModelSource } from './installation.ts';

export const EMBEDDING_MODEL_NAME = 'all-MiniLM-L6-v2';

/** Similarity thresholds throughout the project were tuned on these files. Measure them again after changing one. */
export const EMBEDDING_FILES = {
  tokenizerConfig: {
    path: 'tokenizer_config.json',
    sizeBytes: 366,
    sha256: '9261e7d79b44c8195c1cada2b453e55b00aeb81e907a6664974b4d7776172ab3',
  },
  tokenizer: {
    path: 'tokenizer.json',
    sizeBytes: 711_661,
    sha256: 'da0e79933b9ed51798a3ae27893d3c5fa4a201126cef75586296df9b4d2c62a0',
  },
  weights: {
    path: 'onnx/model_quantized.onnx',
    sizeBytes: 22_972_370,
    sha256: 'afdb6f1a0e45b715d0bb9b11772f032c399babd23bfc31fed1c170afc848bdb1',
  },
} as const satisfies Record<string, ModelFile>;

export const EMBEDDING_SOURCE: ModelSource = {
  repository: `Xenova/${EMBEDDING_MODEL_NAME}`,
  revision: '751bff37182d3f1213fa05d7196b954e230abad9',
  files: Object.values(EMBEDDING_FILES),
};
