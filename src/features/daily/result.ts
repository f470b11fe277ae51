/** Builds the result of a channel's question, both for the channel and for each participant. */

import { truncateAtWord } from '@quorum/util';
import { buttons, type MessageBlock, type ReplyThread, text } from '../../chat/index.ts';
import {
  getQuestionKindHandler,
  getShuffledOptionOrder,
  type Question,
  toQuestionAnswer,
} from '../../content/questions/index.ts';
import type { ChartViews } from '../../infra/render/index.ts';
import { chartRenderJob } from '../../infra/render/jobs.ts';
import type { JobRunner } from '../../infra/workers/job.ts';
import { joinMarkdownLines, splitMarkdownIntoBlocks } from '../practice/index.ts';
import { dailyActions } from './actions.ts';
import {
  buildDailyHeadline,
  buildResultDmToggleButton,
  formatAnswerTally,
  formatDailyResult,
  formatLearnerDailyAnswer,
  getPostShuffleSeed,
  type ScoredDailyAnswer,
} from './present.ts';
import type { DailyPost } from './store/daily-posts.ts';

/**
 * With the prompt and the solution each limited to this length, a dozen names still fit in one editable
 * message.
 */
const MAX_RECAP_LENGTH = 500;

/** The messages that close a question or a puzzle. */
export interface DailyResult {
  /** Builds what replaces the original post. */
  buildClosedPost(): Promise<MessageBlock[]>;
  buildAnnouncement(): Promise<MessageBlock[]>;
  readonly thread: ReplyThread;
  /** Those whose answers counted, each with their personal result. */
  readonly participants: readonly { readonly learner: number; buildBlocks(): MessageBlock[] }[];
}

const buildQuestionRecap = (post: DailyPost, question: Question): MessageBlock[] => [
  ...splitMarkdownIntoBlocks(truncateAtWord(question.prompt, MAX_RECAP_LENGTH)),
  text(
    truncateAtWord(
      joinMarkdownLines(
        ...getQuestionKindHandler(question).formatSolution(
          question,
          getShuffledOptionOrder(question, getPostShuffleSeed(post.id)),
        ).right,
      ),
      MAX_RECAP_LENGTH,
    ),
  ),
];

export async function buildDailyResultAnnouncement(
  post: DailyPost,
  question: Question,
  answers: readonly ScoredDailyAnswer[],
  services: { readonly workers: JobRunner },
): Promise<MessageBlock[]> {
  const blocks = [
    buildDailyHeadline(question, `results for ${post.day}`),
    text(formatDailyResult(question, answers)),
    ...buildQuestionRecap(post, question),
  ];
  const view = buildDistributionChart(question, post, answers);
  if (view !== undefined) {
    const picture = await services.workers.run(chartRenderJob, { name: 'spread', view });
    blocks.push({
      kind: 'image',
      name: `answers-${post.day}.png`,
      bytes: picture.bytes,
      mime: picture.mime,
      alt: [
        `${view.title}.`,
        ...view.rows.map(
          (r) => `${r.mark} ${r.text}${r.right ? ' (correct)' : ''}: ${r.count} of ${view.people}.`,
        ),
      ]
        .join(' ')
        .slice(0, 1000),
      title: view.title,
    });
  }
  return [
    ...blocks,
    buttons({ action: dailyActions.mine.id({ slotRef: post.id }), label: 'My answer', style: 'primary' }),
  ];
}

export const buildDiscussionThread = ({ day }: DailyPost): ReplyThread => ({
  title: `Discussion: question for ${day}`,
  firstMessage: [
    text(
      'How would you explain this to an interviewer in two sentences? Which wrong answer was the most tempting, and why?',
    ),
  ],
});

export function buildPersonalDailyResult(
  post: DailyPost,
  question: Question,
  { response, isCorrect }: ScoredDailyAnswer,
): MessageBlock[] {
  const verdict = getQuestionKindHandler(question).manualGrading
    ? '**The rubric is ready.** Select *My answer* to compare your answer with it.'
    : `**${isCorrect ? '✓ Correct' : '✗ Incorrect'}.** Your answer: ${formatLearnerDailyAnswer(question, response, post.id)}`;
  return [
    buildDailyHeadline(question, `your result for ${post.day}`),
    text(verdict),
    ...buildQuestionRecap(post, question),
    buttons(
      { action: dailyActions.mine.id({ slotRef: post.id }), label: 'My answer', style: 'primary' },
      buildResultDmToggleButton(false),
    ),
  ];
}

/** Returns `undefined` if there are no answers, or if they are free text, which only its authors grade. */
function buildDistributionChart(
  question: Question,
  post: Pick<DailyPost, 'id' | 'day'>,
  answers: readonly ScoredDailyAnswer[],
): ChartViews['spread'] | undefined {
  const responses = answers.flatMap((answer) => toQuestionAnswer(question, answer.response) ?? []);
  const rows = getQuestionKindHandler(question).getDistribution(
    question,
    responses,
    getShuffledOptionOrder(question, getPostShuffleSeed(post.id)),
  );
  if (answers.length === 0 || rows.length === 0) return undefined;
  const correctCount = answers.filter((a) => a.isCorrect).length;
  return {
    title: 'How people answered',
    subtitle: `${post.day} · ${question.topic}, level ${question.level} · ${formatAnswerTally({ answerCount: answers.length, correctCount })}`,
    people: answers.length,
    rows: rows.map(({ marker, text, count, isCorrect }) => ({ mark: marker, text, count, right: isCorrect })),
  };
}
