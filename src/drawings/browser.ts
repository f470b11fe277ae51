/** The importer, for the browser. */
export { addComponents, describeImportedBox, suggestComponentTypes } from './components.ts';
export { importDrawing, listPageNames, NOT_A_DRAWING_MESSAGE } from './drawing.ts';
export { DRAWING_FILE_EXTENSIONS, DRAWING_TOO_LARGE_MESSAGE, MAX_DRAWING_BYTES } from './formats.ts';
export type { ImportProposal, ProposedBox } from './proposal.ts';
