import './listing.css';
import { type Brief, readFlowDesign } from '@quorum/judge/notation';
import { createReadback } from '@quorum/judge/readback';
import { useEffect, useMemo, useRef } from 'react';
import { useStoredText } from '../lib/storage.ts';
import { ReadbackSections } from './ReadbackView.tsx';
import { readDesignTokens } from './tokens.ts';

interface DesignListingProps {
  readonly title?: string;
  readonly brief: Brief;
  /** It must have no mistakes. */
  readonly text: string;
  /** Lines count from 1. */
  readonly highlightedLine?: number;
  /** Who is about to run which line. */
  readonly positions?: readonly { readonly actor: string; readonly line: number }[];
}

/** A design to read, as notation or in plain English. The browser remembers which. */
export function DesignListing({
  title = 'Design',
  brief,
  text,
  highlightedLine,
  positions = [],
}: DesignListingProps) {
  const [mode, setMode] = useStoredText('judge/listing');
  const isEnglish = mode === 'english';
  const sections = useMemo(() => createReadback(brief, readFlowDesign(brief, text).design), [brief, text]);
  const body = useRef<HTMLElement>(null);
  const followedLine = highlightedLine ?? positions[0]?.line;
  // biome-ignore lint/correctness/useExhaustiveDependencies: The line is somewhere else in the other mode.
  useEffect(() => {
    const list = body.current;
    const row = list?.querySelector<HTMLElement>(`[data-line="${followedLine}"]`);
    if (list && row) list.scrollTop = row.offsetTop - (list.clientHeight - row.offsetHeight) / 2;
  }, [followedLine, isEnglish]);

  const markLine = (line: number) => ({
    'data-line': line,
    'aria-current': line === highlightedLine || undefined,
  });
  function renderActors(line: number) {
    const actors = new Set(positions.flatMap((one) => (one.line === line ? one.actor : [])));
    return (
      actors.size > 0 && (
        <span className="badge info" title="About to run this line">
          <span className="sr-only">Next for </span>
          {[...actors].join(', ')}
        </span>
      )
    );
  }

  return (
    <div className="design-listing">
      <header>
        <h2>{title}</h2>
        <fieldset className="modes" aria-label="Show the design as">
          <button type="button" aria-pressed={!isEnglish} onClick={() => setMode('notation')}>
            Notation
          </button>
          <button type="button" aria-pressed={isEnglish} onClick={() => setMode('english')}>
            Plain English
          </button>
        </fieldset>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard. */}
      <section ref={body} aria-label={title} tabIndex={0}>
        {isEnglish ? (
          <div className="readback stack">
            <ReadbackSections
              sections={sections}
              renderSentence={({ line, step }, content) =>
                step ? (
                  <div {...markLine(line)}>
                    {content}
                    {renderActors(line)}
                  </div>
                ) : (
                  <div>{content}</div>
                )
              }
            />
          </div>
        ) : (
          <ol>
            {text.split('\n').map((line, i) => (
              <li key={i} {...markLine(i + 1)}>
                <span className="number">{i + 1}</span>
                <DesignLine line={line} />
                {renderActors(i + 1)}
              </li>
            ))}
          </ol>
        )}
      </section>
    </div>
  );
}

/** One line of notation. If it wraps, the rest is indented further, so that it doesn't look like a statement. */
export function DesignLine({ line }: { readonly line: string }) {
  const statement = line.trimStart();
  return (
    <code className="design-line" style={{ marginInlineStart: `${line.length - statement.length}ch` }}>
      {[...readDesignTokens(statement)].map(({ text, tag }, i) =>
        tag ? (
          <span key={i} data-tag={tag}>
            {text}
          </span>
        ) : (
          text
        ),
      )}
    </code>
  );
}
