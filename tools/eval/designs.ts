import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidInputError } from '@quorum/util';
import { addComponents, formatImportedBox } from '../../src/drawings/components.ts';
import { importDrawing } from '../../src/drawings/drawing.ts';
import { DRAWING_FILE_EXTENSIONS } from '../../src/drawings/formats.ts';
import { readTextFile } from '../../src/lib/text-file.ts';

/**
 * Prints what becomes of each box of each drawing in a folder, and then how many drawings opened. Only the first page of
 * a file is read. Whether a type is right is not checked, so a person has to read the list.
 */
export function evaluateDesigns(folder: string): void {
  const files = readdirSync(folder).filter((name) =>
    [...DRAWING_FILE_EXTENSIONS, '.mmd', '.md', '.txt'].some((ending) => name.endsWith(ending)),
  );
  let [openedCount, boxCount, componentCount] = [0, 0, 0];
  for (const file of files.sort()) {
    console.log(`=== ${file}`);
    try {
      const { boxes } = addComponents('', importDrawing(readTextFile(join(folder, file))).boxes);
      console.log(boxes.map(formatImportedBox).join('\n'));
      openedCount++;
      boxCount += boxes.length;
      componentCount += boxes.filter(({ isAdded }) => isAdded).length;
    } catch (error) {
      if (!(error instanceof InvalidInputError)) throw error;
      console.log(`Refused: ${error.message}`);
    }
  }
  console.log(
    `${files.length} files: ${openedCount} opened, and ${componentCount} of their ${boxCount} boxes became components.`,
  );
}
