/** What `quorum export` needs, without the commands. */
export { buildDataExport } from './data-export.ts';
