/** Picks a model answer's diagram. Most draw the whole design in one figure, and the others in parts, such as writing and reading. */
export function listDesignFigures<Figure extends { readonly path: string }>(
  pages: readonly { readonly title?: string; readonly figure?: Figure }[],
): Figure[] {
  const whole = pages.find(({ figure }) => figure?.path.endsWith('/architecture.svg'))?.figure;
  if (whole) return [whole];
  return pages.flatMap(({ title, figure }) =>
    figure && title?.startsWith('The whole design') ? [figure] : [],
  );
}
