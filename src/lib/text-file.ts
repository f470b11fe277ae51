import { readFileSync } from 'node:fs';
import { decodeText } from './decode-text.ts';

/**
 * Reads content or input that a person wrote, so that parsers get the same text whichever editor saved it.
 *
 * @param file A path, or a file descriptor such as 0 for standard input. The file may be UTF-8, or UTF-16 with a byte order mark.
 * @returns The text, with no byte order mark and with `\n` line endings.
 * @throws Error with the system's `code`, such as `ENOENT`, if the file cannot be read.
 * @throws UnreadableTextError if it has any other encoding.
 */
export const readTextFile = (file: string | number): string => decodeText(readFileSync(file), String(file));
