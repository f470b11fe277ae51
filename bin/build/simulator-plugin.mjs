/** An esbuild plugin that provides the web client with the simulator's Web Worker, its scenarios and the course's stories. */
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { PROJECT_ROOT } from '../runtime.mjs';

/**
 * Defines the modules `virtual:scenario-catalog`, `virtual:course-stories` and `virtual:simulator-worker` (see the client's
 * `assets.d.ts`). The build must use `write: false`, because the worker and the pictures are added to its `outputFiles`.
 */
export const simulatorPlugin = {
  name: 'simulator',
  setup(build) {
    const { outdir, target, minify } = build.initialOptions;
    const addedFiles = [];
    let simulator;
    const loadSimulator = () => (simulator ??= bundleSimulator(build.esbuild));
    const modules = {
      'virtual:scenario-catalog': async () => (await loadSimulator()).catalog,
      'virtual:course-stories': async () =>
        drawCourseStories(await loadSimulator(), (name, contents) =>
          addedFiles.push({ path: path.join(outdir, name), contents }),
        ),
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
        addedFiles.push(...outputFiles);
        return outputFiles
          .map((file) => path.basename(file.path))
          .find((fileName) => fileName.startsWith('simulator-worker-'));
      },
    };
    build.onResolve({ filter: /^virtual:(scenario-catalog|course-stories|simulator-worker)$/ }, (module) => ({
      path: module.path,
      namespace: 'simulator',
    }));
    build.onLoad({ filter: /./, namespace: 'simulator' }, async (module) => ({
      contents: `export default ${JSON.stringify(await modules[module.path]())};`,
    }));
    build.onEnd(({ outputFiles }) => void outputFiles?.push(...addedFiles));
  },
};

/** Drawing the pictures here saves every visitor from downloading Vega and running a simulation for each unit. */
async function drawCourseStories({ explainPreset }, addFile) {
  const { listUnits } = await import('../../src/content/syllabus.ts');
  const { renderPictureSvg } = await import('../../web/simulator/picture-svg.ts');
  const stories = [];
  for (const [i, { simulation, secondSimulation }] of listUnits().entries())
    for (const story of [simulation, secondSimulation].filter(Boolean)) {
      // The content check reports a story that doesn't exist.
      const picture = explainPreset(story)?.picture;
      if (!picture) continue;
      const pictures = {};
      for (const theme of ['light', 'dark']) {
        const svg = await renderPictureSvg(picture.layout, theme);
        pictures[theme] = `story-${hash('sha256', svg).slice(0, 12)}.svg`;
        addFile(pictures[theme], svg);
      }
      stories.push({ ...story, unitNumber: i + 1, headline: picture.headline, pictures });
    }
  return stories;
}

/** Bundling the scenarios and importing the result is several times as fast as importing their sources. */
async function bundleSimulator(esbuild) {
  const files = fs
    .readdirSync(path.join(PROJECT_ROOT, 'scenarios'))
    .sort()
    .map((id) => `./scenarios/${id}/scenario.ts`)
    .filter((file) => fs.existsSync(path.join(PROJECT_ROOT, file)));
  const contents = [
    `import { createCatalogEntry, createRunConfig, simulate } from '@quorum/sim';`,
    `import { buildExplanation } from './web/simulator/explanation.ts';`,
    ...files.map((file, i) => `import scenario${i} from ${JSON.stringify(file)};`),
    `const scenarios = [${files.map((_, i) => `scenario${i}`)}];
    export const catalog = scenarios.map(createCatalogEntry);
    export function explainPreset({ scenarioId, preset }) {
      const scenario = scenarios.find(({ id, presets }) => id === scenarioId && preset in presets);
      return scenario && buildExplanation(simulate(scenario, createRunConfig(scenario, preset)));
    }`,
  ].join('\n');
  const { outputFiles } = await esbuild.build({
    stdin: { contents, resolveDir: PROJECT_ROOT },
    bundle: true,
    format: 'iife',
    globalName: 'simulator',
    write: false,
    logLevel: 'warning',
  });
  return new Function(`${outputFiles[0].text}; return simulator;`)();
}
