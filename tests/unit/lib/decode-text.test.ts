import { expect, it } from 'vitest';
import { decodeText } from '../../../src/lib/decode-text.ts';

it.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-16LE', (text: string) => Buffer.from(text, 'utf16le')],
  ['UTF-16BE', (text: string) => Buffer.from(text, 'utf16le').swap16()],
])('decodes %s with a byte order mark', (_name, encode) => {
  expect(decodeText(encode('\ufeff# é 📱\r\na\rb'), 'a.txt')).toBe('# é 📱\na\nb');
});

it('takes a file without a byte order mark for UTF-8', () => {
  expect(decodeText(Buffer.from('# é 📱\r\n'), 'a.txt')).toBe('# é 📱\n');
});

it.each([
  ['Latin-1', Buffer.from('a\r\n# café', 'latin1'), /a\.txt: line 2 .* another encoding/],
  ['UTF-16LE without a mark', Buffer.from('é', 'utf16le'), /line 1 .* UTF-16 without a byte order mark/],
  ['UTF-16BE without a mark', Buffer.from('a', 'utf16le').swap16(), /UTF-16 without a byte order mark/],
  ['UTF-16 that was cut off', Buffer.from('\ufeffab', 'utf16le').subarray(0, -1), /damaged/],
])('refuses %s, and says why', (_name, bytes, message) => {
  expect(() => decodeText(bytes, 'a.txt')).toThrow(message);
});
