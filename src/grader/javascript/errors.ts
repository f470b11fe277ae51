import { MAX_STACK_FRAMES, type SubmissionStackFrame, SubmittedProgramError } from '../program.ts';
import {
  type ExhaustedResource,
  MAX_SANDBOX_MEMORY_BYTES,
  type ScriptException,
  SUBMISSION_FILE_NAME,
} from './engine.ts';

/** Matches the submission's frames in both engines: `at Raft.apply (submission:12:5)` and `at submission:12:5`. */
const FRAME_PATTERN = new RegExp(
  `\\bat (?:([\\p{L}\\d_$#.<> [\\]]{1,120}) \\()?${SUBMISSION_FILE_NAME}:(\\d{1,6})`,
  'gu',
);

const parseStackFrames = (stack: string): SubmissionStackFrame[] =>
  Array.from(stack.matchAll(FRAME_PATTERN), ([, name = '', line]) => ({
    // V8 names the receiver, which for an exported function is only the module's exports.
    function: name.replace(/^(Object|exports)\.|<anonymous>| \[as .*/g, '').replace(/\.$/, ''),
    line: Number(line),
  })).slice(0, MAX_STACK_FRAMES);

/** Explains to the submission's author why the call at `location`, such as `onTimer('election') on n1`, ended early. */
export function createScriptError(
  { message = 'threw a value that could not be read', stack }: ScriptException,
  location: string,
  exhausted?: ExhaustedResource,
): SubmittedProgramError {
  const text = String(message).slice(0, 400);
  const lineMatch = new RegExp(`${SUBMISSION_FILE_NAME}:(\\d{1,6})`).exec(String(stack));
  const createError = (reason: string) =>
    new SubmittedProgramError(reason, lineMatch ? Number(lineMatch[1]) : undefined, {
      frames: parseStackFrames(String(stack)),
      isRunLimit: exhausted === 'run',
    });
  if (exhausted === 'event') return createError(`${location} did not finish. Check for an infinite loop.`);
  if (exhausted === 'run')
    return createError(
      `The nodes exceeded the CPU limit for one run, which is about 100 times what Raft needs. Execution stopped at: ${location}.`,
    );
  if (exhausted === 'memory' || /out of memory$|string too long$/.test(text))
    return createError(
      `${location} exceeded the memory limit of ${MAX_SANDBOX_MEMORY_BYTES / 2 ** 20} MB, which is shared by all nodes.`,
    );
  if (/stack overflow|Maximum call stack size/.test(text))
    return createError(
      `${location} overflowed the stack. Check for infinite recursion or a circular reference in a message.`,
    );
  return createError(`${location}: ${text}`);
}
