/** Turns a model's translation into a run, and asks the operator's model for a translation or an opinion. Nothing is saved. */
import { formatNotationErrors } from '@quorum/judge/report';
import { isTimeoutVerdict } from '@quorum/judge/verdict';
import { InvalidInputError } from '@quorum/util';
import { union } from 'es-toolkit';
import type * as z from 'zod';
import type { InterviewerModel } from '../../../../infra/llm/interviewer-model.ts';
import type { TokenAccount } from '../../../../infra/llm/token-budget.ts';
import type { OpinionPoint, TestStage } from '../../api.ts';
import { attributeTranslationJob } from '../../jobs.ts';
import { removeAssumedClauses, weighAssumedClauses } from '../../rules/design-test/assumed-clauses.ts';
import { type DesignRun, listTranslatorMistakes } from '../../rules/design-test/finding.ts';
import { checkOpinion } from '../../rules/design-test/opinion.ts';
import {
  createOpinionTask,
  createTranslationTask,
  type ModelTask,
  type TestSubject,
} from '../../rules/design-test/prompts.ts';
import {
  MAX_OPINION_POINTS,
  opinionSchema,
  type SourcedTranslation,
  sourcedTranslationSchema,
} from '../../rules/design-test/replies.ts';
import { type DesignWords, listSentences } from '../../rules/design-test/words.ts';
import type { ResolvedTarget } from '../../rules/targets.ts';
import { fitRejectedDesign, judgeInWorker, type WorkerViewServices } from '../../views/judging.ts';

/** A design with a quote on every line is longer than any other reply. */
const MAX_TRANSLATION_TOKENS = 8000;

/** Each attempt sends the whole notation again. */
const MAX_ATTEMPTS = 3;

export interface RunRequest {
  readonly target: ResolvedTarget;
  readonly words: DesignWords;
  readonly onStage?: ((stage: TestStage) => void) | undefined;
}

/** What came of one reply. Its `correction` is for the model, and never has a verdict on the design. */
interface Attempt<Result> {
  readonly result?: Result;
  readonly correction?: string;
}

/** There is no result if the notation has mistakes. A result may still have a correction, about its quotes. */
export async function runTranslation(
  translation: SourcedTranslation,
  { target, words, onStage }: RunRequest,
  services: WorkerViewServices,
): Promise<Attempt<DesignRun>> {
  const correct = (...list: Parameters<typeof formatNotationErrors>) => ({
    correction: `The notation has mistakes. Fix them without changing what the design does, and send everything again. If the candidate’s words can’t be written as they are, list them as untested.\n${formatNotationErrors(...list)}`,
  });
  const attribution = await services.workers.run(attributeTranslationJob, {
    brief: target.summary.brief,
    sentences: listSentences(words),
    baseDesign: words.baseDesign,
    translation,
  });
  if (!attribution.written) return correct(attribution.errors, attribution.text);
  const { written, complaints } = attribution;
  onStage?.('running');
  const judge = () => judgeInWorker(target, written.text, services, { alwaysFinishesRaces: true });
  // A translation is too costly to discard, and the judge goes on from the last stage of Races that it finished.
  const first = await judge().then((verdict) => (isTimeoutVerdict(verdict) ? judge() : verdict));
  const mistakes = listTranslatorMistakes(first);
  if (mistakes.length > 0) return correct(mistakes, written.text);
  const { verdict } = await fitRejectedDesign(target, { text: written.text, verdict: first }, services);
  // Sizes change no race, but the second verdict doesn't finish that test if Capacity still rejects the design.
  const run = {
    written,
    verdict: { ...verdict, passedTests: union(first.passedTests, verdict.passedTests) },
  };
  const asSaid = removeAssumedClauses(run);
  return {
    result:
      asSaid === undefined ? run : weighAssumedClauses(run, await judgeInWorker(target, asSaid, services)),
    ...(complaints.length > 0 && {
      correction: `${complaints.join(' ')} Send everything again, without changing what the design does. A line that no words state is an assumption.`,
    }),
  };
}

export interface ModelAccess {
  readonly model: InterviewerModel;
  readonly account: TokenAccount;
  readonly signal?: AbortSignal | undefined;
}

export type ModelFailure = 'unavailable' | 'over-budget';

/** Has the model call one tool. A reply that can be used gets at most one correction, and is kept unless a later one can be used too. */
async function requestResult<Reply, Result extends object>(
  { model, account, signal }: ModelAccess,
  { instructions, data }: ModelTask,
  tool: { readonly name: string; readonly input: z.ZodType<Reply>; readonly maxOutputTokens?: number },
  check: (reply: Reply) => Promise<Attempt<Result>>,
): Promise<Result | ModelFailure> {
  let best: Result | undefined;
  let attemptCount = 0;
  let isFinished = false;
  let ownError: unknown;
  async function run(reply: Reply) {
    // The model would take a full queue for a mistake of its own.
    const { result, correction }: Attempt<Result> = await check(reply).catch((error: unknown) => {
      ownError = error;
      return {};
    });
    isFinished =
      !correction || ++attemptCount >= MAX_ATTEMPTS || (result !== undefined && best !== undefined);
    best = result ?? best;
    if (!isFinished) throw new InvalidInputError(correction ?? '');
  }
  const { failure } = await model.takeTurn({
    account,
    instructions,
    messages: [{ role: 'user', content: data }],
    tools: [{ name: tool.name, description: 'Submit your answer.', input: tool.input, run }],
    maxOutputTokens: tool.maxOutputTokens,
    isFinished: () => isFinished,
    signal,
  });
  if (ownError !== undefined) throw ownError;
  return best ?? (failure === 'over-budget' ? failure : 'unavailable');
}

/** @throws InvalidInputError if the judge's queue is full. */
export const requestRun = (
  access: ModelAccess,
  subject: TestSubject,
  request: RunRequest & { readonly previousDesign?: string | undefined },
  services: WorkerViewServices,
): Promise<DesignRun | ModelFailure> =>
  requestResult(
    access,
    createTranslationTask(subject, request.words, request.previousDesign),
    { name: 'write_design', input: sourcedTranslationSchema, maxOutputTokens: MAX_TRANSLATION_TOKENS },
    async (translation) => {
      const attempt = await runTranslation(translation, request, services);
      if (attempt.correction) request.onStage?.('writing');
      return attempt;
    },
  );

export const requestOpinion = (
  access: ModelAccess,
  subject: TestSubject,
  words: DesignWords,
): Promise<readonly OpinionPoint[] | ModelFailure> =>
  requestResult(
    access,
    createOpinionTask(subject, words),
    { name: 'give_opinion', input: opinionSchema },
    async (reply) => {
      const result = checkOpinion(reply, words);
      return result.length < Math.min(reply.points.length, MAX_OPINION_POINTS)
        ? {
            result,
            correction:
              'A point neither has the candidate’s exact words nor names what is missing. Send every point again.',
          }
        : { result };
    },
  );
