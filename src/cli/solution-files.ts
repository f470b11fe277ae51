/** Finds the files of a solution, given its project folder or its main file. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { listImportCandidates, listRelativeImports } from '../grader/javascript/transpile.ts';
import { detectSubmissionLanguage, MAX_SUBMISSION_CHARACTERS } from '../grader/language.ts';
import { bundleSourceFiles, MAX_SOURCE_FILES, type SourceFile } from '../grader/source-files.ts';
import { readTextFile } from '../lib/text-file.ts';
import { describeReadError, UsageError } from './command-line.ts';

/** Where a project folder may keep the file that exports the handlers, in order of preference. */
const ENTRY_FILES = ['src/solution', 'solution', 'src/index', 'index'].flatMap(listImportCandidates);
export const JAVA_SOURCE_FOLDER = 'src/main/java';
/** A project has a copy of this package for the IDE. The grader uses its own. */
export const JAVA_API_PACKAGE = 'quorum';

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();
const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/**
 * Reads a solution. A file that needs no other is returned as it is, and anything else as a bundle.
 *
 * @param path A project folder, or the file that has the handlers.
 * @throws UsageError if there is no solution there, a file can't be read, or the solution is too large.
 */
export function readSolution(path: string): string {
  if (isFolder(path)) return bundleSourceFiles(readProject(path));
  const source = readSourceFile(path);
  const findDependencies =
    detectSubmissionLanguage(source, path) === 'java' ? findJavaDependencies : findImports;
  const files = collectFiles(dirname(path), [path], findDependencies, source);
  return files.length === 1 ? source : bundleSourceFiles(files);
}

function readProject(folder: string): SourceFile[] {
  const entry = ENTRY_FILES.map((name) => join(folder, name)).find(isFile);
  if (entry) return collectFiles(folder, [entry], findImports);
  const javaRoot = join(folder, JAVA_SOURCE_FOLDER);
  const javaFiles = isFolder(javaRoot)
    ? readdirSync(javaRoot, { recursive: true, encoding: 'utf8' })
        .filter((name) => !name.startsWith(JAVA_API_PACKAGE + sep))
        .map((name) => join(javaRoot, name))
    : readdirSync(folder).map((name) => join(folder, name));
  const classes = javaFiles.filter((name) => /(?<!-info)\.java$/.test(name)).sort();
  if (classes.length > 0) return collectFiles(folder, classes, findJavaDependencies);
  throw new UsageError(
    `No solution was found in ${folder}. A project needs src/solution.ts, or Java files in ${JAVA_SOURCE_FOLDER}. You can also name the file that has your handlers.`,
  );
}

/** Reads the Java classes in `folder` that the named ones need, including those. */
export const readJavaClasses = (folder: string, names: readonly string[]): SourceFile[] =>
  collectFiles(
    folder,
    names.map((name) => join(folder, `${name}.java`)),
    findJavaDependencies,
  );

/**
 * Reads `entries` and everything that they depend on, with paths relative to `root`.
 *
 * @param firstText The text of the first entry if it was already read, since a pipe can be read only once.
 */
function collectFiles(
  root: string,
  entries: readonly string[],
  findDependencies: (file: string, text: string) => string[],
  firstText?: string,
): SourceFile[] {
  const files: SourceFile[] = [];
  const queue = new Set(entries.map((entry) => resolve(entry)));
  for (const file of queue) {
    if (queue.size > MAX_SOURCE_FILES)
      throw new UsageError(`A solution can have at most ${MAX_SOURCE_FILES} files.`);
    const text = (files.length === 0 ? firstText : undefined) ?? readSourceFile(file);
    if (entries.length === 1 && files.length === 0 && text.trim() === '')
      throw new UsageError(`${file} is empty. Save your solution, and try again.`);
    files.push({ path: relative(root, file).replaceAll(sep, '/'), text });
    for (const dependency of findDependencies(file, text)) queue.add(dependency);
  }
  return files;
}

/** An import that matches no file is left for the grader, which reports it with its line. */
const findImports = (file: string, text: string): string[] =>
  listRelativeImports(text).flatMap(
    (name) => listImportCandidates(resolve(dirname(file), name)).find(isFile) ?? [],
  );

const JAVA_COMMENTS_AND_LITERALS =
  /\/\/.*|\/\*[\s\S]*?\*\/|"""[\s\S]*?"""|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])+'/g;

/** Finds classes by their file names, as `javac` does on its source path, so unrelated files nearby are ignored. */
function findJavaDependencies(file: string, text: string): string[] {
  const code = text.replace(JAVA_COMMENTS_AND_LITERALS, ' ');
  const findAll = (pattern: RegExp) => new Set(Array.from(code.matchAll(pattern), ([, name = '']) => name));
  const packageParts = /\bpackage\s+([\w.]+)\s*;/.exec(code)?.[1]?.split('.') ?? [];
  const root = resolve(dirname(file), ...packageParts.map(() => '..'));
  const toPaths = (names: Set<string>) =>
    [...names]
      .filter((name) => name.split('.')[0] !== JAVA_API_PACKAGE)
      .map((name) => join(root, ...name.split('.')));
  const folders = [dirname(file), ...toPaths(findAll(/\bimport\s+([\w.]+)\.\*/g))];
  const declared = findAll(/\b(?:class|interface|record|enum)\s+(\w+)/g);
  const simpleNames = [...findAll(/(?<![\w.])([A-Z]\w*)/g)].filter((name) => !declared.has(name));
  return [
    ...simpleNames.flatMap((name) => folders.map((folder) => join(folder, name))),
    ...toPaths(findAll(/(?<![\w.])((?:[a-z]\w*\.)+[A-Z]\w*)/g)),
  ]
    .map((path) => `${path}.java`)
    .filter(isFile);
}

function readSourceFile(file: string): string {
  try {
    const { size } = statSync(file);
    if (size > 4 * MAX_SUBMISSION_CHARACTERS)
      throw new UsageError(
        `${file} is ${Math.round(size / 1000)} kB, but a submission can have at most ${MAX_SUBMISSION_CHARACTERS.toLocaleString('en-US')} characters.`,
      );
    return readTextFile(file);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `Cannot read ${file}: ${describeReadError(error)}. Specify a project folder, or a TypeScript, JavaScript, or Java file.`,
    );
  }
}
