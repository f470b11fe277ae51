/** The bundling steps that the app's build and the static demo's build share. */
import fs from 'node:fs';
import path from 'node:path';
import { PROJECT_ROOT } from './runtime.mjs';
import { simulatorPlugin } from './simulator-plugin.mjs';

const CLIENT_FOLDER = path.join(PROJECT_ROOT, 'web');

/** These are the first versions that support the CSS function light-dark(). */
const BROWSER_TARGETS = ['es2022', 'chrome123', 'firefox120', 'safari17.5'];

/** Replaces the chart module with the Vega specifications it produces, so that Vega-Lite is not needed at run time. */
export const precompiledCharts = {
  name: 'precompiled-charts',
  setup(build) {
    build.onLoad({ filter: /[\\/]src[\\/]infra[\\/]render[\\/]charts[\\/]index\.ts$/ }, async () => {
      const specs = Object.entries(await import('../src/infra/render/charts/index.ts'));
      return {
        contents: specs.map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`).join('\n'),
      };
    });
  },
};

/**
 * Generates `virtual:pages` from `adapters/web/pages.json`. The list is data because the server reads it too, and must
 * not import the views.
 *
 * @param site `app` or `demo`. The other site's views stay out of the bundle.
 */
const createPagesPlugin = (site) => ({
  name: 'pages',
  setup(build) {
    build.onResolve({ filter: /^virtual:pages$/ }, () => ({ path: site, namespace: 'pages' }));
    build.onLoad({ filter: /./, namespace: 'pages' }, () => {
      const entries = JSON.parse(fs.readFileSync(path.join(PROJECT_ROOT, 'adapters/web/pages.json'), 'utf8'))
        .filter(({ sites = ['app'] }) => sites.includes(site))
        .map(({ view, ...page }) => `{ ...${JSON.stringify(page)}, load: () => import('./${view}') }`);
      return { contents: `export default [${entries.join(',')}];`, resolveDir: CLIENT_FOLDER };
    });
  },
});

/** Readers never see a partial file. The same sources also give the same output, so concurrent builds need no lock. */
export function writeAtomically(file, contents) {
  const temporary = `${file}.${process.pid}.tmp`;
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(temporary, contents);
  fs.renameSync(temporary, file);
}

/** Writes esbuild's output files and deletes everything else in `folder`. */
export function writeFolder(folder, files) {
  for (const file of files) writeAtomically(file.path, file.contents);
  const written = new Set(files.map((file) => file.path));
  // Children come first, so that a folder is seen empty. The content loader would take a leftover folder for a command.
  for (const name of fs.readdirSync(folder, { recursive: true }).sort().reverse()) {
    const entry = path.join(folder, name);
    if (written.has(entry) || entry.endsWith('.tmp')) continue;
    const isFolder = fs.statSync(entry, { throwIfNoEntry: false })?.isDirectory();
    if (!isFolder || fs.readdirSync(entry).length === 0) fs.rmSync(entry, { recursive: true, force: true });
  }
}

/** Asset names contain a content hash so that browsers can cache them forever. The HTML refers to an entry point's
 * script as `{{main.tsx}}` and to its style sheet as `{{main.tsx css}}`. The static demo passes its own entry point as `main`. */
export async function bundleClient(esbuild, outdir, main = 'main.tsx') {
  const assetFolder = path.join(outdir, 'assets');
  const { outputFiles, metafile } = await esbuild.build({
    absWorkingDir: CLIENT_FOLDER,
    entryPoints: [main, 'gate.ts'],
    entryNames: '[name]-[hash]',
    outdir: assetFolder,
    bundle: true,
    splitting: true,
    minify: true,
    format: 'esm',
    loader: { '.md': 'text', '.problem': 'text' },
    // The simulator's plugin comes last, because it claims every remaining `virtual:` module.
    plugins: [precompiledCharts, createPagesPlugin(main === 'demo.tsx' ? 'demo' : 'app'), simulatorPlugin],
    target: BROWSER_TARGETS,
    metafile: true,
    write: false,
    logLevel: 'warning',
  });
  writeFolder(assetFolder, outputFiles);
  const outputs = Object.entries(metafile.outputs);
  for (const name of ['icon.svg', 'gate.html', 'index.html']) {
    const template = fs
      .readFileSync(path.join(CLIENT_FOLDER, name), 'utf8')
      .replaceAll('{{main.tsx', `{{${main}`);
    const contents = template.replace(/\{\{(\S+?)( css)?\}\}/g, (placeholder, entryPoint, isStyleSheet) => {
      const [script, { cssBundle } = {}] =
        outputs.find(([, output]) => output.entryPoint === entryPoint) ?? [];
      const file = isStyleSheet ? cssBundle : script;
      if (!file) throw new Error(`${name} refers to ${placeholder}, which is not an entry point.`);
      return `assets/${path.basename(file)}`;
    });
    writeAtomically(path.join(outdir, name), contents);
  }
}
