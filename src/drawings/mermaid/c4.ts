/** Reads a C4 diagram (https://mermaid.js.org/syntax/c4.html). */

import {
  flattenLabel,
  orientArrow,
  type ParsedArrow,
  type ParsedBox,
  type ParsedDiagram,
  type ParsedGroup,
  splitLabelIntoLines,
} from '../parsed-diagram.ts';
import { createSyntaxError, type NumberedLine } from './lines.ts';

const ELEMENT = /^(Person|System|Container|Component)(Db|Queue)?(_Ext)?$/;
const BOUNDARY = /Boundary$|^(?:Deployment_)?Node(?:_[LR])?$/;
const RELATIONSHIP = /^(?:Bi)?Rel(?:_\w+|Index)?$/;
const STYLING = /^(?:Update|Add|Lay_|LAYOUT|SHOW|HIDE|acc|title\b|skinparam|direction|[!@'{])/;

/**
 * @param lines The lines after the diagram's type, without comments.
 * @throws InvalidInputError if a statement is not valid C4 syntax.
 */
export function readC4Diagram(lines: readonly NumberedLine[]): ParsedDiagram {
  const boxes: ParsedBox[] = [];
  const groups: ParsedGroup[] = [];
  const openGroups: string[] = [];
  const arrows: ParsedArrow[] = [];
  for (const { line, text } of joinWrappedStatements(lines)) {
    const [, keyword = '', list = ''] = /^(\w+)\s*\((.*)\)/.exec(text) ?? [];
    const values = splitArguments(list).slice(keyword === 'RelIndex' ? 1 : 0);
    const [id = '', label = '', detail = ''] = values;
    const [, level, storage, external] = ELEMENT.exec(keyword) ?? [];
    if (level !== undefined) {
      // People and systems have only a description, whereas containers and components name a technology first.
      const hasTechnology = level === 'Container' || level === 'Component' || storage !== undefined;
      boxes.push({
        description: flattenLabel(values[hasTechnology ? 3 : 2]),
        id,
        text: [...splitLabelIntoLines(label), ...(hasTechnology ? splitLabelIntoLines(detail) : [])],
        stereotype: level === 'Person' ? 'person' : external === undefined ? undefined : 'external',
        suggestedKind: storage === undefined ? undefined : storage === 'Db' ? 'postgres' : 'queue',
        group: openGroups.at(-1),
      });
    } else if (BOUNDARY.test(keyword)) {
      groups.push({ id, title: splitLabelIntoLines(values[1] ?? id)[0] ?? '', group: openGroups.at(-1) });
      openGroups.push(id);
    } else if (RELATIONSHIP.test(keyword)) {
      const isBack = keyword.startsWith('Rel_Back');
      arrows.push({
        ...orientArrow(id, label, isBack || keyword.startsWith('Bi'), !isBack),
        label: flattenLabel(values[3] ? `${detail} (${values[3]})` : detail),
      });
    } else if (text === '}') openGroups.pop();
    else if (!STYLING.test(text))
      throw createSyntaxError(
        { line, text },
        'C4',
        'Write elements as in `Container(api, "Order API")` and calls as in `Rel(api, db, "reads")`.',
      );
  }
  return { boxes, groups, arrows };
}

function joinWrappedStatements(lines: readonly NumberedLine[]): NumberedLine[] {
  const statements: { line: number; text: string }[] = [];
  for (const { line, text } of lines) {
    const previous = statements.at(-1);
    const isOpen = previous && /^\w+\s*\([^)]*$/.test(previous.text.replace(/"[^"]*"/g, ''));
    if (isOpen) previous.text += ` ${text}`;
    else statements.push({ line, text });
  }
  return statements;
}

/** Returns the positional arguments without their quotes. Named arguments such as `$tags` only affect styling. */
const splitArguments = (list: string): string[] =>
  (list.match(/(?:"[^"]*"|[^,"])+/g) ?? [])
    .map((value) => value.trim())
    .filter((value) => !value.startsWith('$'))
    .map((value) => value.replace(/^["'‘]|["'’]$/g, ''));
