/** Decides what in an imported file becomes a note on the whiteboard. */
import { joinWithAnd, truncateAtWord } from '@quorum/util';
import { partition } from 'es-toolkit';
import { DRAFT_LIMITS } from '../lib/drafts.ts';
import { DRAWING_LIMITS, NOTE_WIDTH } from '../lib/drawing.ts';
import { getGroupNoteId, listMembers } from './groups.ts';
import {
  MAX_NAME_LENGTH,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  type ParsedNote,
} from './parsed-diagram.ts';

/**
 * Turns panels of text, such as framed requirements, into notes. A box without arrows is a panel if it says more than a
 * name and a caption. One with arrows is probably a component, so it is a panel only if its text wouldn't fit in a box.
 */
export function convertPanelsToNotes(diagram: ParsedDiagram): ParsedDiagram {
  const linkedIds = new Set(diagram.arrows.flatMap(({ from, to }) => [from, to]));
  const [panels, boxes] = partition(diagram.boxes, ({ id, text, suggestedKind }) => {
    const { length } = text.join('\n');
    // A shape such as a cylinder marks a component, as an arrow does.
    return linkedIds.has(id) || suggestedKind
      ? length > DRAWING_LIMITS.nameLength
      : length > MAX_NAME_LENGTH || text.length > 2;
  });
  const notes = panels.map(({ id, text, label = text.join('\n'), center }) => ({ id, text: label, center }));
  return { ...diagram, boxes, notes: [...notes, ...(diagram.notes ?? [])] };
}

/**
 * The whiteboard has neither groups nor loops, so they become notes. Notes with arrows come first, to survive the limit.
 * A group without a title says nothing.
 */
export function listNotes(
  { boxes, groups, arrows, notes = [] }: ParsedDiagram,
  loops: readonly ParsedArrow[],
): ParsedNote[] {
  const getName = ({ id, text }: ParsedBox) => truncateAtWord(text.join(' ') || id, 40);
  const linkedIds = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const written = notes.filter(({ text }) => text.trim() !== '');
  const all = [
    ...written,
    ...loops.map(({ from, label }) => {
      const box = boxes.find(({ id }) => id === from);
      return {
        id: `${from} loop`,
        text: `${box ? getName(box) : 'Arrow'} to itself${label ? `: ${label}` : ''}`,
        center: box?.center,
      };
    }),
    ...groups
      .filter(({ title }) => title !== '')
      .map(({ id, title }) => {
        const members = listMembers({ boxes, groups }, id).map(getName);
        return {
          id: getGroupNoteId(id),
          text: members.length > 0 ? `${title} contains ${joinWithAnd(members)}` : title,
        };
      }),
  ];
  return partition(all, ({ id }) => linkedIds.has(id)).flat();
}

const FITTING_TEXT = `.{1,${DRAFT_LIMITS.noteLength}}`;
/** As much as fits in a note, up to the end of a line or else of a word. */
const NOTE_PART = new RegExp(`${FITTING_TEXT}(?:\\n|$)|${FITTING_TEXT}\\s|${FITTING_TEXT}`, 'gs');

/** Continues a long text in further notes to its right. Those come last, so that the limit on notes drops them first. */
export function splitLongNotes(notes: readonly ParsedNote[]): ParsedNote[] {
  const split = notes.map(({ id, text, center }) =>
    (text.match(NOTE_PART) ?? [])
      .filter((part) => part.trim() !== '')
      .map((part, i) => ({
        id: i === 0 ? id : `${id} part ${i + 1}`,
        text: part,
        center: center && { ...center, x: center.x + i * NOTE_WIDTH },
      })),
  );
  return [...split.flatMap((parts) => parts.slice(0, 1)), ...split.flatMap((parts) => parts.slice(1))];
}
