import { kebabCase } from 'es-toolkit';
import { BookOpen } from 'lucide-react';
import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { ReservedAnswerGate } from './ReservedAnswerGate.tsx';

interface AnswerProps {
  readonly judged: JudgedProblemDetails;
  onOpenDesign(design: { readonly title: string; readonly text: string }): void;
}

/** The listed designs and a link to the model answer. Rendering it records that the user has seen the problem. */
export function Answer(props: AnswerProps) {
  return (
    <div className="problem-text">
      <ReservedAnswerGate problem={props.judged.problem}>
        <ListedDesigns {...props} />
      </ReservedAnswerGate>
    </div>
  );
}

function ListedDesigns({ judged, onOpenDesign }: AnswerProps) {
  const { problem, followUp, isTutorial, sizingOnly } = judged;
  const { data, error, mutate } = designApi.useQuery('design/answer', { problem, followUp }, LOAD_ONCE);
  if (error) return <ErrorMessage error={error} onRetry={() => mutate()} />;
  if (!data) return <Loading />;
  return (
    <>
      {!isTutorial && followUp === 0 && <ModelAnswerLink problem={problem} />}
      <section className="stack">
        <h2>{sizingOnly ? 'Designs that fit the load' : 'Accepted designs'}</h2>
        {data.designs.map((design) => (
          <button key={design.title} type="button" className="listed" onClick={() => onOpenDesign(design)}>
            {design.title}
          </button>
        ))}
      </section>
    </>
  );
}

/** Returns the id of a heading on the model answer's page. */
export const toHeadingId = (title: string): string => kebabCase(title);

export function ModelAnswerLink({ problem }: { readonly problem: string }) {
  return (
    <Link className="button primary" href={`/problems/${problem}/answer`}>
      <BookOpen /> Read the model answer
    </Link>
  );
}
