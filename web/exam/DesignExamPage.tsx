/** The design exam, in the layout and the editor of a problem's page. It has no hints, answer or stress view. */
import '../problems/problems.css';
import './exam.css';
import { ArrowLeft } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import type { DesignExam } from '../../src/features/exam/api.ts';
import { DESIGN_EXAM_DRAFT_NAME } from '../../src/lib/drafts.ts';
import { examApi } from '../api/exam.ts';
import { ConfirmDialog } from '../components/ConfirmDialog.tsx';
import { DraftNotices, DraftStatus, saveAndAnnounce } from '../components/DraftStatus.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Page, PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { SplitPanes } from '../components/SplitPanes.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { ResetDesignButton } from '../design/ResetDesignButton.tsx';
import { BriefSection, BriefSections } from '../judge/BriefSections.tsx';
import { JudgeWorkspace } from '../judge/JudgeWorkspace.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useSaveShortcut } from '../lib/keyboard.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { usePendingAction } from '../lib/pending-action.ts';
import { useSyncedDraft } from '../lib/synced-drafts.ts';

type DesignExamTask = NonNullable<DesignExam['task']>;

const RESULT_TEXTS = { passed: 'You passed the design exam.', failed: 'You didn’t pass the design exam.' };

export default function DesignExamPage() {
  const query = examApi.useQuery('assess/design', {}, ALWAYS_RELOAD);
  if (!query.data) return <PendingPage query={query} />;
  const exam = query.data;
  if (exam.introduction)
    return (
      <Introduction
        {...exam}
        source={exam.introduction}
        onStarted={(started) => query.mutate(started, { revalidate: false })}
      />
    );
  return exam.task ? (
    <Workspace
      key={exam.task.id}
      exam={exam}
      task={exam.task}
      onGraded={(graded) => query.mutate(graded, { revalidate: false })}
    />
  ) : (
    <Page title="Design exam">
      <Outcome {...exam} />
    </Page>
  );
}

interface IntroductionProps extends Pick<DesignExam, 'notice'> {
  readonly source: string;
  onStarted(exam: DesignExam): unknown;
}

function Introduction({ source, notice, onStarted }: IntroductionProps) {
  const start = () => examApi.callSlow('assess/begin-design', {}).then(onStarted);
  const { run, isBusy = false, error } = usePendingAction<void>(start);
  return (
    <Page title="Design exam" className="exam-page">
      {notice && <p className="callout info">{notice}</p>}
      <section className="card stack">
        <Markdown source={source} />
        <div className="toolbar">
          <button type="button" className="primary" aria-disabled={isBusy} onClick={() => run()}>
            {isBusy ? 'Starting…' : 'Start design exam'}
          </button>
          <Link href="/exam" className="button ghost">
            Not now
          </Link>
        </div>
        {error !== undefined && <ErrorMessage error={error} />}
      </section>
    </Page>
  );
}

interface WorkspaceProps {
  readonly exam: DesignExam;
  readonly task: DesignExamTask;
  onGraded(exam: DesignExam): unknown;
}

function Workspace({ exam, task, onGraded }: WorkspaceProps) {
  useDocumentTitle('Design exam');
  const isWide = useIsWideScreen();
  const isOpen = exam.status === 'open';
  const [tabId, setTabId] = useState(isOpen ? 'task' : 'design');
  const [step, setStep] = useState<'editing' | 'confirming' | 'judging'>('editing');
  const [error, setError] = useState<unknown>();
  // The server doesn't keep an ungraded submission, so reloading the query would remove its verdict.
  const [ungraded, setUngraded] = useState<DesignExam>();
  const shown = (isOpen && ungraded) || exam;
  const draft = useSyncedDraft(DESIGN_EXAM_DRAFT_NAME);
  useSaveShortcut(isOpen ? () => saveAndAnnounce(draft) : undefined);
  const text = (isOpen ? draft.text : exam.submission?.text) ?? task.starter;

  async function submit() {
    setStep('judging');
    setError(undefined);
    await examApi
      .callSlow('assess/submit-design', { taskId: task.id, text })
      .then((result) => (result.status === 'open' ? setUngraded(result) : onGraded(result)), setError);
    setStep('editing');
  }

  const design = (
    <div className="problem-design">
      <JudgeWorkspace
        brief={task.brief}
        text={text}
        onChange={isOpen ? draft.setText : undefined}
        arrangement={draft.arrangement}
        onSubmit={step === 'judging' ? undefined : async () => setStep('confirming')}
        judged={shown.submission}
        toolbar={
          isOpen ? (
            <>
              <span className="hint" role="status">
                {step === 'judging' ? 'Judging your design…' : draft.exists && <DraftStatus draft={draft} />}
              </span>
              <ResetDesignButton
                description="This replaces your draft with the starter. Your task stays the same."
                onReset={() => draft.setText(task.starter)}
              />
            </>
          ) : (
            <span className="hint">Your graded design</span>
          )
        }
      >
        <Outcome {...shown} />
        {error !== undefined && <ErrorMessage error={error} />}
        {isOpen && <DraftNotices draft={draft} />}
      </JudgeWorkspace>
    </div>
  );
  const statement = <Statement {...task} />;
  return (
    <div className="problem-page">
      {isWide ? (
        <SplitPanes
          layoutName="problem"
          label="Width of the left pane"
          direction="row"
          defaultFirstPanePercent={34}
          firstPane={
            <Tabs
              label="Design exam"
              tabs={[{ id: 'task', label: 'Task', content: statement }]}
              selectedId="task"
              onSelect={setTabId}
            />
          }
          secondPane={<section aria-label="Design">{design}</section>}
        />
      ) : (
        <Tabs
          label="Design exam"
          tabs={[
            { id: 'task', label: 'Task', content: statement },
            { id: 'design', label: 'Design', content: design },
          ]}
          selectedId={tabId}
          onSelect={setTabId}
        />
      )}
      {step === 'confirming' && (
        <ConfirmDialog
          title="Submit for grading?"
          confirmLabel="Submit for grading"
          onConfirm={submit}
          onClose={() => setStep((current) => (current === 'confirming' ? 'editing' : current))}
        >
          This uses up your attempt, unless the design has a notation mistake or fails the Paths test.
        </ConfirmDialog>
      )}
    </div>
  );
}

function Outcome({ status, notice }: DesignExam) {
  const hasEnded = status === 'passed' || status === 'failed';
  if (!hasEnded && !notice) return null;
  return (
    <div className="callout info" role="status">
      <span>
        {hasEnded && <strong>{RESULT_TEXTS[status]} </strong>}
        {notice && <Markdown source={notice} isInline />}{' '}
        {hasEnded && <Link href="/exam">View your progress</Link>}
      </span>
    </div>
  );
}

function Statement({ statement, rules, brief, figures }: DesignExamTask) {
  return (
    <div className="problem-text">
      <header className="stack">
        <Link href="/exam" className="back hint">
          <ArrowLeft /> Exam and certificate
        </Link>
        <h1>Design exam</h1>
      </header>
      <Markdown source={statement} />
      <BriefSection title="Rules" items={rules} />
      <BriefSections brief={brief} />
      <BriefSection title="Speeds and prices" items={figures} />
    </div>
  );
}
