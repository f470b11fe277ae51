/** The bundler collects imported style sheets into one file. */
declare module '*.css';

/** A document's source. List it in `bin/build/stamp.mjs`, so that a change to it causes a build. */
declare module '*.md' {
  const markdown: string;
  export default markdown;
}

/** Every scenario's title and presets, sorted by id. `bin/build/simulator-plugin.mjs` generates it. */
declare module 'virtual:scenario-catalog' {
  const catalog: readonly import('@quorum/sim').ScenarioCatalogEntry[];
  export default catalog;
}

/** The units' stories, in order. `bin/build/simulator-plugin.mjs` runs them and draws their pictures. */
declare module 'virtual:course-stories' {
  const stories: readonly {
    readonly unitNumber: number;
    readonly scenarioId: string;
    readonly preset: string;
    readonly headline: string;
    /** The picture's file name in each theme. The files are in the same folder as the scripts. */
    readonly pictures: Readonly<Record<'light' | 'dark', string>>;
  }[];
  export default stories;
}

/** The file name of the simulator's Web Worker, which is in the same folder as every other script. */
declare module 'virtual:simulator-worker' {
  const fileName: string;
  export default fileName;
}

/** The entries of `adapters/web/pages.json`. `bin/build/index.mjs` generates it. */
declare module 'virtual:pages' {
  const pages: readonly {
    /** A route pattern, such as `/learn/:lesson`. */
    readonly path: string;
    /** The entry of the navigation bar to which the page belongs. */
    readonly place: string;
    load(): Promise<{ default: import('react').ComponentType }>;
  }[];
  export default pages;
}
