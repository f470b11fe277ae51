/** An esbuild plugin that provides the web client with the simulator's Web Worker and its list of scenarios. */
import fs from 'node:fs';
import path from 'node:path';
import { PROJECT_ROOT } from './runtime.mjs';

/**
 * Defines the modules `virtual:scenario-catalog` and `virtual:simulator-worker` (see the client's `assets.d.ts`). The
 * build must use `write: false`, because the worker's files are added to its `outputFiles`.
 */
export const simulatorPlugin = {
  name: 'simulator',
  setup(build) {
    const { outdir, target, minify } = build.initialOptions;
    let workerFiles = [];
    const modules = {
      'virtual:scenario-catalog': () => buildCatalog(build.esbuild),
      // The worker is a separate build, so that the page's chunks are not split along its imports.
      async 'virtual:simulator-worker'() {
        const { outputFiles } = await build.esbuild.build({
          entryPoints: { 'simulator-worker': path.join(PROJECT_ROOT, 'web/simulator/worker.ts') },
          entryNames: '[name]-[hash]',
          outdir,
          target,
          minify,
          bundle: true,
          splitting: true,
          format: 'esm',
          write: false,
          logLevel: 'warning',
        });
        workerFiles = outputFiles;
        return outputFiles
          .map((file) => path.basename(file.path))
          .find((fileName) => fileName.startsWith('simulator-worker-'));
      },
    };
    build.onResolve({ filter: /^virtual:(scenario-catalog|simulator-worker)$/ }, (module) => ({
      path: module.path,
      namespace: 'simulator',
    }));
    build.onLoad({ filter: /./, namespace: 'simulator' }, async (module) => ({
      contents: `export default ${JSON.stringify(await modules[module.path]())};`,
    }));
    build.onEnd(({ outputFiles }) => void outputFiles?.push(...workerFiles));
  },
};

/** Bundling the scenarios and importing the result is several times as fast as importing their sources. */
async function buildCatalog(esbuild) {
  const files = fs
    .readdirSync(path.join(PROJECT_ROOT, 'scenarios'))
    .sort()
    .map((id) => `./scenarios/${id}/scenario.ts`)
    .filter((file) => fs.existsSync(path.join(PROJECT_ROOT, file)));
  const contents = [
    `import { createCatalogEntry } from '@quorum/sim';`,
    ...files.map((file, i) => `import scenario${i} from ${JSON.stringify(file)};`),
    `export default [${files.map((_, i) => `scenario${i}`)}].map(createCatalogEntry);`,
  ].join('\n');
  const { outputFiles } = await esbuild.build({
    stdin: { contents, resolveDir: PROJECT_ROOT },
    bundle: true,
    format: 'iife',
    globalName: 'catalog',
    write: false,
    logLevel: 'warning',
  });
  return new Function(`${outputFiles[0].text}; return catalog.default;`)();
}
