/** The result of a round: who chose what, the outcomes and the standings. An incident also gets a review. */

import {
  formatCountWithNoun,
  formatMinutesAndSeconds,
  getElementOrThrow,
  HOUR_MS,
  MINUTE_MS,
  requireDefined,
  truncateAtWord,
} from '@quorum/util';
import { crossFeatureActions } from '../../../bot/links.ts';
import { disambiguateNames, escapeDisplayName, shortenDisplayName } from '../../../chat/display-names.ts';
import {
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Reply,
  text,
  toPlainText,
} from '../../../chat/index.ts';
import { chartRenderJob } from '../../../infra/render/jobs.ts';
import { formatRunAltText, timelineAnimationJob } from '../../run-view/index.ts';
import { roundActions } from '../actions.ts';
import { getRoundVotes, ROUND_PLAYER_LIMITS } from '../game-rules.ts';
import { ROUND_KINDS, type RoundImageSpec } from '../puzzle.ts';
import type { RoundServices } from '../services.ts';
import { type GroupRoundRecord, ROUND_STANDINGS_WINDOW_MS, type RoundRepository } from '../store/rounds.ts';
import {
  createRoundImageBlock,
  getOptionLetter,
  getRoundMessageDedupeKey,
  renderRoundImageBlock,
} from './question.ts';

/** These limits keep the result for fifty players within one message on every platform. */
const DISPLAY_LIMITS = { names: 3, options: 6, textRows: 5, rows: 12 };
/** If Discord had to split a longer message, every edit would post the overflow again. */
const MAX_MESSAGE_LENGTH = 1900;

/**
 * Builds the result message, preceded by a review for an incident. Without images, the messages need no
 * rendering or upload and can be posted immediately.
 */
export async function buildRoundResultMessages(
  stored: GroupRoundRecord,
  services: RoundServices,
  includeImages: boolean,
): Promise<Reply[]> {
  const ranked = await services.store.rounds.getStandings(stored);
  const allPlayers = [...ranked, ...stored.playerActions.filter(({ hidden }) => !hidden)];
  const round = { ...stored, playerActions: disambiguateNames(stored.playerActions, allPlayers) };
  const { kind, options, explanation } = round.puzzle;
  const { scene } = getElementOrThrow(options, getWinningOption(round));
  const runId =
    'runConfig' in scene ? await services.store.runs.save(scene.runConfig, services.now()) : undefined;
  // Each image is uploaded as soon as it is rendered.
  const preupload = (blocks: MessageBlock[]) => {
    if (includeImages)
      void services.outbox(round.channelRef.platform)?.preloadImages?.(round.channelRef, blocks, true);
    return blocks;
  };
  const [table, run] = await Promise.all([
    buildStandingsBlocks(round, disambiguateNames(ranked, allPlayers), services, includeImages).then(
      preupload,
    ),
    includeImages ? renderRoundOutcomeImage(round, scene, services).then((block) => preupload([block])) : [],
  ]);
  const replayButtons = Object.entries(ROUND_KINDS).map(([name, { title }]) => ({
    action: roundActions.start.id({ kind: name }),
    label: title,
  }));
  const outcome = {
    dedupeKey: getRoundMessageDedupeKey(round, 'end'),
    blocks: [
      heading(formatHeadline(round)),
      ...run,
      text(formatChoices(round)),
      ...(kind === 'incident' ? [] : [text(explanation)]),
      ...(runId
        ? [
            buttons({ action: crossFeatureActions.simulate.open.id({ runId }), label: 'Step through it' }),
            footnote(`Anyone can reopen this run with \`/simulate ${runId}\`.`),
          ]
        : []),
      ...table,
      footnote('Another round?'),
      buttons(...replayButtons),
    ],
  };
  if (kind !== 'incident') return [truncateToFit(outcome)];
  const review = [heading('Incident review'), text(formatTimeline(round)), text(explanation)];
  return [{ dedupeKey: getRoundMessageDedupeKey(round, 'why'), blocks: review }, outcome].map(truncateToFit);
}

/**
 * Truncates the first text block if the message is too long, which can happen when names need a lot of
 * escaping.
 */
function truncateToFit({ blocks, dedupeKey }: Reply): Reply {
  const excess =
    toPlainText(blocks.filter(({ kind }) => kind !== 'image' && kind !== 'buttons')).length -
    MAX_MESSAGE_LENGTH;
  const first = blocks.find((block) => block.kind === 'text');
  return {
    dedupeKey,
    blocks: blocks.map((block) =>
      block === first ? text(truncateAtWord(first.markdown, first.markdown.length - excess)) : block,
    ),
  };
}

const formatName = (name: string): string => escapeDisplayName(shortenDisplayName(name));

export async function renderRoundOutcomeImage(
  { puzzle }: GroupRoundRecord,
  scene: RoundImageSpec,
  services: RoundServices,
): Promise<MessageBlock> {
  if (puzzle.kind !== 'next' || !('runConfig' in scene)) return renderRoundImageBlock(scene, services);
  const { picture, summary } = await services.workers.run(timelineAnimationJob, {
    runConfig: scene.runConfig,
  });
  return createRoundImageBlock('round', picture, formatRunAltText(summary));
}

function getWinningOption({ winningOption }: GroupRoundRecord): number {
  return requireDefined(winningOption, 'the winning option of a played round');
}

function formatHeadline(round: GroupRoundRecord): string {
  const { kind, options } = round.puzzle;
  const { credit, text: optionText } = getElementOrThrow(options, getWinningOption(round));
  const votes = getRoundVotes(round);
  if (votes.length === 0) return 'No one voted, but here is the answer';
  if (kind === 'incident') return `Your change ${credit === 1 ? 'meets' : 'misses'} the target`;
  if (kind === 'duel') return credit > 0 ? `Winning fault: ${optionText}` : 'No one caused an outage';
  const correctVotes = votes.filter(({ option }) => option === round.winningOption);
  return `The answer is ${getOptionLetter(getWinningOption(round))} (${correctVotes.length} of ${votes.length} correct)`;
}

function formatPlayerNames(people: GroupRoundRecord['playerActions']): string {
  const names = people
    .filter(({ hidden }) => !hidden)
    .slice(0, DISPLAY_LIMITS.names)
    .map(({ name }) => formatName(name));
  const unnamedCount = people.length - names.length;
  if (names.length === 0) return unnamedCount > 1 ? `${unnamedCount} people` : 'somebody';
  return `${names.join(', ')}${unnamedCount > 0 ? ` and ${unnamedCount} more` : ''}`;
}

/** Lists the chosen options and the correct one, best first. */
function formatChoices(round: GroupRoundRecord): string {
  const isDuel = round.puzzle.kind === 'duel';
  const relevantOptions = round.puzzle.options
    .map((option, i) => ({ ...option, i, voters: getRoundVotes(round).filter((vote) => vote.option === i) }))
    .filter(
      ({ voters, credit, i }) => voters.length > 0 || i === round.winningOption || (!isDuel && credit === 1),
    )
    .sort((a, b) => b.credit - a.credit);
  const lines = relevantOptions
    .slice(0, DISPLAY_LIMITS.options)
    .map(({ text: optionText, outcome, credit, voters, i }) => {
      const voterNames = voters.length > 0 ? formatPlayerNames(voters) : 'nobody';
      if (isDuel) return `**${voterNames}** · ${optionText}: ${outcome}`;
      return `${credit === 1 ? '✓' : '✗'} **${getOptionLetter(i)}** · ${optionText} (**${voterNames}**)\n> ${outcome}\n`;
    });
  if (relevantOptions.length > lines.length)
    lines.push(`… and ${relevantOptions.length - lines.length} more that scored the same or lower.`);
  return lines.join('\n').trim();
}

/** Times are on the incident's clock, which advances by a minute for each piece of evidence. */
function formatTimeline(round: GroupRoundRecord): string {
  const { requestedClues, playerActions, puzzle, closesAt } = round;
  const votes = getRoundVotes(round);
  const firstVotes = votes.filter((vote) => vote === votes.find(({ option }) => option === vote.option));
  const winningVoteCount = votes.filter(({ option }) => option === round.winningOption).length;
  const decision = `Option ${getOptionLetter(getWinningOption(round))} won with ${winningVoteCount} of ${formatCountWithNoun(votes.length, 'vote')}`;
  const steps = [
    ...requestedClues.map(({ clue, at }) => ({
      at,
      costMs: MINUTE_MS,
      description: `${formatPlayerNames(playerActions.filter(({ action }) => action === `ask ${clue}`))} requested “${getElementOrThrow(requireDefined(puzzle.clues, 'the clues'), clue).title}”`,
    })),
    ...firstVotes.map((vote) => ({
      at: vote.at,
      costMs: 0,
      description: `${formatPlayerNames([vote])} proposed option ${getOptionLetter(vote.option)}`,
    })),
    { at: closesAt, costMs: 0, description: votes.length > 0 ? decision : 'Time ran out' },
  ].sort((a, b) => a.at - b.at);
  const lines = ['**Your timeline**', '`0:00` You were paged'];
  let penaltyMs = 0;
  for (const { at, costMs, description } of steps) {
    lines.push(`\`${formatMinutesAndSeconds(at - round.at + penaltyMs)}\` ${description}`);
    penaltyMs += costMs;
  }
  return lines.join('\n');
}

async function buildStandingsBlocks(
  round: GroupRoundRecord,
  ranked: Awaited<ReturnType<RoundRepository['getStandings']>>,
  { workers }: RoundServices,
  includeImage: boolean,
): Promise<MessageBlock[]> {
  const votes = getRoundVotes(round);
  if (votes.every(({ points }) => points === null))
    return [
      text(`No points were awarded because a round needs at least ${ROUND_PLAYER_LIMITS.min} players.`),
    ];

  if (ranked.length === 0) return [];
  const rows = ranked.slice(0, DISPLAY_LIMITS.rows).map(({ learner, name, points }) => {
    const pointsWon = votes.find((vote) => vote.learner === learner)?.points;
    return {
      rank: 1 + ranked.findIndex((other) => other.points === points),
      name,
      points,
      note: pointsWon ? `+${pointsWon} this round` : '',
    };
  });
  const entries = rows.map(({ rank, name, points }) => `${rank}. ${formatName(name)} ${points}`);
  const summary = text(
    `**Standings** after ${formatCountWithNoun(votes.length, 'vote')}: ${entries.slice(0, DISPLAY_LIMITS.textRows).join(' · ')}`,
  );
  const ownResultButtons =
    votes.length > DISPLAY_LIMITS.names
      ? [buttons({ action: roundActions.mine.id({ roundId: round.id }), label: 'How did I do?' })]
      : [];
  if (!includeImage) return [summary, ...ownResultButtons];
  const truncationNote = ranked.length > rows.length ? ` · top ${rows.length} of ${ranked.length}` : '';
  const subtitle = `Rounds in this channel in the last ${ROUND_STANDINGS_WINDOW_MS / HOUR_MS} hours${truncationNote}`;
  const chart = await workers.run(chartRenderJob, {
    name: 'ranking',
    view: { title: 'Standings', subtitle, rows },
  });
  return [
    summary,
    createRoundImageBlock('standings', chart, `Standings: ${entries.join(', ')}`),
    ...ownResultButtons,
  ];
}
