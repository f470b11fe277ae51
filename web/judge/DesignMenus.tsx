import './builder.css';
import { COMPONENT_SIZES } from '@quorum/judge/catalog';
import { type Entry, isOwnLine, LineForm, moveEntry, removeEntry } from '@quorum/judge/forms';
import type { Brief, FlowDesign, NotationError } from '@quorum/judge/notation';
import { ArrowDown, ArrowUp, Plus, Trash2, Undo2 } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { IconButton } from '../components/IconButton.tsx';
import { Mistakes } from './LineFormView.tsx';
import type { Builder } from './useBuilder.tsx';

interface DesignMenusProps {
  readonly brief: Brief;
  readonly design: FlowDesign;
  readonly errors: readonly NotationError[];
  readonly text: string;
  readonly builder: Builder;
  onChange(text: string): void;
  onUndo(): void;
  /** Called for a line that has no form, such as one with a syntax error. */
  onEditText(line: number): void;
}

/** The design as lists to click on, with one flow at a time. */
export function DesignMenus({
  brief,
  design,
  errors,
  text,
  builder,
  onChange,
  onUndo,
  onEditText,
}: DesignMenusProps) {
  const { entries, flows, flow, open, highlightedLine = 0 } = builder;
  const container = useRef<HTMLElement>(null);
  const listMistakes = (entry: Entry) =>
    errors.filter(({ line }) => isOwnLine(entry, line)).map(({ message }) => message);
  const declarations = entries.filter(({ kind }) => kind !== 'flow');
  const implied = design.components.filter(
    ({ type, line }) =>
      !declarations.some((one) => one.kind === 'component' && one.line === line) &&
      Object.keys(COMPONENT_SIZES[type]).length > 0,
  );

  useEffect(() => {
    if (highlightedLine)
      container.current?.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' });
  }, [highlightedLine]);

  // Changing or removing a row removes the button that had the focus, and the keyboard must not have to start over.
  const previousText = useRef(text);
  useEffect(() => {
    if (previousText.current !== text && document.activeElement === document.body) container.current?.focus();
    previousText.current = text;
  }, [text]);

  // A new step must not push the button for the next one out of view.
  const stepToolbar = useRef<HTMLDivElement>(null);
  const stepCount = flows.flatMap(({ children }) => children).length;
  const previousStepCount = useRef(stepCount);
  useEffect(() => {
    if (stepCount === previousStepCount.current + 1)
      stepToolbar.current?.scrollIntoView({ block: 'nearest' });
    previousStepCount.current = stepCount;
  }, [stepCount]);

  function edit(entry: Entry) {
    const hasForm =
      entry.kind !== 'branch' && new LineForm({ brief, design, line: entry.line }, entry.text).isValid;
    if (hasForm) open({ kind: 'edit', entry });
    else onEditText(entry.line);
  }
  const renderMove = (entry: Entry, direction: 'up' | 'down') => {
    const moved = moveEntry(text, entry, direction);
    const move = () => {
      if (moved) onChange(moved);
      if (entry.kind === 'flow') builder.showFlow(flows.indexOf(entry) + (direction === 'up' ? -1 : 1));
    };
    return (
      <IconButton
        icon={direction === 'up' ? ArrowUp : ArrowDown}
        label={`Move ${direction}: ${entry.text}`}
        disabled={moved === undefined}
        onClick={move}
      />
    );
  };
  // A row's key is its text, so that the focus follows a row that moves.
  const renderRows = (rows: readonly Entry[]) =>
    rows.map((entry, i) => (
      <li key={`${entry.text} ${rows.slice(0, i).filter((one) => one.text === entry.text).length}`}>
        <div className="entry" aria-current={isOwnLine(entry, highlightedLine)}>
          {entry.kind !== 'flow' && entry.children.length > 0 ? (
            <code className="text">{entry.text}</code>
          ) : (
            <button type="button" className="text" title="Edit" onClick={() => edit(entry)}>
              <code>{entry.text}</code>
            </button>
          )}
          {renderMove(entry, 'up')}
          {renderMove(entry, 'down')}
          <IconButton
            icon={Trash2}
            label={`Remove: ${entry.text}`}
            onClick={() => onChange(removeEntry(text, entry))}
          />
        </div>
        <Mistakes messages={listMistakes(entry)} />
        {entry.children.length > 0 && <ol>{renderRows(entry.children)}</ol>}
        {entry.branches.length > 0 && <ol className="branches">{renderRows(entry.branches)}</ol>}
      </li>
    ));
  const renderAdd = (kind: 'component' | 'table' | 'cache' | 'flow' | 'step') => (
    <button type="button" aria-label={`Add ${kind}`} onClick={() => open({ kind })}>
      <Plus /> {kind}
    </button>
  );

  return (
    <section ref={container} className="design-menus" aria-label="Design menus" tabIndex={-1}>
      <div>
        <header>
          <h2>Components and data</h2>
          <IconButton icon={Undo2} label="Undo" isRepeatable onClick={onUndo} />
        </header>
        <ul>{renderRows(declarations)}</ul>
        <div className="toolbar">
          {renderAdd('component')}
          {renderAdd('table')}
          {renderAdd('cache')}
        </div>
        {implied.length > 0 && (
          <div className="toolbar">
            <span className="hint">Set the size of</span>
            {implied.map((component) => (
              <button
                key={component.name}
                type="button"
                aria-label={`Set the size of ${component.name}`}
                onClick={() => open({ kind: 'component', sized: component })}
              >
                <code>{component.name}</code>
              </button>
            ))}
          </div>
        )}
      </div>
      <div>
        <header>
          <h2>Flow</h2>
          {flow && (
            <select
              aria-label="Flow"
              value={flows.indexOf(flow)}
              onChange={({ target }) => builder.showFlow(Number(target.value))}
            >
              {flows.map(({ text: trigger, line, lastLine, children }, i) => (
                <option key={line} value={i}>
                  {trigger.replace(/:$/, '')}
                  {errors.some((error) => error.line >= line && error.line <= lastLine)
                    ? ' (has a mistake)'
                    : children.length === 0
                      ? ' (no steps)'
                      : ''}
                </option>
              ))}
            </select>
          )}
          {renderAdd('flow')}
        </header>
        {flow && (
          <>
            <ul>{renderRows([flow])}</ul>
            <div ref={stepToolbar} className="toolbar">
              {renderAdd('step')}
              <span className="hint">Or drag an arrow on the diagram.</span>
            </div>
          </>
        )}
      </div>
    </section>
  );
}
