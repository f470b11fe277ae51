/**
 * Writes the course and the simulator as a static site that works below any path, as on GitHub Pages.
 *
 *   npm run build:demo                                  Write the whole site to dist/demo.
 *   npm run build:demo -- --lesson raft --out preview   Write only some lessons, which is much faster.
 *
 * The site's data files are the outputs of the app's own endpoints. Only the public ones, for lessons and recordings, are called.
 */
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import * as esbuild from 'esbuild';
import { getStaticDataPath, renderPage } from '../adapters/web/pages.ts';
import { createAppCore } from '../src/app/create-core.ts';
import type { CourseApi } from '../src/features/course/api.ts';
import type { SimulateApi } from '../src/features/simulate/api.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { bundleClient } from './bundling.mjs';

/** A static host sends no security headers, so each page carries the policy itself. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  ...['script-src', 'style-src', 'connect-src', 'worker-src', 'base-uri'].map((name) => `${name} 'self'`),
  "img-src 'self' data:",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
].join('; ');
const POLICY_TAG = `<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">`;

/** The host serves this page at any depth, where it cannot know the site's root, so it refers to no other file. */
const NOT_FOUND_PAGE = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${POLICY_TAG}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Page not found · Quorum</title>
<h1>Page not found</h1>
<p>The Quorum demo has nothing at this address. Check the link, or go back to the previous page.</p>
</html>
`;

const { values: options } = parseArgs({
  options: { out: { type: 'string' }, lesson: { type: 'string', multiple: true } },
});
const outdir = options.out
  ? path.resolve(process.env.INIT_CWD ?? '', options.out)
  : path.join(projectRoot, 'dist/demo');

function writeSiteFile(name: string, contents: string): void {
  const file = path.join(outdir, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, contents);
}

type PublicApi = CourseApi & SimulateApi;

/** Calls an endpoint and writes its output to the file that the client reads in its place. */
async function publish<Name extends keyof PublicApi>(endpoint: Name, input: PublicApi[Name]['input']) {
  const file = getStaticDataPath(endpoint, input);
  const result = await bot.callEndpoint({
    endpoint,
    input,
    id: file,
    user: { platform: 'page', workspaceId: 'page', id: 'demo', name: 'Demo' },
    channelRef: { platform: 'page', workspaceId: 'page', channel: 'demo' },
  });
  if (!('output' in result)) throw new Error(`Could not write ${file}: ${result.message}`);
  writeSiteFile(file, JSON.stringify(result.output));
  return result.output as PublicApi[Name]['output'];
}

/** A preview of some lessons gets only the recordings of their scenarios. */
async function writeRecordings(): Promise<void> {
  for (const { id, scenario } of await publish('simulate/recordings', {}))
    if (options.lesson?.includes(scenario) ?? true)
      for (const theme of ['light', 'dark'] as const) await publish('simulate/recording', { id, theme });
}

/** Writes the lessons and their figures, and returns the routes that show them. */
async function writeCourse(): Promise<string[]> {
  const { topics } = await publish('learn/outline', {});
  const routes = new Set(['/learn/']);
  for (const lessonId of options.lesson ?? topics.flatMap(({ lessons }) => lessons.map(({ id }) => id))) {
    const { sections, runs, scenarioId, topic } = await publish('learn/lesson', { id: lessonId });
    for (const id of [lessonId, scenarioId ?? lessonId, topic.id]) {
      await publish('learn/lesson', { id });
      routes.add(`/learn/${id}/`);
    }
    for (const item of [...sections, ...runs])
      if ('figureId' in item && item.figureId)
        for (const theme of ['light', 'dark'] as const)
          await publish('learn/figure', { lessonId, figureId: item.figureId, theme });
  }
  return [...routes];
}

// A folder that the user names may hold other files, so only the default one is emptied.
if (!options.out) fs.rmSync(outdir, { recursive: true, force: true });
const scratchFolder = fs.mkdtempSync(path.join(tmpdir(), 'quorum-demo-'));
const log = { debug() {}, info() {}, warn: console.warn, error: console.error };
const { bot, cluster, services } = await createAppCore(`file:${scratchFolder}/quorum.db`, log, {
  now: Date.now,
  outbox: () => undefined,
});
try {
  const [courseRoutes] = await Promise.all([writeCourse(), bundleClient(esbuild, outdir, 'demo.tsx')]);
  await writeRecordings();
  const template = fs
    .readFileSync(path.join(outdir, 'index.html'), 'utf8')
    .replace(/<meta charset.*>/, (tag) => `${tag}\n    ${POLICY_TAG}`);
  const routes = [
    '/',
    ...courseRoutes,
    '/simulate/',
    ...services.scenarios.ids.map((id) => `/simulate/${id}/`),
  ];
  for (const route of routes) writeSiteFile(`${route}index.html`, renderPage(template, route));
  writeSiteFile('404.html', NOT_FOUND_PAGE);
  // This tells GitHub Pages to serve the files as they are.
  writeSiteFile('.nojekyll', '');
  fs.rmSync(path.join(outdir, 'gate.html'));
  console.log(`Wrote ${routes.length} pages to ${outdir}.`);
} finally {
  await Promise.all([
    cluster.close(),
    services.store.close(),
    services.workers.close(),
    services.grading.close(),
  ]);
  fs.rmSync(scratchFolder, { recursive: true });
}
