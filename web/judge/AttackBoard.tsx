import './attack.css';
import { type Brief, readFlowDesign } from '@quorum/judge/notation';
import { type AttackView, AUTOPLAY_NOTE, type PuzzleAction } from '@quorum/judge/puzzle-play';
import type { RowChange } from '@quorum/judge/verdict';
import { formatCountWithNoun } from '@quorum/util';
import { differenceWith, isEqual } from 'es-toolkit';
import { Clock, RotateCcw, StepForward, Undo2, Zap } from 'lucide-react';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';
import { useElementSize } from '../lib/element-size.ts';
import { DesignListing } from './DesignListing.tsx';
import FlowDiagram from './FlowDiagram.tsx';
import { collectRows, StoredValues } from './StoredValues.tsx';

const CHOICE_ICONS = { step: StepForward, time: Clock, fault: Zap };

/** In pixels. `attack.css` has the same breakpoint. */
const TWO_COLUMNS_MIN_WIDTH = 760;

interface AttackBoardProps {
  readonly brief: Brief;
  /** The design under attack. */
  readonly text: string;
  readonly attack: AttackView & { readonly par?: number };
  /** Called with `move`, `undo`, `restart` or `give up`, which asks for the judge's own steps. */
  onAction(action: PuzzleAction): void;
}

/** Lets a player choose the order of events, in a puzzle or in a rejected design. It uses neither the router nor the API. */
export function AttackBoard({ brief, text, attack, onAction }: AttackBoardProps) {
  const { steps, firstNewStep, choices, moveCount, status, par } = attack;
  const [container, { width }] = useElementSize<HTMLDivElement>();
  const { design } = useMemo(() => readFlowDesign(brief, text), [brief, text]);
  const [chosen, setChosen] = useState<AttackView['steps'][number]>();
  const newSteps = steps.slice(firstNewStep);
  // A move may begin with an arrival, which is not what the player chose it for.
  const mainStep =
    moveCount > 0
      ? newSteps.find(({ event }) => event && event.kind !== 'request' && event.kind !== 'delivery')
      : undefined;
  const step = steps.find((one) => one === chosen) ?? mainStep ?? newSteps.at(-1);

  const controls = useRef<HTMLDivElement>(null);
  const shownMoveCount = useRef(moveCount);
  useLayoutEffect(() => {
    if (shownMoveCount.current === moveCount) return;
    shownMoveCount.current = moveCount;
    // The button that was pressed may be gone. The first one is the likeliest next press, such as Undo at a dead end.
    if (document.activeElement === document.body)
      controls.current?.querySelector('button')?.focus({ preventScroll: true });
    controls.current?.scrollIntoView({ block: 'nearest' });
  }, [moveCount]);

  const renderSteps = (start: number, end?: number) => (
    <ol>
      {steps.slice(start, end).map((one, i) => (
        <li key={start + i}>
          <button type="button" aria-current={one === step} onClick={() => setChosen(one)}>
            <span className="hint">{start + i + 1}</span>
            <span>
              <InlineCode text={one.text} />
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
  const bindRewind = (kind: 'undo' | 'restart') => ({
    // A disabled button would drop the focus.
    'aria-disabled': moveCount === 0,
    onClick: () => moveCount > 0 && onAction({ kind }),
  });

  return (
    <div ref={container} className="attack-board">
      <p className="goal">
        <InlineCode text={attack.scenario} /> Break this:{' '}
        <strong>
          <InlineCode text={attack.requirement} />
        </strong>
      </p>
      <div className="columns">
        <DesignListing
          brief={brief}
          text={text}
          highlightedLine={step?.line}
          positions={choices.flatMap(({ kind, label, line }) =>
            kind === 'step' && line ? { actor: label.replace(/:.*/, ''), line } : [],
          )}
        />
        <div className="scene">
          <FlowDiagram
            brief={brief}
            design={design}
            focus={step && { step, steps }}
            picture={width < TWO_COLUMNS_MIN_WIDTH ? { maxBoxes: 2, isOneRow: true } : { maxBoxes: 6 }}
          />
          <StoredValues
            design={design}
            steps={[...steps, { changes: listUntoldChanges(attack) }]}
            firstNewStep={moveCount > 0 ? firstNewStep : Infinity}
          />
        </div>
        <div className="turn">
          <div className="story" role="status" aria-label="Last move">
            <span className="sr-only">Move {moveCount}.</span>
            {newSteps.length > 0 ? (
              renderSteps(firstNewStep)
            ) : (
              <p className="hint">
                {moveCount > 0
                  ? 'That move changed nothing that you can see.'
                  : 'You decide the order of events. What happens first?'}
              </p>
            )}
            {status === 'held' && (
              <p className="callout warning">The design survived this order. Undo a move, or start over.</p>
            )}
            {attack.verdict && (
              <div className="callout success">
                <p>
                  <strong>You broke it.</strong> <InlineCode text={attack.verdict.headline} /> {AUTOPLAY_NOTE}
                </p>
              </div>
            )}
          </div>
          <div ref={controls} className="controls">
            {status === 'broken' && (
              <button type="button" className="primary" onClick={() => onAction({ kind: 'give up' })}>
                Show the judge’s steps
              </button>
            )}
            <fieldset className="moves" aria-label="What happens next?">
              {choices.map(({ kind, label }, index) => {
                const Icon = CHOICE_ICONS[kind];
                return (
                  <button
                    key={index}
                    type="button"
                    data-kind={kind}
                    onClick={() => onAction({ kind: 'move', index })}
                  >
                    <Icon /> {label}
                  </button>
                );
              })}
            </fieldset>
            <div className="toolbar">
              <button type="button" className="ghost" {...bindRewind('undo')}>
                <Undo2 /> Undo
              </button>
              <button type="button" className="ghost" {...bindRewind('restart')}>
                <RotateCcw /> Start over
              </button>
              <span className="hint">
                {formatMoves(moveCount)}
                {par !== undefined && ` · par ${par}`}
              </span>
              <button
                type="button"
                className="ghost"
                hidden={status === 'broken'}
                onClick={() => onAction({ kind: 'give up' })}
              >
                Give up
              </button>
            </div>
          </div>
          {firstNewStep > 0 && (
            <details className="story">
              <summary>Earlier steps</summary>
              {renderSteps(0, firstNewStep)}
            </details>
          )}
        </div>
      </div>
    </div>
  );
}

export const formatMoves = (count: number): string => formatCountWithNoun(count, 'move');

/** Lists how the stores differ from what the steps have told, as they do before the first step. */
function listUntoldChanges({ steps, rows }: AttackView): RowChange[] {
  const told = [...collectRows(steps).values()].filter(({ row }) => row);
  const isSame = (a: Omit<RowChange, 'id'>, b: Omit<RowChange, 'id'>) =>
    a.table === b.table && a.pending === b.pending && isEqual(a.row, b.row);
  return [
    ...differenceWith(told, rows, isSame).map(({ id, table }) => ({ id, table, row: null })),
    ...differenceWith(rows, told, isSame).map((row, i) => ({ ...row, id: -1 - i })),
  ];
}
