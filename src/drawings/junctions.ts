/** A junction is a dot where lines meet. It is neither a component nor a note, so the lines through it are joined. */
import { compact, partition, uniq, uniqBy } from 'es-toolkit';
import { checkDiagramSize, type ParsedArrow, type ParsedDiagram } from './parsed-diagram.ts';

/**
 * Replaces the lines at each junction with arrows from every source to every target.
 *
 * @throws InvalidInputError if that makes too many arrows.
 */
export function joinAtJunctions({ junctionIds = [], ...diagram }: ParsedDiagram): ParsedDiagram {
  const junctions = new Set(junctionIds);
  let { arrows } = diagram;
  for (const first of junctions) {
    // Junctions that are joined to each other act as one.
    const hub = new Set([first]);
    for (const id of hub)
      for (const { from, to } of arrows)
        if ((from === id || to === id) && junctions.has(from) && junctions.has(to)) hub.add(from).add(to);
    for (const id of hub) junctions.delete(id);
    const [lines, others] = partition(arrows, ({ from, to }) => hub.has(from) || hub.has(to));
    arrows = [...others, ...joinLines(lines, hub)];
    checkDiagramSize('arrows', arrows.length);
  }
  return { ...diagram, arrows };
}

function joinLines(lines: readonly ParsedArrow[], hub: ReadonlySet<string>): ParsedArrow[] {
  const [inner, outer] = partition(lines, ({ from, to }) => hub.has(from) && hub.has(to));
  const ends = outer.map(({ from, to, label, heads }) => ({
    id: hub.has(from) ? to : from,
    label,
    isTarget: heads === 'both' || (!heads && hub.has(from)),
    isSource: heads === 'both' || (!heads && hub.has(to)),
  }));
  const plain = ends.filter(({ isSource, isTarget }) => !isSource && !isTarget);
  const pointedAt = ends.filter(({ isTarget }) => isTarget);
  const pointing = ends.filter(({ isSource }) => isSource);
  // A plain line plays whichever part the heads leave open. If they don't tell, the others branch off the first line.
  const hasTargets = pointedAt.length > 0;
  const stated = hasTargets ? [...pointing, ...plain] : pointing;
  const sources = stated.length > 0 ? stated : ends.slice(0, 1);
  const targets = hasTargets ? pointedAt : plain.length > 0 ? plain : ends.slice(-1);
  const joined = sources.flatMap((source) =>
    targets
      .filter(({ id }) => id !== source.id)
      .map(
        (target): ParsedArrow => ({
          from: source.id,
          to: target.id,
          label: uniq(compact([source, ...inner, target].map(({ label }) => label))).join(', '),
          heads: source.isTarget ? 'both' : plain.length === ends.length ? 'none' : undefined,
        }),
      ),
  );
  return uniqBy(joined, ({ from, to, heads }) => (heads ? [from, to].sort() : [from, to, '']).join('\n'));
}
