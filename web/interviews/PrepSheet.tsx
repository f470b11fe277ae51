import { useState } from 'react';
import { interviewApi } from '../api/interviews.ts';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';

/** The sheet loads only once it is unfolded, because that counts as seeing the problem. */
export function PrepSheet(source: { readonly interviewId: number } | { readonly lobbyId: number }) {
  const [isOpen, setOpen] = useState(false);
  const { data, error } = interviewApi.useQuery(
    'lobbyId' in source ? 'mock/lobby-sheet' : 'mock/sheet',
    isOpen ? source : null,
  );
  return (
    <details className="prep-sheet" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>Prep sheet</summary>
      {isOpen && !data && <LoadingOrError error={error} />}
      {data?.pages.map(({ title, paragraphs }) => (
        <section key={title}>
          <h3>{title}</h3>
          <Markdown source={paragraphs.join('\n\n')} />
        </section>
      ))}
    </details>
  );
}
