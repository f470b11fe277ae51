/** Reviews a translation, and keeps one that can't run from being read back. Nothing is saved. */
import { formatNotationErrors } from '@quorum/judge/report';
import { InvalidInputError } from '@quorum/util';
import { reviewTranslationJob } from '../jobs.ts';
import { listTranslatorMistakes } from '../rules/design-test/finding.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import type { Translation } from '../rules/translation.ts';
import type { ReviewedTranslation, TranslationSource } from '../rules/translation-review.ts';
import { judgeInWorker, type WorkerViewServices } from '../views/judging.ts';

/**
 * Some mistakes show only in a run, so the design is judged. The rest of that verdict reaches nobody.
 *
 * @returns The review, and a `correction` for the translator if a design that could be read back can't run.
 * @throws InvalidInputError if the text can't be parsed, or the queue is full.
 */
export async function checkTranslation(
  target: ResolvedTarget,
  translation: Translation,
  source: TranslationSource,
  services: WorkerViewServices,
): Promise<{ reviewed: ReviewedTranslation; correction?: string }> {
  const reviewed = await services.workers.run(reviewTranslationJob, { ...translation, ...source });
  if (reviewed.review.kind === 'questions') return { reviewed };
  const mistakes = listTranslatorMistakes(await judgeInWorker(target, reviewed.design, services));
  if (mistakes.length === 0) return { reviewed };
  return {
    reviewed,
    correction: `The design can’t run as it is written.\n${formatNotationErrors(mistakes, reviewed.design)}\nFix your own mistakes without changing what the candidate said, and send it again.`,
  };
}

/** @throws InvalidInputError with the mistakes that the assistant has to fix, or if the queue is full. */
export async function checkAssistantTranslation(
  ...input: Parameters<typeof checkTranslation>
): Promise<ReviewedTranslation> {
  const { reviewed, correction } = await checkTranslation(...input);
  if (correction)
    throw new InvalidInputError(
      `${correction} If the mistake is theirs, don’t repair it. Tell them what can’t run, and ask what they do about it.`,
    );
  return reviewed;
}
