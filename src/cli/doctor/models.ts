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
  const { caseCount, answeredCount, correctCount, isTooWeak } = await calibrateJudge(
    createLanguageModelClient(endpoint, now, (reason) => failures.add(reason)),
  );
  const result = `${endpoint.modelName} judged ${correctCount} of ${answeredCount} calibration answers correctly`;
  if (answeredCount < caseCount)
    yield createHealthWarningResult(
      `${endpoint.modelName} gave a usable reply to ${answeredCount} of ${caseCount} requests (${[...failures].join('; ')}). Check MODEL_URL, MODEL_NAME, MODEL_KEY and MODEL_TIMEOUT_MS. Interviews continue without it.`,
    );
  if (isTooWeak)
    yield createHealthWarningResult(
      `${result}, so it is too weak to judge interviews. Use a larger model, or unset MODEL_URL.`,
    );
  else if (answeredCount === caseCount) yield createHealthOkResult(`${result}.`);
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
