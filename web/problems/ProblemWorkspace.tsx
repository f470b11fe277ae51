import { createFollowUpStarter, NOTATION_HELP } from '@quorum/judge/notation';
import type { NextQuestion } from '@quorum/judge/verdict';
import { compact, uniq } from 'es-toolkit/array';
import { ArrowRight, TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import type { KeyedMutator } from 'swr';
import { Link, useSearchParams } from 'wouter';
import type {
  DesignSubmission,
  JudgedProblemDetails,
  JudgedProblemSummary,
  JudgingProgress,
  SubmissionDetails,
} from '../../src/features/design/api.ts';
import {
  findSolution,
  formatTargetTitle,
  getRecheckState,
  getShownVerdict,
  getTargetPath,
  isColleaguesDesign,
  isNoLongerPassing,
  NO_LONGER_PASSES_EXPLANATION,
  ORIGIN_LABELS,
} from '../../src/features/design/browser.ts';
import type { ProblemDetails } from '../../src/features/interview/api.ts';
import { getProblemDraftName } from '../../src/lib/drafts.ts';
import type { Drawing } from '../../src/lib/drawing.ts';
import { designApi } from '../api/design.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { DraftNotices, DraftStatus, saveAndAnnounce } from '../components/DraftStatus.tsx';
import { ContinueLink } from '../components/NextTask.tsx';
import { useDocumentTitle } from '../components/Page.tsx';
import { SplitPanes } from '../components/SplitPanes.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { HelpTopics } from '../design/HelpTopics.tsx';
import { ResetDesignButton } from '../design/ResetDesignButton.tsx';
import { DescribeButton } from '../design-test/DescribeButton.tsx';
import { LazyImportDialog } from '../import/ImportButton.tsx';
import { DisputeButton } from '../judge/DisputeButton.tsx';
import { type JudgedDesign, JudgeWorkspace } from '../judge/JudgeWorkspace.tsx';
import { useSequenceDiagram } from '../judge/useSequenceDiagram.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { useSession } from '../lib/session.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';
import { Answer, toHeadingId } from './Answer.tsx';
import { AttackOffer } from './AttackOffer.tsx';
import { FlawedDesignTask } from './FlawedDesignTask.tsx';
import { Hints } from './Hints.tsx';
import { ProseOptions } from './ProseOptions.tsx';
import { ShareDesignButton } from './ShareDesignButton.tsx';
import { SizingOnlyLink, Statement } from './Statement.tsx';
import { SubmissionList } from './SubmissionList.tsx';
import { useRecheck } from './useRecheck.ts';
import { useSubmissionHistory } from './useSubmissionHistory.ts';

interface ProblemWorkspaceProps {
  readonly judged: JudgedProblemDetails;
  /** It is absent for a tutorial and for a user's own problem. */
  readonly problem?: ProblemDetails;
  /** For a follow-up, the learner's accepted design for the original problem, from which they start. */
  readonly originalSolution: string | undefined;
  readonly nextTutorial?: JudgedProblemSummary;
  /** It is set for a learner who has solved nothing, and so may never have seen the notation. */
  readonly firstTutorial?: JudgedProblemSummary;
  /** Reloads `judged`, and shows the value that it is given meanwhile. */
  readonly update: KeyedMutator<JudgedProblemDetails>;
}

/** A past submission, or a listed or shared design, which is shown in place of the draft. */
interface OpenedDesign extends Partial<Pick<JudgedDesign, 'verdict' | 'diagram'>> {
  readonly title: string;
  readonly text: string;
  readonly submissionId?: number;
}

/** The editor opens with the draft, or else the last submission, a colleague's design or the starter. The URL holds the open tab. */
export function ProblemWorkspace({
  judged,
  problem,
  originalSolution,
  nextTutorial,
  firstTutorial,
  update,
}: ProblemWorkspaceProps) {
  const { followUp, brief, starter, flawedDesign, own } = judged;
  const submissionHistory = useSubmissionHistory(judged);
  const { submissions } = submissionHistory;
  const knownSubmissions = compact([...submissions, judged.solution]);
  const target = { problem: judged.problem, followUp };
  const tutorialOffer = firstTutorial && !judged.solution && (
    <p className="hint">
      New here? <Link href={`/problems/${firstTutorial.id}`}>Try tutorial 1</Link>.
    </p>
  );
  useDocumentTitle(formatTargetTitle(judged));
  const { hasGroup } = useSession();
  const isWide = useIsWideScreen();
  const [params, setParams] = useSearchParams();
  // A link from a model answer or a shared design's page brings a design along.
  const [opened, setOpened] = useState<OpenedDesign | undefined>(history.state?.openedDesign);
  // Write it in the notation brings a drawing, whose boxes the user can add to the draft.
  const [drawing, setDrawing] = useState<Drawing | undefined>(history.state?.drawing);
  const selectTab = (tab: string) =>
    setParams(
      {
        ...(params.has('id') && { id: judged.problem }),
        ...(followUp > 0 && { 'follow-up': params.get('follow-up') ?? '' }),
        ...(tab !== 'problem' && { tab }),
      },
      { replace: true },
    );
  const draft = useSyncedDraft(getProblemDraftName(target));
  useSaveShortcut(() => saveAndAnnounce(draft));
  const [latest] = submissions;
  const text =
    draft.text ??
    latest?.text ??
    (originalSolution ? createFollowUpStarter(brief, originalSolution) : (flawedDesign ?? starter));
  // A drawing is the learner's own design, so its boxes are never added to a colleague's untouched one.
  const importBase = text === flawedDesign ? starter : text;
  const [latestResult, setLatestResult] = useState<SubmissionDetails>();
  const [verdictElement, setVerdictElement] = useState<HTMLElement | null>(null);
  const shown = opened ? knownSubmissions.find(({ id }) => id === opened.submissionId) : latest;
  const diagram = useSequenceDiagram(
    shown && { id: shown.id, verdict: getShownVerdict(shown) },
    latestResult,
  );
  const isCurrent = ({ problemVersion }: DesignSubmission) => problemVersion === own?.version;
  const solution = findSolution(knownSubmissions.filter(isCurrent));
  const renderTask = (onOpen?: () => void) =>
    isColleaguesDesign(text, flawedDesign) && (
      <FlawedDesignTask
        hasEdits={text !== flawedDesign}
        isFixed={solution !== undefined}
        onOpen={onOpen}
        onStartFromScratch={() => {
          draft.setText(starter);
          // A blank page needs the requirements beside it, not the last verdict.
          if (isWide) selectTab('problem');
          else onOpen?.();
        }}
      />
    );
  useRecheck(!own && getRecheckState(solution) === 'pending' ? 1 : 0, update, target);

  async function submit(onProgress: (progress: JudgingProgress) => void) {
    const result = await designApi.callSlow('design/submit', { ...target, text }, { onProgress });
    setLatestResult(result);
    await update({
      ...judged,
      status: result.status,
      submissions: [result.submission, ...judged.submissions],
    });
  }
  function open(design: OpenedDesign) {
    setOpened(design);
    if (design.submissionId !== undefined) selectTab('verdict');
    else if (!isWide) selectTab('design');
  }
  const openSubmission = (submission: DesignSubmission) =>
    open({
      title: submission.origin ? ORIGIN_LABELS[submission.origin] : 'Your submission',
      text: submission.text,
      submissionId: submission.id,
    });
  function close() {
    setOpened(undefined);
    setDrawing(undefined);
    // Otherwise a reload would cover the draft with that design or drawing again.
    history.replaceState(null, '');
  }

  const judgedDesign: JudgedDesign | undefined = shown && {
    text: shown.text,
    origin: shown.origin,
    translation: shown.translation,
    verdict: getShownVerdict(shown),
    diagram,
    isForEarlierProblem: !isCurrent(shown),
    auditable:
      own &&
      followUp === 0 &&
      shown === solution &&
      isCurrent(shown) &&
      getShownVerdict(shown).verdict === 'accepted'
        ? shown
        : undefined,
    nextSteps: isNoLongerPassing(shown) ? (
      <span className="hint">{NO_LONGER_PASSES_EXPLANATION}</span>
    ) : shown.verdict.verdict === 'accepted' ? (
      !own && (
        <>
          {nextTutorial ? (
            <Link className="button next-task-link primary" href={`/problems/${nextTutorial.id}`}>
              <span>Next tutorial: {nextTutorial.title}</span> <ArrowRight />
            </Link>
          ) : (
            <ContinueLink />
          )}
          {hasGroup && shown.id === latestResult?.submission.id && latestResult.reward && (
            <span className="hint">{latestResult.reward}</span>
          )}
        </>
      )
    ) : (
      <>
        {/* Preparing the game takes a search, so only a new rejection offers it. */}
        {!opened && shown.id === latestResult?.submission.id && shown.verdict.scenario && (
          <AttackOffer key={shown.id} brief={brief} submission={shown} />
        )}
        {shown.verdict.errors.length > 0 && tutorialOffer}
        {!own && judged.sizingOnly && <SizingOnlyLink sizingOnly={judged.sizingOnly} />}
      </>
    ),
    otherSteps: !own && !isNoLongerPassing(shown) && (
      <OtherSteps
        judged={judged}
        question={shown.verdict.nextQuestion}
        onShowAnswer={() => selectTab('answer')}
      />
    ),
    dispute: !own && (
      <DisputeButton
        submission={shown}
        onDisputed={(disputed) => {
          submissionHistory.replace(disputed);
          void update();
        }}
      />
    ),
  };
  const getVerdictPane = (isShown: boolean) =>
    isWide ? { element: isShown ? verdictElement : null, show: () => selectTab('verdict') } : undefined;
  const design = (
    <>
      {/* The draft's editor stays mounted, so that it keeps its undo history. */}
      <div className="problem-design" hidden={opened !== undefined}>
        <JudgeWorkspace
          brief={brief}
          text={text}
          importBase={importBase}
          onChange={draft.setText}
          arrangement={draft.arrangement}
          onSubmit={submit}
          proseOptions={<ProseOptions judged={judged} prose={text} />}
          stressTarget={target}
          judged={opened ? undefined : judgedDesign}
          verdictPane={getVerdictPane(!opened)}
          toolbar={
            <>
              <span className="hint">
                {draft.exists ? (
                  <DraftStatus draft={draft} />
                ) : (
                  isWide && <span className="typing-hint">Press Ctrl+Space for suggestions.</span>
                )}
              </span>
              <DescribeButton judged={judged} isCompact={!isWide} />
              <ShareDesignButton judged={judged} text={text} />
              <ResetDesignButton
                description={`This replaces your draft with ${flawedDesign ? 'the colleague’s design' : 'the starter'}. Your submissions are kept.`}
                onReset={() => draft.setText(flawedDesign ?? starter)}
              />
            </>
          }
        >
          <DraftNotices draft={draft} />
          {/* After a submission, the design and its verdict need the room, and the problem's tab has the task. */}
          {!latest && renderTask()}
        </JudgeWorkspace>
      </div>
      {opened && (
        <div className="problem-design opened">
          <JudgeWorkspace
            key={opened.text}
            brief={brief}
            text={opened.text}
            stressTarget={target}
            judged={opened.verdict ? { ...opened, verdict: opened.verdict } : judgedDesign}
            verdictPane={getVerdictPane(true)}
            toolbar={
              <OpenedDesignToolbar
                title={opened.title}
                onCopy={() => draft.setText(opened.text)}
                onClose={close}
              />
            }
          />
        </div>
      )}
    </>
  );

  const notice = solution && isNoLongerPassing(solution) && (
    <div className="callout warning" role="status">
      <TriangleAlert />
      <div className="stack">
        <p>{NO_LONGER_PASSES_EXPLANATION}</p>
        <div className="toolbar">
          <button type="button" onClick={() => openSubmission(solution)}>
            See how it fails
          </button>
        </div>
      </div>
    </div>
  );
  const requestedTab = params.get('tab');
  const tabs = [
    {
      id: 'problem',
      label: 'Problem',
      content: (
        <Statement
          judged={judged}
          problem={problem}
          notice={
            notice || (
              <>
                {isWide ? latest && renderTask() : renderTask(() => selectTab('design'))}
                {/* A phone's toolbar is on another tab, and has room only for the icon. */}
                {!isWide && !judged.isTutorial && (
                  <div className="toolbar">
                    <DescribeButton judged={judged} />
                  </div>
                )}
                {tutorialOffer}
              </>
            )
          }
        />
      ),
    },
    isWide
      ? { id: 'verdict', label: 'Verdict', content: <div ref={setVerdictElement} className="verdict-pane" /> }
      : { id: 'design', label: 'Design', content: design },
    ...(isWide
      ? [{ id: 'notation', label: 'Notation', content: <HelpTopics topics={NOTATION_HELP} /> }]
      : []),
    {
      id: 'hints',
      label: 'Hints',
      content: <Hints judged={judged} verdict={judgedDesign?.verdict} />,
    },
    {
      id: 'submissions',
      label: 'Submissions',
      content: (
        <SubmissionList history={submissionHistory} openedId={opened?.submissionId} onOpen={openSubmission} />
      ),
    },
    {
      id: 'answer',
      label: 'Answer',
      content: requestedTab === 'answer' && <Answer judged={judged} onOpenDesign={open} />,
    },
  ].filter(({ id }) => !own || (id === 'hints' ? judged.hintCount > 0 : id !== 'answer'));
  // On a phone, the verdict is below the editor.
  const wantedId = requestedTab === 'verdict' && !isWide ? 'design' : requestedTab;
  const selectedId = tabs.find(({ id }) => id === wantedId)?.id ?? 'problem';
  const mainPane = <Tabs label="Problem" tabs={tabs} selectedId={selectedId} onSelect={selectTab} />;
  return (
    <div className="problem-page">
      {isWide ? (
        <SplitPanes
          layoutName={judged.isTutorial ? 'tutorial' : 'problem'}
          label="Width of the left pane"
          direction="row"
          defaultFirstPanePercent={judged.isTutorial ? 48 : 37}
          firstPane={mainPane}
          secondPane={<section aria-label="Design">{design}</section>}
        />
      ) : (
        mainPane
      )}
      {drawing && draft.isLoaded && (
        <LazyImportDialog
          received={drawing}
          text={importBase}
          onChange={draft.setText}
          arrangement={draft.arrangement}
          onClose={close}
        />
      )}
    </div>
  );
}

interface OtherStepsProps {
  readonly judged: JudgedProblemDetails;
  readonly question?: NextQuestion;
  onShowAnswer(): void;
}

function OtherSteps({ judged, question, onShowAnswer }: OtherStepsProps) {
  const nextFollowUp = judged.followUps[question?.followUp ? question.followUp - 1 : judged.followUp];
  const followUpLink = nextFollowUp && {
    label: judged.followUp > 0 ? 'Try the next follow-up' : 'Try the follow-up',
    path: `/${getTargetPath({ problem: judged.problem, followUp: nextFollowUp.followUp })}`,
  };
  // A question about more traffic has its button in the verdict.
  const questionLink = question?.followUp
    ? followUpLink
    : question?.coverage && {
        label: 'See an answer',
        path: `/problems/${judged.problem}/answer#${toHeadingId(question.text)}`,
      };
  return (
    <>
      {uniq(compact([questionLink, followUpLink])).map(({ label, path }) => (
        <Link key={path} className="button" href={path}>
          {label}
        </Link>
      ))}
      <button type="button" onClick={onShowAnswer}>
        See accepted designs
      </button>
    </>
  );
}

interface OpenedDesignToolbarProps {
  readonly title: string;
  /** Called to replace the draft with the design. */
  onCopy(): void;
  onClose(): void;
}

function OpenedDesignToolbar({ title, onCopy, onClose }: OpenedDesignToolbarProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  return (
    <>
      <strong className="hint">{title}</strong>
      <button type="button" onClick={() => setIsConfirming(true)}>
        Edit a copy
      </button>
      <button type="button" onClick={onClose}>
        Back to my draft
      </button>
      {isConfirming && (
        <ConfirmDialog
          title="Edit a copy?"
          confirmLabel="Replace my draft"
          onConfirm={() => {
            onCopy();
            onClose();
          }}
          onClose={() => setIsConfirming(false)}
        >
          This replaces your draft. Until you leave this page, Undo in the editor brings it back.
        </ConfirmDialog>
      )}
    </>
  );
}
