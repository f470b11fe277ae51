/** Turns the bytes of a user's file into text. The command line, chat and the browser all decode files here. */
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { InvalidInputError, normalizeText } from '@quorum/util';

export class UnreadableTextError extends InvalidInputError {
  /** What is wrong, as a phrase that follows a colon. */
  readonly reason: string;
  /** Whether the file has a zero byte, which text never does. */
  readonly isBinary: boolean;

  constructor(fileName: string, line: number, isBinary: boolean) {
    const reason = isBinary
      ? `line ${line} has a zero byte, as in a binary or compressed file, or in UTF-16 without a byte order mark, which \`>>\` appends in Windows PowerShell`
      : `line ${line} has a character that is damaged or in another encoding`;
    super(`Cannot read ${fileName}: ${reason}. Save it as UTF-8 text.`);
    this.reason = reason;
    this.isBinary = isBinary;
  }
}

/** The Encoding Standard's “decode” (https://encoding.spec.whatwg.org/#decode). Invalid bytes become U+FFFD. */
export const decodeWithReplacement = (bytes: Uint8Array): string => legacyHookDecode(bytes);

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, which is what `>` writes in Windows PowerShell 5.1.
 *
 * @returns The text, with no byte order mark and with `\n` line endings.
 * @throws UnreadableTextError for anything else.
 */
export function decodeText(bytes: Uint8Array, fileName: string): string {
  const text = normalizeText(decodeWithReplacement(bytes));
  const isBinary = text.includes('\0');
  const index = text.indexOf(isBinary ? '\0' : '\uFFFD');
  if (index >= 0) throw new UnreadableTextError(fileName, text.slice(0, index).split('\n').length, isBinary);
  return text;
}
