/** Reads a Mermaid architecture diagram (https://mermaid.js.org/syntax/architecture.html). */

import {
  flattenLabel,
  orientArrow,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  type ParsedGroup,
  splitLabelIntoLines,
} from '../parsed-diagram.ts';
import { recognizeTerm } from '../vocabulary.ts';
import { createSyntaxError, type NumberedLine } from './lines.ts';

const DECLARATION =
  /^(group|service|junction)\s+([\w-]+)\s*(?:\(([^)]*)\)|"[^"]*")?\s*(?:\[(.*)\])?(?:\s*in\s+([\w-]+))?$/i;
const EDGE =
  /^([\w-]+?)(?:\{group\})?(?:\s*:\s*[LRTB])?\s*(<)?-(?:\[(.*)\])?-(>)?\s*(?:[LRTB]\s*:\s*)?([\w-]+)(?:\{group\})?(?:\s*:(.*))?$/;

/**
 * @param lines The lines after `architecture-beta`, without comments.
 * @throws InvalidInputError if a statement is not valid syntax.
 */
export function readArchitectureDiagram(lines: readonly NumberedLine[]): ParsedDiagram {
  const boxes: ParsedBox[] = [];
  const groups: ParsedGroup[] = [];
  const arrows: ParsedArrow[] = [];
  const junctionIds: string[] = [];
  for (const { line, text: withComment } of lines) {
    const text = withComment.replace(/%%.*/, '').trim();
    const [, typedKeyword, id = '', icon = '', label = '', group] = DECLARATION.exec(text) ?? [];
    const keyword = typedKeyword?.toLowerCase();
    const edge = EDGE.exec(text);
    if (keyword === 'junction') junctionIds.push(id);
    else if (keyword === 'group') groups.push({ id, title: splitLabelIntoLines(label)[0] ?? '', group });
    else if (keyword === 'service') {
      // The built-in `server`, `cloud` and `internet` icons are used for anything.
      const suggestedKind = /^(?:server|cloud|internet)$/.test(icon) ? undefined : recognizeTerm(icon)?.kind;
      boxes.push({ id, text: splitLabelIntoLines(label), suggestedKind, group });
    } else if (edge) {
      // `{group}` ends the line at the border of the group, but the author still chose the service that it is for.
      const [, first = '', pointsLeft, title, pointsRight, second = '', suffix = ''] = edge;
      // People also write a label, or the side of the second service, after a colon.
      const label = flattenLabel(title ?? suffix.replace(/^\s*[LRTB]$/, ''));
      arrows.push({ ...orientArrow(first, second, !!pointsLeft, !!pointsRight), label });
    } else if (!/^(?:acc|align\b|title\b)/.test(text))
      throw createSyntaxError(
        { line, text },
        '`architecture-beta`',
        'Write services as in `service db(database)[Postgres]` and edges as in `api:R --> L:db`.',
      );
  }
  return { boxes, groups, arrows, junctionIds };
}
