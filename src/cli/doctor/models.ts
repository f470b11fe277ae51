import { createHealthOkResult, createHealthWarningResult, type HealthCheck } from '../../chat/diagnostics.ts';
import { openEmbeddingModel } from '../../infra/embeddings/index.ts';
import { type AppConfig, getLanguageModelSettings } from '../../lib/config.ts';
import { checkLanguageModel } from '../language-model-checks.ts';
import { describeMissingRequirement } from './native-modules.ts';

/** Tests the language model, if there is one. It reports only warnings, because every feature works without it. */
export async function* diagnoseLanguageModel(config: AppConfig, now: () => number): HealthCheck {
  const settings = getLanguageModelSettings(config);
  if (!settings) return;
  const role = settings.isInterviewer
    ? 'It conducts solo interviews.'
    : 'Set MODEL_INTERVIEWS=on to let it conduct solo interviews.';
  for await (const { check, result, message } of checkLanguageModel(settings, now)) {
    if (result === 'passed') yield createHealthOkResult(check === 'tools' ? `${message} ${role}` : message);
    else if (result === 'unusable')
      yield createHealthWarningResult(
        `${message} Interviews continue without it. Check the MODEL_ settings against docs/setup/language-model.md.`,
      );
    // An operator may keep a small model for questions and feedback alone.
    else if (check === 'tools' && !settings.isInterviewer) yield createHealthOkResult(message);
    else yield createHealthWarningResult(message);
  }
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
    const { message } = error as Error;
    const failure = `${message} ${describeMissingRequirement(message) ?? ''}`.trim();
    yield createHealthWarningResult(
      `${failure} Text is matched by keywords until you run \`quorum model install\`.`,
    );
  }
}
