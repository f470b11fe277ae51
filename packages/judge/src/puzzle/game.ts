/** The rules of a design review puzzle: Call it, Break it and Fix it. */

import { getElementOrThrow, requireDefined } from '@quorum/util';
import { structuredPatch } from 'diff';
import { memoize, omit, once, pick } from 'es-toolkit';
import { findLag } from '../catalog/contracts.ts';
import { judgeDesign } from '../judge.ts';
import { listReads, listStatements } from '../notation/names.ts';
import { readFlowDesign } from '../notation/read.ts';
import type { FlowDesign } from '../notation/syntax.ts';
import { type Brief, createBrief, DEDUPLICATION } from '../problem/brief.ts';
import type { Requirement, Specification } from '../problem/specification.ts';
import { createReadback } from '../readback/index.ts';
import { createUnjudgedVerdict, type Verdict } from '../verdict/index.ts';
import { tellEnding } from './ending.ts';
import {
  type AttackView,
  IllegalMoveError,
  type Puzzle,
  type PuzzleAction,
  type PuzzlePlay,
  type PuzzleView,
} from './play.ts';
import { listStatedRequirements, openPuzzleAttack, readPuzzleProblem } from './solve.ts';

const CONDITIONS: Partial<Record<Requirement['holds'], string>> = {
  normally: 'if nothing fails or stalls',
  'without faults': 'if nothing fails',
};

const ACTION_STAGES: Record<PuzzleAction['kind'], PuzzleView['stage']> = {
  call: 'call',
  move: 'break',
  undo: 'break',
  restart: 'break',
  'give up': 'break',
  fix: 'fix',
  edit: 'fix',
};

/** Lists what a reader can't guess about the parts of the notation that a design uses. */
function listNotationFacts(design: FlowDesign): string[] {
  const statements = listStatements(design);
  return [
    design.components.some(({ type }) => type === 'postgres') &&
      statements.some(({ verb }) => verb === 'transaction') &&
      'A PostgreSQL `transaction` is read committed by default. A `return` inside rolls it back.',
    (design.components.some(({ size }) => size.replicas) ||
      statements.some((one) => one.verb === 'select' && one.isOnReplica)) &&
      'A `replica` is asynchronous, and a `standby` is synchronous.',
    listReads(design).some((read) => findLag(design, read) === 'plain read') &&
      'A DynamoDB `select` is eventually consistent unless it says `consistent`.',
    design.caches.length > 0 && 'A `select` that misses a cache reads its source, and then fills the cache.',
  ].flatMap((fact) => fact || []);
}

function listFacts(brief: Brief, design: string): string[] {
  return [
    ...Object.entries(brief.calls).map(
      ([name, call]) => `\`${name}\`: ${call.description} ${DEDUPLICATION[call.deduplicates]}`,
    ),
    ...listNotationFacts(readFlowDesign(brief, design).design),
    'Requests can overlap, with one long stall and one fault: a crash, a duplicate, a timeout or a failover.',
  ];
}

/** Without a line of context, a statement that only moves would seem not to change. */
const listChangedLines = (before: string, after: string): string[] =>
  structuredPatch('', '', `${before}\n`, `${after}\n`, '', '', { context: 1 }).hunks.flatMap(
    ({ lines }, index) => [
      ...(index > 0 ? ['  …'] : []),
      ...lines.map((line) => `${line[0]} ${line.slice(1)}`),
    ],
  );

/**
 * Keeps only what happened. A verdict also names the kind of bug, and a cause may go on to say what the design lacks,
 * and either would give the fix away.
 */
const removeSpoilers = (verdict: Verdict): Verdict => ({
  ...createUnjudgedVerdict(verdict.headline, verdict.notJudged),
  ...pick(verdict, ['verdict', 'test', 'scenario', 'summary', 'requirement', 'errors']),
  counterexample: verdict.counterexample.map((step) =>
    step.cause ? { ...omit(step, ['citedLines']), cause: step.cause.replace(/, because .*/, '.') } : step,
  ),
});

/** One puzzle, with what has been computed about it. It keeps nothing about a player, so any number of them can share it. */
export class PuzzleGame {
  readonly #puzzle: Puzzle;
  readonly #specification: Specification;
  readonly #brief: Brief;
  readonly #requirements: PuzzleView['requirements'];
  readonly #getAttack = once(() => openPuzzleAttack(this.#specification, this.#puzzle.design));
  readonly #readBack = memoize((design: string) =>
    createReadback(this.#brief, readFlowDesign(this.#brief, design).design),
  );
  readonly #judgeFix = memoize((index: number) => {
    const fix = getElementOrThrow(this.#puzzle.fixes, index);
    return { ...fix, verdict: removeSpoilers(judgeDesign(this.#specification, fix.design)) };
  });

  constructor(puzzle: Puzzle) {
    this.#puzzle = puzzle;
    this.#specification = readPuzzleProblem(puzzle.problem);
    this.#brief = createBrief(this.#specification);
    this.#requirements = listStatedRequirements(this.#specification).map(({ requirement, holds }) => ({
      text: requirement,
      condition: CONDITIONS[holds],
    }));
  }

  /** Returns an attack at par: the index and the label of each move, and how it ends. */
  readonly getShortestAttack = once((): { moves: number[]; labels: string[]; view: AttackView } => {
    const attack = this.#getAttack();
    const moves = requireDefined(attack.findShortest(), 'an attack on a puzzle');
    const labels = moves.map(
      (index, turn) => getElementOrThrow(attack.play(moves.slice(0, turn)).choices, index).label,
    );
    return { moves, labels, view: attack.play(moves) };
  });

  #getStage({ call, attack, fixes }: PuzzlePlay): PuzzleView['stage'] {
    if (call === undefined) return 'call';
    if (!attack) return 'break';
    const last = fixes.at(-1);
    return (typeof last === 'number' ? this.#judgeFix(last).verdict.verdict : last) === 'accepted'
      ? 'done'
      : 'fix';
  }

  /** @throws IllegalMoveError if the moves were made in another version of the puzzle, and are impossible in this one. */
  show(play: PuzzlePlay): PuzzleView {
    return this.#show(play);
  }

  /** @param played The attack after the player's moves, if that is known already. */
  #show(play: PuzzlePlay, played?: AttackView): PuzzleView {
    const { original, answer, ...puzzle } = this.#puzzle;
    const stage = this.#getStage(play);
    const design = stage === 'call' && original ? original.design : puzzle.design;
    const opening = {
      ...pick(puzzle, ['id', 'title', 'level', 'story']),
      stage,
      requirements: this.#requirements,
      operations: Object.entries(this.#brief.operations).map(
        ([name, { description }]) => `\`${name}\`: ${description}`,
      ),
      facts: listFacts(this.#brief, design),
      brief: this.#brief,
      design,
      readback: this.#readBack(design),
    };
    if (play.call === undefined) return opening;

    const call = {
      chosen: play.call,
      answer: original ? this.#requirements.length : answer.requirement,
      change: original?.change,
    };
    const isGivenUp = play.attack === 'given up';
    const run = isGivenUp
      ? { ...this.getShortestAttack().view, firstNewStep: 0 }
      : (played ?? this.#getAttack().play(play.moves));
    const verdict = run.verdict && removeSpoilers(run.verdict);
    const attack = {
      ...run,
      ...(verdict && { verdict, steps: verdict.counterexample }),
      par: answer.par,
      isGivenUp,
    };
    if (stage === 'break') return { ...opening, call, attack };

    const last = play.fixes.at(-1);
    return {
      ...opening,
      call,
      attack,
      ending: puzzle.ending && tellEnding(puzzle.ending, this.getShortestAttack().view.steps, run.steps),
      fixes: puzzle.fixes.map((fix, index) => ({
        label: fix.label,
        diff: listChangedLines(design, fix.design),
        isTried: play.fixes.includes(index),
      })),
      ...(typeof last === 'number' && { lastFix: this.#judgeFix(last) }),
      ...(stage === 'done' && {
        result: {
          isCalled: call.chosen === call.answer,
          movesOverPar: isGivenUp ? null : play.moves.length - answer.par,
          isFixed: play.fixes.length === 1,
          ...pick(puzzle, ['kind', 'takeaway']),
        },
      }),
    };
  }

  /**
   * Takes one action. A wrong call and a given-up attack lead on to the next part, and Fix it goes on until a fix is accepted.
   *
   * @param shouldStop Limits the time for judging an `edit`. One that is not judged doesn't count as a try.
   * @throws IllegalMoveError if the action was not on offer.
   */
  act(
    play: PuzzlePlay,
    action: PuzzleAction,
    shouldStop?: () => boolean,
  ): { play: PuzzlePlay; view: PuzzleView } {
    const assertOffered = (isOffered: boolean) => {
      if (!isOffered)
        throw new IllegalMoveError('That isn’t one of the choices now. Choose one of those shown.');
    };
    const update = (change: Partial<PuzzlePlay>, played?: AttackView) => {
      const next = { ...play, ...change };
      return { play: next, view: this.#show(next, played) };
    };
    assertOffered(ACTION_STAGES[action.kind] === this.#getStage(play));
    switch (action.kind) {
      case 'call':
        assertOffered(action.index in this.#requirements || action.index === this.#requirements.length);
        return update({ call: action.index });
      case 'move': {
        const moves = [...play.moves, action.index];
        const played = this.#getAttack().play(moves);
        return update(played.status === 'broken' ? { moves, attack: 'won' } : { moves }, played);
      }
      case 'undo':
      case 'restart':
        assertOffered(play.moves.length > 0);
        return update({ moves: action.kind === 'undo' ? play.moves.slice(0, -1) : [] });
      case 'give up':
        return update({ attack: 'given up' });
      case 'fix':
        assertOffered(action.index in this.#puzzle.fixes && !play.fixes.includes(action.index));
        return update({ fixes: [...play.fixes, action.index] });
      case 'edit': {
        const verdict = removeSpoilers(judgeDesign(this.#specification, action.design, { shouldStop }));
        const result = verdict.verdict;
        // One rejection is enough to record, which keeps the list short however often the player tries.
        const edited = update(
          result === 'not-judged' ? {} : { fixes: [...play.fixes.filter((one) => one !== result), result] },
        );
        return { ...edited, view: { ...edited.view, lastFix: { design: action.design, verdict } } };
      }
    }
  }
}
