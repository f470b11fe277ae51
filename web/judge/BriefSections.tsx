import { type Brief, listBriefSections } from '@quorum/judge/notation';
import { Markdown } from '../components/Markdown.tsx';

/** What the judge requires: the operations, the calls, the rules and the load. */
export function BriefSections({ brief }: { readonly brief: Brief }) {
  return listBriefSections(brief).map((section) => <BriefSection key={section.title} {...section} />);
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
            <Markdown source={item} isInline />
          </li>
        ))}
      </ul>
    </section>
  );
}
