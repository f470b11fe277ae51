import '../quiz/quiz.css';
import { type ReactNode, useEffect, useRef } from 'react';
import type { ExamQuestionRef, RunningExam } from '../../src/features/exam/api.ts';
import type { QuizResponse } from '../../src/features/practice/api.ts';
import { examApi } from '../api/exam.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { useTheme } from '../lib/theme.ts';
import { AnswerInput } from '../quiz/AnswerInput.tsx';
import { SkipButton } from '../quiz/SkipButton.tsx';
import { useKeyboardShortcuts } from '../quiz/shortcuts.ts';

interface ExamQuestionProps {
  readonly exam: RunningExam;
  readonly isBusy: boolean;
  /** Resolves to whether the answer counted. */
  onRespond(response: QuizResponse): Promise<boolean>;
  /** Messages about the last answer, which appear below the controls. */
  readonly children: ReactNode;
}

export function ExamQuestion({ exam, isBusy, onRespond, children }: ExamQuestionProps) {
  const { attemptId, questionNumber, prompt, input, hasDiagram } = exam;
  const draftName = `exam/${attemptId}/${questionNumber}`;
  const card = useRef<HTMLElement>(null);
  useKeyboardShortcuts(card);
  useEffect(() => {
    (card.current?.querySelector<HTMLElement>('form input') ?? card.current)?.focus({ preventScroll: true });
    card.current?.closest('main')?.scrollTo(0, 0);
  }, []);
  return (
    <section
      ref={card}
      className="question-card card"
      tabIndex={-1}
      aria-label={`Question ${questionNumber}`}
      aria-busy={isBusy}
    >
      <h2>Question {questionNumber}</h2>
      <div className="prompt">
        <Markdown source={prompt} />
      </div>
      <AnswerInput
        view={{ prompt, input }}
        submitLabel="Submit answer"
        draftName={draftName}
        onRespond={onRespond}
      >
        <SkipButton draftName={draftName} onSkip={() => onRespond({ type: 'skip' })}>
          I don’t know
        </SkipButton>
        <span className="hint">Your answer is final.</span>
      </AnswerInput>
      <div className="messages stack">{children}</div>
      {/* The prompt has every fact, so the diagram mustn't push it off the screen. */}
      {hasDiagram && <Diagram attemptId={attemptId} questionNumber={questionNumber} />}
    </section>
  );
}

/** The clock keeps running, so the question can be answered even if its diagram fails to load. */
function Diagram(question: ExamQuestionRef) {
  const { data, isValidating, mutate } = examApi.useQuery(
    'assess/diagram',
    { ...question, theme: useTheme() },
    LOAD_ONCE,
  );
  if (data?.image)
    return (
      <figure className="run-diagram">
        <DiagramImage src={`data:image/png;base64,${data.image.png}`} alt={data.image.alt} />
      </figure>
    );
  if (isValidating) return <Loading />;
  return (
    <div className="callout warning" role="alert">
      <p>The diagram for this question couldn’t be loaded.</p>
      <button type="button" onClick={() => mutate()}>
        Reload diagram
      </button>
    </div>
  );
}
