import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import { EMPTY_WHITEBOARD, type Whiteboard } from '../../src/lib/drafts.ts';
import type { WhiteboardNote } from '../../src/lib/drawing.ts';
import type { ArrangementBinding } from '../lib/synced-drafts.ts';
import { listPositionsToSave, type Positions, placeComponents, placeLayout } from './arrangement.ts';
import { type DesignOutline, layOutGraph, toDesignGraph } from './layout.ts';
import { measureNote } from './NoteNode.tsx';

const NO_POSITIONS: Positions = new Map();
const MAX_UNDO_STEPS = 100;

interface HistoryEntry {
  readonly value: Whiteboard;
  /** The design at the time of the change. */
  readonly designJson: string;
}

/**
 * Holds the positions and notes of a diagram. Until the user places a box, no positions are saved, and the diagram
 * follows the automatic layout for `layoutWidth`. From then on, boxes stay where they are.
 *
 * @param layoutWidth In pixels. It is undefined while the canvas hasn't been shown.
 */
export function useArrangement(
  design: DesignOutline,
  binding: ArrangementBinding | undefined,
  layoutWidth: number | undefined,
) {
  const [ownValue, setOwnValue] = useState(EMPTY_WHITEBOARD);
  const { value, onChange } = binding ?? { value: ownValue, onChange: setOwnValue };
  const designJson = useMemo(() => JSON.stringify(design), [design]);
  const graphJson = useMemo(() => JSON.stringify(toDesignGraph(design)), [design]);
  const layout = useMemo(
    () => layOutGraph(JSON.parse(graphJson), layoutWidth ?? 760),
    [graphJson, layoutWidth],
  );
  const notes = useMemo(() => value.notes.map(measureNote), [value.notes]);

  const isArranged = design.components.some(({ name }) => value.positions.some((one) => one.name === name));
  const shown = useRef(NO_POSITIONS);
  const positions = useMemo(() => {
    if (!isArranged) return placeLayout(design, layout, notes);
    const saved = new Map(value.positions.map(({ name, x, y }) => [name, { x, y }]));
    return placeComponents(design, saved, shown.current, notes);
  }, [design, isArranged, value.positions, layout, notes]);

  const remember = useEffectEvent((placed: Positions) => {
    shown.current = placed;
    if (
      isArranged &&
      [...placed.keys()].some((name) => !value.positions.some((saved) => saved.name === name))
    )
      binding?.onAutoPlace(listPositionsToSave(placed, value.positions));
  });
  const isShown = layoutWidth !== undefined;
  useEffect(() => {
    if (isShown) remember(positions);
  }, [isShown, positions]);

  const history = useRef<Record<'undo' | 'redo', HistoryEntry[]>>({ undo: [], redo: [] });
  const current: Whiteboard = {
    positions: isArranged ? listPositionsToSave(positions, value.positions) : value.positions,
    notes: value.notes,
  };

  function saveStep(changed: Partial<Whiteboard>) {
    const undo = [...history.current.undo, { value: current, designJson }].slice(-MAX_UNDO_STEPS);
    history.current = { undo, redo: [] };
    onChange({ ...current, ...changed });
  }

  /** Saves a new list of notes, and new positions for some components, as one step that can be undone. */
  function change(newNotes: readonly WhiteboardNote[], moved = NO_POSITIONS) {
    saveStep({
      notes: newNotes,
      ...(moved.size > 0 && {
        positions: listPositionsToSave(new Map([...positions, ...moved]), value.positions),
      }),
    });
  }

  return {
    layout,
    /** Whether the user has placed a box since the last automatic layout. */
    isArranged,
    positions,
    notes,
    /** The notes without their measurements, as `change` takes them. */
    savedNotes: value.notes,
    change,
    /** Replaces the notes as part of the previous step. */
    amendNotes: (newNotes: readonly WhiteboardNote[]) => onChange({ ...current, notes: newNotes }),
    layOut: () => saveStep({ positions: [] }),
    /** Returns false if there is no such step, or if the text was edited after it, so that the text's history goes first. */
    travel(direction: 'undo' | 'redo'): boolean {
      const entry = history.current[direction].at(-1);
      if (entry?.designJson !== designJson) return false;
      history.current[direction].pop();
      history.current[direction === 'undo' ? 'redo' : 'undo'].push({ value: current, designJson });
      onChange(entry.value);
      return true;
    },
  };
}
