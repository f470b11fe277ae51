import { createHealthOkResult, createHealthWarningResult, type HealthCheck } from '../../chat/diagnostics.ts';
import { openEmbeddingModel } from '../../infra/embeddings/index.ts';
import { getOutputLimit } from '../../infra/llm/client.ts';
import { CONTEXT_CHECK_TOKENS, checkContextSize } from '../../infra/llm/context-check.ts';
import { createInterviewerModel, MAX_OUTPUT_TOKENS } from '../../infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../../infra/llm/token-budget.ts';
import { checkToolCalling, type ToolCheckResult } from '../../infra/llm/tool-check.ts';
import { type AppConfig, getLanguageModelSettings } from '../../lib/config.ts';
import { describeMissingRequirement } from './native-modules.ts';

const TOOL_PROBLEMS: Readonly<Record<Exclude<ToolCheckResult, 'passed' | 'no-reply'>, string>> = {
  'no-call': 'answered without calling the tool that it was given',
  looping: 'kept calling a tool instead of answering',
  'result-ignored': 'called a tool but ignored its result',
};

const CONTEXT_ADVICE =
  'Interviews and designs in words need a context of 32,768 tokens (OLLAMA_CONTEXT_LENGTH in Ollama, --ctx-size in llama.cpp).';

/** Tests the model's tool calls and context size. It reports only warnings, because every feature works without it. */
export async function* diagnoseLanguageModel(config: AppConfig, now: () => number): HealthCheck {
  const endpoint = getLanguageModelSettings(config)?.turnEndpoint;
  if (!endpoint) return;
  const name = endpoint.modelName;
  const isInterviewer = config.MODEL_INTERVIEWS === 'on';
  let reason = '';
  const onFailure = (failure: string) => {
    reason = failure.replace(/\.$/, '');
  };

  const reservation = CONTEXT_CHECK_TOKENS + getOutputLimit(endpoint, { maxAnswerTokens: MAX_OUTPUT_TOKENS });
  if (config.MODEL_TOKENS_PER_DAY < reservation)
    yield createHealthWarningResult(
      `One long request reserves about ${reservation.toLocaleString('en-US')} tokens, which is more than a day’s budget, so some or all features will never use ${name}. Raise MODEL_TOKENS_PER_DAY.`,
    );

  const tools = await checkToolCalling(createInterviewerModel(endpoint, UNLIMITED_BUDGET, now, onFailure));
  if (tools === 'no-reply') {
    yield createHealthWarningResult(
      `${name} gave no usable reply to a request with a tool (${reason}). Interviews continue without it. Check the MODEL_ settings against docs/setup/language-model.md.`,
    );
    return;
  }
  if (tools === 'passed')
    yield createHealthOkResult(
      `${name} can call tools. ${isInterviewer ? 'It conducts solo interviews.' : 'Set MODEL_INTERVIEWS=on to let it conduct solo interviews.'}`,
    );
  else
    yield (isInterviewer ? createHealthWarningResult : createHealthOkResult)(
      `${name} ${TOOL_PROBLEMS[tools]}, so it can’t conduct interviews. Use a larger model for that, or leave MODEL_INTERVIEWS off.`,
    );

  const context = await checkContextSize(endpoint, now, onFailure);
  const request = `a request of about ${CONTEXT_CHECK_TOKENS.toLocaleString('en-US')} tokens`;
  if (context === 'passed')
    yield createHealthOkResult(`${name} read ${request}, so its context is large enough.`);
  else if (context === 'no-reply')
    yield createHealthWarningResult(
      `${name} gave no usable reply to ${request} (${reason}). ${CONTEXT_ADVICE}`,
    );
  else
    yield createHealthWarningResult(
      `${name} lost part of ${request}, probably because the server cut it short. ${CONTEXT_ADVICE}`,
    );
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
