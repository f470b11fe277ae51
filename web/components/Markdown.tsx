import { useMemo } from 'react';
import { parseMarkdownToRichText } from '../../adapters/web/rich-text.ts';
import { RichText } from './RichText.tsx';

interface MarkdownProps {
  readonly source: string;
  /** True to render a single paragraph without its `<p>`, as in a button or a table cell. */
  readonly isInline?: boolean;
}

/** Renders the same Markdown subset as chat. HTML in the source is shown as text. */
export function Markdown({ source, isInline }: MarkdownProps) {
  const nodes = useMemo(() => parseMarkdownToRichText(source), [source]);
  if (isInline)
    return (
      <RichText
        nodes={nodes.flatMap((node) =>
          typeof node !== 'string' && node.tag === 'p' ? (node.has ?? []) : node,
        )}
      />
    );
  return (
    <div className="prose">
      <RichText nodes={nodes} />
    </div>
  );
}
