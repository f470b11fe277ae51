import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Scenario, ScenarioRegistry } from '@quorum/sim';
import { projectRoot } from '../lib/built-path.ts';
import { listSubfolders } from '../lib/folders.ts';

/**
 * Content is discovered rather than registered, so adding a folder under `scenarios/` or a feature's
 * `commands/` is enough. Code is loaded relative to the running code (sources in tests, dist/ otherwise), and
 * text files are read from the project root.
 */
const moduleDir = dirname(fileURLToPath(import.meta.url));
const extension = import.meta.url.endsWith('.ts') ? '.ts' : '.js';

/** The directory that the code runs from, which is either the project root or its build output. */
export const codeRoot = join(moduleDir, '..', '..');

export { projectRoot };

/**
 * Imports scenarios/<id>/scenario.ts, or returns undefined if there is none. The id may come from a user.
 *
 * @throws Error if the scenario's id is not the name of its folder.
 */
export async function importScenario(id: string): Promise<Scenario | undefined> {
  if (!/^[\w-]+$/.test(id)) return undefined;
  const loaded = await importDefault<Scenario>(join(codeRoot, 'scenarios', id, `scenario${extension}`));
  if (loaded && loaded.id !== id)
    throw new Error(`scenarios/${id}/scenario.ts has the id ${loaded.id}; it must be ${id}`);
  return loaded;
}

let scenariosPromise: Promise<ScenarioRegistry> | undefined;

/** Imports every scenarios/<id>/scenario.ts once. */
export function loadScenarios(): Promise<ScenarioRegistry> {
  scenariosPromise ??= (async () => {
    const scenarios: Scenario[] = [];
    for (const id of listSubfolders(join(codeRoot, 'scenarios'))) {
      const loaded = await importScenario(id);
      if (loaded) scenarios.push(loaded);
    }
    // Every command imports this module, and most don't need the simulator.
    const { createScenarioRegistry } = await import('@quorum/sim');
    return createScenarioRegistry(scenarios);
  })();
  return scenariosPromise;
}

/**
 * Imports the commands of every feature, sorted by name. A feature with one command exports it from
 * `commands/index.ts`; a feature with several has `commands/<name>/index.ts` for each.
 *
 * @throws Error if one of those files has no default export.
 */
export async function loadCommands<T extends { readonly name: string }>(): Promise<readonly T[]> {
  const entry = `index${extension}`;
  const features = join(codeRoot, 'src/features');
  const paths = listSubfolders(features).flatMap((feature) => {
    const folder = join(features, feature, 'commands');
    return existsSync(join(folder, entry))
      ? [join(folder, entry)]
      : listSubfolders(folder).map((name) => join(folder, name, entry));
  });
  const commands: T[] = [];
  for (const path of paths) {
    const command = await importDefault<T>(path);
    if (!command) throw new Error(`${path} must have a command as its default export`);
    commands.push(command);
  }
  return commands.sort((a, b) => a.name.localeCompare(b.name));
}

const importedFiles = new Set<string>();

/** Imports the default export of a module such as `content/tutorials/tutorial-1-tables/judge`, or returns undefined if there is none. */
export async function importContentModule<T>(path: string): Promise<T | undefined> {
  const file = join(codeRoot, `${path}${extension}`);
  const module = await importDefault<T>(file);
  // Node can load a module without returning to the event loop, so a series of first imports would block other requests.
  if (module !== undefined && !importedFiles.has(file)) {
    importedFiles.add(file);
    await setImmediate();
  }
  return module;
}

/** Returns `undefined` if the file does not exist. A file that fails to load throws. */
async function importDefault<T>(path: string): Promise<T | undefined> {
  if (!existsSync(path)) return undefined;
  return ((await import(pathToFileURL(path).href)) as { default?: T }).default;
}
