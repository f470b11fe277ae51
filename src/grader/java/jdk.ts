import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { attempt } from 'es-toolkit';
import { projectRoot } from '../../infra/content-loader.ts';
import { CACHE_FOLDER } from '../../infra/installation.ts';
import { writeFileAtomically } from '../../lib/atomic-file.ts';
import { createTempDirectory } from '../lines/launch.ts';

/** Runs a program outside the sandbox. Pass it only trusted input. */
export const runSystemTool = (name: string, ...args: string[]) =>
  promisify(execFile)(name, args, { timeout: 120_000 });

/**
 * Says what this machine lacks for Java, and what to do about it. Learners see the message, so a program's output,
 * which may name the server's folders, belongs in `cause`.
 */
export class JavaUnavailableError extends Error {}

export interface Jdk {
  readonly home: string;
  /** The jar compiled from the sources in `quorum/`. */
  readonly harnessJar: Uint8Array;
}

const MIN_JDK_VERSION = 17;

/**
 * Finds the JDK of the `java` on the PATH.
 *
 * @throws JavaUnavailableError that names what is missing.
 */
export async function findJdk(): Promise<Jdk> {
  const createError = (problem: string) =>
    new JavaUnavailableError(
      `${problem} Install JDK ${MIN_JDK_VERSION} or later (\`default-jdk-headless\` on Debian or Ubuntu).`,
    );
  const { stderr } = await runSystemTool('java', '-XshowSettings:properties', '-version').catch(() => ({
    stderr: '',
  }));
  const home = /java\.home = (.+)/.exec(stderr)?.[1];
  const version = Number(/java\.specification\.version = (.+)/.exec(stderr)?.[1]);
  if (home === undefined) throw createError('There is no working `java` on the PATH.');
  if (version < MIN_JDK_VERSION) throw createError(`The \`java\` on the PATH is version ${version}.`);
  if (!existsSync(join(home, 'bin/javac')))
    throw createError('Java is installed without its compiler, `javac`.');
  return { home, harnessJar: await buildHarness(home) };
}

/** Compiles the harness once per version of its sources, and caches it if the cache folder is writable. */
async function buildHarness(home: string): Promise<Uint8Array> {
  const directory = join(projectRoot, 'src/grader/java/quorum');
  const sources = (await readdir(directory))
    .filter((name) => name.endsWith('.java'))
    .map((name) => join(directory, name));
  const hash = createHash('sha256');
  for (const file of sources) hash.update(await readFile(file));
  const cachePath = join(CACHE_FOLDER, 'quorum-java', `${hash.digest('hex').slice(0, 16)}.jar`);
  if (existsSync(cachePath)) return readFile(cachePath);
  const { path, remove } = createTempDirectory();
  try {
    const jar = join(path, 'quorum.jar');
    await runSystemTool(
      join(home, 'bin/javac'),
      '--release',
      `${MIN_JDK_VERSION}`,
      '-XDstringConcat=inline',
      '-d',
      path,
      ...sources,
    );
    await runSystemTool(join(home, 'bin/jar'), 'cf', jar, '-C', path, 'quorum');
    const bytes = await readFile(jar);
    attempt(() => writeFileAtomically(cachePath, bytes));
    return bytes;
  } finally {
    remove();
  }
}
