/** Recognizes drawings without loading their readers. Every test here takes linear time. */

export const DRAWING_FILE_EXTENSIONS = ['.excalidraw', '.drawio', '.xml', '.json'] as const;
/** In chat, a drawing can have about as many bytes as the web app allows an attachment. */
export const CHAT_DRAWING_FILES = {
  endings: ['.txt', '.md', '.mmd', '.mermaid', ...DRAWING_FILE_EXTENSIONS],
  largest: 500_000,
};
/** Most drawings are far smaller, but pasted images are stored in the file. */
export const MAX_DRAWING_BYTES = 5_000_000;
const MAX_DRAWING_SIZE_TEXT = `${MAX_DRAWING_BYTES / 1_000_000} MB`;

const SIZE_ADVICE = 'Remove its images, or copy only the shapes that you need and paste them.';
export const DRAWING_TOO_LARGE_MESSAGE = `A drawing can have at most ${MAX_DRAWING_SIZE_TEXT}. ${SIZE_ADVICE}`;
export const DRAWING_EXPANDS_TOO_FAR_MESSAGE = `This compressed drawing expands to more than ${MAX_DRAWING_SIZE_TEXT}, which is the limit. ${SIZE_ADVICE}`;
export const IMAGE_DRAWING_MESSAGE =
  'An image or other binary file has no boxes and arrows that can be read. Save the drawing as an `.excalidraw` or `.drawio` file instead.';
export const BINARY_DRAWING_MESSAGE = `${IMAGE_DRAWING_MESSAGE} UTF-16 text needs a byte order mark.`;

/** Returns the format of a text that is not a design or a text diagram. */
export function detectDrawingFormat(
  text: string,
): 'excalidraw' | 'obsidian' | 'drawio' | 'image' | undefined {
  const start = text.slice(0, 2000).trimStart();
  if (
    start.includes('\0') ||
    /^(?:%PDF-|<svg\b)/.test(start) ||
    (start.startsWith('<?xml') && start.includes('<svg'))
  )
    return 'image';
  if (start.startsWith('{') && /"(?:excalidraw[\w/-]*|elements)"/.test(start)) return 'excalidraw';
  // Copying a note from Obsidian's editor can leave out its front matter.
  if (/^excalidraw-plugin:/m.test(start) || /^##? Drawing\r?\n```(?:compressed-)?json/m.test(text))
    return 'obsidian';
  return /^(?:<|%3C)/.test(start) && /(?:<|%3C)(?:mxfile|mxGraphModel)/.test(start) ? 'drawio' : undefined;
}

/** Checks whether pasted text is a whole drawing, as opposed to a part of a design. */
export const looksLikeDrawing = (text: string): boolean =>
  detectDrawingFormat(text) !== undefined ||
  /(?:```|~~~)mermaid|(?:^|```)(?:(?:graph|flowchart) +(?:TB|TD|BT|RL|LR)\b|C4[A-Z]\w+\r?$|architecture-beta\b)/m.test(
    text.slice(0, 2000),
  );
