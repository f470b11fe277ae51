import { createHealthOkResult, createHealthWarningResult, type HealthCheck } from '../../chat/diagnostics.ts';
import { calibrateJudge } from '../../features/interview/cli.ts';
import { openEmbeddingModel } from '../../infra/embeddings/index.ts';
import { createLanguageModelClient } from '../../infra/llm/index.ts';
import { type AppConfig, getLanguageModelEndpoint } from '../../lib/config.ts';

/** Reports only warnings, because every feature works without the model. */
export async function* diagnoseLanguageModel(config: AppConfig, now: () => number): HealthCheck {
  const endpoint = getLanguageModelEndpoint(config);
  if (!endpoint) return;
  const failures = new Set<string>();
  const { total, answered, correct, isTooWeak } = await calibrateJudge(
    createLanguageModelClient(endpoint, now, (reason) => failures.add(reason)),
  );
  const result = `${endpoint.name} judged ${correct} of ${answered} calibration answers correctly`;
  if (answered < total)
    yield createHealthWarningResult(
      `${endpoint.name} gave a usable reply to ${answered} of ${total} requests (${[...failures].join('; ')}). Check MODEL_URL, MODEL_NAME, MODEL_KEY and MODEL_TIMEOUT_MS. Interviews continue without it.`,
    );
  if (isTooWeak)
    yield createHealthWarningResult(
      `${result}, so it is too weak to judge interviews. Use a larger model, or unset MODEL_URL.`,
    );
  else if (answered === total) yield createHealthOkResult(`${result}.`);
}

/** Verifies the local model's checksums and embeds a sentence. A failure is only a warning, because keywords still work. */
export async function* diagnoseEmbeddingModel(modelFolder: string): HealthCheck {
  try {
    const model = await openEmbeddingModel(modelFolder);
    await model?.close();
    yield createHealthOkResult(
      model
        ? `The local model ${model.name} in ${modelFolder} is intact and runs.`
        : `The optional local model is not installed in ${modelFolder}, so text is matched by keywords. \`quorum model install\` adds it.`,
    );
  } catch (error) {
    yield createHealthWarningResult(
      `${(error as Error).message} Text is matched by keywords until you run \`quorum model install\`.`,
    );
  }
}
