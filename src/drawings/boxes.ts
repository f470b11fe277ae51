/** Proposes a name, a kind and a shape for one box of a parsed diagram. */
import { SHAPES_BY_KIND } from '../infra/render/shapes.ts';
import type { BoxShape } from '../lib/drawing.ts';
import { type ParsedArrow, type ParsedBox, splitLabelIntoLines } from './parsed-diagram.ts';
import { findProductTerm, isStorage, recognizeTerm, refineTerm, type Term } from './vocabulary.ts';

/** A line that only finishes the name above it, as in `Metadata<br>Service`. */
const NAME_ENDING =
  /^(?:service|server|balancer|gateway|worker|queue|cache|database|db|store|storage|cluster|client|app|api|engine|limiter|processor|index|manager|broker|proxy|replica|device|consumer|system|bus|dashboard|handler|member)s?(?: #?\d+)?$/i;
const COPY_COUNT = /\s+\(?(?:[x×]\s?\d+|\d+\s?[x×])\)?$/i;
const MAX_NAME_LENGTH = 40;

/** Splits the text in a box into a name, and captions such as `Redis`. */
export function splitBoxText({ id, text }: ParsedBox): { name: string; captions: string[] } {
  const [first = '', second = '', ...others] = text.length > 0 ? text : splitLabelIntoLines(id);
  const isWrapped =
    (NAME_ENDING.test(second) && !/\)$/.test(first) && !first.toLowerCase().includes(second.toLowerCase())) ||
    /[&/+]$/.test(first);
  const [heading, lines] = isWrapped ? [`${first} ${second}`, others] : [first, [second, ...others]];
  const [, title = heading, remark = ''] =
    /^(.*?[\p{L}\p{N}].*?)\s*(?:[(（]|:\s(?=\d))(.*?)[)）]?$/u.exec(heading.replace(COPY_COUNT, '')) ?? [];
  const fullName = title.replace(COPY_COUNT, '');
  const captions = [
    remark,
    ...lines.map((line) => line.replace(/^\((.*)\)$/, '$1')),
    fullName.length > MAX_NAME_LENGTH ? fullName : '',
  ];
  return { name: shortenName(fullName) || 'Component', captions: captions.filter((line) => line !== '') };
}

/**
 * The name counts first, followed by the shape and the first caption.
 *
 * @param arrows All of the diagram's arrows. `Web App` is a client if some leave it and none arrives.
 * @returns The term, or `undefined` if nothing says what the box is.
 */
export function classifyBox(box: ParsedBox, arrows: readonly ParsedArrow[]): Term | undefined {
  const { stereotype, suggestedKind } = box;
  const { name, captions } = splitBoxText(box);
  if (stereotype === 'person') return { kind: 'client' };
  const named = recognizeTerm(name);
  const product = captions.map(findProductTerm).find((term) => term !== undefined);
  if (stereotype === 'external' && !isStorage(named) && !suggestedKind) return { kind: 'external' };
  // A cylinder holds data, even if it is named after the service that owns it.
  const isOverruled =
    suggestedKind !== undefined && (named === undefined || (named.isGeneric === true && !isStorage(named)));
  if (isOverruled) return refineTerm({ kind: suggestedKind, isGeneric: true }, product);
  const term = named ? refineTerm(named, product) : recognizeTerm(captions[0] ?? '');
  const isEntrance = arrows.some(({ from }) => from === box.id) && !arrows.some(({ to }) => to === box.id);
  return term?.role === 'frontend' && isEntrance ? { kind: 'client' } : term;
}

export function chooseShape(box: ParsedBox, arrows: readonly ParsedArrow[]): BoxShape {
  const kind = classifyBox(box, arrows)?.kind ?? 'service';
  if (kind === 'infrastructure') return 'service';
  return SHAPES_BY_KIND[kind === 'external' ? 'third party' : kind];
}

/** Chooses the shape that a box on the whiteboard would get if it were imported with this name. */
export function chooseShapeByName(id: string, name: string, arrows: readonly ParsedArrow[]): BoxShape {
  const text = splitLabelIntoLines(name);
  return text.length > 0 ? chooseShape({ id, text }, arrows) : 'service';
}

/** Removes a leading bullet or step number, and cuts a long name between words. */
function shortenName(text: string): string {
  const name = text.replace(/^(?:[^\p{L}\p{N}]+|\d+[.)] )+/u, '');
  const cut = name.length > MAX_NAME_LENGTH ? name.slice(0, MAX_NAME_LENGTH + 1).replace(/ \S*$/, '') : name;
  return cut.replace(/[\s.:,/+–—-]+$/, '');
}
