import { type ChildProcess, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { getElementOrThrow } from '@quorum/util';
import { truncateForTerminal } from './wire.ts';

export interface MaelstromNodeProcess {
  write(line: string): void;
  setPaused(isPaused: boolean): void;
  /**
   * Returns the last lines of the node's stderr, formatted to follow a sentence, or an empty string if there
   * are none.
   */
  formatStderrTail(): string;
  stop(): void;
}

interface NodeProcessListener {
  onLine(line: string): void;
  /** Called when the node cannot continue. The reason is a complete sentence. */
  onFailure(reason: string): void;
}

export type NodeProcessLauncher = (node: string, listener: NodeProcessListener) => MaelstromNodeProcess;

/** This limits both the length of one output line and the input that a node has not read yet. */
const MAX_BUFFERED_CHARACTERS = 64_000_000;
/**
 * A node is often a script that starts the real program, so signals go to its whole process group where the
 * platform has groups.
 */
const HAS_PROCESS_GROUPS = process.platform !== 'win32';

/**
 * Starts the command once for each node, with the current user's privileges. Never use it for an untrusted
 * program.
 */
export function createNodeProcessLauncher(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  onStderr?: (node: string, text: string) => void,
): NodeProcessLauncher {
  const program = getElementOrThrow(command, 0);
  return (node, listener) => {
    // Under the POSIX locale, Java 17 reads and writes "é" as "??".
    const child = spawn(program, command.slice(1), {
      env: { ...env, LC_ALL: 'C.UTF-8' },
      detached: HAS_PROCESS_GROUPS,
    });
    let stderrTail = '';
    const formatStderrTail = () => {
      const lines = stderrTail.split('\n').filter((line) => line.trim() !== '');
      const quoted = lines.slice(-20).map((line) => `\n    ${truncateForTerminal(line, 200)}`);
      return quoted.length === 0 ? '' : ` Last output on stderr:${quoted.join('')}`;
    };
    const stop = () => {
      process.off('exit', stop);
      process.setMaxListeners(process.getMaxListeners() - 1);
      sendSignal(child, 'SIGKILL');
      for (const pipe of child.stdio) pipe?.destroy();
    };
    process.setMaxListeners(process.getMaxListeners() + 1).on('exit', stop);
    child.on('error', ({ code }: NodeJS.ErrnoException) =>
      listener.onFailure(
        `Could not start \`${program}\` (${code}). Pass the path to an executable, such as ./node, or an interpreter and a script, such as python3 node.py.`,
      ),
    );
    child.on('close', (status, signalName) =>
      listener.onFailure(
        `${node} exited with ${signalName ?? `status ${status}`} before the run finished.${formatStderrTail()}`,
      ),
    );
    // Writing to a dead node causes EPIPE. The `close` event reports the failure in more detail.
    child.stdin.on('error', () => {});
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      stderrTail = (stderrTail + text).slice(-8000);
      onStderr?.(node, text);
    });
    readLines(node, child.stdout, listener);
    return {
      write(line) {
        if (child.stdin.writableLength <= MAX_BUFFERED_CHARACTERS) child.stdin.write(`${line}\n`);
        else
          listener.onFailure(
            `${node} is not reading its stdin fast enough. ${MAX_BUFFERED_CHARACTERS / 1e6} MB of input is waiting.`,
          );
      },
      setPaused: (isPaused) => sendSignal(child, isPaused ? 'SIGSTOP' : 'SIGCONT'),
      formatStderrTail,
      stop,
    };
  };
}

/**
 * `readline` is not used because it has no limit on line length and splits lines at U+2028, which JSON may
 * contain.
 */
function readLines(node: string, stdout: Readable, listener: NodeProcessListener): void {
  let partialLine = '';
  stdout.setEncoding('utf8').on('data', (text: string) => {
    const lines = text.split('\n');
    lines[0] = partialLine + lines[0];
    partialLine = lines.pop() ?? '';
    for (const line of lines) if (line.trim() !== '') listener.onLine(line.trim());
    if (partialLine.length > MAX_BUFFERED_CHARACTERS)
      listener.onFailure(`${node} printed ${MAX_BUFFERED_CHARACTERS / 1e6} MB without a newline.`);
  });
}

function sendSignal({ pid }: ChildProcess, name: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(HAS_PROCESS_GROUPS ? -pid : pid, name);
  } catch {
    // The process has already exited.
  }
}
