import { createBrief, createStarter } from '@quorum/judge/notation';
import { addComponents, formatImportedBox } from '../drawings/components.ts';
import { importDrawing } from '../drawings/drawing.ts';
import { type OutputOptions, requireTarget } from './design-input.ts';

/** Returns a drawing's components as a design. What became of each box goes to stderr, so that stdout is only the design. */
export async function convertDrawing(
  drawing: string,
  pageIndex: number | undefined,
  problem: string | undefined,
  options: OutputOptions,
): Promise<string> {
  const starter =
    problem === undefined
      ? "# Add tables and flows here. Import with --problem to start from a problem's operations."
      : createStarter(createBrief((await requireTarget(problem, options)).specification));
  const { boxes: proposed, pageNotice } = importDrawing(drawing, pageIndex);
  const { text, boxes } = addComponents(starter, proposed);
  if (pageNotice) process.stderr.write(`${pageNotice} Choose another with --page.\n`);
  process.stderr.write(`Imported as:\n${boxes.map((box) => `  ${formatImportedBox(box)}\n`).join('')}`);
  return text;
}
