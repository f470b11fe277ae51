import { execFile } from 'node:child_process';
import { closeSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import {
  CHANNEL_ERROR_FLAG_INDEX,
  CHANNEL_IN_USE_INDEX,
  CHANNEL_MESSAGE_COUNT_INDEX,
  EXIT_REASON_LENGTH_INDEX,
  openNamedPipe,
  type SubmissionPipeChannel,
} from './channel.ts';
import { createTempDirectory, MAX_OUTPUT_BYTES, ProcessGroup, type ProcessLaunchSpec } from './launch.ts';

/** A running process that hosts all nodes of a submission. */
export interface SubmissionProcess {
  readonly channel: SubmissionPipeChannel;
  /** Returns whether the process can be used for another run. */
  isReusable(): boolean;
  /** Kills the process. A thread that is waiting for it gets a `SubmittedProgramError`. */
  stop(): void;
  /** Kills the process and removes its pipes. Call it only when no thread is using the channel. */
  close(): Promise<void>;
}

/**
 * A process gets no more work after this time, so that a well-behaved program never reaches its CPU time
 * limit.
 */
const MAX_LIFETIME_MS = 60_000;
/**
 * The watchdog counts its own checks instead of elapsed time, so that a suspended or stalled machine is not
 * blamed on the program.
 */
const CHECKS_PER_TIMEOUT = 10;

/**
 * Starts a program and connects it to a pair of named pipes.
 *
 * @param prepareLaunch Receives a temporary directory that lasts as long as the program.
 * @param responseTimeoutMs The time allowed for a response. The first response gets 50% more.
 * @param capturesStderr Sends stderr to a file, where the grading thread finds it as soon as a response arrives.
 *   With a pipe, it could not tell which handler printed a line. Such a process is not reused.
 */
export async function startSubmissionProcess(
  prepareLaunch: (directory: string) => Promise<ProcessLaunchSpec>,
  responseTimeoutMs: number,
  capturesStderr = false,
): Promise<SubmissionProcess> {
  const directory = createTempDirectory();
  const channel: SubmissionPipeChannel = {
    input: join(directory.path, 'in'),
    output: join(directory.path, 'out'),
    ...(capturesStderr && { errorOutput: join(directory.path, 'err') }),
    state: new Int32Array(new SharedArrayBuffer(16)),
    exitReason: new Uint8Array(new SharedArrayBuffer(2000)),
  };
  try {
    await promisify(execFile)('mkfifo', ['-m', '600', channel.input, channel.output]);
    return superviseProgram(
      await prepareLaunch(directory.path),
      channel,
      responseTimeoutMs,
      directory.remove,
    );
  } catch (error) {
    directory.remove();
    throw error;
  }
}

function superviseProgram(
  launch: ProcessLaunchSpec,
  channel: SubmissionPipeChannel,
  responseTimeoutMs: number,
  remove: () => void,
): SubmissionProcess {
  const { state, input, output, errorOutput, exitReason } = channel;
  const redirection = errorOutput === undefined ? [] : ['/bin/sh', '-c', 'exec "$@" 2>>"$0"', errorOutput];
  // The host keeps these ends open so that the program does not see end-of-file between two threads.
  const hostFds = [openNamedPipe(input, 'w'), openNamedPipe(output, 'r')];
  const programFds = [openNamedPipe(input, 'r'), openNamedPipe(output, 'w')] as const;
  const processGroup = new ProcessGroup(
    { ...launch, command: [...redirection, ...launch.command] },
    ...programFds,
  );
  for (const fd of programFds) closeSync(fd);
  const startedAtMs = performance.now();
  let lastTurn = 0;
  let stalledChecks = 0;
  const watchdog = setInterval(() => {
    const turn = Atomics.load(state, CHANNEL_MESSAGE_COUNT_INDEX);
    stalledChecks = turn === lastTurn && turn % 2 === 1 ? stalledChecks + 1 : 0;
    lastTurn = turn;
    if (
      errorOutput &&
      (statSync(errorOutput, { throwIfNoEntry: false })?.size ?? 0) > MAX_OUTPUT_BYTES.stderr
    )
      processGroup.stop(`the program wrote more than ${MAX_OUTPUT_BYTES.stderr / 1e6} MB to stderr.`);
    if (stalledChecks >= (turn === 1 ? 1.5 : 1) * CHECKS_PER_TIMEOUT)
      processGroup.stop(
        `no response within ${(stalledChecks * responseTimeoutMs) / CHECKS_PER_TIMEOUT / 1000} s. Check for a blocking call, an infinite loop, or output that was not flushed.`,
      );
  }, responseTimeoutMs / CHECKS_PER_TIMEOUT);
  const ended = processGroup.ended.then((reason) => {
    clearInterval(watchdog);
    Atomics.store(state, EXIT_REASON_LENGTH_INDEX, Buffer.from(reason).copy(exitReason));
    Atomics.notify(state, EXIT_REASON_LENGTH_INDEX);
  });
  const stop = () => {
    Atomics.store(state, CHANNEL_ERROR_FLAG_INDEX, 1);
    processGroup.stop('the program was stopped.');
  };
  return {
    channel,
    isReusable: () =>
      errorOutput === undefined &&
      [CHANNEL_ERROR_FLAG_INDEX, EXIT_REASON_LENGTH_INDEX, CHANNEL_IN_USE_INDEX].every(
        (index) => Atomics.load(state, index) === 0,
      ) &&
      performance.now() - startedAtMs < MAX_LIFETIME_MS,
    stop,
    async close() {
      stop();
      await ended;
      for (const fd of hostFds.splice(0)) closeSync(fd);
      remove();
    },
  };
}
