import './design-test.css';
import { ArrowLeft, ArrowRight } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { Link, useParams, useSearchParams } from 'wouter';
import type { DesignTest, SubmissionDetails } from '../../src/features/design/api.ts';
import {
  ANSWERED_TEST_LABEL,
  getAnswerPrompt,
  getWorkspacePath,
  isOwnProblemId,
} from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { ContinueLink } from '../components/NextTask.tsx';
import { Loading, PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { isRefusal } from '../lib/api.ts';
import { useTestActivity } from './activity.ts';
import { Prediction } from './Prediction.tsx';
import { formatTestUrl, parseTestOrigin, type TestOrigin } from './paths.ts';
import { RunOffer } from './RunOffer.tsx';
import { useShownPart } from './shown-part.ts';
import { TestResult } from './TestResult.tsx';
import { WordsDialog } from './WordsDialog.tsx';

const ConfirmedVerdict = lazy(() => import('./ConfirmedVerdict.tsx'));
const TestReadback = lazy(() => import('./TestReadback.tsx'));

/** One run of Test my design. Opening it sends nothing to a model. */
export default function TestPage() {
  const { id = '' } = useParams();
  const query = designApi.useQuery('design/test', { id: /^\d{1,15}$/.test(id) ? Number(id) : 0 });
  // The cache may hold a test that an exam or an interview has since put out of reach.
  if (!query.data || isRefusal(query.error)) return <PendingPage query={query} />;
  return <Test key={id} test={query.data} />;
}

function findWayBack(test: DesignTest, origin: TestOrigin | undefined) {
  if (origin === 'sketch') return { label: 'Back to your sketch', path: `/problems/${test.problem}/sketch` };
  if (origin) return { label: 'Back to the debrief', path: `/interviews/${origin.split('-')[1]}` };
  return test.isJudged
    ? { label: 'Back to the problem', path: getWorkspacePath(test) }
    : { label: 'Back to the problems', path: '/practice?kind=problem' };
}

function Test({ test }: { readonly test: DesignTest }) {
  const { id, title, problem, words, notice, challenge, run, opinion, isComplete, answeredTest } = test;
  useDocumentTitle(`${title}: your test`);
  const [params, setParams] = useSearchParams();
  const [shown, show] = useShownPart();
  const { isRunning } = useTestActivity(id);
  const origin = parseTestOrigin(params.get('from'));
  const submissionId = Number(params.get('submission'));
  const back = findWayBack(test, origin);
  const renderAnswerLink = (className: string) => (
    <Link className={className} href={`/problems/${problem}/comparison`}>
      Read the model answer <ArrowRight />
    </Link>
  );

  async function showVerdict(result: SubmissionDetails) {
    const { id: submission } = result.submission;
    await designApi.setQueryData('design/submission', { id: submission }, result);
    setParams({ ...(origin && { from: origin }), submission: String(submission) }, { replace: true });
  }

  function renderState() {
    if (submissionId)
      return (
        <Suspense fallback={<Loading />}>
          <ConfirmedVerdict
            submissionId={submissionId}
            nextStep={
              origin === 'sketch'
                ? renderAnswerLink('button primary')
                : !isOwnProblemId(problem) && <ContinueLink />
            }
          />
        </Suspense>
      );
    if (challenge) return <Prediction id={id} challenge={challenge} />;
    const offer = !isComplete && <RunOffer test={test} />;
    // An opinion that arrives before its run could give the prediction away.
    return run || (opinion && !isRunning) ? <TestResult test={test}>{offer}</TestResult> : offer;
  }

  return (
    <div className="page design-test">
      <header>
        <Link href={back.path}>
          <ArrowLeft /> {back.label}
        </Link>
        <h1>{title}</h1>
      </header>
      {renderState()}
      {answeredTest && (
        <p className="hint">
          <Link href={formatTestUrl(answeredTest.id, origin)}>{ANSWERED_TEST_LABEL}</Link>, which has your
          answers
        </p>
      )}
      <details className="own-words">
        <summary>Your words</summary>
        {words.map((text, i) => (
          <blockquote key={i} dir="auto">
            {text}
          </blockquote>
        ))}
      </details>
      {origin === 'sketch' && !submissionId && <div className="toolbar">{renderAnswerLink('button')}</div>}
      {shown === 'answer' && (
        <WordsDialog
          prompt={getAnswerPrompt(test)}
          draftName={`test-answer/${id}`}
          submitLabel="Test it again"
          notice={notice}
          origin={origin}
          onStart={(text) => designApi.call('design/answer-test', { id, text })}
          onClose={() => show(undefined)}
        />
      )}
      {shown === 'readback' && run?.canReadBack && (
        <Suspense>
          <TestReadback
            id={id}
            onJudged={showVerdict}
            onCorrect={() => show('answer')}
            onClose={() => show(undefined)}
          />
        </Suspense>
      )}
    </div>
  );
}
