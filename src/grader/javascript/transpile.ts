import { posix } from 'node:path';
import { transform } from 'sucrase';
import { MAX_SUBMISSION_CHARACTERS } from '../language.ts';
import { SubmittedProgramError } from '../program.ts';
import { splitSourceFiles, validateSourceFiles } from '../source-files.ts';

/**
 * Converts TypeScript or JavaScript to what the sandbox runs, by removing types and rewriting imports and
 * exports as CommonJS. The files of a bundle are linked into one script. Line numbers are preserved.
 *
 * @throws SubmittedProgramError if the source is empty, too long or invalid.
 */
export function transpileSubmission(source: string): string {
  if (source.length > MAX_SUBMISSION_CHARACTERS)
    throw new SubmittedProgramError(
      `The file has ${source.length.toLocaleString('en-US')} characters, but the limit is ${MAX_SUBMISSION_CHARACTERS.toLocaleString('en-US')}.`,
    );
  if (source.includes('\0'))
    throw new SubmittedProgramError(
      'This is not a text file. Submit your TypeScript or JavaScript source code.',
    );
  if (source.trim() === '') throw new SubmittedProgramError('The file is empty.');
  validateSourceFiles(source);
  const files = splitSourceFiles(source);
  return files.length === 1 ? transpileFile(source) : linkFiles(files);
}

/** Matches a relative import in transpiled code, from which imports of types are already gone. */
const RELATIVE_REQUIRE = /\brequire\((['"])(\.\.?(?:\/[^'"\n]{0,200})?)\1\)/g;

/** Lists the relative paths that a file imports at run time. A file that doesn't parse imports nothing. */
export function listRelativeImports(text: string): string[] {
  try {
    return Array.from(transpileFile(text).matchAll(RELATIVE_REQUIRE), ([, , name = '']) => name);
  } catch (error) {
    if (!(error instanceof SubmittedProgramError)) throw error;
    return [];
  }
}

/** Lists the files that an imported path may mean, in order. As in TypeScript, `log.js` may mean `log.ts`. */
export const listImportCandidates = (path: string): string[] =>
  /\.[cm]?[jt]s$/.test(path)
    ? [path, path.replace(/js$/, 'ts')]
    : ['.ts', '.js', '/index.ts', '/index.js'].map((ending) => path + ending);

/** It is one line, so that the submission's lines keep their numbers. */
const MODULE_LOADER =
  '((entry, ...files) => { const modules = []; const load = (i) => { if (!modules[i]) { modules[i] = { exports: {} }; files[i](modules[i].exports, modules[i], load); } return modules[i].exports; }; return load(entry); })';

/**
 * Wraps each file in a function that opens on the line of its header. The loader is part of the submission's own
 * script, so the sandbox has no new way in or out. An import that matches no file is left for the glue to reject.
 */
function linkFiles(files: ReturnType<typeof splitSourceFiles>): string {
  const paths = files.map(({ path }) => posix.normalize(path));
  const functions = files.map(({ path, text, lineOffset }, index) => {
    const code = transpileFile(text, lineOffset).replace(RELATIVE_REQUIRE, (call, _quote, name: string) => {
      const target = listImportCandidates(posix.join(posix.dirname(path), name).replace(/\/$/, ''))
        .map((candidate) => paths.indexOf(posix.normalize(candidate)))
        .find((found) => found >= 0);
      return target === undefined ? call : `__loadFile(${target})`;
    });
    const linesAvailable = (files[index + 1]?.lineOffset ?? Number.POSITIVE_INFINITY) - lineOffset - 1;
    return `function (exports, module, __loadFile) {${index === 0 ? '' : '\n'}${linesAvailable > 0 ? `${code}\n` : ''}}`;
  });
  const entry = files[0]?.text.trim() ? 0 : 1;
  return `module.exports = ${MODULE_LOADER}(${entry}, ${functions.join(', ')});`;
}

/** @param lineOffset The number of lines that precede the file in its bundle. */
function transpileFile(source: string, lineOffset = 0): string {
  // Sucrase would silently drop a namespace.
  const namespace =
    /^[ \t]*(?:export[ \t]+)?(?:declare[ \t]+)?(?:namespace|module)[ \t]+[A-Za-z_$][\w$.]*[ \t\r\n]*\{/m.exec(
      source,
    );
  if (namespace)
    throw new SubmittedProgramError(
      '`namespace` is not supported. Use plain functions or an object instead.',
      lineOffset + source.slice(0, namespace.index).split('\n').length,
    );
  try {
    const { code } = transform(source, {
      transforms: ['typescript', 'imports'],
      // Otherwise `?.` and `??` are compiled to slow function calls.
      disableESTransforms: true,
    });
    return code;
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    const reason = message.replace(/^Error transforming [^:]*: /, '').replace(/ \(\d+:\d+\)$/, '');
    throw new SubmittedProgramError(
      `This is not valid TypeScript or JavaScript: ${reason.slice(0, 200)}`,
      loc && lineOffset + loc.line,
    );
  }
}
