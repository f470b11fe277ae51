import { CircleCheck, CircleHelp, CircleX, MessageCircleQuestionMark } from 'lucide-react';
import { lazy, type ReactNode, Suspense } from 'react';
import type { DesignTest, TestFinding } from '../../src/features/design/api.ts';
import {
  countTestDetails,
  getAnswerLabel,
  getTraceLabel,
  listLeadingPoints,
  MAX_LEADING_QUOTE_LENGTH,
} from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { NotTested } from './NotTested.tsx';
import { Opinion } from './Opinion.tsx';
import { useShownPart } from './shown-part.ts';

const TestTrace = lazy(() => import('./TestTrace.tsx'));

const FINDING_ICONS = {
  proof: CircleX,
  question: MessageCircleQuestionMark,
  passed: CircleCheck,
  undecided: CircleHelp,
} as const;

interface TestResultProps {
  readonly test: DesignTest;
  /** The offer to get what the test still lacks. */
  readonly children?: ReactNode;
}

/** One finding and the next step. The diagram and the details follow them, so that they fit a phone's first screen. */
export function TestResult({ test, children }: TestResultProps) {
  const { id, run, opinion, isComplete } = test;
  const [shown, show] = useShownPart();
  const hasRace = run?.failedVerdict?.test === 'Races';
  const { data } = designApi.useQuery('design/test-diagram', hasRace ? { id } : null, LOAD_ONCE);
  const diagram = run?.finding.kind === 'proof' ? data?.diagram : undefined;
  const showsDetails = shown === 'details';
  const points = listLeadingPoints(test);
  const leadingOpinion = opinion && !showsDetails && (points.length > 0 || !run) && (
    <Opinion opinion={opinion} points={points} maxQuoteLength={MAX_LEADING_QUOTE_LENGTH} />
  );
  const count = countTestDetails(test);
  return (
    <div className="test-result">
      <div className="stack">
        {run ? <LeadingFinding {...run.finding} /> : children}
        {!run && leadingOpinion}
        <div className="toolbar">
          {run?.canReadBack && (
            <button type="button" className="primary" onClick={() => show('readback')}>
              Read it back
            </button>
          )}
          <button
            type="button"
            className={(run ? !run.canReadBack : isComplete) ? 'primary' : undefined}
            onClick={() => show('answer')}
          >
            {getAnswerLabel(test)}
          </button>
          {run && (
            <button type="button" onClick={() => show('run')}>
              {getTraceLabel(test)}
            </button>
          )}
          {(run || opinion) && (
            <button
              type="button"
              aria-expanded={showsDetails}
              onClick={() => show(showsDetails ? undefined : 'details')}
            >
              {showsDetails ? 'Hide details' : 'Details'}
            </button>
          )}
          {count && !showsDetails && <p className="hint">{count}</p>}
        </div>
        {run && leadingOpinion}
        {showsDetails && opinion && <Opinion opinion={opinion} />}
        {showsDetails && run && <NotTested run={run} />}
        {run && children}
      </div>
      {diagram && (
        <DiagramImage src={diagram.url} width={diagram.width} height={diagram.height} alt={diagram.alt} />
      )}
      {run && shown === 'run' && (
        <Suspense>
          <TestTrace test={test} run={run} diagram={data?.diagram} onClose={() => show(undefined)} />
        </Suspense>
      )}
    </div>
  );
}

function LeadingFinding({ kind, title, question, words, paragraphs }: TestFinding) {
  const Icon = FINDING_ICONS[kind];
  return (
    <section className="card stack finding" data-kind={kind}>
      <h2>
        <Icon /> {title}
      </h2>
      {question && (
        <p>
          <strong>
            <InlineCode text={question} />
          </strong>
        </p>
      )}
      {words.length > 0 && (
        <blockquote>
          <strong>You wrote:</strong> <q>{words.join(' … ')}</q>
        </blockquote>
      )}
      {paragraphs.map((paragraph, i) => (
        <p key={i}>
          <InlineCode text={paragraph} />
        </p>
      ))}
    </section>
  );
}
