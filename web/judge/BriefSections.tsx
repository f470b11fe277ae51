import { type Brief, listBriefSections, summarizeBrief } from '@quorum/judge/notation';
import { escapeItalics } from '@quorum/util';
import { type ReactNode, useMemo, useState } from 'react';
import { Markdown } from '../components/Markdown.tsx';

const renderSection = ({ title, items }: Parameters<typeof BriefSection>[0]): ReactNode => (
  <BriefSection key={title} title={title} items={items.map(escapeItalics)} />
);

/** What the judge requires: the operations, the calls, the rules and the load. */
export function BriefSections({ brief }: { readonly brief: Brief }) {
  return listBriefSections(brief).map(renderSection);
}

interface BriefSummaryProps {
  readonly brief: Brief;
  /** The text above the brief, which counts toward its two minutes. */
  readonly introduction?: string;
  /** They appear only with the details. */
  readonly children?: ReactNode;
}

/** The switch is above the sections, so that it stays in place when they grow. */
export function BriefSummary({ brief, introduction, children }: BriefSummaryProps) {
  const [showsDetails, setShowsDetails] = useState(false);
  const { sections, note } = useMemo(() => summarizeBrief(brief, introduction), [brief, introduction]);
  return (
    <>
      <div className="toolbar">
        <button type="button" aria-expanded={showsDetails} onClick={() => setShowsDetails(!showsDetails)}>
          {showsDetails ? 'Hide details' : 'Show details'}
        </button>
        {!showsDetails && <span className="hint">{note}</span>}
      </div>
      {showsDetails ? <BriefSections brief={brief} /> : sections.map(renderSection)}
      {showsDetails && children}
    </>
  );
}

/** The title and the items are Markdown. */
export function BriefSection({
  title,
  items,
}: {
  readonly title: string;
  readonly items: readonly string[];
}) {
  return (
    <section className="prose">
      <h2>
        <Markdown source={title} isInline />
      </h2>
      <ul>
        {items.map((item) => (
          <li key={item}>
            <BriefItem item={item} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** A follow-up's mark becomes a badge, because bold text is easy to miss among the headings. */
function BriefItem({ item }: { readonly item: string }) {
  const [prefix = '', mark] = /^\*\*(New|Changed):\*\* /.exec(item) ?? [];
  return (
    <>
      {mark && <span className="badge info">{mark}</span>}{' '}
      <Markdown source={item.slice(prefix.length)} isInline />
    </>
  );
}
