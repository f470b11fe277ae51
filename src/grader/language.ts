/** `typescript` includes JavaScript. `other` is a standalone program that speaks the JSON-lines protocol. */
export type SubmissionLanguage = 'typescript' | 'java' | 'other';

/** For comparison, a large Raft solution has 30,000 characters. */
export const MAX_SUBMISSION_CHARACTERS = 500_000;

/** The code or command to grade. */
export interface SubmittedCode {
  /** The contents of the file, or a bundle of several (see source-files.ts). It is empty if `command` is set. */
  readonly source: string;
  /** The default is `typescript`. */
  readonly language?: SubmissionLanguage;
  /**
   * The program and its arguments, for the language `other`. It runs only in local grading, never in the bot.
   */
  readonly command?: readonly string[];
}

/** Detects Java by the file extension or by a line that only Java would have. Anything else is TypeScript. */
export function detectSubmissionLanguage(source: string, fileName = ''): SubmissionLanguage {
  return /\.java$/i.test(fileName) ||
    /^\/{4} FILE: .{1,200}\.java\r?$/m.test(source) ||
    /^[ \t]{0,40}(?:import (?:quorum|java)\.[\w.*]{1,80};|public (?:final )?class \w)/m.test(source)
    ? 'java'
    : 'typescript';
}
