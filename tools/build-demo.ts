/**
 * Writes the course, the simulator, the puzzles and the design problems as a static site that works below any path, as on GitHub Pages.
 *
 *   npm run build:demo                                                    Write the whole site to dist/demo.
 *   npm run build:demo -- --lesson raft --answer payments --out preview   Write only these lessons and model answers.
 *   npm run build:demo -- --repository URL                                Link to the full app, as it does by itself in GitHub Actions.
 *
 * The site's data files are the outputs of the app's own endpoints. Only those that are the same for everyone are called.
 * `web/demo/endpoints.ts` reads the files, and answers the other endpoints in the browser.
 */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { setEnvironmentData } from 'node:worker_threads';
import { escape as escapeHtml } from 'es-toolkit/string';
import * as esbuild from 'esbuild';
import { getStaticDataPath, renderPage } from '../adapters/web/pages.ts';
import { createAppCore } from '../src/app/create-core.ts';
import { requireJudgedTarget } from '../src/content/problems/judged-targets.ts';
import { listPuzzles } from '../src/content/puzzles.ts';
import type { CourseApi } from '../src/features/course/api.ts';
import type { DesignApi } from '../src/features/design/api.ts';
import type { ProblemContent } from '../src/features/design/browser.ts';
import { requireListedDesign } from '../src/features/design/judge/listed-designs.ts';
import type { InterviewApi } from '../src/features/interview/api.ts';
import type { PuzzlesApi } from '../src/features/puzzles/api.ts';
import type { SimulateApi } from '../src/features/simulate/api.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { SVG_IMAGES_KEY } from '../src/infra/render/index.ts';
import { bundleClient } from './bundling.mjs';
import { createFontRules } from './font-subset.ts';

const THEMES = ['light', 'dark'] as const;

/**
 * Allows the code editor's style element. A static page can't keep a nonce secret, but it is valid only for styles, and
 * Trusted Types still keep text from becoming markup.
 */
const STYLE_NONCE = randomUUID();

/** A static host sends no security headers, so each page carries the policy itself. */
const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  ...['script-src', 'connect-src', 'worker-src', 'base-uri'].map((name) => `${name} 'self'`),
  `style-src 'self' 'nonce-${STYLE_NONCE}'`,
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
  options: {
    out: { type: 'string' },
    repository: { type: 'string' },
    lesson: { type: 'string', multiple: true },
    answer: { type: 'string', multiple: true },
  },
});
const isPreview = Boolean(options.lesson ?? options.answer);
const outdir = options.out
  ? path.resolve(process.env.INIT_CWD ?? '', options.out)
  : path.join(projectRoot, 'dist/demo');

/** Returns the tag that tells the client where visitors get the full app, or nothing if that is unknown. */
function createRepositoryTag(): string {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: name } = process.env;
  const address = options.repository ?? (server && name ? `${server}/${name}` : undefined);
  if (address === undefined) {
    console.warn('The demo will have no link to the full app. Add one with --repository URL.');
    return '';
  }
  const url = URL.parse(address);
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password) {
    console.error('--repository must be an http or https URL without a username or password.');
    process.exit(2);
  }
  return `<meta name="repository" content="${escapeHtml(url.href)}">`;
}
const repositoryTag = createRepositoryTag();

function writeSiteFile(name: string, contents: string): void {
  const file = path.join(outdir, name);
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, contents);
}

/** The browser draws counterexamples itself, so the font also needs whatever their labels may contain. */
const diagramCharacters = new Set([
  ...'‘’“”…–—·×→≤≥≠',
  ...Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)),
]);

/** Replaces an image's data URL with its SVG source, to which the browser adds the font. */
function unpackImage(key: string, value: unknown): unknown {
  if (key !== 'url' || typeof value !== 'string' || !value.startsWith('data:')) return value;
  if (!value.startsWith('data:image/svg+xml'))
    throw new Error('An image was rasterized. Its job must call `convertSvgToImage`.');
  const svg = Buffer.from(value.slice(value.indexOf(',') + 1), 'base64').toString();
  for (const character of svg) diagramCharacters.add(character);
  return svg;
}

const writeData = (name: string, input: object, data: unknown) =>
  writeSiteFile(getStaticDataPath(name, input), JSON.stringify(data, unpackImage));

type PublicApi = CourseApi &
  SimulateApi &
  Pick<PuzzlesApi, 'design/puzzles'> &
  Pick<DesignApi, 'design/problems' | 'design/templates'> &
  Pick<
    InterviewApi,
    'mock/problems' | 'mock/problem' | 'mock/sketch' | 'mock/model-answer' | 'mock/answer-figure'
  >;

async function callEndpoint<Name extends keyof PublicApi>(endpoint: Name, input: PublicApi[Name]['input']) {
  const file = getStaticDataPath(endpoint, input);
  const result = await bot.callEndpoint({
    endpoint,
    input,
    id: file,
    user: { platform: 'page', workspaceId: 'page', id: 'demo', name: 'Demo' },
    channelRef: { platform: 'page', workspaceId: 'page', channel: 'demo' },
  });
  if (!('output' in result)) throw new Error(`Could not write ${file}: ${result.message}`);
  return result.output as PublicApi[Name]['output'];
}

/** Calls an endpoint and writes its output to the file that the client reads in its place. */
async function publish<Name extends keyof PublicApi>(endpoint: Name, input: PublicApi[Name]['input']) {
  const output = await callEndpoint(endpoint, input);
  writeData(endpoint, input, output);
  return output;
}

/** A preview of some lessons gets only the recordings of their scenarios. */
async function writeRecordings(): Promise<void> {
  for (const { id, scenario } of await publish('simulate/recordings', {}))
    if (!isPreview || options.lesson?.includes(scenario))
      for (const theme of THEMES) await publish('simulate/recording', { id, theme });
}

/** Writes the lessons and their figures, and returns the routes that show them. */
async function writeCourse(): Promise<string[]> {
  const { topics } = await publish('learn/outline', {});
  const routes = new Set(['/learn/']);
  const lessonIds = topics.flatMap(({ lessons }) => lessons.map(({ id }) => id));
  for (const lessonId of isPreview ? (options.lesson ?? []) : lessonIds) {
    const { sections, runs, scenarioId, topic } = await publish('learn/lesson', { id: lessonId });
    routes.add(`/learn/${lessonId}/`);
    for (const id of [scenarioId ?? lessonId, topic.id].filter((alias) => !lessonIds.includes(alias))) {
      // The page redirects as soon as it sees another id, so it needs no copy of the lesson.
      writeData('learn/lesson', { id }, { id: (await callEndpoint('learn/lesson', { id })).id });
      routes.add(`/learn/${id}/`);
    }
    for (const item of [...sections, ...runs])
      if ('figureId' in item && item.figureId)
        for (const theme of THEMES)
          await publish('learn/figure', { lessonId, figureId: item.figureId, theme });
  }
  return [...routes];
}

/** Writes the texts of a problem, tutorial or follow-up, and returns its specification, which the bundle holds. */
async function writeProblemContent(problem: string, followUp: number) {
  const { specification, answers, ...texts } = await requireJudgedTarget(problem, followUp);
  const content: ProblemContent = { ...texts, answers: answers.map(({ title, text }) => ({ title, text })) };
  writeData('design/content', { problem, followUp }, content);
  return specification;
}

async function writeModelAnswer(problem: string): Promise<void> {
  const { sections } = await publish('mock/model-answer', { problem });
  for (const { figure, designPath } of sections.flatMap(({ pages }) => pages)) {
    if (figure)
      for (const theme of THEMES) await publish('mock/answer-figure', { problem, path: figure.path, theme });
    if (designPath)
      writeData('design/listed', { problem, path: designPath }, requireListedDesign(problem, designPath));
  }
}

/** Writes the tutorials, the problems and their answers, and returns the routes that show them. */
async function writeProblems(): Promise<string[]> {
  const routes = new Set(['/answers/', '/problems/edit/', '/problems/own/', '/problems/shared/']);
  await publish('design/templates', {});
  for (const { id } of (await publish('design/problems', {})).problems) {
    const { followUps = [] } = await writeProblemContent(id, 0);
    for (const index of followUps.keys()) await writeProblemContent(id, index + 1);
    routes.add(`/problems/${id}/`);
  }
  for (const { id } of (await publish('mock/problems', {})).problems) {
    await publish('mock/problem', { problem: id });
    routes.add(`/problems/${id}/`);
    if (isPreview && !options.answer?.includes(id)) continue;
    await writeModelAnswer(id);
    await publish('mock/sketch', { problem: id });
    for (const page of ['sketch', 'comparison', 'answer']) routes.add(`/problems/${id}/${page}/`);
    routes.add(`/answers/${id}/`);
  }
  return [...routes];
}

/** Writes the puzzles with their answers, because the browser referees them, and returns the routes that show them. */
async function writePuzzles(): Promise<string[]> {
  await publish('design/puzzles', {});
  for (const puzzle of listPuzzles()) writeData('design/puzzle-content', { id: puzzle.id }, puzzle);
  return listPuzzles().map(({ id }) => `/puzzles/${id}/`);
}

function measureSiteMegabytes(): number {
  const entries = fs.readdirSync(outdir, { recursive: true, withFileTypes: true });
  const sizes = entries.map((entry) =>
    entry.isFile() ? fs.statSync(path.join(entry.parentPath, entry.name)).size : 0,
  );
  return sizes.reduce((total, size) => total + size) / 1e6;
}

// A folder that the user names may hold other files, so only the default one is emptied.
if (!options.out) fs.rmSync(outdir, { recursive: true, force: true });
setEnvironmentData(SVG_IMAGES_KEY, true);
const scratchFolder = fs.mkdtempSync(path.join(tmpdir(), 'quorum-demo-'));
const log = { debug() {}, info() {}, warn: console.warn, error: console.error };
const { bot, cluster, services } = await createAppCore(`file:${scratchFolder}/quorum.db`, log, {
  now: Date.now,
  outbox: () => undefined,
});
try {
  const [courseRoutes] = await Promise.all([writeCourse(), bundleClient(esbuild, outdir, 'demo.tsx')]);
  const problemRoutes = await writeProblems();
  const puzzleRoutes = await writePuzzles();
  await writeRecordings();
  writeData('fonts', {}, await createFontRules(diagramCharacters));
  fs.copyFileSync(
    path.join(projectRoot, 'assets/fonts/inter/LICENSE'),
    path.join(outdir, 'data/fonts-license.txt'),
  );
  const template = fs
    .readFileSync(path.join(outdir, 'index.html'), 'utf8')
    .replace(/<meta charset.*>/, (tag) => `${tag}\n    ${POLICY_TAG}${repositoryTag}`);
  const routes = [
    '/',
    '/full-app/',
    '/practice/',
    '/puzzles/next/',
    ...courseRoutes,
    ...problemRoutes,
    ...puzzleRoutes,
    '/simulate/',
    ...services.scenarios.ids.map((id) => `/simulate/${id}/`),
  ];
  for (const route of routes) writeSiteFile(`${route}index.html`, renderPage(template, route, STYLE_NONCE));
  writeSiteFile('404.html', NOT_FOUND_PAGE);
  // This tells GitHub Pages to serve the files as they are.
  writeSiteFile('.nojekyll', '');
  fs.rmSync(path.join(outdir, 'gate.html'));
  console.log(
    `Wrote ${routes.length} pages to ${outdir}. The site is ${measureSiteMegabytes().toFixed(1)} MB.`,
  );
} finally {
  await Promise.all([
    cluster.close(),
    services.store.close(),
    services.workers.close(),
    services.grading.close(),
  ]);
  fs.rmSync(scratchFolder, { recursive: true });
}
