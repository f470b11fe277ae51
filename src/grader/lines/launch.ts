import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { SubmittedProgramError } from '../program.ts';
import { sanitizeProgramOutput } from './response.ts';

/** Describes how to start a program. */
export interface ProcessLaunchSpec {
  readonly command: readonly string[];
  /** The default is the environment of the current process. */
  readonly env?: Readonly<Record<string, string>>;
  /** Data that the program can read from file descriptors 3, 4 and so on. */
  readonly extraInputs?: readonly Uint8Array[];
}

/** Cleanups that must run before the current process exits. */
const pendingCleanups = new Set<() => void>();
const runCleanups = () => {
  for (const cleanup of pendingCleanups) cleanup();
};

/**
 * Runs `cleanup` exactly once, either when the returned function is called or when the current process exits.
 */
function registerCleanup(cleanup: () => void): () => void {
  if (pendingCleanups.size === 0) process.on('exit', runCleanups);
  pendingCleanups.add(cleanup);
  return () => {
    if (pendingCleanups.delete(cleanup)) cleanup();
    if (pendingCleanups.size === 0) process.off('exit', runCleanups);
  };
}

/** Creates a temporary directory that only the current user can access. */
export function createTempDirectory(): { readonly path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), 'quorum-'));
  return { path, remove: registerCleanup(() => rmSync(path, { recursive: true, force: true })) };
}

/** The stdout limit applies to programs that run to completion, and the stderr limit to all programs. */
export const MAX_OUTPUT_BYTES = { stdout: 8e6, stderr: 64e6 };

/** A program and all of its descendants, managed as one process group. */
export class ProcessGroup {
  readonly process: ChildProcess;
  /** Resolves with a message for the learner that says why the program ended. */
  readonly ended: Promise<string>;
  readonly #kill: () => void;
  #stopReason: string | undefined;
  #stderr = '';

  constructor(
    { command, env, extraInputs = [] }: ProcessLaunchSpec,
    stdin: number | 'pipe',
    stdout: number | 'pipe',
  ) {
    const child = spawn(getElementOrThrow(command, 0), command.slice(1), {
      env,
      detached: true,
      stdio: [stdin, stdout, 'pipe', ...extraInputs.map(() => 'pipe' as const)],
    });
    this.process = child;
    this.#kill = registerCleanup(() => {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The process group is already empty.
      }
    });
    // A program that exits early breaks its pipes, which `ended` already reports.
    for (const stream of child.stdio) stream?.on('error', () => {});
    for (const [i, bytes] of extraInputs.entries()) (child.stdio[3 + i] as Writable).end(bytes);
    const stderr = requireDefined(child.stderr, 'the stderr pipe');
    let stderrBytes = 0;
    stderr.on('data', (chunk: Buffer) => {
      this.#stderr = (this.#stderr + chunk.subarray(-400).toString()).slice(-400);
      stderrBytes += chunk.length;
      if (stderrBytes > MAX_OUTPUT_BYTES.stderr)
        this.stop(`the program wrote more than ${MAX_OUTPUT_BYTES.stderr / 1e6} MB to stderr.`);
    });
    child.on('exit', () => {
      this.#kill();
      // A daemon that left the group, such as one started by a build tool, could keep stderr open forever.
      setTimeout(() => stderr.destroy(), 2000).unref();
    });
    this.ended = once(child, 'close')
      .then(
        ([status, signal]) =>
          `${this.#stopReason ?? `the program exited with ${signal ?? `status ${status}`}.`}${this.#stderr && ` Last output on stderr: ${sanitizeProgramOutput(this.#stderr)}`}`,
        (error: NodeJS.ErrnoException) => `${command[0]} could not be started (${error.code}).`,
      )
      .finally(this.#kill);
  }

  stop(reason: string): void {
    this.#stopReason ??= reason;
    this.#kill();
  }
}

/**
 * Runs a program to completion and returns its stdout.
 *
 * @throws SubmittedProgramError if it fails, prints too much or times out.
 */
export async function runAndCaptureOutput(
  launch: ProcessLaunchSpec,
  input = '',
  timeoutMs = 60_000,
): Promise<string> {
  const processGroup = new ProcessGroup(launch, 'pipe', 'pipe');
  const timer = setTimeout(
    () => processGroup.stop(`the program timed out after ${timeoutMs / 1000} s.`),
    timeoutMs,
  );
  const chunks: Buffer[] = [];
  let size = 0;
  requireDefined(processGroup.process.stdin, 'the stdin pipe').end(input);
  requireDefined(processGroup.process.stdout, 'the stdout pipe').on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size <= MAX_OUTPUT_BYTES.stdout) chunks.push(chunk);
    else processGroup.stop(`the program wrote more than ${MAX_OUTPUT_BYTES.stdout / 1e6} MB to stdout.`);
  });
  const reason = await processGroup.ended;
  clearTimeout(timer);
  if (processGroup.process.exitCode !== 0 || size > MAX_OUTPUT_BYTES.stdout)
    throw new SubmittedProgramError(reason);
  return Buffer.concat(chunks).toString();
}
