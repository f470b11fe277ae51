/** The one message in which a puzzle is played. */

import {
  describeDamage,
  type EndingView,
  formatPuzzleScore,
  introduceEnding,
  type Puzzle,
  type PuzzleScore,
  type PuzzleView,
} from '@quorum/judge/puzzle-play';
import { escapeMarkdown, requireDefined } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { createRewindButtons } from '../../../bot/stepper.ts';
import { type Button, buttons, type MessageBlock, type Reply, reply, text } from '../../../chat/index.ts';
import { type Part, puzzleActions, type Wording } from '../actions.ts';
import type { PuzzleState } from '../api.ts';
import type { PuzzleViewContext } from '../services.ts';
import {
  buildNotationSection,
  buildRunDetails,
  formatSteps,
  presentAttack,
  presentBrokenRun,
} from './attack.ts';
import { layOutTurn, placeLines, type Section } from './layout.ts';
import { createListButton } from './list.ts';

type MessageViewContext = Pick<PuzzleViewContext, 'channelRef' | 'user' | 'guestSessions'> & {
  readonly learner: { readonly id: number };
};

interface Turn extends PuzzleState {
  readonly wording: Wording;
  readonly context: MessageViewContext;
  /** Switches between the notation and English. */
  readonly wordingButton: Button;
  toAction(kind: ActionArgs<typeof puzzleActions.play>['kind'], index?: number): string;
  toPartAction(part: Part): string;
}

interface Stage {
  readonly name: string;
  readonly sections: readonly Section[];
  readonly picker: readonly MessageBlock[];
  readonly controls: readonly Button[];
  /** The controls that only the details have. */
  readonly extras?: readonly Button[];
}

function buildDesignSections({ view, wording }: Turn, place: Section['place']): Section[] {
  if (wording === 'notation') return [buildNotationSection(view.design, place)];
  return view.readback
    .filter(({ kind }) => kind !== 'notes' || view.stage === 'call')
    .map(({ kind, title, sentences }) => ({
      place: kind === 'notes' ? 'details' : place,
      lines: sentences.map(
        // The title shares a line with the first sentence, so that no page ends with it.
        ({ step, text }, index) =>
          `${index === 0 ? `**${title}**\n` : ''}${step ? `**${step}.**` : '-'} ${text}`,
      ),
    }));
}

function presentCall(turn: Turn): Stage {
  const { view, toAction, wordingButton, context } = turn;
  const { requirements } = view;
  return {
    name: `Call it (${view.level})`,
    sections: [
      placeLines('front', view.story),
      ...buildDesignSections(turn, 'front'),
      placeLines('front', view.facts.join(' ')),
      placeLines('details', ...view.operations.map((operation) => `- ${operation}`)),
      placeLines(
        'both',
        '**Which requirement can break, if any?**',
        ...requirements.map(
          ({ text, condition }, index) => `**${index + 1}.** ${text}${condition ? ` *(${condition})*` : ''}`,
        ),
      ),
    ],
    picker: [
      buttons(
        ...[...requirements.map((_, index) => `${index + 1} can break`), 'The design is right'].map(
          (label, index): Button => ({ action: toAction('call', index), label, style: 'primary' }),
        ),
      ),
    ],
    controls: [wordingButton],
    extras: [...createBrowserButtons(`puzzles/${view.id}`, context), createListButton(view.level)],
  };
}

function describeCall(view: PuzzleView): string {
  const { chosen, answer, change } = requireDefined(view.call, 'the call');
  const outcome = chosen === answer ? '✅ **Good call.**' : '❌ **Not quite.**';
  return change
    ? `${outcome} The design was right, but now it changes. ${change}`
    : `${outcome} Requirement ${answer + 1} can break. Now show how.`;
}

function presentBreak(turn: Turn): Stage {
  const { view, toAction, wordingButton } = turn;
  const attack = requireDefined(view.attack, 'the attack');
  const { sections, picker } = presentAttack(attack, (index) => toAction('move', index));
  const opening = `${describeCall(view)} Par is the fewest moves that break it.`;
  return {
    name: `Break it (par ${attack.par})`,
    sections: [
      ...(attack.moveCount === 0 ? [placeLines('front', opening)] : []),
      ...buildDesignSections(turn, 'both'),
      ...sections,
    ],
    picker,
    controls: [
      ...createRewindButtons(attack.moveCount, toAction),
      { action: toAction('give up'), label: 'Give up' },
    ],
    extras: [wordingButton],
  };
}

const presentWrittenEnding = ({ steps, damage }: EndingView): Section[] => [
  placeLines('front', ...steps.map(({ who, does, isCause }) => `${isCause ? '❌ ' : ''}**${who}** ${does}.`)),
  placeLines('front', `**${damage}**`),
];

/** Shows the bug happen. The fixes follow in the next turn, or they would push the steps off the screen. */
function presentEnding(turn: Turn): Stage {
  const { view } = turn;
  const attack = requireDefined(view.attack, 'the attack');
  const { title, text } = introduceEnding(view);
  return {
    name: 'Break it',
    sections: [
      placeLines('front', `${attack.isGivenUp ? '' : '✅ '}**${title}** ${text}`),
      ...(view.ending
        ? presentWrittenEnding(view.ending)
        : presentBrokenRun(attack, requireDefined(attack.verdict, 'the verdict on a finished attack'))),
      ...buildDesignSections(turn, 'details'),
      ...buildRunDetails(attack),
    ],
    picker: [],
    controls: [{ action: turn.toPartAction('fix'), label: 'Fix it', style: 'primary' }],
    extras: [turn.wordingButton],
  };
}

/** Shows how the last fix still breaks, or else recalls how the attack ended. */
function buildFailureSections(view: PuzzleView): Section[] {
  if (!view.lastFix) return [placeLines('front', describeDamage(view))];
  const { label, verdict } = view.lastFix;
  // The player has seen only the fix's changes, so its line numbers would mislead.
  const steps = formatSteps(verdict.counterexample.map((step) => ({ ...step, line: undefined })));
  return [
    placeLines(
      'both',
      `❌ **“${label}” still breaks a requirement:** ${verdict.requirement ?? ''}`,
      verdict.headline,
    ),
    placeLines('details', ...steps),
  ];
}

function presentFix(turn: Turn): Stage {
  const { view, toAction } = turn;
  const fixes = requireDefined(view.fixes, 'the fixes');
  const open = fixes.flatMap(({ label, diff, isTried }, index) =>
    isTried ? [] : { number: index + 1, label, diff },
  );
  return {
    name: 'Fix it',
    sections: [
      ...buildFailureSections(view),
      placeLines(
        'front',
        '**Which change fixes it?**',
        ...open.map(({ number, label }) => `**${number}.** ${label}`),
      ),
      ...open.flatMap(({ number, label, diff }): Section[] => [
        placeLines('details', `**Fix ${number}:** ${label}`),
        { place: 'details', language: 'diff', lines: diff },
      ]),
    ],
    picker: [
      buttons(
        ...fixes.map(
          ({ isTried }, index): Button => ({
            action: toAction('fix', index),
            label: `Fix ${index + 1}`,
            style: 'primary',
            disabled: isTried,
          }),
        ),
      ),
    ],
    controls: [],
    extras: [{ action: turn.toPartAction('ending'), label: 'Watch again' }],
  };
}

/** Returns the lines of a result that spoils nothing, with the ways to play the same puzzle. */
const formatSharedResult = (
  { id, title, level }: Pick<Puzzle, 'id' | 'title' | 'level'>,
  score: PuzzleScore,
  { guestSessions }: MessageViewContext,
): string[] => [
  `Design review: ${title} (${level})`,
  formatPuzzleScore(score),
  `Play it with \`/puzzle ${id}\`${guestSessions ? ` or at ${guestSessions.getPageUrl(`puzzles/${id}`)}` : ''}`,
];

function presentEnd({ view, score, credit, isReplay, wording, toAction, context }: Turn): Stage {
  const result = requireDefined(view.result, 'the result');
  const canShare = !context.channelRef.isDirect && canSender('share-in-channel', context);
  const shareAction = puzzleActions.result.id({ playerId: context.learner.id, puzzleId: view.id });
  return {
    name: 'Done',
    sections: [
      placeLines(
        'front',
        `✅ **The judge accepts your fix.** ${view.lastFix?.label ? `${view.lastFix.label}.` : ''}`,
      ),
      placeLines('front', `**The bug: ${result.kind.name}**`, `> ${result.takeaway}`),
      ...(credit ? [placeLines('front', credit)] : []),
      ...(isReplay
        ? [placeLines('front', '**This replay, which isn’t scored**', formatPuzzleScore(result))]
        : []),
      placeLines(
        'front',
        `**Your ${isReplay ? 'first ' : ''}result, without spoilers**`,
        // Without the button, the player shares it by copying these lines.
        ...(canShare
          ? [formatPuzzleScore(score ?? result)]
          : formatSharedResult(view, score ?? result, context)),
      ),
    ],
    picker: [],
    controls: [
      createContinueButton(),
      { action: puzzleActions.review.id({ wording }), label: 'Next puzzle' },
      {
        action: crossFeatureActions.learn.open.id({
          lessonId: result.kind.lesson,
          pageId: result.kind.section,
        }),
        label: 'Lesson',
      },
      ...(canShare ? [{ action: shareAction, label: 'Share in channel' }] : []),
      { action: toAction('replay'), label: 'Play again' },
    ],
  };
}

const STAGES = {
  call: presentCall,
  break: presentBreak,
  ending: presentEnding,
  fix: presentFix,
  done: presentEnd,
};

export function buildPuzzleMessage(
  state: PuzzleState,
  { wording = 'notation', page = 0, part }: { wording?: Wording; page?: number; part?: Part },
  context: MessageViewContext,
): MessageBlock[] {
  const { view, revision, notice, isReplay } = state;
  const args = { playerId: context.learner.id, puzzleId: view.id, wording };
  const shownPart = view.stage === 'fix' ? (part ?? (view.lastFix ? 'fix' : 'ending')) : undefined;
  const toTurnAction = (change: Partial<ActionArgs<typeof puzzleActions.turn>>) =>
    puzzleActions.turn.id({ ...args, page, part: shownPart, ...change });
  const {
    name,
    sections,
    picker,
    controls,
    extras = [],
  } = STAGES[shownPart ?? view.stage]({
    ...state,
    wording,
    context,
    wordingButton: {
      action: toTurnAction({ wording: wording === 'english' ? 'notation' : 'english' }),
      label: wording === 'english' ? 'In notation' : 'In English',
    },
    toAction: (kind, index) => puzzleActions.play.id({ ...args, revision, kind, index }),
    toPartAction: (next) => toTurnAction({ page: 0, part: next }),
  });
  const { blocks, pageButtons, isDetails } = layOutTurn(
    `${view.title}${isReplay ? ' (replay)' : ''} · ${name}`,
    [...(notice ? [placeLines('both', `*${notice}*`)] : []), ...sections],
    { platform: context.channelRef.platform, page, toPageAction: (next) => toTurnAction({ page: next }) },
  );
  return [
    ...blocks,
    ...picker,
    buttons(...controls, ...pageButtons),
    ...(isDetails && extras.length > 0 ? [buttons(...extras)] : []),
  ];
}

/** @throws UserError if the learner hasn't finished the puzzle. */
export async function buildSharedResultReply(puzzle: Puzzle, context: PuzzleViewContext): Promise<Reply> {
  const score = (await context.store.puzzlePlays.get(context.learner.id, puzzle.id))?.score;
  if (!score) throw new UserError('Finish the puzzle before you share your result.');
  return reply(
    text(
      `**${escapeMarkdown(context.user.name)}** · ${formatSharedResult(puzzle, score, context).join('\n')}`,
    ),
    buttons({ action: puzzleActions.review.id({ puzzleId: puzzle.id }), label: 'Play', style: 'primary' }),
  );
}
