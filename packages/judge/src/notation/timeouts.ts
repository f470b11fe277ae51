/** Recognizes a call's `on timeout`, and names that spelling in the errors of lines that try another. */
import { isWord, type Token } from './tokens.ts';

const SPELLINGS = ['on timeout', 'on time out', 'on time-out'].flatMap((one) => [one, `else ${one}`]);

/** Returns how many tokens the clause's keyword takes at this index, which is 0 if it isn't there. */
export const measureTimeoutKeyword = (tokens: readonly Token[], index = 0): number =>
  isWord(tokens[index], 'on', 'else')
    ? (SPELLINGS.map((one) => one.split(' ')).find((words) =>
        words.every((word, offset) => isWord(tokens[index + offset], word)),
      )?.length ?? 0)
    : 0;

export const startsTimeoutClause = (tokens: readonly Token[] = []): boolean =>
  measureTimeoutKeyword(tokens) > 0;

/** Whether a line is the clause, or a call that has it. Elsewhere, `timeout` can be the name of a column or a table. */
export const hasTimeoutClause = (tokens: readonly Token[]): boolean =>
  startsTimeoutClause(tokens) ||
  (isWord(tokens[0], 'call') && tokens.some((_, index) => measureTimeoutKeyword(tokens, index) > 0));

/** Whether the start of a line is a call that doesn't have the clause yet. */
export const canAddTimeoutClause = (tokens: readonly Token[]): boolean =>
  isWord(tokens[0], 'call') && !hasTimeoutClause(tokens);

/** @param verb That of the statement that the clause follows. */
export function explainMisplacedTimeout(verb: string | undefined): string {
  const rule = '`on timeout` belongs right after a `call` that has a line of its own.';
  return verb === 'wait'
    ? `${rule} A \`wait\` that runs out takes its \`else\`.`
    : `${rule} A read or a write that times out is tried as a crash.`;
}

const ADVICE =
  'To say what happens when a call times out, put `on timeout:` and its steps after the call, as in `on timeout: return retry`. It takes no duration, because the judge tries a timeout on every call.';

/** @param index That of the word `timeout`, in a line that doesn't parse. */
function adviseOnClause(tokens: readonly Token[], index: number): string | undefined {
  const [next, afterNext] = tokens.slice(index + 1).filter((token) => !isWord(token, ':'));
  if (isWord(tokens[0], 'select', 'insert', 'update', 'delete'))
    return explainMisplacedTimeout(tokens[0]?.value);
  if (isWord(tokens[index - 2], ';')) return 'Leave out the semicolon before `on timeout`.';
  if (!next) return '`on timeout:` needs at least one step, such as `return retry`.';
  return next.kind === 'number' || (isWord(next, 'after', 'of', '(') && afterNext?.kind === 'number')
    ? '`on timeout` takes no duration, because the judge tries a timeout on every call. Write only its steps, as in `on timeout: return retry`.'
    : undefined;
}

/** Returns advice for a line that has a mistake, if it seems to be about a call's timeout. */
export function adviseOnTimeout(
  tokens: readonly Token[],
  { isInFlow, isUnexpected }: { readonly isInFlow: boolean; readonly isUnexpected: boolean },
): string | undefined {
  if (!isInFlow) return startsTimeoutClause(tokens) ? 'Indent `on timeout` below its `call`.' : undefined;
  const index = tokens.findIndex(
    (token, position) =>
      isWord(token, 'timeout', 'timeouts', 'time-out', 'timed_out', 'timedout', 'timeouterror') ||
      (isWord(token, 'time', 'times', 'timed') && isWord(tokens[position + 1], 'out')),
  );
  if (index === -1) return undefined;
  if (isWord(tokens[index - 1], 'on')) return isUnexpected ? adviseOnClause(tokens, index) : undefined;
  const isBeforeSteps = !tokens
    .slice(0, index)
    .some((token) => isWord(token, ':', 'then', 'return', 'where'));
  const isCompared = isWord(tokens[index + 1], '<', '>', '<=', '>=', '+', '-');
  const words = 'call if else elif elsif on when catch except exception timeout'.split(' ');
  return isBeforeSteps && !isCompared && isWord(tokens[0], ...words) ? ADVICE : undefined;
}
