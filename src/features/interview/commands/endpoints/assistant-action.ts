import type * as z from 'zod';
import type { MessageBlock } from '../../../../chat/index.ts';
import type { InterviewContext } from '../../services.ts';

/** An action of the `interviewer` tool, with which an MCP assistant conducts an interview. */
export interface AssistantAction<Input = unknown> {
  readonly description: string;
  /** The tool merges the fields of all its actions, so a name must mean the same in each. */
  readonly input: z.ZodObject & z.ZodType<Input>;
  /**
   * Returns what the assistant reads.
   * @throws UserError or InvalidInputError to tell the assistant what to correct.
   */
  run(input: Input, context: InterviewContext): Promise<string | MessageBlock[]>;
}
