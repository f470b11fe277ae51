import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import { SubmittedProgramError } from '../program.ts';

/**
 * Connects a grading thread to a running program. The simulator is synchronous, so the thread blocks on named
 * pipes. The main thread owns the process and unblocks a thread by killing that process.
 */
export interface SubmissionPipeChannel {
  /** The paths of the named pipes for the program's stdin and stdout. */
  readonly input: string;
  readonly output: string;
  /** The path of a file that receives the program's stderr, if a run is being traced. */
  readonly errorOutput?: string;
  /** Shared memory that is addressed with the index constants below. */
  readonly state: Int32Array;
  /** Shared memory that holds the reason the program ended, as UTF-8. */
  readonly exitReason: Uint8Array;
}

/** This slot counts requests and responses, so it is odd while a response is outstanding. */
export const CHANNEL_MESSAGE_COUNT_INDEX = 0;
/** This slot holds the length of `exitReason` in bytes. It is 0 while the program runs. */
export const EXIT_REASON_LENGTH_INDEX = 1;
/** This slot is 1 after a submission error, when the program's state is unknown. */
export const CHANNEL_ERROR_FLAG_INDEX = 2;
/** This slot is 1 while a thread uses the channel, and stays 1 if that thread is terminated. */
export const CHANNEL_IN_USE_INDEX = 3;

const MAX_RESPONSE_BYTES = 1_000_000;
/** How much of one handler's stderr is kept. The end is kept, because that is where a stack trace goes. */
const MAX_ERROR_OUTPUT_BYTES = 20_000;

/** Opens one end of a named pipe without blocking until the other end is opened. */
export function openNamedPipe(path: string, mode: 'r' | 'w'): number {
  const readWriteFd = openSync(path, 'r+');
  try {
    return openSync(path, mode);
  } finally {
    closeSync(readWriteFd);
  }
}

/** The grading thread's end of a channel. */
export class SubmissionPipeConnection {
  readonly #channel: SubmissionPipeChannel;
  readonly #input: number;
  readonly #output: number;
  readonly #errorOutput: number | undefined;
  #errorOutputPosition = 0;
  readonly #buffer = Buffer.allocUnsafe(MAX_RESPONSE_BYTES);

  constructor(channel: SubmissionPipeChannel) {
    this.#channel = channel;
    Atomics.store(channel.state, CHANNEL_IN_USE_INDEX, 1);
    this.#input = openNamedPipe(channel.input, 'w');
    this.#output = openNamedPipe(channel.output, 'r');
    this.#errorOutput = channel.errorOutput === undefined ? undefined : openSync(channel.errorOutput, 'a+');
  }

  /** Returns the lines that the program wrote to stderr since the last call, if the channel captures them. */
  readErrorOutput(): string[] {
    if (this.#errorOutput === undefined) return [];
    const { size } = fstatSync(this.#errorOutput);
    const start = Math.max(this.#errorOutputPosition, size - MAX_ERROR_OUTPUT_BYTES);
    const notice =
      start > this.#errorOutputPosition ? ['… (earlier output of this handler is not shown)'] : [];
    this.#errorOutputPosition = size;
    if (start >= size) return [];
    const length = readSync(this.#errorOutput, this.#buffer, 0, size - start, start);
    return [...notice, ...this.#buffer.toString('utf8', 0, length).trimEnd().split(/\r?\n/)];
  }

  /**
   * Writes `lineCount` lines and blocks until as many have come back.
   *
   * @throws SubmittedProgramError if the program exits or its response is too long.
   */
  exchange(text: string, lineCount = 1): string {
    Atomics.add(this.#channel.state, CHANNEL_MESSAGE_COUNT_INDEX, 1);
    const bytes = Buffer.from(`${text}\n`);
    try {
      for (let at = 0; at < bytes.length; ) at += writeSync(this.#input, bytes, at);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
    let length = 0;
    let linesReceived = 0;
    do {
      if (length === MAX_RESPONSE_BYTES)
        throw new SubmittedProgramError(`the response exceeded the limit of ${MAX_RESPONSE_BYTES / 1e6} MB.`);
      const bytesRead = readSync(this.#output, this.#buffer, length, MAX_RESPONSE_BYTES - length, null);
      if (bytesRead === 0) throw this.#waitForExitError();
      const chunk = this.#buffer.subarray(length, length + bytesRead);
      for (let at = chunk.indexOf(0x0a); at >= 0; at = chunk.indexOf(0x0a, at + 1)) linesReceived++;
      length += bytesRead;
    } while (linesReceived < lineCount);
    Atomics.add(this.#channel.state, CHANNEL_MESSAGE_COUNT_INDEX, 1);
    return this.#buffer.toString('utf8', 0, length - 1);
  }

  #waitForExitError(): SubmittedProgramError {
    const { state, exitReason } = this.#channel;
    Atomics.wait(state, EXIT_REASON_LENGTH_INDEX, 0);
    return new SubmittedProgramError(
      Buffer.from(exitReason.subarray(0, Atomics.load(state, EXIT_REASON_LENGTH_INDEX))).toString(),
    );
  }

  markCorrupted(): void {
    Atomics.store(this.#channel.state, CHANNEL_ERROR_FLAG_INDEX, 1);
  }

  close(): void {
    closeSync(this.#input);
    closeSync(this.#output);
    if (this.#errorOutput !== undefined) closeSync(this.#errorOutput);
    Atomics.store(this.#channel.state, CHANNEL_IN_USE_INDEX, 0);
  }
}
