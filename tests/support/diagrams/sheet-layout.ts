import { type DiagramLayout, getLabelExtent } from '../../../src/infra/render/diagram-layout.ts';

/** Returns the labels that extend beyond the image. */
export function findClippedLabels(sheet: DiagramLayout): string[] {
  return sheet.texts
    .filter((label) => {
      const [left, right] = getLabelExtent(label);
      return left < 0 || right > sheet.width + 1 || label.y < 0 || label.y > sheet.height;
    })
    .map((label) => label.text);
}

/** Returns the pairs of labels on the same line that overlap. */
export function findOverlappingLabels(sheet: DiagramLayout): string[] {
  const found: string[] = [];
  sheet.texts.forEach((a, i) => {
    for (const b of sheet.texts.slice(i + 1)) {
      if (Math.abs(a.y - b.y) > Math.min(a.size, b.size) * 0.6) continue;
      const [a1, a2] = getLabelExtent(a);
      const [b1, b2] = getLabelExtent(b);
      if (a1 < b2 - 1 && b1 < a2 - 1 && a.text !== '?' && b.text !== '?') found.push(`${a.text} | ${b.text}`);
    }
  });
  return found;
}
