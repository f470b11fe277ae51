/** Reads the Markdown in which Obsidian's Excalidraw plugin keeps a drawing (https://github.com/zsviczian/obsidian-excalidraw-plugin). */
import { InvalidInputError } from '@quorum/util';
import { DRAWING_EXPANDS_TOO_FAR_MESSAGE, MAX_DRAWING_BYTES } from './formats.ts';
import { decompressLzString } from './lz-string.ts';

/** Labels are written unescaped above the scene and may hold fences, so the scene is found by its heading. */
const SCENE_START = /^##? Drawing\s*\n```(compressed-)?json[ \t]*$/gm;

/**
 * Returns the Excalidraw scene of a note, as JSON.
 *
 * @throws InvalidInputError if the scene is missing, damaged or too large.
 */
export function extractObsidianScene(note: string): string {
  const start = [...note.matchAll(SCENE_START)].at(-1);
  const [block = ''] = start ? note.slice(start.index + start[0].length).split('\n```', 1) : [];
  const scene = start?.[1] ? decompressLzString(block, MAX_DRAWING_BYTES) : block;
  if (!scene)
    throw new InvalidInputError(
      'The drawing in this Obsidian note is missing or damaged. Use the whole `.excalidraw.md` file, or copy its shapes and paste them.',
    );
  if (scene.length > MAX_DRAWING_BYTES) throw new InvalidInputError(DRAWING_EXPANDS_TOO_FAR_MESSAGE);
  return scene;
}
