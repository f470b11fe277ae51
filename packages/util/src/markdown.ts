/** Puts plain text into Markdown, and takes it out again. */

/** Each alternative matches one character that could start or end markup where it stands. */
const MARKUP_CHARACTER = new RegExp(
  [
    /[\\*_`~[\]|]/,
    // A quote, heading or list
    /^[>#+=-]|(?<=^\d{1,9})[.)](?!\S)/,
    // A mention, an HTML tag or an entity
    /<(?=\S)|@(?=everyone|here)|&(?=#?\w{1,32};)/,
    // A web address or an invitation, which nobody should be able to offer as a link in the bot's name
    /:(?=\/\/)|(?<=mailto):|(?<=discord(?:app)?)\.(?=gg|com)/,
    // One of the tags of `MessageBlock`
    /(?<=\{(?:time|channel|command)):/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gim',
);

/**
 * Returns Markdown that reads exactly as this text, and holds no formatting, link, mention or tag. Every adapter shows
 * a character after a backslash as it is. Indentation becomes no-break spaces, because Markdown drops ordinary ones.
 */
export const escapeMarkdown = (plainText: string): string =>
  plainText
    .replace(/^[ \t]+/gm, (indent) => indent.replaceAll('\t', '    ').replaceAll(' ', '\u00a0'))
    .replace(MARKUP_CHARACTER, '\\$&');

/** An escape and code are matched too, so that what they hold is skipped. */
const ITALIC_MARK = /\\.|`[^`\n]+`|((?<!\*)\*(?!\*)|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}]))/gu;

/** The judge uses only bold and code, so any mark of italics in its text belongs to a problem or a design that it quotes. */
export const escapeItalics = (markdown: string): string =>
  markdown.replace(ITALIC_MARK, (match, mark?: string) => (mark ? `\\${mark}` : match));

const ESCAPE = /\\([!-/:-@[-`{-~])/g;

/** Removes only the escapes, for a file or a model's prompt, in which the other marks read well enough. */
export const unescapeMarkdown = (markdown: string): string => markdown.replace(ESCAPE, '$1');

const INLINE_MARKUP = new RegExp(
  `${ESCAPE.source}|${/`([^`]*)`|\[((?:\\.|[^\\[\]])+)\]\([^[)]*\)|[*`]/.source}`,
  'g',
);

/** Removes escapes, emphasis and link syntax, which labels and images cannot display. An asterisk inside code is kept. */
export const stripMarkdown = (markdown: string): string =>
  markdown.replace(
    INLINE_MARKUP,
    (_, escaped?: string, code?: string, label?: string) =>
      escaped ?? code ?? (label === undefined ? '' : stripMarkdown(label)),
  );
