/** What is a press away from a test's first screen in chat: everything that it found, and the run with its notation. */
import { describeVerdict } from '@quorum/judge/report';
import { capitalize, joinWithAnd, stripMarkdown } from '@quorum/util';
import {
  buttons,
  code,
  footnote,
  heading,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { designTestActions } from '../../actions.ts';
import type { DesignTest, TestRun } from '../../api.ts';
import {
  ANSWERED_TEST_LABEL,
  NOTATION_EXPLANATION,
  TEST_SECTION_TITLES,
} from '../../rules/design-test/wording.ts';
import type { DesignTestViewContext } from '../../services.ts';
import {
  buildJudgeText,
  buildOverflowBlocks,
  formatInlineCode,
  formatOwnWords,
  formatUntestedSentence,
  MAX_INLINE_LENGTH,
} from '../judging.ts';
import { buildCounterexampleBlocks } from '../verdict.ts';
import { buildOpinionBlock, createAnswerButton, createTraceButton } from './result.ts';

const formatSection = (title: string, items: readonly string[]): string[] =>
  items.length > 0 ? [[`**${title}**`, ...items.map((item) => `- ${item}`)].join('\n')] : [];

const formatQuotes = (title: string, quotes: readonly string[]): string[] =>
  formatSection(
    title,
    quotes.map((one) => `“${formatOwnWords(one)}”`),
  );

export function buildTestDetailsReply(test: DesignTest): Reply {
  const { untested = [], assumptions = [], remarks = [], notJudged = [] } = test.run ?? {};
  const sections = [
    ...formatQuotes(TEST_SECTION_TITLES.answers, test.answers),
    ...formatSection(TEST_SECTION_TITLES.untested, untested.map(formatUntestedSentence)),
    ...formatSection(
      TEST_SECTION_TITLES.assumptions,
      assumptions.map((one) => formatInlineCode(`${one.text} ${one.question}`)),
    ),
    ...formatQuotes(TEST_SECTION_TITLES.remarks, remarks),
    ...formatSection(
      TEST_SECTION_TITLES.notJudged,
      notJudged.length > 0 ? [formatInlineCode(`${capitalize(joinWithAnd(notJudged))}.`)] : [],
    ),
  ];
  const whole = sections.join('\n\n');
  return privateReply(
    heading(`${test.title}: details`),
    ...(test.opinion ? [buildOpinionBlock(test.opinion, test.opinion.points)] : []),
    ...(whole.length <= MAX_INLINE_LENGTH
      ? sections.map((section) => text(section))
      : buildOverflowBlocks('not-tested.txt', stripMarkdown(whole))),
    buttons(
      { ...createAnswerButton(test), style: 'primary' },
      ...(test.run ? [createTraceButton(test)] : []),
      ...(test.answeredTest
        ? [
            {
              action: designTestActions['test-run'].id({ id: test.answeredTest.id }),
              label: ANSWERED_TEST_LABEL,
            },
          ]
        : []),
    ),
  );
}

export async function buildTestTraceReply(
  test: DesignTest,
  { design, failedVerdict: verdict }: TestRun,
  context: DesignTestViewContext,
): Promise<Reply> {
  const trace: MessageBlock[] = verdict
    ? [
        ...describeVerdict(verdict).paragraphs.map(buildJudgeText),
        ...(await buildCounterexampleBlocks(verdict, context, { isUnconfirmed: true })),
      ]
    : [];
  return privateReply(
    heading(`${test.title}: ${verdict?.test === 'Races' ? 'the run' : 'the notation'}`),
    ...(test.prediction ? [text(`You predicted:\n> ${formatOwnWords(test.prediction)}`)] : []),
    ...trace,
    ...(design.length <= MAX_INLINE_LENGTH ? [code(design)] : buildOverflowBlocks('design.txt', design)),
    footnote(NOTATION_EXPLANATION),
    buttons({ ...createAnswerButton(test), style: 'primary' }),
  );
}
