import { ArrowLeftRight } from 'lucide-react';
import { useMemo, useState } from 'react';
import { type ComponentKindId, componentKinds } from '../../src/design/browser.ts';
import {
  describeArrowDoubt,
  describeBoxDoubt,
  formatProposalAsDesign,
} from '../../src/design/text/import/browser.ts';
import { IconButton } from '../components/IconButton.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { analyzeDesign } from '../design/analysis.ts';
import { placeBoxes } from './positions.ts';
import { type ImportReviewProps, ReviewActions } from './review.tsx';

const MAX_LISTED_ERRORS = 3;

/** Lists every box with a menu of types, and every arrow with its ends. */
export function SandboxImportReview({ drawing, onConfirm, onBack }: ImportReviewProps) {
  const [boxes, setBoxes] = useState(drawing.boxes);
  const [arrows, setArrows] = useState(drawing.arrows);
  const text = useMemo(() => formatProposalAsDesign({ ...drawing, boxes, arrows }), [drawing, boxes, arrows]);
  const { design, issues } = useMemo(() => analyzeDesign(text), [text]);
  const errors = issues.filter(({ severity }) => severity === 'error').slice(0, MAX_LISTED_ERRORS);
  const keptBoxes = boxes.filter(({ isLeftOut }) => !isLeftOut);
  const names = new Map(keptBoxes.map(({ id, name }) => [id, name]));
  return (
    <>
      {drawing.warnings.map((warning) => (
        <p key={warning} className="hint">
          <InlineCode text={warning} />
        </p>
      ))}
      <h3>Boxes</h3>
      <ul>
        {boxes.map((box, i) => (
          <li key={i}>
            <span className="name">{box.name}</span>
            <select
              aria-label={`Type of ${box.name}`}
              value={box.isLeftOut ? '' : box.kind}
              onChange={({ target: { value } }) => {
                const kind = (value || box.kind) as ComponentKindId;
                setBoxes(boxes.with(i, { ...box, kind, isLeftOut: value === '', doubt: undefined }));
              }}
            >
              {Object.entries(componentKinds).map(([kind, { title }]) => (
                <option key={kind} value={kind}>
                  {title}
                </option>
              ))}
              <option value="">Leave out</option>
            </select>
            <span className="doubt">{describeBoxDoubt(box)}</span>
          </li>
        ))}
      </ul>
      {arrows.length > 0 && <h3>Arrows</h3>}
      {arrows.length > 0 && (
        <p className="hint">Each arrow is a call. Uncheck those that only show a response.</p>
      )}
      <ul>
        {arrows.map((arrow, i) => {
          const { from, to, label, isLoose, isLeftOut } = arrow;
          if (!names.has(from) || !names.has(to)) return null;
          const change = (changes: Partial<typeof arrow>) =>
            setArrows(arrows.with(i, { ...arrow, ...changes }));
          const call = `${names.get(from)} to ${names.get(to)}`;
          const renderEnd = (end: 'from' | 'to') =>
            isLoose ? (
              <select
                aria-label={`${end === 'from' ? 'Start' : 'End'} of the arrow from ${call}`}
                value={arrow[end]}
                onChange={(event) => change({ [end]: event.target.value })}
              >
                {keptBoxes.map(({ id, name }) => (
                  <option key={id} value={id}>
                    {name}
                  </option>
                ))}
              </select>
            ) : (
              names.get(arrow[end])
            );
          return (
            <li key={i}>
              <input
                type="checkbox"
                aria-label={`Keep the arrow from ${call}`}
                checked={!isLeftOut}
                onChange={(event) => change({ isLeftOut: !event.target.checked })}
              />
              <span>
                {renderEnd('from')} → {renderEnd('to')} <span className="hint">{label}</span>
              </span>
              <IconButton
                icon={ArrowLeftRight}
                label={`Reverse the arrow from ${call}`}
                onClick={() => change({ from: to, to: from })}
              />
              <span className="doubt">{describeArrowDoubt(arrow)}</span>
            </li>
          );
        })}
      </ul>
      <div role="status">
        {errors.map(({ message }) => (
          <p key={message} className="error-text">
            <InlineCode text={`It can’t run yet. ${message}`} />
          </p>
        ))}
      </div>
      <ReviewActions
        confirmLabel="Replace my design"
        onConfirm={design && (() => onConfirm({ text, positions: placeBoxes(keptBoxes) }))}
        onBack={onBack}
      >
        Undo brings your design back.
      </ReviewActions>
    </>
  );
}
