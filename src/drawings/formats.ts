/** The names and sizes that a drawing's file can have, and what to say about one that can't be read. */

export const DRAWING_FILE_EXTENSIONS = ['.excalidraw', '.drawio', '.xml', '.json'] as const;
/**
 * In chat, a drawing can have about as many bytes as the web app allows an attachment. Phones drop or change an
 * extension that they don't know, so the content decides what a file is.
 */
export const CHAT_DRAWING_FILES = {
  endings: ['.txt', '.md', '.mmd', '.mermaid', ...DRAWING_FILE_EXTENSIONS],
  allowsAnyName: true,
  largest: 500_000,
  largestWithPictures: 20_000_000,
} as const;
/** Pasted pictures don't count. */
export const MAX_DRAWING_BYTES = 5_000_000;
/** This bounds the memory and the time that it takes to drop the pictures. */
export const MAX_BYTES_WITH_PICTURES = 100_000_000;
const MAX_DRAWING_SIZE_TEXT = `${MAX_DRAWING_BYTES / 1_000_000} MB`;

const SIZE_ADVICE = 'Copy only the shapes that you need, and paste them.';
export const DRAWING_TOO_LARGE_MESSAGE = `A drawing can have at most ${MAX_DRAWING_SIZE_TEXT}, not counting its pictures. ${SIZE_ADVICE}`;
export const DRAWING_EXPANDS_TOO_FAR_MESSAGE = `This compressed drawing expands to more than ${MAX_DRAWING_SIZE_TEXT}, which is the limit. ${SIZE_ADVICE}`;
export const PICTURES_TOO_LARGE_MESSAGE = `A drawing can have at most ${MAX_BYTES_WITH_PICTURES / 1_000_000} MB with its pictures. Remove them, and save it again.`;
export const IMAGE_DRAWING_MESSAGE =
  'An image or other binary file has no boxes and arrows that can be read. Save the drawing as an `.excalidraw` or `.drawio` file instead.';
export const BINARY_DRAWING_MESSAGE = `${IMAGE_DRAWING_MESSAGE} UTF-16 text needs a byte order mark.`;
