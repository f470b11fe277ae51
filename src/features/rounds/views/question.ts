/** The message for a round in progress. Nothing in it depends on the votes. */

import { MINUTE_MS, truncateAtWord } from '@quorum/util';
import { buttons, footnote, heading, type MessageBlock, type Reply, text } from '../../../chat/index.ts';
import type { RenderedImage } from '../../../infra/render/index.ts';
import { buildFaultPicker } from '../../run-view/index.ts';
import { roundActions } from '../actions.ts';
import { ROUND_PLAYER_LIMITS, ROUND_POINTS } from '../game-rules.ts';
import { roundImageJob } from '../jobs.ts';
import { ROUND_KINDS, type RoundImageSpec, type RoundPuzzle } from '../puzzle.ts';
import type { RoundServices } from '../services.ts';
import type { GroupRoundRecord } from '../store/rounds.ts';

/** Every platform accepts alt text of this length. */
const MAX_ALT_TEXT_LENGTH = 1000;

export const getOptionLetter = (option: number): string => String.fromCharCode(65 + option);

/** The key includes part of the event id, because a channel may contain rounds from a different database. */
export const getRoundMessageDedupeKey = (
  { id, event }: GroupRoundRecord,
  messageKind: 'ask' | 'why' | 'end',
): string => `${messageKind} ${id} ${event.slice(-8)}`;

export const createRoundImageBlock = (
  name: string,
  { bytes, mime }: RenderedImage,
  alt: string,
): MessageBlock => ({
  kind: 'image',
  name: `${name}.${mime.slice('image/'.length)}`,
  bytes,
  mime,
  alt: truncateAtWord(alt, MAX_ALT_TEXT_LENGTH),
});

export async function renderRoundImageBlock(
  scene: RoundImageSpec,
  { workers }: RoundServices,
): Promise<MessageBlock> {
  const { picture, alt } = await workers.run(roundImageJob, scene);
  return createRoundImageBlock('round', picture, alt);
}

const getFaultOptions = ({ options }: RoundPuzzle) => options.flatMap(({ move }) => move ?? []);

export async function buildRoundQuestion(round: GroupRoundRecord, services: RoundServices): Promise<Reply> {
  const { puzzle, endReason } = round;
  const { title, durationMs } = ROUND_KINDS[puzzle.kind];
  const durationText =
    durationMs > MINUTE_MS ? `${durationMs / MINUTE_MS} minutes` : `${durationMs / 1000} seconds`;
  const evidence = puzzle.clues
    ? ` Each piece of evidence costs the group one minute and ${ROUND_POINTS.evidenceCost} of the ${ROUND_POINTS.bestAnswer} available points. The incident is then replayed with the change that gets the most votes.`
    : '';
  const rules = `You have **${durationText}**, and ${ROUND_PLAYER_LIMITS.min} to ${ROUND_PLAYER_LIMITS.max} people can play. Votes are hidden until the round ends.${evidence}`;
  return {
    dedupeKey: getRoundMessageDedupeKey(round, 'ask'),
    blocks: [
      heading(title),
      await renderRoundImageBlock(puzzle.scene, services),
      text(puzzle.prompt),
      ...(endReason
        ? [
            ...buildOptionList(puzzle),
            footnote(
              endReason === 'stopped'
                ? 'This round was canceled. No points were awarded.'
                : 'Voting is closed. See the results below.',
            ),
          ]
        : [...buildRoundControls(round), footnote(rules)]),
    ],
  };
}

const buildOptionList = ({ kind, options }: RoundPuzzle): MessageBlock[] =>
  kind === 'duel'
    ? []
    : [text(options.map((option, i) => `**${getOptionLetter(i)}** · ${option.text}`).join('\n'))];

/** Builds the voting controls and a menu of the evidence that has not been requested yet. */
export function buildRoundControls({ id, puzzle, requestedClues }: GroupRoundRecord): MessageBlock[] {
  if (puzzle.kind === 'duel')
    return buildFaultPicker((index) => roundActions.vote.id({ roundId: id, index }), getFaultOptions(puzzle));
  const options = (puzzle.clues ?? []).flatMap(({ title }, i) =>
    requestedClues.some(({ clue }) => clue === i) ? [] : [{ value: String(i), label: title }],
  );
  const evidence: MessageBlock = {
    kind: 'select',
    action: roundActions.ask.id({ roundId: id }),
    placeholder: 'Request evidence',
    options,
  };
  return [
    ...buildOptionList(puzzle),
    buttons(
      ...puzzle.options.map((_, i) => ({
        action: roundActions.vote.id({ roundId: id, index: i }),
        label: getOptionLetter(i),
      })),
    ),
    ...(options.length > 0
      ? [footnote('You can request evidence before you vote. Each request costs one minute.'), evidence]
      : []),
  ];
}
