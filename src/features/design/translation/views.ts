/** Presents a translation in chat, for practice and interviews alike. */
import { escapeDisplayName } from '../../../chat/display-names.ts';
import { buttons, footnote, heading, type MessageBlock, type Platform, text } from '../../../chat/index.ts';
import { translationActions } from '../actions.ts';
import type { PendingTranslation, TranslationReview } from '../api.ts';
import { READBACK_EXPLANATION, TRANSLATION_QUESTIONS_TITLE } from '../browser.ts';
import { buildReadbackBlocks } from '../judge/verdicts.ts';
import { breakLinks } from '../own-problems/escape.ts';

export const formatTranslationQuestions = (questions: readonly string[]): string =>
  breakLinks([`**${TRANSLATION_QUESTIONS_TITLE}**`, ...questions.map((one) => `- ${one}`)].join('\n'));

export function buildTranslationBlocks(review: TranslationReview, platform: Platform): MessageBlock[] {
  if (review.kind === 'questions') return [text(formatTranslationQuestions(review.questions))];
  const { sections, decisions, areQuotesVerified } = review;
  const quoted = {
    kind: 'notes',
    title: areQuotesVerified ? 'Your words' : 'Your words, according to your assistant (unverified)',
    sentences: decisions.map(({ question, quotes }) => ({
      line: 0,
      text: `${question} ${quotes.map((quote) => `“${escapeDisplayName(quote)}”`).join(' ')}`,
    })),
  } as const;
  return [
    heading('Is this your design?'),
    ...buildReadbackBlocks(decisions.length > 0 ? [...sections, quoted] : sections, platform),
    footnote(READBACK_EXPLANATION),
  ];
}

export const buildConfirmationButtons = (confirmAction: string, correctAction: string): MessageBlock =>
  buttons(
    { action: confirmAction, label: 'Confirm', style: 'primary' },
    { action: correctAction, label: 'Correct it' },
  );

/** An assistant takes the answers and corrections itself, so it gets no form. */
export const buildAssistantTranslationBlocks = (
  { id, review }: PendingTranslation,
  platform: Platform,
): MessageBlock[] => [
  ...buildTranslationBlocks(review, platform),
  ...(review.kind === 'readback'
    ? [buildConfirmationButtons(translationActions.confirm.id({ id }), translationActions.amend.id({ id }))]
    : []),
];
