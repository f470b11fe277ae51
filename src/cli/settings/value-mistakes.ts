/** Finds values in `.env` that would be read as something other than what their author meant. */
import type { Statement } from './statements.ts';

/** Matches `$(command)`, `${NAME}`, and a value or path that starts with `$NAME` or `%NAME%`. */
const SHELL_EXPANSION =
  /^\$\(.*\)$|\$\{[A-Z_]+(?::.*)?\}|^(?:file:)?(?:\$(?:env:)?[A-Z_]+|%[A-Z_]+%)(?:[/\\]|$)/;
/** `echo NAME=value >> .env` leaves this if the file didn't end with a line break. */
const SECOND_SETTING = /(?:\s[A-Z]{4,}|[A-Z]{2}_[A-Z_]{2,})=[^=]/;

/** Returns what is wrong and how to fix it, as words that follow the setting's name. They never quote the value. */
export function describeValueMistake({ source, value }: Statement): string | undefined {
  const [, quote, content = '', rest = ''] = /^[ \t]*(["'`])(.*?)\1(.*)$/s.exec(source) ?? [];
  if (quote !== "'" && SHELL_EXPANSION.test(value))
    return 'uses a shell’s variable or command, which Quorum doesn’t expand. Write the value itself, with ~ for your home folder, or put it in single quotation marks to use it as it is.';
  if (quote) {
    if (!/^\s*(?:#.*)?$/.test(rest))
      return 'has text after its closing quotation mark. Put the whole value in one pair of quotation marks.';
    if (quote === '"' && content.includes('\\n'))
      return 'has \\n in double quotation marks, where it means a line break. Use single quotation marks.';
    return undefined;
  }
  if (/^[“”„‘’‚«»]/.test(value))
    return 'is in curly quotation marks, which would become part of the value. Replace them with straight ones (").';
  if (/^["'`]/.test(value))
    return 'has a quotation mark that is never closed. End the value with the same straight mark.';
  if (/^(?:[^#]*[^\s#])?#/.test(source))
    return 'has a # that would cut its value short. Put the value in quotation marks, or put a space before the # if it starts a comment.';
  if (SECOND_SETTING.test(value))
    return 'seems to have a second setting on its line. Give each setting its own line, or put the value in quotation marks.';
  return undefined;
}
