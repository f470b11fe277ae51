import { createHealthOkResult, createHealthWarningResult, type HealthCheck } from '../../chat/diagnostics.ts';
import { openEmbeddingModel } from '../../infra/embeddings/index.ts';
import { createInterviewerModel } from '../../infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../../infra/llm/token-budget.ts';
import { checkToolCalling, type ToolCheckResult } from '../../infra/llm/tool-check.ts';
import { SPEECH_MODEL_NAME } from '../../infra/speech/files.ts';
import { checkSpeechModel } from '../../infra/speech/index.ts';
import { type AppConfig, getInterviewerModelSettings, getLanguageModelEndpoint } from '../../lib/config.ts';
import { describeMissingRequirement } from './native-modules.ts';

const TOOL_PROBLEMS: Readonly<Record<Exclude<ToolCheckResult, 'passed' | 'no-reply'>, string>> = {
  'no-call': 'answered without calling the tool that it was given',
  looping: 'kept calling a tool instead of answering',
  'result-ignored': 'called a tool but ignored its result',
};

/** Tests that the model can call tools. It reports only warnings, because every feature works without the model. */
export async function* diagnoseLanguageModel(config: AppConfig, now: () => number): HealthCheck {
  const interviewer = getInterviewerModelSettings(config);
  const endpoint = interviewer?.endpoint ?? getLanguageModelEndpoint(config);
  if (!endpoint) return;
  const failures: string[] = [];
  const model = createInterviewerModel(endpoint, UNLIMITED_BUDGET, now, (reason) => failures.push(reason));
  const result = await checkToolCalling(model);
  if (result === 'passed')
    yield createHealthOkResult(
      `${model.name} can call tools. ${interviewer ? 'It conducts solo interviews.' : 'Set MODEL_INTERVIEWS=on to let it conduct solo interviews.'}`,
    );
  else if (result === 'no-reply')
    yield createHealthWarningResult(
      `${model.name} gave no usable reply to a request with a tool (${failures.join('; ')}). Check MODEL_URL, MODEL_NAME, MODEL_KEY and MODEL_TURN_TIMEOUT_MS, and that the server supports tool calls. Interviews continue without it.`,
    );
  else
    yield (interviewer ? createHealthWarningResult : createHealthOkResult)(
      `${model.name} ${TOOL_PROBLEMS[result]}, so it can’t conduct interviews. Use a larger model for that, or leave MODEL_INTERVIEWS off.`,
    );
}

const describeFailure = ({ message }: Error) =>
  `${message} ${describeMissingRequirement(message) ?? ''}`.trim();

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
      `${describeFailure(error as Error)} Text is matched by keywords until you run \`quorum model install\`.`,
    );
  }
}

/** Verifies the speech model's checksums and runs it. It reports nothing if the model was never installed. */
export async function* diagnoseSpeechModel(modelFolder: string): HealthCheck {
  try {
    if (await checkSpeechModel(modelFolder))
      yield createHealthOkResult(
        `The speech model ${SPEECH_MODEL_NAME} in ${modelFolder} is intact and runs.`,
      );
  } catch (error) {
    yield createHealthWarningResult(
      `${describeFailure(error as Error)} Candidates have to type until you run \`quorum model install speech\`.`,
    );
  }
}
