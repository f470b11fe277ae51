/** Shows a puzzle and reports what the player does. */
import './puzzle.css';
import {
  describeDamage,
  introduceEnding,
  type PuzzleAction,
  type PuzzleView,
} from '@quorum/judge/puzzle-play';
import { Check, CircleCheck, CircleX, Pencil, Play, X } from 'lucide-react';
import { lazy, type ReactNode, Suspense, useLayoutEffect, useRef, useState } from 'react';
import { InlineCode } from '../components/InlineCode.tsx';
import { Loading } from '../components/Page.tsx';
import { AttackBoard } from '../judge/AttackBoard.tsx';
import { DesignLine, DesignListing } from '../judge/DesignListing.tsx';
import { FailureReport } from '../judge/FailureReport.tsx';
import { useMediaQuery } from '../lib/media-query.ts';
import { WrittenEnding } from './WrittenEnding.tsx';

const FixEditor = lazy(() => import('./FixEditor.tsx'));

const PARTS = { call: 'Call it', break: 'Break it', fix: 'Fix it' } as const;

interface PartProps {
  readonly view: PuzzleView;
  /** An action is on its way. The buttons stay enabled to keep the focus, so the caller must ignore further ones. */
  readonly isBusy?: boolean;
  onAction(action: PuzzleAction): void;
}

/** What is on the board. Between the last move and the fixes, the player watches the bug happen. */
type Scene = PuzzleView['stage'] | 'watch';

interface PuzzleBoardProps extends PartProps {
  /** Appears below the takeaway at the end, such as links to a lesson and to the next puzzle. */
  readonly ending?: ReactNode;
}

export function PuzzleBoard({ ending, ...props }: PuzzleBoardProps) {
  const { view, isBusy, onAction } = props;
  const { stage, brief, design, attack, result, lastFix } = view;
  const board = useRef<HTMLDivElement>(null);
  const lead = useRef<HTMLDivElement>(null);
  const [hasWatched, setHasWatched] = useState(stage === 'fix' && lastFix !== undefined);
  if (hasWatched && stage !== 'fix') setHasWatched(false);
  const scene: Scene = stage === 'fix' && !hasWatched ? 'watch' : stage;
  const shownScene = useRef(scene);
  useLayoutEffect(() => {
    if (shownScene.current === scene) return;
    shownScene.current = scene;
    // The button that ended the last part is gone, and a screen reader should now say how that part went.
    lead.current?.focus({ preventScroll: true });
    board.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }, [scene]);
  const attackBoard = attack && (
    <AttackBoard
      brief={brief}
      text={design}
      attack={attack}
      onAction={onAction}
      onFix={() => setHasWatched(true)}
    />
  );

  return (
    <div ref={board} className="puzzle-board stack" data-busy={isBusy}>
      <Progress view={view} current={scene === 'watch' ? 'break' : scene} />
      <div key={scene} ref={lead} className="lead" tabIndex={-1}>
        <Lead view={view} scene={scene} onWatch={() => setHasWatched(false)} />
      </div>
      {stage === 'call' && <CallPart {...props} />}
      {scene === 'watch' && view.ending ? (
        <>
          <WrittenEnding ending={view.ending} onFix={() => setHasWatched(true)} />
          <Details>{attackBoard}</Details>
        </>
      ) : (
        (scene === 'break' || scene === 'watch') && attackBoard
      )}
      {scene === 'fix' && <FixPart {...props} />}
      {result && (
        <div className="halves">
          <div className="card stack">
            <div>
              <p className="hint">The bug</p>
              <h2 className="bug-name">{result.kind.name}</h2>
            </div>
            <p className="hint">In an interview, you could say:</p>
            <blockquote>
              <InlineCode text={result.takeaway} />
            </blockquote>
            {ending}
          </div>
          {lastFix && <DesignListing title="Fixed design" brief={brief} text={lastFix.design} />}
        </div>
      )}
      {(stage === 'break' || stage === 'fix') && (
        <details>
          <summary>The story and the rules</summary>
          <Facts
            facts={[
              view.story,
              ...view.requirements.map(({ text, condition }) =>
                condition ? `${text} This applies ${condition}.` : text,
              ),
              ...view.operations,
              ...view.facts,
            ]}
          />
        </details>
      )}
    </div>
  );
}

/** Renders its content only while it is open, so that an attack plays from its start when the player looks. */
function Details({ children }: { readonly children: ReactNode }) {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setIsOpen(currentTarget.open)}>
      <summary>Details</summary>
      {isOpen && children}
    </details>
  );
}

function Progress({
  view: { stage, call, attack, result },
  current,
}: Pick<PartProps, 'view'> & { readonly current: Scene }) {
  const outcomes = [
    call && call.chosen === call.answer,
    stage === 'break' ? undefined : attack && !attack.isGivenUp,
    result?.isFixed,
  ];
  return (
    <ol className="parts" aria-label="Parts">
      {Object.entries(PARTS).map(([part, label], i) => (
        <li key={part} aria-current={part === current ? 'step' : undefined} data-right={outcomes[i]}>
          {outcomes[i] === true && <Check role="img" aria-label="Right:" />}
          {outcomes[i] === false && <X role="img" aria-label="Missed:" />}
          {label}
        </li>
      ))}
    </ol>
  );
}

interface LeadProps extends Pick<PartProps, 'view'> {
  readonly scene: Scene;
  onWatch(): void;
}

/** Opens each part with the outcome of the one before, which saves a screen and a press between them. */
function Lead({ view, scene, onWatch }: LeadProps) {
  const { story, call, attack, lastFix } = view;
  if (!call || !attack)
    return (
      <p>
        <InlineCode text={story} />
      </p>
    );
  if (scene === 'done')
    return (
      <Outcome
        isRight
        title="Fixed."
        text={lastFix?.label ? `${lastFix.label}.` : 'The judge accepts your own fix.'}
      />
    );
  if (scene === 'fix')
    return (
      <div className="toolbar">
        <p>
          <InlineCode text={describeDamage(view)} />
        </p>
        <button type="button" className="ghost" onClick={onWatch}>
          <Play /> Watch again
        </button>
      </div>
    );
  if (scene === 'watch') return <Outcome isRight={!attack.isGivenUp} {...introduceEnding(view)} />;
  const isRight = call.chosen === call.answer;
  const text = call.change
    ? `That design was right, but it has just changed. ${call.change}`
    : isRight
      ? 'Now make it happen.'
      : 'The requirement below can break.';
  return <Outcome isRight={isRight} title={isRight ? 'Good call.' : 'Not quite.'} text={text} />;
}

function Outcome({
  isRight,
  title,
  text,
}: {
  readonly isRight: boolean;
  readonly title: string;
  readonly text: string;
}) {
  return (
    <div className={`callout ${isRight ? 'success' : 'warning'}`}>
      {isRight ? <CircleCheck /> : <CircleX />}
      <p>
        <strong>{title}</strong> <InlineCode text={text} />
      </p>
    </div>
  );
}

function Facts({ facts }: Pick<PuzzleView, 'facts'>) {
  return (
    <ul className="assumptions hint">
      {facts.map((fact) => (
        <li key={fact}>
          <InlineCode text={fact} />
        </li>
      ))}
    </ul>
  );
}

function CallPart({ view: { brief, design, requirements, operations, facts }, onAction }: PartProps) {
  const options: typeof requirements = [...requirements, { text: 'None. The design is right.' }];
  return (
    <div className="halves">
      <div className="stack">
        <DesignListing brief={brief} text={design} />
        <Facts facts={[...operations, ...facts]} />
      </div>
      <fieldset className="stack">
        <legend>Which requirement can break?</legend>
        {options.map(({ text, condition }, index) => (
          <button key={text} type="button" className="pick" onClick={() => onAction({ kind: 'call', index })}>
            <span>
              <InlineCode text={text} /> {condition && <span className="hint">({condition})</span>}
            </span>
          </button>
        ))}
      </fieldset>
    </div>
  );
}

function FixPart({ view: { id, brief, design, attack, fixes = [], lastFix }, isBusy, onAction }: PartProps) {
  const [isEditing, setIsEditing] = useState(false);
  // On a phone, the design and the changed lines would push most of the fixes off the screen.
  const isNarrow = useMediaQuery('(width < 700px)');
  const [isDetailed, setIsDetailed] = useState(false);
  const showsCode = isDetailed || !isNarrow;
  return (
    <div className="halves">
      <div className="evidence">
        {showsCode && (
          <DesignListing
            brief={brief}
            text={design}
            highlightedLine={attack?.steps.find(({ cause }) => cause)?.line}
          />
        )}
        <div role="status">
          {lastFix && (
            <FailureReport
              key={lastFix.design}
              title={lastFix.verdict.verdict === 'rejected' ? 'It still breaks.' : 'Not judged.'}
              brief={brief}
              text={lastFix.design}
              verdict={lastFix.verdict}
            />
          )}
        </div>
      </div>
      <fieldset className="stack">
        <legend>Which change fixes it?</legend>
        {fixes.map(({ label, diff, isTried }, index) => (
          <button
            key={label}
            type="button"
            className="pick"
            aria-disabled={isTried}
            onClick={() => !isTried && onAction({ kind: 'fix', index })}
          >
            <strong>
              {isTried && <span className="badge danger">Still breaks</span>} <InlineCode text={label} />
            </strong>
            {showsCode &&
              diff.map((line, i) => (
                <span key={i} className="change" data-sign={line[0]}>
                  <code>{line[0]}</code>
                  <DesignLine line={line.slice(2)} />
                </span>
              ))}
          </button>
        ))}
        <div>
          <div className="toolbar">
            {isNarrow && (
              <button type="button" aria-expanded={isDetailed} onClick={() => setIsDetailed(!isDetailed)}>
                Details
              </button>
            )}
            <button type="button" aria-expanded={isEditing} onClick={() => setIsEditing(!isEditing)}>
              <Pencil /> Write your own fix
            </button>
          </div>
          {isEditing && (
            <Suspense fallback={<Loading />}>
              <FixEditor
                brief={brief}
                puzzleId={id}
                design={design}
                isBusy={isBusy}
                onSubmit={(text) => onAction({ kind: 'edit', design: text })}
              />
            </Suspense>
          )}
        </div>
      </fieldset>
    </div>
  );
}
