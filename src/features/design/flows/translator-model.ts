/** Has the operator's language model translate. It is shown no verdict, hint or rubric, and nobody is shown its prose. */
import { createStarter, formatJudgeNotationHelp, listBriefSections } from '@quorum/judge/notation';
import { InvalidInputError } from '@quorum/util';
import type { InterviewerModel } from '../../../infra/llm/interviewer-model.ts';
import type { TokenAccount } from '../../../infra/llm/token-budget.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import { TRANSLATION_RULES, type Translation, translationSchema } from '../rules/translation.ts';
import type { ReviewedTranslation, TranslationSource } from '../rules/translation-review.ts';
import type { DesignServices } from '../services.ts';
import { checkTranslation } from './translation-check.ts';

const TASK =
  'The user message is JSON. Translate `candidateMessages` by calling write_design, even if they describe little or nothing. Where they don’t change `previousDesign`, copy its lines exactly, and those need no quotes. `shownDesign` is the translation that they are correcting. Keep its names, and the lines that they don’t correct, but quote for those as usual. `previouslyUntested` has the sentences that `previousDesign` doesn’t test.';

/** Returns undefined if the model fails or writes nothing that can be read. */
export async function requestTranslation(
  model: InterviewerModel,
  account: TokenAccount,
  target: ResolvedTarget,
  source: TranslationSource & { readonly messages: readonly string[] },
  services: Pick<DesignServices, 'workers'>,
): Promise<ReviewedTranslation | 'over-budget' | undefined> {
  const { brief, messages, previousDesign, previousWords, shownDesign } = source;
  let result: ReviewedTranslation | undefined;
  let refusedDesign: string | undefined;
  let isFinished = false;
  async function run(translation: Translation) {
    const isFirstTry = result === undefined;
    const { reviewed, correction } = await checkTranslation(target, translation, source, services);
    // The mistake may be the candidate's, such as a call that they never make, and then only a verdict can tell them.
    if (correction && reviewed.design !== refusedDesign) {
      refusedDesign = reviewed.design;
      throw new InvalidInputError(`${correction} If the mistake is theirs, send the same design again.`);
    }
    result = reviewed;
    // The candidate shouldn't have to repeat themselves because the model miscopied or overlooked their words.
    if (isFirstTry && result.canImprove)
      throw new InvalidInputError(
        `${result.notes.join(' ')} Send it again, and leave out what no words settle.`,
      );
    isFinished = true;
  }
  // A user may have written the problem, so the brief is data too.
  const data = {
    brief: listBriefSections(brief),
    starter: createStarter(brief),
    previousDesign,
    previouslyUntested: previousWords?.untested?.map(({ words }) => words),
    shownDesign,
    candidateMessages: messages,
  };
  const { failure } = await model.takeTurn({
    account,
    instructions: [TRANSLATION_RULES, TASK, formatJudgeNotationHelp()].join('\n\n'),
    messages: [{ role: 'user', content: JSON.stringify(data) }],
    tools: [{ name: 'write_design', description: 'Submit the translation.', input: translationSchema, run }],
    isFinished: () => isFinished,
  });
  return result ?? (failure === 'over-budget' ? failure : undefined);
}
