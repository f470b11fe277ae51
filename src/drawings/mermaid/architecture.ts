/** Reads a Mermaid architecture diagram (https://mermaid.js.org/syntax/architecture.html). */

import { formatTruncatedInlineCode } from '@quorum/util';
import {
  type NumberedLine,
  type Sketch,
  type SketchArrow,
  type SketchBox,
  type SketchGroup,
  splitLabelIntoLines,
  UnreadableDiagramError,
} from '../sketch.ts';
import { recognizeTerm } from '../vocabulary.ts';

const DECLARATION =
  /^(group|service|junction)\s+([\w-]+)\s*(?:\(([^)]*)\)|"[^"]*")?\s*(?:\[(.*)\])?(?:\s*in\s+([\w-]+))?$/;
const EDGE =
  /^([\w-]+?)(?:\{group\})?(?:\s*:\s*[LRTB])?\s*(<)?-(?:\[(.*)\])?-(>)?\s*(?:[LRTB]\s*:\s*)?([\w-]+)(?:\{group\})?(?:\s*:\s*(.*))?$/;

/**
 * @param lines The lines after `architecture-beta`, without comments.
 * @throws UnreadableDiagramError if a statement is not valid syntax.
 */
export function readArchitectureDiagram(lines: readonly NumberedLine[]): Sketch {
  const boxes: SketchBox[] = [];
  const groups: SketchGroup[] = [];
  const junctions: string[] = [];
  const arrows: SketchArrow[] = [];
  let title: string | undefined;
  for (const { line, text: withComment } of lines) {
    const text = withComment.replace(/%%.*/, '').trim();
    const [, keyword, id = '', icon = '', label = '', group] = DECLARATION.exec(text) ?? [];
    const edge = EDGE.exec(text);
    if (keyword === 'junction') junctions.push(id);
    else if (keyword === 'group')
      groups.push({ id, title: splitLabelIntoLines(label)[0] ?? id, parent: group, line });
    else if (keyword === 'service') {
      // The built-in `server`, `cloud` and `internet` icons are used for anything.
      const suggestedKind = /^(?:server|cloud|internet)$/.test(icon) ? undefined : recognizeTerm(icon)?.kind;
      boxes.push({ id, text: splitLabelIntoLines(label), suggestedKind, group, line });
    } else if (edge) {
      // `{group}` ends the line at the border of the group, but the author still chose the service that it is for.
      const [, first = '', pointsLeft, inlineLabel, pointsRight, second = '', endLabel] = edge;
      const [from, to] = pointsLeft && !pointsRight ? [second, first] : [first, second];
      const heads = pointsLeft && pointsRight ? 2 : pointsLeft || pointsRight ? 1 : 0;
      arrows.push({
        from,
        to,
        heads,
        label: splitLabelIntoLines(inlineLabel ?? endLabel ?? '').join(' '),
        line,
      });
    } else if (/^title\b/.test(text)) title = text.slice('title'.length).trim();
    else if (!/^(?:acc|align\b)/.test(text))
      throw new UnreadableDiagramError(
        line,
        `${formatTruncatedInlineCode(text)} is not valid \`architecture-beta\` syntax. Write services as in \`service db(database)[Postgres]\` and edges as in \`api:R --> L:db\`.`,
      );
  }
  return {
    format: 'architecture',
    title,
    boxes,
    groups,
    arrows: bypassJunctions(arrows, junctions),
    notation: [],
  };
}

/** A junction only routes lines, so the edges that meet in connected junctions become direct arrows. */
function bypassJunctions(arrows: readonly SketchArrow[], junctions: readonly string[]): SketchArrow[] {
  const result = arrows.filter(({ from, to }) => !junctions.includes(from) && !junctions.includes(to));
  const remaining = new Set(junctions);
  for (const start of remaining) {
    const network = new Set([start]);
    for (const junction of network)
      for (const { from, to } of arrows)
        if (from === junction || to === junction)
          for (const end of [from, to]) if (remaining.delete(end)) network.add(end);
    const ends = arrows
      .filter(({ from, to }) => network.has(from) !== network.has(to))
      .map((arrow) => ({
        arrow,
        id: network.has(arrow.to) ? arrow.from : arrow.to,
        isSource: network.has(arrow.to),
      }));
    // If all edges were written in the same direction, the first one is taken as the trunk.
    const isOneWay = ends.every(({ isSource }) => isSource === ends[0]?.isSource);
    const sources = isOneWay ? ends.slice(0, 1) : ends.filter(({ isSource }) => isSource);
    for (const source of sources)
      for (const { arrow, id } of ends.filter((end) => !sources.includes(end)))
        result.push({ ...arrow, from: source.id, to: id, heads: isOneWay ? 0 : arrow.heads });
  }
  return result.sort((a, b) => a.line - b.line);
}
