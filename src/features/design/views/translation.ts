/** Reads a design back in English, and presents a translation in chat, for practice and interviews alike. */

import { formatReadback, type ReadbackSection } from '@quorum/judge/readback';
import { escapeMarkdown } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import {
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Platform,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { translationActions } from '../actions.ts';
import type { PendingTranslation, TranslationReview } from '../api.ts';
import { readbackJob, toJobInput } from '../jobs.ts';
import { TEST_SECTION_TITLES } from '../rules/design-test/wording.ts';
import type { ResolvedTarget } from '../rules/targets.ts';
import {
  breakLinks,
  READBACK_EXPLANATION,
  READBACK_TITLES,
  TRANSLATION_QUESTIONS_TITLE,
} from '../rules/wording.ts';
import type { DesignViewContext } from '../services.ts';
import { createBriefButton } from './buttons.ts';
import { buildJudgeText, buildOverflowBlocks, formatOwnWords, MAX_INLINE_LENGTH } from './judging.ts';
import { buildUntestedBlocks } from './untested.ts';

const FULL_READBACK_LABEL = 'Full readback';

export const formatTranslationQuestions = (questions: readonly string[]): string =>
  breakLinks([`**${TRANSLATION_QUESTIONS_TITLE}**`, ...questions.map((one) => `- ${one}`)].join('\n'));

/** Shows the questions, or else the summary of the design or of its changes. The caller adds the buttons. */
export function buildTranslationBlocks(review: TranslationReview, platform: Platform): MessageBlock[] {
  if (review.kind === 'questions') return [text(formatTranslationQuestions(review.questions))];
  const { scope, sections } = review.summary;
  return [
    heading(READBACK_TITLES[scope]),
    ...buildReadbackBlocks(sections, platform),
    ...buildUntestedBlocks(review.untested, FULL_READBACK_LABEL),
    footnote(READBACK_EXPLANATION),
  ];
}

/** Shows the whole design with its guarantees, and the words that the translator quoted. Questions have no longer form. */
export function buildFullReadbackBlocks(review: TranslationReview, platform: Platform): MessageBlock[] {
  if (review.kind === 'questions') return buildTranslationBlocks(review, platform);
  const { sections, decisions, areQuotesVerified, untested, remarks = [] } = review;
  const quoted = {
    kind: 'notes',
    title: areQuotesVerified ? 'Your words' : 'Your words, according to your assistant (unverified)',
    sentences: decisions.map(({ question, quotes }) => ({
      line: 0,
      text: `${question} ${quotes.map((quote) => `“${escapeMarkdown(quote)}”`).join(' ')}`,
    })),
  } as const;
  const remarked = {
    kind: 'notes',
    title: TEST_SECTION_TITLES.remarks,
    sentences: remarks.map((words) => ({ line: 0, text: `“${formatOwnWords(words)}”` })),
  } as const;
  const notes = [quoted, remarked].filter(({ sentences }) => sentences.length > 0);
  return [
    heading('Your design in full'),
    ...buildReadbackBlocks([...sections, ...notes], platform),
    ...buildUntestedBlocks(untested),
    footnote(READBACK_EXPLANATION),
  ];
}

/** @param fullAction Shows the full readback. Leave it out below the full readback itself. */
export const buildConfirmationButtons = (
  confirmAction: string,
  correctAction: string,
  fullAction?: string,
): MessageBlock =>
  buttons(
    { action: confirmAction, label: 'Confirm', style: 'primary' },
    { action: correctAction, label: 'Correct it' },
    ...(fullAction ? [{ action: fullAction, label: FULL_READBACK_LABEL }] : []),
  );

/** Builds the buttons below a readback outside an interview. */
export const buildPracticeButtons = (id: number, shown: 'summary' | 'full'): MessageBlock =>
  buildConfirmationButtons(
    translationActions.confirm.id({ id }),
    translationActions.amend.id({ id }),
    shown === 'summary' ? translationActions.readback.id({ id }) : undefined,
  );

/** An assistant takes the answers and corrections itself, so it gets no form. */
export const buildAssistantTranslationBlocks = (
  { id, review }: PendingTranslation,
  platform: Platform,
): MessageBlock[] => [
  ...buildTranslationBlocks(review, platform),
  ...(review.kind === 'readback' ? [buildPracticeButtons(id, 'summary')] : []),
];

/** Steps are not a Markdown list, because a chat client would renumber them, and has no way to write `2.1`. */
const formatSection = ({ title, sentences }: ReadbackSection): string =>
  [`**${title}**`, ...sentences.map((one) => `${one.step ? `**${one.step}.**` : '-'} ${one.text}`)].join(
    '\n',
  );

function buildReadbackBlocks(sections: readonly ReadbackSection[], platform: Platform): MessageBlock[] {
  const paragraphs = sections.map(formatSection);
  const hasLengthLimit = platform === 'discord' || platform === 'slack';
  if (!hasLengthLimit || paragraphs.join('').length <= MAX_INLINE_LENGTH)
    return paragraphs.map(buildJudgeText);
  return buildOverflowBlocks('design-in-english.txt', formatReadback(sections));
}

/** @throws UserError if the design's text has mistakes. */
export async function buildEnglishReply(
  target: ResolvedTarget,
  designText: string,
  { workers, channelRef }: DesignViewContext,
): Promise<Reply> {
  const sections = await workers.run(readbackJob, toJobInput(target, designText));
  if (!sections) throw new UserError('That design has mistakes in its text. Submit it again to see them.');
  return privateReply(
    heading('Your design in plain English'),
    ...buildReadbackBlocks(sections, channelRef.platform),
    footnote(`${escapeMarkdown(target.title)}. This says what the design does, and not whether it is right.`),
    buttons(createBriefButton(target)),
  );
}
