import { ChevronRight, Circle, CircleCheck } from 'lucide-react';
import { Link } from 'wouter';
import type { CertificateProgress } from '../../src/features/exam/api.ts';

/** Lists what the certificate needs. Each open part links to its page, except the exam, which is on this one. */
export function Requirements({
  requirements,
  note,
}: Pick<CertificateProgress, 'requirements'> & { readonly note?: string }) {
  return (
    <section className="card stack">
      <h2>
        Certificate progress: {requirements.filter(({ isMet }) => isMet).length} of {requirements.length}
      </h2>
      {note && <p className="hint">{note}</p>}
      <ul className="requirements">
        {requirements.map(({ title, isMet, evidence, next }) => {
          const content = (
            <>
              {isMet ? (
                <CircleCheck role="img" aria-label="Done" />
              ) : (
                <Circle role="img" aria-label="To do" />
              )}
              <span>
                {title} {evidence.length > 0 && <span className="hint">{evidence.join(', ')}</span>}
              </span>
            </>
          );
          return (
            <li key={title} data-met={isMet}>
              {isMet || next.path === '/exam' ? (
                <div>{content}</div>
              ) : (
                <Link href={next.path}>
                  {content} <ChevronRight />
                </Link>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
