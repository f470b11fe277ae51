/** The bundler collects imported style sheets into one file. */
declare module '*.css';

/** Every scenario's title and presets, sorted by id. `tools/simulator-plugin.mjs` generates it. */
declare module 'virtual:scenario-catalog' {
  const catalog: readonly import('../../../src/sim/scenario-description.ts').ScenarioCatalogEntry[];
  export default catalog;
}

/** The file name of the simulator's Web Worker, which is in the same folder as every other script. */
declare module 'virtual:simulator-worker' {
  const fileName: string;
  export default fileName;
}

/** The file name of the design workspace's Web Worker. */
declare module 'virtual:design-worker' {
  const fileName: string;
  export default fileName;
}
