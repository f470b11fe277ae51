import { summarizeVerdict } from '@quorum/judge/report';
import { PencilRuler } from 'lucide-react';
import { Link } from 'wouter';
import { designApi } from '../api/design.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { VERDICT_STYLES } from '../judge/VerdictView.tsx';
import { LOAD_ONCE } from '../lib/api.ts';

/** One option of a model answer as a listed design, with the verdict that the judge gives it now. */
export function JudgedOption({ problem, path }: { readonly problem: string; readonly path: string }) {
  const { data, error, mutate } = designApi.useQuery('design/listed', { problem, path }, LOAD_ONCE);
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!data)
    return (
      <p className="judged-option hint" aria-busy>
        Judging this design…
      </p>
    );
  const { verdict, diagram, text } = data;
  const { tone, Icon } = VERDICT_STYLES[verdict.verdict];
  const { title, reason } = summarizeVerdict(verdict);
  return (
    <div className="judged-option">
      <p className="toolbar">
        <strong>{data.title}</strong>
        <span className={`badge ${tone}`}>
          <Icon /> {title}
        </span>
      </p>
      <p>
        <InlineCode text={reason} />
      </p>
      <details>
        <summary>The design{diagram && ' and its counterexample'}</summary>
        <pre>{text.trimEnd()}</pre>
        {diagram && (
          <DiagramImage src={diagram.url} width={diagram.width} height={diagram.height} alt={diagram.alt} />
        )}
      </details>
      <Link className="button" href={`/problems/${problem}?tab=verdict`} state={{ openedDesign: data }}>
        <PencilRuler /> Open and change it
      </Link>
    </div>
  );
}
