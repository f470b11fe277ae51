import type * as z from 'zod';
import type { Problem } from '../../../content/problems/index.ts';
import type { InterviewState } from '../rules/design.ts';
import type { InterviewEffect } from '../rules/effects.ts';
import type { InterviewContext } from '../services.ts';

/** A copy of an interview. Actions change it, and their caller saves it. */
export interface WorkingCopy {
  interview: InterviewState;
  /** What Quorum itself has to tell the candidate, such as a trace. */
  effects: readonly InterviewEffect[];
  readonly problem: Problem;
  /** What a model may quote: the text of the candidate's drawing, and their messages. */
  readonly messages: readonly string[];
}

export interface InterviewerAction<Input = unknown> {
  readonly description: string;
  readonly input: z.ZodObject & z.ZodType<Input>;
  /**
   * @returns Text for the model.
   * @throws InvalidInputError if the action is not possible, in words that tell the model what to do instead.
   */
  run(input: Input, copy: WorkingCopy, context: InterviewContext): string | Promise<string>;
}
