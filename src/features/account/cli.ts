/** What `quorum export` needs, without the commands. */
export { buildDataExport } from './views/data-export.ts';
