/** Tests a language model for `quorum doctor` and `quorum setup`, and words the results, which never contain the key. */
import { formatThousands } from '@quorum/util';
import { getOutputLimit } from '../infra/llm/client.ts';
import { CONTEXT_CHECK_TOKENS, checkContextSize } from '../infra/llm/context-check.ts';
import { createInterviewerModel, MAX_OUTPUT_TOKENS } from '../infra/llm/interviewer-model.ts';
import { UNLIMITED_BUDGET } from '../infra/llm/token-budget.ts';
import { checkToolCalling, type ToolCheckResult } from '../infra/llm/tool-check.ts';
import type { LanguageModelSettings } from '../lib/config.ts';

export interface ModelFinding {
  readonly check: 'budget' | 'tools' | 'context';
  /** A `limited` model still answers short questions. Nothing is tested after `unusable`. */
  readonly result: 'passed' | 'limited' | 'unusable';
  readonly message: string;
}

const TOOL_PROBLEMS: Readonly<Record<Exclude<ToolCheckResult, 'passed' | 'no-reply'>, string>> = {
  'no-call': 'answered without calling the tool that it was given',
  looping: 'kept calling a tool instead of answering',
  'result-ignored': 'called a tool but ignored its result',
};

const CONTEXT_ADVICE =
  'Interviews and designs in words need a context of 32,768 tokens (OLLAMA_CONTEXT_LENGTH in Ollama, --ctx-size in llama.cpp).';

/** Tests the model's tool calls and context size, and reports the day's budget only if it is too small. */
export async function* checkLanguageModel(
  { turnEndpoint: endpoint, caps }: LanguageModelSettings,
  now: () => number,
): AsyncGenerator<ModelFinding> {
  const name = endpoint.modelName;
  let reason = '';
  const onFailure = (failure: string) => {
    reason = failure.replace(/\.$/, '');
  };

  const reservation = CONTEXT_CHECK_TOKENS + getOutputLimit(endpoint, { maxAnswerTokens: MAX_OUTPUT_TOKENS });
  if (caps.perDay < reservation)
    yield {
      check: 'budget',
      result: 'limited',
      message: `One long request reserves about ${formatThousands(reservation)} tokens, which is more than a day’s budget, so some or all features will never use ${name}. Raise MODEL_TOKENS_PER_DAY.`,
    };

  const tools = await checkToolCalling(createInterviewerModel(endpoint, UNLIMITED_BUDGET, now, onFailure));
  if (tools === 'no-reply') {
    const message = `${name} gave no usable reply to a request with a tool (${reason}).`;
    yield { check: 'tools', result: 'unusable', message };
    return;
  }
  yield tools === 'passed'
    ? { check: 'tools', result: 'passed', message: `${name} can call tools.` }
    : {
        check: 'tools',
        result: 'limited',
        message: `${name} ${TOOL_PROBLEMS[tools]}, so it can’t conduct interviews or write down a design. Use a larger model for those.`,
      };

  const context = await checkContextSize(endpoint, now, onFailure);
  const request = `a request of about ${formatThousands(CONTEXT_CHECK_TOKENS)} tokens`;
  const messages = {
    passed: `${name} read ${request}, so its context is large enough.`,
    'no-reply': `${name} gave no usable reply to ${request} (${reason}). ${CONTEXT_ADVICE}`,
    truncated: `${name} lost part of ${request}, probably because the server cut it short. ${CONTEXT_ADVICE}`,
  };
  yield { check: 'context', result: context === 'passed' ? 'passed' : 'limited', message: messages[context] };
}
