/** What the problem editor shows beside the text. */
import { createBrief } from '@quorum/judge/notation';
import type { parseProblem } from '@quorum/judge/problem-text';
import { memo, useState } from 'react';
import { parseArticleToRichText } from '../../adapters/web/rich-text.ts';
import reference from '../../docs/reference/problem-format.md';
import { designApi } from '../api/design.ts';
import { LoadingOrError } from '../components/Page.tsx';
import { RichText, WithoutLinks } from '../components/RichText.tsx';
import { BriefSections } from '../judge/BriefSections.tsx';

export const BriefPreview = memo(({ problem }: Pick<ReturnType<typeof parseProblem>, 'problem'>) => (
  <div className="problem-text">
    {problem ? (
      <WithoutLinks>
        <p className="hint">This is what a design must do, according to your text.</p>
        <BriefSections brief={createBrief(problem.specification)} />
      </WithoutLinks>
    ) : (
      <p className="hint">Fix the marked errors to see the brief.</p>
    )}
  </div>
));

/** The app doesn't serve the other documents, so a link to one keeps only its text. */
const REFERENCE_SECTIONS = reference
  .replace(/\[([^\]]+)\]\((?!https?:)[^)]+\)/g, '$1')
  .split(/^#{2,} /m)
  .map((section) => {
    const [heading = '', ...lines] = section.split('\n');
    return { title: heading.replace(/^# |`/g, ''), nodes: parseArticleToRichText(lines.join('\n')) };
  });

export const FormatReference = memo(() => (
  <div className="problem-text">
    {REFERENCE_SECTIONS.map(({ title, nodes }) => (
      <section key={title} className="prose">
        <h2>{title}</h2>
        <RichText nodes={nodes} />
      </section>
    ))}
  </div>
));

export function Templates({ onChoose }: { onChoose(text: string): void }) {
  const { data, error, mutate } = designApi.useQuery('design/templates', {});
  const [chosenId, setChosenId] = useState<string>();
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  const chosen = data.templates.find(({ id }) => id === chosenId) ?? data.templates[0];
  if (!chosen) return <p className="problem-text hint">There are no templates.</p>;
  return (
    <div className="problem-text">
      <div className="toolbar">
        <select aria-label="Template" value={chosen.id} onChange={({ target }) => setChosenId(target.value)}>
          {data.templates.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
        <button type="button" onClick={() => onChoose(chosen.text)}>
          Copy to a new problem
        </button>
      </div>
      <div className="prose">
        <pre>{chosen.text}</pre>
      </div>
    </div>
  );
}
