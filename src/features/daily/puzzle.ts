/**
 * The puzzle of the day. Pressing Play only enters a member in the post. The puzzles feature runs and scores the game,
 * and the results are read from it.
 */

import { formatPuzzleScore, isPuzzleSolved, type Puzzle, type PuzzleScore } from '@quorum/judge/puzzle-play';
import { formatCountWithNoun, requireDefined, truncateAtWord } from '@quorum/util';
import { clamp } from 'es-toolkit';
import { buttons, footnote, formatTimeTag, type MessageBlock, text } from '../../chat/index.ts';
import { findPuzzle, listPuzzles } from '../../content/puzzles.ts';
import type { JobRunner } from '../../infra/workers/job.ts';
import { PUZZLE_DIFFICULTIES, shortestAttackJob } from '../puzzles/index.ts';
import { dailyActions } from './actions.ts';
import { rankQuestionsLeastUsedFirst } from './pick.ts';
import { buildResultDmToggleButton, formatTallyWithNames } from './present.ts';
import type { DailyResult } from './result.ts';
import type { DailyStore } from './services.ts';
import type { DailyAnswerWithLearnerName } from './store/daily-answers.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';
import { getQuestionLevelForDay } from './timing.ts';

/** This leaves room for a dozen names in one editable message. */
const MAX_ATTACK_LENGTH = 900;

type Player = DailyAnswerWithLearnerName & { readonly score: PuzzleScore };

/** Picks a channel's puzzle, or returns `undefined` if it is a question's turn. */
export async function pickPuzzle(
  schedule: DailySchedule,
  day: string,
  { dailyPosts }: DailyStore,
): Promise<string | undefined> {
  const { id, content = 'questions', minLevel, maxLevel, isDifficultyRising, channelRef } = schedule;
  if (content === 'questions') return undefined;
  if (content === 'alternate' && (await dailyPosts.findPrevious(id, day))?.puzzle) return undefined;
  const { easy, hard } = PUZZLE_DIFFICULTIES;
  return rankQuestionsLeastUsedFirst(
    listPuzzles()
      .map((puzzle) => ({ id: puzzle.id, level: PUZZLE_DIFFICULTIES[puzzle.level] }))
      .filter(({ level }) => level >= clamp(minLevel, easy, hard) && level <= clamp(maxLevel, easy, hard)),
    // Another channel's closing post gives a puzzle away too.
    await dailyPosts.listPuzzleUsage(channelRef),
    isDifficultyRising ? getQuestionLevelForDay(day, schedule) : undefined,
    `${id} ${day}`,
  )[0]?.id;
}

/** Returns `undefined` if the post has a question, or if its puzzle was withdrawn. */
export const getPostedPuzzle = ({ puzzle }: DailyPost): Puzzle | undefined =>
  puzzle === undefined ? undefined : findPuzzle(puzzle);

const buildHeadline = ({ level }: Puzzle, suffix: string) =>
  footnote(`Puzzle of the day · ${level} · ${suffix}`);

const buildPlayButton = ({ id }: DailyPost, label: string) =>
  buttons({ action: dailyActions.play.id({ slotRef: id }), label, style: 'primary' });

export const buildPuzzlePostBlocks = (post: DailyPost, puzzle: Puzzle): MessageBlock[] => [
  buildHeadline(puzzle, `closes ${formatTimeTag(post.closesAt ?? post.at)}`),
  text(`**${puzzle.title}**\n${puzzle.story}`),
  buildPlayButton(post, 'Play'),
  footnote(
    'Can this design break? You play in private, in about three minutes. Only your first attempt counts.',
  ),
];

/** Returns the members who entered, and who finished their first attempt while the post was open, without an assistant. */
async function listPlayers(post: DailyPost, puzzle: Puzzle, store: DailyStore): Promise<Player[]> {
  const players = await Promise.all(
    (await store.dailyPosts.listAnswers(post.id)).map(async (entry) => {
      const { score, finishedAt } = (await store.puzzlePlays.get(entry.learner, puzzle.id)) ?? {};
      return score &&
        !score.usedAssistant &&
        finishedAt &&
        finishedAt >= post.at &&
        finishedAt < (post.closesAt ?? 0)
        ? [{ ...entry, score }]
        : [];
    }),
  );
  return players.flat();
}

function formatGroupResult(players: readonly Player[]): string {
  if (players.length === 0) return 'No one finished a first attempt at this puzzle.';
  const count = (isCounted: (score: PuzzleScore) => boolean) =>
    players.filter(({ score }) => isCounted(score)).length;
  const solvers = players.filter(({ score }) => isPuzzleSolved(score));
  const parts = [
    `${count((score) => score.isCalled)} called it`,
    `${count((score) => score.movesOverPar !== null)} broke it (${count((score) => score.movesOverPar === 0)} at par)`,
    `${count((score) => score.isFixed)} fixed it`,
  ];
  return `${formatTallyWithNames(`${solvers.length} of ${players.length} solved all three parts`, solvers, players)}\n${parts.join(' · ')}`;
}

export async function loadPuzzleResult(
  post: DailyPost,
  puzzle: Puzzle,
  { store, workers }: { readonly store: DailyStore; readonly workers: JobRunner },
): Promise<DailyResult> {
  const players = await listPlayers(post, puzzle, store);
  const { labels: moves, view } = await workers.run(shortestAttackJob, puzzle);
  const attack = [
    ...(puzzle.original ? [`The design was right until it changed. ${puzzle.original.change}`] : []),
    `**The shortest attack** takes ${formatCountWithNoun(moves.length, 'move')}. ${view.scenario}`,
    ...moves.map((move, index) => `${index + 1}. ${move}`),
  ];
  const solution = [
    text(truncateAtWord(attack.join('\n'), MAX_ATTACK_LENGTH)),
    text(
      `${requireDefined(view.verdict, 'the verdict on an attack').headline} That breaks “${view.requirement}”`,
    ),
    text(`**${puzzle.kind.name}.** ${puzzle.takeaway}`),
  ];
  const buildBlocks = (suffix: string, summary: string) => [
    buildHeadline(puzzle, suffix),
    text(`**${puzzle.title}**\n${summary}`),
    ...solution,
    buildPlayButton(post, 'Play for practice'),
  ];
  return {
    buildClosedPost: async () => buildBlocks('closed', formatGroupResult(players)),
    buildAnnouncement: async () => buildBlocks(`results for ${post.day}`, formatGroupResult(players)),
    thread: {
      title: `Discussion: puzzle for ${post.day}`,
      firstMessage: [
        text('Have you seen this bug in a real system? Which wrong fix was the most tempting, and why?'),
      ],
    },
    participants: players.map(({ learner, score }) => ({
      learner,
      buildBlocks: () => [
        ...buildBlocks(`your result for ${post.day}`, formatPuzzleScore(score)),
        buttons(buildResultDmToggleButton(false)),
      ],
    })),
  };
}
