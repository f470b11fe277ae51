/** The step of `quorum setup` that offers to add a language model, and tests it as the doctor does. */
import * as prompts from '@clack/prompts';
import { formatThousands } from '@quorum/util';
import { CONTEXT_CHECK_TOKENS } from '../../infra/llm/context-check.ts';
import { getLanguageModelSettings, type ModelProvider, readConfig } from '../../lib/config.ts';
import { ConfigError } from '../../lib/config-error.ts';
import { checkLanguageModel, type ModelFinding } from '../language-model-checks.ts';
import type { Dialog } from './dialog.ts';

/** An empty value stands for a setting that isn't set. */
type ModelChoice = Readonly<Record<'MODEL_PROVIDER' | 'MODEL_URL' | 'MODEL_NAME' | 'MODEL_KEY', string>>;

const OFFER = `A language model is optional. It adds:
- Test my design, which tests a design written in plain words. Without
  a model, the browser copies a prompt for any chatbot instead.
- Written answers to /ask, and feedback on your own answers.
- An interviewer for solo interviews, if you want one.
What members write for these is sent to it, and a provider bills you.`;

const PROVIDERS: { value: ModelProvider; label: string }[] = [
  { value: 'anthropic', label: 'Anthropic' },
  { value: 'openai', label: 'OpenAI' },
  { value: 'google', label: 'Google' },
  { value: 'openai-compatible', label: 'Ollama, OpenRouter or another OpenAI-compatible server' },
];

/** The settings file takes such a value without quotation marks, and so does an HTTP header. */
const isPlainValue = (text: string): boolean => /^[!-~]+$/.test(text) && !/["'`#]/.test(text);

/** Returns the settings to save, of which an empty one replaces an old value, or nothing if the person declines or skips. */
export async function offerLanguageModel(dialog: Dialog): Promise<Record<string, string>> {
  const { MODEL_URL = '', MODEL_NAME = '', MODEL_KEY = '', MODEL_INTERVIEWS } = process.env;
  const MODEL_PROVIDER = process.env.MODEL_PROVIDER || (MODEL_URL ? 'openai-compatible' : '');
  const hasModel = Boolean(MODEL_PROVIDER && MODEL_NAME);
  if (!hasModel) prompts.log.info(OFFER);
  const message = hasModel ? `Change or test the language model (${MODEL_NAME})?` : 'Add a language model?';
  if (!(await dialog.ask(prompts.confirm({ message, initialValue: false })))) return {};

  prompts.log.info(
    `Setup tests the model with about ${formatThousands(CONTEXT_CHECK_TOKENS)} tokens before it saves anything.`,
  );
  let choice = await askForModel({ MODEL_PROVIDER, MODEL_URL, MODEL_NAME, MODEL_KEY }, dialog);
  let result = await testModel(choice, dialog);
  while (result !== 'passed') {
    if (result === 'unusable' && choice.MODEL_URL && !/\/v\d/.test(choice.MODEL_URL))
      prompts.log.info('Most servers’ URLs end in /v1.');
    const next = await askAfterFailure(result, dialog);
    if (next === 'skip') return {};
    if (next === 'keep') break;
    if (next === 'change') choice = await askForModel(choice, dialog);
    result = await testModel(choice, dialog);
  }
  const isInterviewer =
    result === 'passed' &&
    (await dialog.ask(
      prompts.confirm({
        message: 'Let it conduct solo interviews? Their transcripts are then sent to it.',
        initialValue: MODEL_INTERVIEWS === 'on',
      }),
    ));
  const settings = { ...choice, MODEL_INTERVIEWS: isInterviewer ? 'on' : 'off' };
  return Object.fromEntries(Object.entries(settings).filter(([name, value]) => value || process.env[name]));
}

/** Offers the previous answers again, but never one that was meant for another server. */
async function askForModel(previous: ModelChoice, dialog: Dialog): Promise<ModelChoice> {
  const provider = await dialog.ask(
    prompts.select<string>({
      message: 'Who provides the model?',
      options: PROVIDERS,
      initialValue: previous.MODEL_PROVIDER,
    }),
  );
  const isSameProvider = provider === previous.MODEL_PROVIDER;
  const previousUrl = isSameProvider ? previous.MODEL_URL : '';
  // A hosted provider has a URL only if the operator reaches it through a proxy.
  const isUrlRequired = provider === 'openai-compatible';
  const url = isUrlRequired || previousUrl ? await askForUrl(previousUrl, isUrlRequired, dialog) : '';
  const isSameServer = isSameProvider && URL.parse(url)?.origin === URL.parse(previousUrl)?.origin;
  const key = await askForKey(isSameServer ? previous.MODEL_KEY : '', url === '', dialog);
  const name = await dialog.ask(
    prompts.text({
      message: 'Which model? Enter its ID, as the provider’s API lists it.',
      initialValue: isSameProvider ? previous.MODEL_NAME : '',
      validate: (text = '') =>
        isPlainValue(text.trim()) ? undefined : 'Enter the ID alone, without spaces or quotation marks.',
    }),
  );
  return { MODEL_PROVIDER: provider, MODEL_URL: url, MODEL_NAME: name.trim(), MODEL_KEY: key };
}

async function askForUrl(previous: string, isRequired: boolean, dialog: Dialog): Promise<string> {
  const url = await dialog.ask(
    prompts.text({
      message: `What is the server’s URL? ${isRequired ? 'Ollama’s is http://127.0.0.1:11434/v1' : 'Clear it to use the provider’s own.'}`,
      initialValue: previous,
      validate(text = '') {
        if (!isRequired && text.trim() === '') return undefined;
        const parsed = /^https?:\/\//.test(text.trim()) && isPlainValue(text.trim()) && URL.parse(text);
        if (!parsed) return 'Enter a URL that begins with http:// or https://.';
        return parsed.username || parsed.password ? 'Leave out the user name and password.' : undefined;
      },
    }),
  );
  // Servers' guides often show the whole address of a request, whose last part the client adds.
  return url.trim().replace(/\/chat\/completions\/?$/, '');
}

async function askForKey(previous: string, isRequired: boolean, dialog: Dialog): Promise<string> {
  const alternative = previous ? 'to keep the current one' : !isRequired && 'if the server needs none';
  const key = await dialog.ask(
    prompts.password({
      message: alternative ? `Paste the API key, or press Enter ${alternative}` : 'Paste the API key',
      clearOnError: true,
      validate: (text = '') =>
        isPlainValue(text.trim()) || (alternative && text.trim() === '')
          ? undefined
          : 'Enter the key alone, without spaces or quotation marks.',
    }),
  );
  return key?.trim() || previous;
}

/** Shows what the doctor would find with the operator's other model settings, and returns the worst result. */
async function testModel(choice: ModelChoice, dialog: Dialog): Promise<ModelFinding['result']> {
  const { MODEL_REASONING, MODEL_TURN_TIMEOUT_MS, MODEL_TOKENS_PER_DAY } = process.env;
  const findings: Pick<ModelFinding, 'result' | 'message'>[] = [];
  await dialog.showProgress('Testing the model', async (spinner) => {
    try {
      const config = readConfig({ MODEL_REASONING, MODEL_TURN_TIMEOUT_MS, MODEL_TOKENS_PER_DAY, ...choice });
      const settings = getLanguageModelSettings(config);
      if (!settings) throw new ConfigError('The settings name no model.');
      for await (const finding of checkLanguageModel(settings, Date.now)) findings.push(finding);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      findings.push({ result: 'unusable', message: `Fix another setting first: ${error.message}` });
    }
    spinner.clear();
  });
  const log = { passed: prompts.log.success, limited: prompts.log.warn, unusable: prompts.log.error };
  for (const { result, message } of findings) log[result](message);
  return findings.findLast(({ result }) => result !== 'passed')?.result ?? 'passed';
}

const askAfterFailure = (result: ModelFinding['result'], dialog: Dialog) =>
  dialog.ask(
    prompts.select<'change' | 'retry' | 'keep' | 'skip'>({
      message: 'The model didn’t pass. What next?',
      options: [
        { value: 'change', label: 'Change my answers' },
        { value: 'retry', label: 'Test it again' },
        ...(result === 'limited'
          ? [{ value: 'keep' as const, label: 'Save it anyway, without interviews' }]
          : []),
        { value: 'skip', label: 'Skip the model' },
      ],
    }),
  );
