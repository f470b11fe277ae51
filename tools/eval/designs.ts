import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidInputError } from '@quorum/util';
import { median } from 'es-toolkit';
import { importDrawing, NOT_A_DRAWING_MESSAGE, readCanvas } from '../../src/drawings/drawing.ts';
import { DRAWING_FILE_EXTENSIONS } from '../../src/drawings/formats.ts';
import { describeProposal, formatProposalAsDesign } from '../../src/drawings/proposal-text.ts';
import { splitLabelIntoLines } from '../../src/drawings/sketch.ts';
import { DESIGN_FILE_EXTENSIONS } from '../../src/design/text/parse.ts';
import { parseAndCheckDesign } from '../../src/design/verdict/evaluate.ts';

/** Each line has a file's name, a tab, and the number of corrections that a person counted for it. */
const CORRECTIONS_FILE = 'corrections.tsv';

/**
 * Prints the proposed mapping of each drawing in a folder, and whatever it lost. The last line says how many opened
 * with all their labeled boxes and bound arrows. Whether a type is right is not checked, so a person has to count
 * the corrections.
 */
export function evaluateDesigns(folder: string): void {
  const files = readdirSync(folder).filter((name) =>
    [...DRAWING_FILE_EXTENSIONS, ...DESIGN_FILE_EXTENSIONS].some((ending) => name.endsWith(ending)),
  );
  let [openedCount, completeCount] = [0, 0];
  for (const file of files.sort()) {
    console.log(`=== ${file}`);
    try {
      const losses = evaluateDrawing(readFileSync(join(folder, file), 'utf8'));
      for (const loss of losses) console.log(`Lost: ${loss}`);
      openedCount++;
      if (losses.length === 0) completeCount++;
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error;
      console.log(`Refused: ${error.message}`);
    }
  }
  console.log(
    `${files.length} files: ${openedCount} opened, ${completeCount} with all their labeled boxes and bound arrows. ${describeCorrections(join(folder, CORRECTIONS_FILE))}`,
  );
}

/** Returns what the drawing has and the parsed design lacks. Only the first page of a file is examined. */
function evaluateDrawing(text: string): string[] {
  const proposal = importDrawing(text);
  if (!proposal) throw new InvalidInputError(NOT_A_DRAWING_MESSAGE);
  console.log(describeProposal(proposal).join('\n'));
  const notation = formatProposalAsDesign(proposal);
  const { design, problems } = parseAndCheckDesign(notation);
  for (const { message, isBlocking } of problems) if (isBlocking) console.log(`Cannot run yet: ${message}`);

  const { shapes = [], connectors = [] } = readCanvas(text) ?? {};
  const componentNames = new Set(design.components.map(({ name }) => name));
  const toLetters = (words: string) => words.toLowerCase().replace(/\band\b|\P{L}/gu, '');
  // A frame around other boxes survives as the name of a group or as a note.
  const lostFrames = shapes
    .filter(({ id, isText }) => !isText && !proposal.boxes.some((box) => box.id === id))
    .flatMap(({ label }) => splitLabelIntoLines(label).slice(0, 1))
    .filter((title) => !toLetters(notation).includes(toLetters(title.split('(')[0] ?? '')));
  const ids = new Set(shapes.flatMap(({ id, partIds = [] }) => [id, ...partIds]));
  const boundCount = connectors.filter(
    ({ start, end }) => ids.has(start.boundId ?? '') && ids.has(end.boundId ?? ''),
  ).length;
  const lostArrowCount =
    Math.max(0, boundCount - proposal.arrows.filter(({ isLoose }) => !isLoose).length) +
    Math.max(0, proposal.arrows.length - design.calls.length);
  return [
    ...proposal.boxes.filter(({ name }) => !componentNames.has(name)).map(({ name }) => `the box ${name}`),
    ...lostFrames.map((title) => `the frame ${title}`),
    ...(lostArrowCount > 0 ? [`${lostArrowCount} of ${boundCount} bound arrows`] : []),
  ];
}

function describeCorrections(path: string): string {
  if (!existsSync(path)) return `Count the corrections by reading, and list them in ${CORRECTIONS_FILE}.`;
  const lines = readFileSync(path, 'utf8').trim().split('\n');
  const counts = lines.map((line) => Number(line.split('\t')[1]));
  return `Median corrections, counted by hand for ${counts.length}: ${median(counts)}.`;
}
