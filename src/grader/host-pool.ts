import { JavaToolchain } from './java/index.ts';
import type { SubmittedCode } from './language.ts';
import type { SubmissionPipeChannel } from './lines/channel.ts';
import { type SubmissionProcess, startSubmissionProcess } from './lines/host.ts';
import type { ProcessLaunchSpec } from './lines/launch.ts';

/**
 * Passed when submissions are the user's own and may run with the user's privileges. Without it,
 * TypeScript and Java run only in their sandboxes and commands never run.
 */
export interface TrustedLocalGradingOptions {
  /** Receives warnings for the author of a submission that still runs. */
  onWarning(message: string): void;
}

/**
 * How many programs may stay idle waiting for their submission's next seeds, and for how long. A JVM takes
 * about 100 MB.
 */
const IDLE_LIMITS = { maxHosts: 4, timeoutMs: 10_000 };

/**
 * Manages submissions that run as separate processes. Each is started on demand and lent to one grading
 * thread at a time.
 */
export class SubmissionProcessPool {
  readonly #responseTimeoutMs: number;
  /** Whether submissions are the user's own. */
  readonly isLocal: boolean;
  #closed = false;
  readonly #java: JavaToolchain;
  readonly #all = new Set<SubmissionProcess>();
  /** The idle hosts, longest idle first. */
  readonly #idle = new Map<SubmissionProcess, { readonly key: string; readonly timer: NodeJS.Timeout }>();

  /** @param responseTimeoutMs How long a program may take to respond to one event. */
  constructor(responseTimeoutMs: number, localOptions?: TrustedLocalGradingOptions) {
    this.#responseTimeoutMs = responseTimeoutMs;
    this.isLocal = localOptions !== undefined;
    this.#java = new JavaToolchain(this.isLocal, localOptions?.onWarning);
  }

  /**
   * Explains why Java cannot be graded, or resolves with undefined if it can. The first call runs the
   * sandbox's self-test.
   */
  getJavaUnavailableReason(): Promise<string | undefined> {
    return this.#java.getUnavailableReason();
  }

  /**
   * Calls `work` with the channel to the submission's process, or with undefined for TypeScript, which has no
   * process.
   *
   * @throws SubmittedProgramError if the submission does not compile.
   */
  async withChannel<T>(
    code: SubmittedCode & { readonly kind?: string },
    work: (line: SubmissionPipeChannel | undefined) => Promise<T>,
  ): Promise<T> {
    if ((code.language ?? 'typescript') === 'typescript') return work(undefined);
    // The Java harness turns stderr into notes itself.
    const capturesStderr = code.kind === 'trace' && code.language === 'other';
    const key = JSON.stringify([code.command, code.source, capturesStderr]);
    const host =
      [...this.#idle].find(([host, idle]) => idle.key === key && host.isReusable())?.[0] ??
      (await startSubmissionProcess(
        (directory) => this.#launch(code, directory),
        this.#responseTimeoutMs,
        capturesStderr,
      ));
    this.#removeFromIdle(host);
    this.#all.add(host);
    try {
      if (this.#closed) throw new Error('the grader was closed while a program was starting');
      return await work(host.channel);
    } catch (error) {
      host.stop();
      throw error;
    } finally {
      await this.#release(host, key);
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    await Promise.all([...this.#all].map((host) => this.#close(host)));
  }

  async #launch({ language, source, command }: SubmittedCode, directory: string): Promise<ProcessLaunchSpec> {
    if (language === 'java') return this.#java.prepareLaunch(source, directory);
    if (!this.isLocal || !command) throw new Error('commands can only be graded locally');
    return { command };
  }

  async #release(host: SubmissionProcess, key: string): Promise<void> {
    if (!host.isReusable()) return this.#close(host);
    this.#idle.set(host, { key, timer: setTimeout(() => void this.#close(host), IDLE_LIMITS.timeoutMs) });
    const [oldest] = this.#idle.keys();
    if (oldest && this.#idle.size > IDLE_LIMITS.maxHosts) await this.#close(oldest);
  }

  #removeFromIdle(host: SubmissionProcess): void {
    clearTimeout(this.#idle.get(host)?.timer);
    this.#idle.delete(host);
  }

  async #close(host: SubmissionProcess): Promise<void> {
    this.#removeFromIdle(host);
    await host.close();
    this.#all.delete(host);
  }
}
