import './exercise-workspace.css';
import type { EditorView } from '@codemirror/view';
import { useRef, useState } from 'react';
import { useParams, useSearchParams } from 'wouter';
import type { ExerciseDetails, ExerciseSolution } from '../../src/features/exercises/api.ts';
import { exerciseApi } from '../api/exercises.ts';
import { goToLine } from '../components/CodeEditor.tsx';
import { PendingPage, useDocumentTitle } from '../components/Page.tsx';
import { SplitPanes } from '../components/SplitPanes.tsx';
import { Tabs } from '../components/Tabs.tsx';
import { useDraft } from '../lib/drafts.ts';
import { useIsWideScreen } from '../lib/media-query.ts';
import { ApiReference, AttemptList, Brief } from './Brief.tsx';
import { ResultPanel } from './ResultPanel.tsx';
import { OutputPanel, SimulatorPanel, Trace } from './RunPanels.tsx';
import { SolutionEditor } from './SolutionEditor.tsx';
import { useFailingRun } from './useFailingRun.ts';
import { useSubmission } from './useSubmission.ts';

export default function ExercisePage() {
  const { exercise: id = '' } = useParams();
  const query = exerciseApi.useQuery('exercise/show', { id });
  if (!query.data) return <PendingPage query={query} />;
  return <Workspace key={id} exercise={query.data} refresh={query.mutate} />;
}

/** The URL holds the open tab, and the attempt whose run is shown unless that is the last one. */
function Workspace({ exercise, refresh }: { readonly exercise: ExerciseDetails; refresh(): unknown }) {
  useDocumentTitle(exercise.title);
  const isWide = useIsWideScreen();
  const [params, setParams] = useSearchParams();
  const [chosenLanguage, setLanguage] = useDraft(`exercise/${exercise.id}/language`);
  const language = (chosenLanguage ?? exercise.lastSolution?.language) === 'java' ? 'java' : 'typescript';
  const [consoleTab, setConsoleTab] = useState('result');
  const editor = useRef<EditorView>(null);
  const submission = useSubmission(exercise, refresh);
  const attemptId = params.get('attempt');
  const { isGrading, example } = submission;
  const savedRun = useFailingRun(exercise, submission.result, attemptId);
  // Next to newer code's results, the run of the last attempt would be mistaken for one of them.
  const run = isGrading || (example && attemptId === null) ? undefined : savedRun;
  const hasRun = run !== undefined;
  const openTab = (tab: string, attempt = attemptId) =>
    setParams({ tab, ...(attempt && { attempt }) }, { replace: true });

  function showResultTab() {
    setConsoleTab('result');
    if (attemptId !== null) openTab(isWide ? 'description' : 'code', null);
  }

  function runExample(solution: ExerciseSolution) {
    showResultTab();
    void submission.runExample(solution);
  }

  async function submit(solution: ExerciseSolution) {
    showResultTab();
    const result = await submission.submit(solution);
    // The user may have left the page while the tests ran.
    if (!result || !editor.current?.dom.isConnected) return;
    // A learner who has just unlocked a stage needs its instructions before its failing run.
    const tab = result.report.problem?.run && !result.attempt?.hasUnlockedStage ? 'run' : 'description';
    openTab(isWide ? tab : 'code', null);
  }

  const requestedTab = params.get('tab');
  const isRunOpen = hasRun && requestedTab === 'run';
  const canOpenRun =
    hasRun && !(isRunOpen && attemptId === null) && (attemptId === null || exercise.attempts[0]?.hasSavedRun);
  const hasResults = exercise.attemptCount > 0 || isGrading || (example ?? submission.result) !== undefined;
  const renderOutput = () => {
    if (run) return <OutputPanel query={run} />;
    if (example) return <Trace run={example} />;
    return <p className="empty">Press Run to see what your code prints.</p>;
  };
  const codeColumn = (
    <SplitPanes
      layoutName="exercise/editor"
      label="Editor height"
      direction="column"
      defaultFirstPanePercent={hasResults ? 58 : 80}
      firstPane={
        <SolutionEditor
          exercise={exercise}
          language={language}
          submission={submission}
          viewRef={editor}
          onLanguageChange={setLanguage}
          onRun={runExample}
          onSubmit={submit}
        />
      }
      secondPane={
        <div className="exercise-pane">
          <Tabs
            label="Test results"
            selectedId={consoleTab}
            onSelect={setConsoleTab}
            tabs={[
              {
                id: 'result',
                label: 'Result',
                content: (
                  <ResultPanel
                    exercise={exercise}
                    submission={submission}
                    onGoToLine={(line) => goToLine(editor.current, line)}
                    onOpenRun={canOpenRun ? () => openTab('run', null) : undefined}
                  />
                ),
              },
              {
                id: 'output',
                label: 'Output',
                content: consoleTab === 'output' && renderOutput(),
              },
            ]}
          />
        </div>
      }
    />
  );
  const tabs = [
    {
      id: 'description',
      label: 'Description',
      content: (
        <>
          <Brief exercise={exercise} />
          {!isWide && (
            <footer className="brief-footer">
              <button type="button" className="primary" onClick={() => openTab('code')}>
                Open the editor
              </button>
            </footer>
          )}
        </>
      ),
    },
    ...(isWide ? [] : [{ id: 'code', label: 'Code', content: codeColumn }]),
    ...(hasRun
      ? [
          {
            id: 'run',
            label: isWide ? 'Failing run' : 'Replay',
            content: isRunOpen && <SimulatorPanel query={run} />,
          },
        ]
      : []),
    { id: 'api', label: 'API', content: <ApiReference exercise={exercise} language={language} /> },
    ...(exercise.attempts.length > 0
      ? [
          {
            id: 'attempts',
            label: 'Attempts',
            content: <AttemptList exercise={exercise} onOpenRun={(id) => openTab('run', id)} />,
          },
        ]
      : []),
  ];
  const mainPane = (
    <div className="exercise-pane">
      <Tabs
        label="Exercise"
        tabs={tabs}
        selectedId={tabs.find(({ id }) => id === requestedTab)?.id ?? 'description'}
        onSelect={openTab}
      />
    </div>
  );
  // The simulator needs more room than the instructions do.
  const layout = isRunOpen
    ? { layoutName: 'exercise/run', defaultFirstPanePercent: 50 }
    : { layoutName: 'exercise/brief', defaultFirstPanePercent: 40 };
  return (
    <div className="exercise-workspace">
      {isWide ? (
        <SplitPanes
          {...layout}
          label="Width of the left pane"
          direction="row"
          firstPane={mainPane}
          secondPane={codeColumn}
        />
      ) : (
        mainPane
      )}
    </div>
  );
}
