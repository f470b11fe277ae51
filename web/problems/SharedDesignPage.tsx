import './problems.css';
import { useState } from 'react';
import useSWRImmutable from 'swr/immutable';
import { Link } from 'wouter';
import { useLocationProperty } from 'wouter/use-browser-location';
import type { JudgeApi, JudgedProblemSummary, SharedDesign } from '../../src/features/design/api.ts';
import { formatTargetTitle, getTargetPath, isSolved } from '../../src/features/design/browser.ts';
import { designApi } from '../api/design.ts';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Loading, Page, PendingPage, RedirectPage } from '../components/Page.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { decodeDesignLink } from './design-link.ts';

/** The page that a design's link opens. Until the user agrees, the design is not shown, parsed or sent anywhere. */
export default function SharedDesignPage() {
  const fragment = useLocationProperty(() => location.hash.slice(1));
  const { data: design, error } = useSWRImmutable(
    ['design link', fragment],
    () => decodeDesignLink(fragment),
    {
      shouldRetryOnError: false,
    },
  );
  const list = designApi.useQuery('design/problems', {}, ALWAYS_RELOAD);
  if (error) return <Refusal error={error} />;
  if (!design) return <Loading />;
  if (!list.data) return <PendingPage query={list} />;
  const problem = list.data.problems.find(({ id }) => id === design.problem);
  if (!problem)
    return <Refusal error="This design is for a problem that this version of Quorum doesn’t have." />;
  if (design.followUp > 0 && !isSolved(problem.status))
    return (
      <Refusal
        error={`This design is for a follow-up. Solve “${problem.title}” to unlock it, and then open the link again.`}
      />
    );
  return <Invitation key={fragment} design={design} problem={problem} />;
}

function Refusal({ error }: { readonly error: unknown }) {
  return (
    <Page title="Can’t open this design">
      <ErrorMessage error={error} />
      <p>
        <Link href="/practice?kind=problem">See all problems</Link>
      </p>
    </Page>
  );
}

function Invitation({
  design,
  problem,
}: {
  readonly design: SharedDesign;
  readonly problem: JudgedProblemSummary;
}) {
  const [result, setResult] = useState<JudgeApi['design/shared']['output']>();
  const open = () => designApi.callSlow('design/shared', design).then(setResult);
  const { run, isBusy = false, error } = usePendingAction<void>(open);

  const path = `/${getTargetPath(design)}`;
  if (result)
    return (
      <RedirectPage
        href={`${path}${design.followUp > 0 ? '&' : '?'}tab=verdict`}
        state={{ openedDesign: { title: 'Shared design', text: design.text, ...result } }}
      />
    );
  return (
    <Page
      title="A design was shared with you"
      description={formatTargetTitle({ ...problem, ...design })}
      className="shared-design"
    >
      <div className="card stack">
        <p>Your draft and what you have already solved stay as they are.</p>
        <div className="toolbar">
          <button type="button" className="primary" aria-busy={isBusy} onClick={() => run()}>
            {isBusy ? 'Judging…' : 'Open and judge it'}
          </button>
        </div>
        {error !== undefined && <ErrorMessage error={error} />}
      </div>
    </Page>
  );
}
