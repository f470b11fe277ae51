/** Explains mistakes that a learner can't see: characters that are invisible, or that look like other ones. */

import type { Line } from './lines.ts';
import { listTokensOn } from './mistakes.ts';
import type { Mistake } from './syntax.ts';

/** Tabs and visible spaces, such as the no-break space, are left out because they work as spaces. */
const INVISIBLE = /(?![\t\v\f])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800]/u;

const INVISIBLE_NAMES: Readonly<Record<string, string>> = {
  '\u00ad': 'soft hyphen',
  '\u200b': 'zero-width space',
  '\u200c': 'zero-width non-joiner',
  '\u200d': 'zero-width joiner',
  '\u200e': 'left-to-right mark',
  '\u200f': 'right-to-left mark',
  '\u2028': 'line separator',
  '\u2060': 'word joiner',
  '\ufeff': 'byte order mark',
};

const RETYPE_LETTER = 'Retype the word in Latin letters.';

/** Each has a pattern, a name and advice. Unicode's compatibility forms, such as a full-width comma, need no entry. */
const LOOK_ALIKES: readonly (readonly [RegExp, string, string])[] = [
  [/\p{Script=Cyrillic}/u, 'a Cyrillic letter', RETYPE_LETTER],
  [/\p{Script=Greek}/u, 'a Greek letter', RETYPE_LETTER],
  // Phones and word processors turn two hyphens into a dash.
  [/[\p{Pd}\u2212]/u, 'a typographic dash', 'Type `-`, or `--` to start a comment.'],
  [/[\u00b4\u02b9\u02bc\u201a\u201b\u201e\u2032\u2033]/u, 'a mark that looks like a quote', "Type `'`."],
  [/[\u02d0\u2236\ua789]/u, 'a symbol that looks like a colon', 'Type `:`.'],
  [/[\u00d7\u2217]/u, 'a multiplication sign', 'Type `*`.'],
  [/[\u2044\u2215]/u, 'a symbol that looks like a slash', 'Type `/`.'],
  [/\ufffd/u, 'a character that could not be decoded', 'Retype it, and save the file as UTF-8.'],
];

/** @returns Undefined for a character that is what it appears to be. */
function describeCharacter(character: string, column: number): string | undefined {
  if (/[ -~\t]/.test(character)) return undefined;
  const codePoint = `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}`;
  if (INVISIBLE.test(character))
    return `Column ${column} has an invisible ${INVISIBLE_NAMES[character] ?? 'character'} (${codePoint}). Delete it, or retype the line.`;
  const plain = character.normalize('NFKC');
  const [, name, advice] = /^[!-_a-~]+$/.test(plain)
    ? [undefined, `a character that looks like \`${plain}\``, `Type \`${plain}\`.`]
    : (LOOK_ALIKES.find(([pattern]) => pattern.test(character)) ?? []);
  return name && `Column ${column} has \`${character}\` (${codePoint}), ${name}. ${advice}`;
}

/** Rewords each syntax error whose line has such a character in its indentation or its tokens, so that it names the first one. */
export function explainHiddenCharacters(lines: readonly Line[], mistakes: readonly Mistake[]): Mistake[] {
  return mistakes.map((mistake) => {
    const { line } = mistake;
    const found = listTokensOn(lines, line)
      .flatMap(({ source, column, margin = '' }) =>
        [...(margin + source.trim())].map((character, index) => ({
          character,
          column: column - margin.length + index,
        })),
      )
      .map(({ character, column }) => ({
        line,
        column,
        message: describeCharacter(character, column) ?? '',
      }));
    return found.find(({ message }) => message) ?? mistake;
  });
}
