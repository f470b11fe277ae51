import { type ChildProcess, fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { getQuorumMain } from './process.ts';

/** The exit status and output of a CLI command. */
export interface CliResult {
  readonly status: number | null;
  readonly out: Buffer;
  readonly text: string;
  readonly err: string;
}

const createCliResult = (status: number | null, out: Buffer, err: Buffer): CliResult => ({
  status,
  out,
  text: out.toString(),
  err: err.toString(),
});

/** Runs a CLI command, such as `simulate` or `check-history`, in its own process. */
export function runCliCommand(command: string, ...args: readonly string[]): CliResult {
  const { status, stdout, stderr } = spawnSync(process.execPath, [getQuorumMain(), command, ...args], {
    maxBuffer: 1e8,
  });
  return createCliResult(status, stdout, stderr);
}

/**
 * Runs CLI commands sequentially in one long-lived process, because starting a process takes longer than most
 * commands.
 */
export class CliRunner {
  readonly #files: readonly [out: string, err: string];
  readonly #descriptors: readonly number[];
  readonly #host: ChildProcess;
  readonly #exited: Promise<unknown>;

  constructor(folder: string) {
    this.#files = [path.join(folder, 'stdout'), path.join(folder, 'stderr')];
    this.#descriptors = this.#files.map((file) => openSync(file, 'a'));
    const host = path.join(import.meta.dirname, 'command-host.ts');
    this.#host = fork(host, { stdio: ['ignore', ...this.#descriptors, 'ipc'], execArgv: [] });
    this.#exited = once(this.#host, 'exit');
  }

  async run(command: string, ...args: readonly string[]): Promise<CliResult> {
    // Windows cannot truncate a file through a descriptor that is open for appending.
    for (const file of this.#files) truncateSync(file);
    this.#host.send({ file: getQuorumMain(), args: [command, ...args] });
    const [status] = await Promise.race([once(this.#host, 'message'), this.#exited.then(() => [])]);
    if (status === undefined)
      throw new Error(`The command process exited: ${readFileSync(this.#files[1], 'utf8')}`);
    const [out, err] = this.#files.map((file) => readFileSync(file));
    return createCliResult(status, out!, err!);
  }

  async close(): Promise<void> {
    this.#host.kill();
    await this.#exited;
    for (const file of this.#descriptors) closeSync(file);
  }
}
