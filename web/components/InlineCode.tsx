/** Shows text in backticks as code. Unlike `Markdown`, it needs no parser and leaves everything else as written. */
export function InlineCode({ text }: { readonly text: string }) {
  return text.split('`').map((part, i) => (i % 2 === 1 ? <code key={i}>{part}</code> : part));
}
