/** Enforces the rules that `docs/contributing/figures.md` explains to authors. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type AuthoredFigure, readFigureSource } from '../../src/content/figures.ts';
import { projectRoot } from '../../src/infra/content-loader.ts';
import { FIGURE_WIDTH, MIN_FIGURE_FONT_SIZE, prepareFigureSvg } from '../../src/infra/render/figure.ts';
import { DARK_FIGURE_COLORS } from '../../src/infra/render/palette.ts';
import { renderFigureSvg } from '../../src/infra/render/recorded-chart.ts';
import { convertSvgToPixels } from '../../src/infra/render/render.ts';

/** Chat shrinks an image that is much taller than it is wide. */
const MAX_HEIGHT = 560;
const [MIN_DESCRIPTION_LENGTH, MAX_DESCRIPTION_LENGTH] = [40, 400];

/** Returns one line, which starts with the file's path, for each rule that a figure breaks. */
export async function findFigureProblems(figures: readonly AuthoredFigure[]): Promise<string[]> {
  const problems: string[] = [];
  for (const figure of figures) {
    const found = existsSync(join(projectRoot, figure.path))
      ? await findSvgProblems(await renderFigureSvg(readFigureSource(figure)))
      : ['this file is missing'];
    const { length } = figure.description;
    if (length < MIN_DESCRIPTION_LENGTH || length > MAX_DESCRIPTION_LENGTH)
      found.push(`its description needs ${MIN_DESCRIPTION_LENGTH} to ${MAX_DESCRIPTION_LENGTH} characters`);
    problems.push(...found.map((problem) => `${figure.path}: ${problem}`));
  }
  return problems;
}

export async function findSvgProblems(svg: string): Promise<string[]> {
  const listValues = (attribute: string) => [
    ...new Set(svg.match(new RegExp(`(?<= (?:${attribute})=")[^"]*`, 'g'))),
  ];
  const [, , width, height = 0] = listValues('viewBox')[0]?.split(' ').map(Number) ?? [];
  if (width !== FIGURE_WIDTH || height > MAX_HEIGHT)
    return [`it needs viewBox="0 0 ${FIGURE_WIDTH} HEIGHT", with a height of at most ${MAX_HEIGHT}`];
  const unsupported = /<(?:style|script|image|foreignObject)\b|\bstyle=/.exec(svg)?.[0];
  return [
    ...(unsupported ? [`it must use only shapes, text and attributes, and has \`${unsupported}\``] : []),
    ...listValues('fill|stroke')
      .filter((color) => !(color in DARK_FIGURE_COLORS) && !/^(?:none$|transparent$|url\(#)/.test(color))
      .map((color) => `the color ${color} is not in the palette`),
    ...listValues('font-size')
      .filter((size) => !(Number(size.replace(/px$/, '')) >= MIN_FIGURE_FONT_SIZE))
      .map((size) => `the font size ${size} is below ${MIN_FIGURE_FONT_SIZE}`),
    ...(await convertSvgToPixels(prepareFigureSvg(svg), 8).then(
      () => [],
      (error: Error) => [`it is not valid SVG: ${error.message.split('\n')[0]}`],
    )),
  ];
}
