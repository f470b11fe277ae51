/** The prompts and spinners of `quorum setup`, which end the process if the person cancels. */
import * as prompts from '@clack/prompts';

/** Shells report this status for Ctrl-C. It keeps `quorum setup && quorum start` from going on. */
const EXIT_CANCELED = 130;

export interface Dialog {
  /** Returns a prompt's answer. */
  ask<T>(prompt: Promise<T | typeof prompts.CANCEL_SYMBOL>): Promise<T>;
  /** Shows a spinner while `work` runs. `work` must stop it with its result. */
  showProgress<T>(message: string, work: (spinner: prompts.SpinnerResult) => Promise<T>): Promise<T>;
}

/**
 * @param cancelMessage Says what a cancellation leaves unsaved.
 * @param afterCancel Prints whatever must follow that message. The process exits when it returns.
 */
export function createDialog(cancelMessage: string, afterCancel?: () => void): Dialog {
  return {
    async ask(prompt) {
      const answer = await prompt;
      if (!prompts.isCancel(answer)) return answer;
      prompts.cancel(cancelMessage);
      afterCancel?.();
      process.exit(EXIT_CANCELED);
    },
    async showProgress(message, work) {
      const spinner = prompts.spinner({ cancelMessage });
      spinner.start(message);
      // On Ctrl-C, the spinner ends the process itself, with status 0.
      const markCanceled = () => {
        afterCancel?.();
        process.exitCode = EXIT_CANCELED;
      };
      process.once('exit', markCanceled);
      try {
        return await work(spinner);
      } finally {
        process.off('exit', markCanceled);
      }
    },
  };
}

export function configurePrompts(): void {
  // Ctrl-D would otherwise close the input and leave the prompt unanswered.
  prompts.updateSettings({ aliases: { '\x04': 'cancel' } });
  // A pseudo-terminal can report a size of zero, at which the prompts wrap after every letter.
  process.stdout.columns ||= 80;
  process.stdout.rows ||= 24;
}
