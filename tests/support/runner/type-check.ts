import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { projectRoot } from '../../../src/lib/built-path.ts';

/** Compiles a module with the project's settings, and returns the compiler's errors. It imports files by absolute path. */
export function typeCheck(code: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-types-'));
  try {
    writeFileSync(join(folder, 'checked.mts'), code);
    writeFileSync(
      join(folder, 'tsconfig.json'),
      JSON.stringify({
        extends: join(projectRoot, 'tsconfig.json'),
        compilerOptions: { typeRoots: [join(projectRoot, 'node_modules/@types')] },
        include: ['checked.mts'],
      }),
    );
    const tsc = join(projectRoot, 'node_modules/typescript/bin/tsc');
    const { stdout, stderr, status, signal, error } = spawnSync(
      process.execPath,
      [tsc, '--pretty', 'false'],
      {
        cwd: folder,
        encoding: 'utf8',
      },
    );
    // A compiler that was killed prints nothing, which would read as code without errors.
    if (status !== 0 && !stdout && !stderr)
      throw new Error(`The compiler stopped without a result (${signal ?? status}).`, { cause: error });
    return stdout + stderr;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
