/** Chat shows and edits a long story one part at a time, because neither a message nor a form could hold all of it. */

/** Slack's forms take 3,000 characters, so this leaves room to add to a part. */
const MAX_PART_LENGTH = 2200;

/** Splits between paragraphs where it can, and otherwise between sentences or words. Joining the parts restores the text. */
export function splitIntoParts(text: string): string[] {
  if (text.length <= MAX_PART_LENGTH) return [text];
  // Half of a surrogate pair would not survive the trip through a form.
  const head = text.slice(0, MAX_PART_LENGTH).replace(/[\uD800-\uDBFF]$/, '');
  const end =
    ['\n\n', '. ', ' ']
      .map((separator) => head.lastIndexOf(separator) + separator.length)
      .find((index) => index > MAX_PART_LENGTH / 2) ?? head.length;
  return [text.slice(0, end), ...splitIntoParts(text.slice(end))];
}

/** A form trims its text, so the whitespace that separates the part from its neighbors is kept here. */
export const replacePart = (text: string, index: number, replacement: string): string =>
  splitIntoParts(text)
    .map((part, i) => (i === index ? part.replace(part.trim(), () => replacement.trim()) : part))
    .join('');
