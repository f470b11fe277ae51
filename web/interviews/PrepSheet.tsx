import { useState } from 'react';
import { interviewApi } from '../api/interviews.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';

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
      {isOpen && !data && (error ? <ErrorMessage error={error} /> : <Loading />)}
      {data?.pages.map(({ title, paragraphs }) => (
        <section key={title}>
          <h3>{title}</h3>
          <Markdown source={paragraphs.join('\n\n')} />
        </section>
      ))}
    </details>
  );
}
