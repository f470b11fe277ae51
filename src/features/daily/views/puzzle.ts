/**
 * The puzzle of the day. Pressing Play only enters a member in the post. The puzzles feature runs and scores the game.
 */

import { describeOutcome, type Puzzle } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun, requireDefined } from '@quorum/util';
import { buttons, footnote, type MessageBlock, text } from '../../../chat/index.ts';
import type { JobRunner } from '../../../infra/workers/job.ts';
import { shortestAttackJob } from '../../puzzles/index.ts';
import { dailyActions } from '../actions.ts';
import type { DailyPost } from '../rules/post.ts';
import type { PostFrame } from './question.ts';

export const buildPuzzleBlocks = (
  { id }: DailyPost,
  { title, level, story }: Puzzle,
  { isOpen, status, otherButtons }: PostFrame,
): MessageBlock[] => [
  text(`**${title}** · ${level} puzzle\n${story}${isOpen ? ' Can you break this design?' : ''}`),
  footnote(status),
  buttons(
    {
      action: dailyActions.play.id({ postId: id }),
      label: isOpen ? 'Play' : 'Play for practice',
      style: 'primary',
    },
    ...otherButtons,
  ),
];

export async function buildPuzzleSolutionBlocks(
  puzzle: Puzzle,
  { workers }: { readonly workers: JobRunner },
): Promise<MessageBlock[]> {
  const { labels: moves, view } = await workers.run(shortestAttackJob, puzzle);
  const attack = [
    ...(puzzle.original ? [`The design was right until it changed. ${puzzle.original.change}`] : []),
    `**The shortest attack** takes ${formatCountWithNoun(moves.length, 'move')}. ${view.scenario}`,
    ...moves.map((move, index) => `${index + 1}. ${move}`),
  ];
  // The verdict's headline restates the scenario, which the moves need to come after.
  const damage =
    puzzle.ending?.damage ?? describeOutcome(requireDefined(view.verdict, 'the verdict on an attack'));
  return [
    text(`**${puzzle.title}**\n${attack.join('\n')}`),
    text(`${damage} That breaks “${view.requirement}”`),
    text(`**${puzzle.kind.name}.** ${puzzle.takeaway}`),
  ];
}

/** Tells a member if their play counts differently than they may expect. `finishedAt` is when they finished the puzzle, if ever. */
export function describePuzzleEntry(
  post: DailyPost,
  isEntered: boolean,
  finishedAt?: number | null,
): string | undefined {
  if (!isEntered && !finishedAt) return 'This puzzle of the day has closed, so it counts as practice.';
  if (isEntered && finishedAt && finishedAt < post.at)
    return 'You finished this puzzle before it was posted. Your first replay counts for this post.';
  return undefined;
}
