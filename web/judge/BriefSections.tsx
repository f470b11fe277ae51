import { type Brief, listBriefSections } from '@quorum/judge/notation';
import { Markdown } from '../components/Markdown.tsx';

/** What the judge requires: the operations, the calls, the rules and the load. */
export function BriefSections({ brief }: { readonly brief: Brief }) {
  return listBriefSections(brief).map(({ title, items }) => (
    <section key={title} className="prose">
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
  ));
}
