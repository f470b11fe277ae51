import { createContext, createElement, type ReactNode, use } from 'react';
import type { RichTextElement, RichTextNode } from '../../adapters/web/wire.ts';

/**
 * Lets a view replace elements, for example to make a command clickable or to attach a glossary definition. Returning
 * undefined keeps the default rendering.
 */
export const RichTextOverride = createContext<((element: RichTextElement) => ReactNode) | undefined>(
  undefined,
);

const renderLinkText = ({ tag, has }: RichTextElement) => (tag === 'a' ? renderNodes(has) : undefined);

/** Shows every link in its children's Markdown as plain text, for text that a user wrote. */
export function WithoutLinks({ children }: { readonly children: ReactNode }) {
  return <RichTextOverride value={renderLinkText}>{children}</RichTextOverride>;
}

const PLAIN_TAGS: ReadonlySet<string> = new Set([
  'p',
  'strong',
  'em',
  's',
  'code',
  'pre',
  'ul',
  'ol',
  'li',
  'blockquote',
  'table',
  'thead',
  'tbody',
  'tr',
  'th',
  'td',
]);

/**
 * Renders parsed Markdown. It never interprets HTML, and an unknown tag or a link that is not HTTP becomes plain text.
 * Each top-level block takes its direction from its own first letters.
 */
export function RichText({ nodes }: { readonly nodes: readonly RichTextNode[] }) {
  return renderNodes(nodes, 'auto');
}

function renderNodes(nodes: readonly RichTextNode[] = [], dir?: 'auto'): ReactNode {
  return nodes.map((node, i) =>
    typeof node === 'string' ? node : <Element key={i} node={node} dir={dir} />,
  );
}

function Element({ node, dir }: { readonly node: RichTextElement; readonly dir?: 'auto' }) {
  const replacement = use(RichTextOverride)?.(node);
  if (replacement !== undefined) return replacement;
  if (node.tag === 'br') return <br />;
  if (node.tag === 'time') return <LocalTime epochMs={node.at ?? 0} />;
  const children = renderNodes(node.has);
  if (node.tag === 'symbol')
    return (
      <span role="img" aria-label={node.label}>
        {children}
      </span>
    );
  if (node.tag === 'a' && /^https?:\/\//i.test(node.href ?? ''))
    return (
      <a href={node.href} target="_blank" rel="noopener noreferrer nofollow">
        {children}
      </a>
    );
  if (!PLAIN_TAGS.has(node.tag)) return children;
  return createElement(
    node.tag,
    { dir, start: node.start, tabIndex: node.tag === 'pre' || node.tag === 'table' ? 0 : undefined },
    children,
  );
}

/** Shows a time in the reader's time zone, with the date unless it is today. */
export function LocalTime({ epochMs }: { readonly epochMs: number }) {
  const date = new Date(epochMs);
  if (Number.isNaN(date.getTime())) return null;
  const isToday = date.toDateString() === new Date().toDateString();
  const text = date.toLocaleString(undefined, {
    ...(!isToday && { weekday: 'short', day: 'numeric', month: 'short' }),
    hour: '2-digit',
    minute: '2-digit',
  });
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString()}>
      {text}
    </time>
  );
}
