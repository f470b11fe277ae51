import { truncateAtWord } from '@quorum/util';
import { MessageSquareText } from 'lucide-react';
import type { ModelOpinion, OpinionPoint } from '../../src/features/design/api.ts';
import {
  formatOpinionTitle,
  NO_OPINION_TEXT,
  OPINION_KIND_LABELS,
} from '../../src/features/design/browser.ts';

interface OpinionProps {
  readonly opinion: ModelOpinion;
  /** The default is all of them. */
  readonly points?: readonly OpinionPoint[];
  readonly maxQuoteLength?: number;
}

export function Opinion({ opinion, points = opinion.points, maxQuoteLength = Infinity }: OpinionProps) {
  return (
    <section className="card stack opinion">
      <h2>
        <MessageSquareText /> {formatOpinionTitle(opinion)}
      </h2>
      {points.length === 0 && <p>{NO_OPINION_TEXT}</p>}
      {points.map(({ kind, words, missing, text }, i) => (
        <p key={i}>
          <strong>{OPINION_KIND_LABELS[kind]}:</strong>{' '}
          {words === undefined ? `${missing}.` : <q>{truncateAtWord(words, maxQuoteLength)}</q>} {text}
        </p>
      ))}
    </section>
  );
}
