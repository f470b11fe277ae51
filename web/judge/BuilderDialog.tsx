/** The dialog in which a line is chosen and then edited. Whatever it does is an edit of the design's text. */

import { describeComponent } from '@quorum/judge/catalog';
import {
  addDeclaration,
  addMissingConsumers,
  addSteps,
  type Draft,
  draftCaches,
  draftComponents,
  draftPatterns,
  draftSteps,
  draftTables,
  draftTriggers,
  type Entry,
  findLineForStep,
  flattenEntries,
  isOwnLine,
  LineForm,
  listEntries,
  moveToFlow,
  type PatternDraft,
  replaceEntry,
  wrapInTransaction,
} from '@quorum/judge/forms';
import { type Brief, type FlowDesign, readFlowDesign } from '@quorum/judge/notation';
import { useMemo, useState } from 'react';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { LineFormView } from './LineFormView.tsx';

const DRAFTERS = {
  component: draftComponents,
  table: draftTables,
  cache: draftCaches,
  flow: draftTriggers,
  step: draftSteps,
};

export type BuilderTask =
  | { readonly kind: 'edit'; readonly entry: Entry }
  | {
      readonly kind: keyof typeof DRAFTERS;
      /** Offers only the lines that concern this component or third party. */
      readonly target?: string;
      /** Declares this component, which the design only implies, so that it can have a size. */
      readonly sized?: FlowDesign['components'][number];
    };

interface BuilderDialogProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly text: string;
  readonly task: BuilderTask;
  /** The flow to which a step is added. */
  readonly flow: Entry | undefined;
  onSave(text: string): void;
  onClose(): void;
}

export function BuilderDialog({ brief, design, text, task, flow, onSave, onClose }: BuilderDialogProps) {
  const entry = task.kind === 'edit' ? task.entry : undefined;
  const sized = task.kind === 'edit' ? undefined : task.sized;
  const [chosenLine, setChosenLine] = useState(
    sized ? `${sized.name}: ${describeComponent(sized)}` : entry?.text,
  );
  const [isEdited, setEdited] = useState(false);
  const [isConfirmingBack, setConfirmingBack] = useState(false);
  const stepFlow = task.kind === 'step' ? flow : undefined;
  const line = entry?.line ?? (stepFlow ? findLineForStep(text, stepFlow) : 1);
  const branches = entry?.branches;
  const context = useMemo(() => ({ brief, design, line, branches }), [brief, design, line, branches]);

  function apply(edited: string): string {
    if (edited === entry?.text) return text;
    if (entry) return addMissingConsumers(replaceEntry(text, entry, edited), edited);
    if (stepFlow) return addMissingConsumers(addSteps(text, stepFlow, [edited]), edited);
    return addDeclaration(text, [edited]);
  }
  function listMistakes(edited: string): string[] {
    const result = apply(edited);
    const index = flattenEntries(listEntries(text)).findIndex((one) => one.line === entry?.line);
    // An edited step keeps its line, but can merge with the row above it. A new name can move a declaration's line.
    const saved = flattenEntries(listEntries(result)).filter((one, i) => {
      if (!entry) return one.text === edited;
      return entry.kind === 'statement' ? isOwnLine(one, entry.line) : i === index;
    });
    return readFlowDesign(brief, result)
      .errors.filter((error) => saved.some((one) => isOwnLine(one, error.line)))
      .map(({ message }) => message);
  }
  function addPattern({ steps, flow: added }: PatternDraft) {
    const withSteps = stepFlow ? addSteps(text, stepFlow, steps) : text;
    onSave(added ? addDeclaration(withSteps, added) : withSteps);
  }
  function goBack() {
    setChosenLine(undefined);
    setEdited(false);
  }
  /** Saves the form's changes to a step, and then puts the step in a transaction, or else in another flow. */
  function relocateStep(step: Entry, edited: string, targetFlow?: Entry) {
    const saved = isEdited ? edited : step.text;
    const relocated = targetFlow
      ? moveToFlow(text, step, targetFlow, saved)
      : wrapInTransaction(text, step, saved);
    onSave(isEdited ? addMissingConsumers(relocated, edited) : relocated);
  }

  const isStatement = entry?.kind === 'statement';
  const otherFlows = listEntries(text).filter(
    (one) => isStatement && one.kind === 'flow' && one.line !== flow?.line,
  );
  const title = entry
    ? `Edit the ${{ statement: 'step', flow: 'trigger' }[entry.kind as string] ?? entry.kind}`
    : `Add a ${task.kind}${stepFlow ? ` to “${stepFlow.text.replace(/:$/, '')}”` : ''}`;
  const isWanted = ({ target }: Draft | PatternDraft) =>
    task.kind === 'edit' || !task.target || target === task.target;
  const renderActions = (edited: string | undefined) => (
    <>
      {task.kind !== 'edit' && !sized && (
        <button type="button" onClick={isEdited ? () => setConfirmingBack(true) : goBack}>
          Back
        </button>
      )}
      {isStatement &&
        flow?.children.some((child) => child.line === line) &&
        !/^(return|call|send)/.test(edited ?? entry.text) && (
          <button type="button" disabled={!edited} onClick={() => edited && relocateStep(entry, edited)}>
            Put in a transaction
          </button>
        )}
      {entry && otherFlows.length > 0 && (
        <details className="parts" name="parts">
          <summary>Move to another flow</summary>
          <fieldset aria-label="Flows" disabled={!edited}>
            {otherFlows.map((other) => (
              <button
                key={other.line}
                type="button"
                onClick={() => edited && relocateStep(entry, edited, other)}
              >
                <code>{other.text}</code>
              </button>
            ))}
          </fieldset>
        </details>
      )}
    </>
  );
  return (
    <Dialog
      title={sized ? `Set the size of ${sized.name}` : title}
      className="builder-dialog"
      hasUnsavedInput={isEdited}
      onClose={onClose}
    >
      {sized?.type === 'service' && (
        <p className="hint sizing-note">
          Without a size, this service autoscales to fit the load. Saving fixes its number of instances.
        </p>
      )}
      {chosenLine === undefined && task.kind !== 'edit' ? (
        <DraftList
          drafts={DRAFTERS[task.kind](context).filter(isWanted)}
          patterns={stepFlow ? draftPatterns(context).filter(isWanted) : []}
          onChoose={(draft) => setChosenLine(new LineForm(context, draft).complete())}
          onChoosePattern={addPattern}
        />
      ) : (
        <LineFormView
          context={context}
          initialLine={chosenLine ?? ''}
          saveLabel={entry || sized ? 'Save' : 'Add'}
          showsAdditions={sized !== undefined || chosenLine?.startsWith('call ')}
          listMistakes={listMistakes}
          onSave={(edited) => onSave(apply(edited))}
          onEdit={() => setEdited(true)}
          renderActions={renderActions}
        />
      )}
      {isConfirmingBack && (
        <ConfirmDialog
          title="Discard your changes?"
          confirmLabel="Discard"
          onConfirm={goBack}
          onClose={() => setConfirmingBack(false)}
        >
          Your changes to this line haven’t been added to the design.
        </ConfirmDialog>
      )}
    </Dialog>
  );
}

interface DraftListProps {
  readonly drafts: readonly Draft[];
  readonly patterns: readonly PatternDraft[];
  onChoose(line: string): void;
  onChoosePattern(pattern: PatternDraft): void;
}

function DraftList({ drafts, patterns, onChoose, onChoosePattern }: DraftListProps) {
  if (drafts.length === 0) return <p>There is nothing to choose from yet. Add a table first.</p>;
  return (
    <div className="stack">
      <p className="hint">Choose a starting point. You can change each part of it next.</p>
      <ul className="drafts">
        {drafts.map(({ line, description }) => (
          <li key={line}>
            <button type="button" onClick={() => onChoose(line)}>
              <code>{line}</code>{' '}
              <span className="hint">
                <InlineCode text={description} />
              </span>
            </button>
          </li>
        ))}
      </ul>
      {patterns.length > 0 && (
        <>
          <h3>Patterns</h3>
          <p className="hint">A pattern adds its steps at once. Click a step afterward to change it.</p>
          <ul className="drafts">
            {patterns.map((pattern) => (
              <li key={`${pattern.title} ${pattern.table}`}>
                <button type="button" onClick={() => onChoosePattern(pattern)}>
                  <strong>
                    {pattern.title} in <code>{pattern.table}</code>
                  </strong>{' '}
                  <span className="hint">{pattern.description}</span>
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
