/** A test's first screen in chat, and the messages that come before it. */
import { canAbridge } from '@quorum/judge/report';
import { truncateAtWord } from '@quorum/util';
import { compact } from 'es-toolkit';
import { canSender } from '../../../../bot/assistant-policy.ts';
import { hashDraftText } from '../../../../bot/form-drafts.ts';
import { createPageButtons } from '../../../../bot/links.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { designTestActions } from '../../actions.ts';
import type { DesignTest, ModelOpinion, OpinionPoint, TestFinding, TestStage } from '../../api.ts';
import {
  countTestDetails,
  formatOpinionTitle,
  getAnswerLabel,
  getTestPath,
  getTraceLabel,
  listLeadingPoints,
  MAX_LEADING_QUOTE_LENGTH,
  NO_MODEL_TEXT,
  NO_OPINION_TEXT,
  OPINION_KIND_LABELS,
  PREDICTION_TITLE,
  TEST_DESIGN_LABEL,
  TEST_STAGE_LABELS,
  WORDS_SAVED_TEXT,
} from '../../rules/design-test/wording.ts';
import type { DesignTestViewContext } from '../../services.ts';
import { buildJudgeText, formatInlineCode, formatOwnWords } from '../judging.ts';
import { buildCounterexampleBlocks } from '../verdict.ts';

export type NoticeViewContext = Pick<DesignTestViewContext, 'translatorModel'>;
export type NoticeActionFactory = (noticeId: string | undefined) => string;

/** A button carries this, so that one which was posted before the model changed sends nothing. */
export const getNoticeId = ({ translatorModel }: NoticeViewContext): string | undefined =>
  translatorModel && hashDraftText(translatorModel.translationNotice).slice(0, 6);

/**
 * Builds Test my design for words that are stored already, with the notice that must be shown beside it. An assistant
 * gets neither. The button's handler saves the words with `startTest`, and passes its `noticeId` to `runTestInChat`.
 */
export function buildTestOffer(
  createAction: NoticeActionFactory,
  context: NoticeViewContext & Pick<DesignTestViewContext, 'user' | 'channelRef'>,
): { buttons: Button[]; notice: MessageBlock[] } {
  if (!canSender('use-language-model', context)) return { buttons: [], notice: [] };
  const { translatorModel } = context;
  return {
    buttons: [{ action: createAction(getNoticeId(context)), label: TEST_DESIGN_LABEL }],
    notice: translatorModel ? [footnote(translatorModel.translationNotice)] : [],
  };
}

const createRunButton = (id: number, label: string, context: NoticeViewContext): Button => ({
  action: designTestActions['test-run'].id({ id, noticeId: getNoticeId(context) }),
  label,
});

/** Only the test's page can take a chatbot's reply. */
const createChatbotButtons = (id: number, context: DesignTestViewContext): Button[] =>
  createPageButtons(getTestPath(id), 'Use a chatbot', context);

/** Says where saved words would be sent, or what to do without a model. */
export function buildNoticeReply(id: number, context: DesignTestViewContext): Reply {
  const { translatorModel } = context;
  if (translatorModel)
    return privateReply(
      text(translatorModel.translationNotice),
      buttons({ ...createRunButton(id, TEST_DESIGN_LABEL, context), style: 'primary' }),
    );
  const links = createChatbotButtons(id, context);
  return privateReply(
    text(`${WORDS_SAVED_TEXT} ${NO_MODEL_TEXT}`),
    ...links.map((link) => buttons({ ...link, style: 'primary' })),
  );
}

export const buildStageBlocks = (stage: TestStage): MessageBlock[] => [text(TEST_STAGE_LABELS[stage])];

function formatOpinionPoint({ kind, words, missing, text }: OpinionPoint, maxQuoteLength = Infinity): string {
  const subject = words === undefined ? `${missing}.` : `“${truncateAtWord(words, maxQuoteLength)}”`;
  return `**${OPINION_KIND_LABELS[kind]}:** ${formatOwnWords(`${subject} ${text}`)}`;
}

export const buildOpinionBlock = (
  opinion: ModelOpinion,
  points: readonly OpinionPoint[],
  maxQuoteLength?: number,
): MessageBlock =>
  text(
    [
      `**${formatOwnWords(formatOpinionTitle(opinion))}**`,
      ...points.map((point) => `- ${formatOpinionPoint(point, maxQuoteLength)}`),
      ...(points.length === 0 ? [NO_OPINION_TEXT] : []),
    ].join('\n'),
  );

const buildFindingBlocks = ({ title, question, words, paragraphs }: TestFinding): MessageBlock[] => [
  heading(title),
  ...(question ? [text(`**${formatInlineCode(question)}**`)] : []),
  ...(words.length > 0 ? [text(`You wrote:\n> ${formatOwnWords(words.join(' … '))}`)] : []),
  text(paragraphs.map(formatInlineCode).join('\n\n')),
];

export const createAnswerButton = (test: DesignTest): Button => ({
  action: designTestActions['test-answer'].id({ id: test.id }),
  label: getAnswerLabel(test),
});

export const createTraceButton = (test: DesignTest): Button => ({
  action: designTestActions['test-trace'].id({ id: test.id }),
  label: getTraceLabel(test),
});

export async function buildTestReply(test: DesignTest, context: DesignTestViewContext): Promise<Reply> {
  const { id, challenge, run, opinion, failure, notice } = test;
  if (challenge)
    return privateReply(
      heading(PREDICTION_TITLE),
      buildJudgeText(challenge),
      buttons(
        { action: designTestActions.predict.id({ id }), label: 'Predict', style: 'primary' },
        { action: designTestActions['skip-prediction'].id({ id }), label: 'Skip' },
      ),
    );
  const proof = run?.finding.kind === 'proof' ? run.failedVerdict : undefined;
  const points = listLeadingPoints(test);
  const retry = !test.isComplete && notice ? createRunButton(id, 'Try again', context) : undefined;
  const controls = compact<Button | false | undefined>([
    !run && retry,
    run?.canReadBack && { action: designTestActions['test-readback'].id({ id }), label: 'Read it back' },
    (run || opinion) && createAnswerButton(test),
    run?.failedVerdict?.test === 'Races' && createTraceButton(test),
    (run || opinion) && { action: designTestActions['test-details'].id({ id }), label: 'Details' },
    run && retry,
    ...(run || test.isComplete ? [] : createChatbotButtons(id, context)),
  ]);
  const notes = compact([countTestDetails(test), retry && notice]);
  return privateReply(
    ...(run ? buildFindingBlocks(run.finding) : [heading(test.title)]),
    ...(proof
      ? await buildCounterexampleBlocks(proof, context, {
          isAbridged: canAbridge(proof),
          isUnconfirmed: true,
        })
      : []),
    ...(failure ? [text(`${failure} ${WORDS_SAVED_TEXT}`)] : []),
    ...(opinion && (points.length > 0 || !run)
      ? [buildOpinionBlock(opinion, points, MAX_LEADING_QUOTE_LENGTH)]
      : []),
    ...notes.map((note) => footnote(note)),
    buttons(...controls.map((button, i): Button => (i === 0 ? { ...button, style: 'primary' } : button))),
  );
}
