/** The one message in which a puzzle is played. */
import {
  describeOutcome,
  formatPuzzleScore,
  type Puzzle,
  type PuzzleScore,
  type PuzzleView,
} from '@quorum/judge/puzzle-play';
import { formatCountWithNoun, requireDefined } from '@quorum/util';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { canSender } from '../../../bot/assistant-policy.ts';
import type { RequestContext } from '../../../bot/command.ts';
import { createBrowserButtons, createContinueButton, crossFeatureActions } from '../../../bot/links.ts';
import { createRewindButtons } from '../../../bot/stepper.ts';
import { type Button, buttons, type MessageBlock } from '../../../chat/index.ts';
import { type Part, puzzleActions, type Wording } from '../actions.ts';
import type { PuzzleState } from '../api.ts';
import { buildNotationSection, formatSteps, presentAttack, presentBrokenRun } from './attack.ts';
import { layOutTurn, type Section, wrapDiffLine } from './layout.ts';
import { createListButton } from './list.ts';

type MessageContext = Pick<RequestContext, 'channelRef' | 'user' | 'guestSessions'> & {
  readonly learner: { readonly id: number };
};

interface Turn extends PuzzleState {
  readonly wording: Wording;
  readonly context: MessageContext;
  toAction(kind: ActionArgs<typeof puzzleActions.play>['kind'], index?: number): string;
  toPartAction(part: Part): string;
}

interface Stage {
  readonly name: string;
  readonly sections: readonly Section[];
  readonly picker: readonly MessageBlock[];
  readonly controls: readonly Button[];
}

const pin = (...lines: string[]): Section => ({ rank: 'pinned', lines });

function buildDesignSections({ view, wording }: Turn, rank: number): Section[] {
  if (wording === 'notation') return [buildNotationSection(view.design, rank)];
  return view.readback
    .filter(({ kind }) => kind !== 'notes' || view.stage === 'call')
    .map(({ kind, title, sentences }) => ({
      rank: kind === 'notes' ? rank + 2 : rank,
      lines: sentences.map(
        // The title shares a line with the first sentence, so that no page ends with it.
        ({ step, text }, index) =>
          `${index === 0 ? `**${title}**\n` : ''}${step ? `**${step}.**` : '-'} ${text}`,
      ),
    }));
}

function presentCall(turn: Turn): Stage {
  const { view, toAction, context } = turn;
  const { requirements } = view;
  return {
    name: 'Call it',
    sections: [
      { rank: 1, lines: [view.story] },
      ...buildDesignSections(turn, 2),
      { rank: 3, lines: view.facts.map((fact) => `- ${fact}`) },
      pin(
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
    controls: [...createBrowserButtons(`puzzles/${view.id}`, context), createListButton(view.level)],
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
  const { view, toAction } = turn;
  const attack = requireDefined(view.attack, 'the attack');
  const { sections, picker } = presentAttack(attack, (index) => toAction('move', index));
  return {
    name: `Break it (par ${attack.par})`,
    sections: [
      {
        rank: 0,
        lines: attack.moveCount === 0 ? [describeCall(view), 'Par is the fewest moves that break it.'] : [],
      },
      ...buildDesignSections(turn, 2),
      ...sections,
    ],
    picker,
    controls: [
      ...createRewindButtons(attack.moveCount, toAction),
      { action: toAction('give up'), label: 'Give up' },
    ],
  };
}

/** Shows the bug happen. The fixes follow in the next turn, or they would push the steps off the page. */
function presentEnding(turn: Turn): Stage {
  const attack = requireDefined(turn.view.attack, 'the attack');
  const moves = formatCountWithNoun(attack.moveCount, 'move');
  return {
    name: 'Break it',
    sections: [
      pin(
        attack.isGivenUp
          ? `**The shortest attack takes ${moves}.**`
          : `✅ **You broke it in ${moves}** (par ${attack.par}). Here is what happens.`,
      ),
      ...buildDesignSections(turn, 2),
      ...presentBrokenRun(attack, requireDefined(attack.verdict, 'the verdict on a finished attack')),
    ],
    picker: [],
    controls: [{ action: turn.toPartAction('fix'), label: 'Fix it', style: 'primary' }],
  };
}

/** Shows how the last fix still breaks, or else recalls how the attack ended. */
function buildFailureSection({ lastFix, attack }: PuzzleView): Section {
  if (!lastFix) return { rank: 1, lines: attack?.verdict ? [describeOutcome(attack.verdict)] : [] };
  const { requirement, headline, counterexample } = lastFix.verdict;
  // The player has seen only the fix's changes, so its line numbers would mislead.
  const steps = formatSteps(counterexample.map((step) => ({ ...step, line: undefined })));
  return {
    rank: 1,
    lines: [`❌ **“${lastFix.label}” still breaks a requirement:** ${requirement ?? ''}`, headline, ...steps],
  };
}

function presentFix(turn: Turn): Stage {
  const { view, wording, toAction } = turn;
  const fixes = requireDefined(view.fixes, 'the fixes');
  const options = fixes.flatMap(({ label, diff, isTried }, index): Section[] => {
    const lines = wording === 'english' ? [] : diff.flatMap(wrapDiffLine);
    return isTried
      ? []
      : [pin(`**Fix ${index + 1}:** ${label}`), { rank: 0, isCode: true, language: 'diff', lines }];
  });
  return {
    name: 'Fix it',
    sections: [
      buildFailureSection(view),
      ...buildDesignSections(turn, 3),
      pin('**Which change fixes it?**'),
      ...options,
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
    controls: [{ action: turn.toPartAction('ending'), label: 'Watch again' }],
  };
}

/** Returns the lines of a result that spoils nothing, with the ways to play the same puzzle. */
export const formatSharedResult = (
  { id, title, level }: Pick<Puzzle, 'id' | 'title' | 'level'>,
  score: PuzzleScore,
  { guestSessions }: MessageContext,
): string[] => [
  `Design review: ${title} (${level})`,
  formatPuzzleScore(score),
  `Play it with \`/puzzle ${id}\`${guestSessions ? ` or at ${guestSessions.getPageUrl(`puzzles/${id}`)}` : ''}`,
];

function presentEnd({ view, score, credit, isReplay, wording, toAction, context }: Turn): Stage {
  const result = requireDefined(view.result, 'the result');
  const { isDirect } = context.channelRef;
  const shareAction = puzzleActions.result.id({ playerId: context.learner.id, puzzleId: view.id });
  return {
    name: 'Done',
    sections: [
      pin(`✅ **The judge accepts your fix.** ${view.lastFix?.label ? `${view.lastFix.label}.` : ''}`),
      pin(`**The bug: ${result.kind.name}**`, `> ${result.takeaway}`),
      ...(credit ? [pin(credit)] : []),
      ...(isReplay ? [pin('**This replay, which isn’t scored**', formatPuzzleScore(result))] : []),
      pin(
        `**Your ${isReplay ? 'first ' : ''}result, without spoilers**`,
        ...formatSharedResult(view, score ?? result, context),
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
      ...(isDirect || !canSender('share-in-channel', context)
        ? []
        : [{ action: shareAction, label: 'Share in channel' }]),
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
  context: MessageContext,
): MessageBlock[] {
  const { view, revision, notice, isReplay } = state;
  const args = { playerId: context.learner.id, puzzleId: view.id, wording };
  const shownPart = view.stage === 'fix' ? (part ?? (view.lastFix ? 'fix' : 'ending')) : undefined;
  const { name, sections, picker, controls } = STAGES[shownPart ?? view.stage]({
    ...state,
    wording,
    context,
    toAction: (kind, index) => puzzleActions.play.id({ ...args, revision, kind, index }),
    toPartAction: (next) => puzzleActions.turn.id({ ...args, page: 0, part: next }),
  });
  const { blocks, pageButtons } = layOutTurn(
    `${view.title} (${view.level}${isReplay ? ', replay' : ''}) · ${name}`,
    [...(notice ? [pin(`*${notice}*`)] : []), ...sections],
    {
      platform: context.channelRef.platform,
      page,
      toPageAction: (next) => puzzleActions.turn.id({ ...args, page: next, part: shownPart }),
    },
  );
  const toggle = {
    action: puzzleActions.turn.id({
      ...args,
      wording: wording === 'english' ? 'notation' : 'english',
      page: 0,
      part: shownPart,
    }),
    label: wording === 'english' ? 'In notation' : 'In English',
  };
  return [
    ...blocks,
    ...picker,
    buttons(...controls, ...(view.stage === 'done' ? [] : [toggle]), ...pageButtons),
  ];
}
