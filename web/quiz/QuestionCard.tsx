import { useTheme } from '../lib/theme.ts';
import './quiz.css';
import { ArrowRight, Flag, Lightbulb, Undo2 } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type {
  QuestionView,
  QuizItemRef,
  QuizResponse,
  RecallGrade,
} from '../../src/features/practice/api.ts';
import { quizApi } from '../api/quiz.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Loading, LoadingOrError } from '../components/Page.tsx';
import { useDraft } from '../lib/drafts.ts';
import { ApiResponseError } from '../lib/http.ts';
import { useSession } from '../lib/session.ts';
import { AnswerInput } from './AnswerInput.tsx';
import { ReportDialog } from './ReportDialog.tsx';
import { SkipButton } from './SkipButton.tsx';
import { AnswerResult, OUTCOME_STYLES, Solution } from './Solution.tsx';
import { useKeyboardShortcuts } from './shortcuts.ts';

interface QuestionCardProps {
  /** A question of a session that `startQuiz` in `api.ts` opened. */
  readonly item: QuizItemRef;
  /** Called with the session's next question, or with undefined after its last one. A lone question has none. */
  onNext?(item: QuizItemRef | undefined): void;
  onAnswered?(): void;
  /** Called if the learner hides the question. The default goes on to the next one. */
  onHidden?(): void;
  /** Adds Skip, which records nothing, in place of “I don’t know”. */
  onSkip?(): void;
  /** True if the page already shows the question's run, so that the card needs a picture only after the answer. */
  readonly isBesideRun?: boolean;
  /** A heading in place of the question's number. */
  readonly title?: string;
  /** The question, if the caller has already loaded it. */
  readonly initialView?: QuestionView;
  /** Stays in view below the result, as the next step. */
  readonly children?: ReactNode;
  /** Whether the card takes the focus when it appears, which enables its keyboard shortcuts. */
  readonly shouldFocus?: boolean;
}

/** Asks one question of any kind and shows its result. To embed a whole quiz in a lesson, use `LessonQuiz`. */
export function QuestionCard(props: QuestionCardProps) {
  return <Card key={`${props.item.sessionId}/${props.item.position}`} {...props} />;
}

function Card({
  item,
  onNext,
  onAnswered,
  onHidden,
  onSkip,
  isBesideRun,
  title,
  initialView,
  shouldFocus,
  children,
}: QuestionCardProps) {
  const query = quizApi.useQuery('quiz/question', item, { fallbackData: initialView });
  const view = query.data;
  const card = useRef<HTMLElement>(null);
  const [error, setError] = useState<unknown>();
  const [isBusy, setBusy] = useState(false);
  const [isReporting, setReporting] = useState(false);
  const [responseCount, setResponseCount] = useState(0);
  const draftName = `quiz/${item.sessionId}/${item.position}`;
  const [unsubmittedText] = useDraft(draftName);
  const { hasGroup } = useSession();
  useKeyboardShortcuts(card);

  const isLoaded = view !== undefined;
  useEffect(() => {
    if (!isLoaded || !shouldFocus) return;
    (card.current?.querySelector<HTMLElement>('form :is(input, textarea)') ?? card.current)?.focus({
      preventScroll: true,
    });
    revealTop(card.current);
  }, [isLoaded, shouldFocus]);

  const hasSolution = view?.solution !== undefined;
  useEffect(() => {
    if (responseCount > 0 && hasSolution) revealFeedback(card.current);
  }, [responseCount, hasSolution]);

  /** Runs one request at a time, and resolves to whether it succeeded. */
  async function perform(request: () => Promise<unknown>): Promise<boolean> {
    if (isBusy) return false;
    setBusy(true);
    setError(undefined);
    try {
      await request();
      return true;
    } catch (reason) {
      setError(reason);
      void query.mutate();
      return false;
    } finally {
      setBusy(false);
    }
  }
  const update = (request: () => Promise<QuestionView>) =>
    perform(async () => {
      await query.mutate(await request(), { revalidate: false });
      // The control that was used may be gone now, and the shortcuts need the focus.
      card.current?.focus({ preventScroll: true });
    });
  const respond = async (response: QuizResponse) => {
    const isAccepted = await update(() => quizApi.call('quiz/answer', { ...item, response }));
    if (isAccepted) {
      setResponseCount((count) => count + 1);
      onAnswered?.();
    }
    return isAccepted;
  };
  const goNext = () => perform(async () => onNext?.((await quizApi.call('quiz/next', item)).item));
  const nextButton = (
    <button type="button" className="primary" aria-keyshortcuts="Enter" onClick={goNext}>
      {item.position + 1 === view?.outcomes.length ? 'See results' : 'Next question'} <ArrowRight />
    </button>
  );
  const skipButton = onSkip ? (
    <button type="button" className="ghost" aria-keyshortcuts="S" onClick={onSkip}>
      Skip
    </button>
  ) : (
    <SkipButton
      className="ghost"
      aria-keyshortcuts="S"
      draftName={draftName}
      keepsText
      onSkip={() => respond({ type: 'skip' })}
    >
      I don’t know
    </SkipButton>
  );

  if (!view) {
    if (!query.error) return <Loading />;
    const isWithdrawn = query.error instanceof ApiResponseError && query.error.status === 400;
    return (
      <div className="stack">
        <ErrorMessage error={query.error} onRetry={() => query.mutate()} />
        {(onSkip || isWithdrawn) && <p>{onSkip ? skipButton : nextButton}</p>}
      </div>
    );
  }

  const { hint, solution, result } = view;
  const setGrade = (grade: RecallGrade) =>
    result
      ? update(() => quizApi.call('quiz/grade', { ...item, grade }))
      : respond({ type: 'recalled', grade });
  const grades = solution && !result?.isUndone && (
    <fieldset className="grades">
      <legend className="hint">How well did you remember it?</legend>
      {solution.grades.map(({ grade, label, interval }) => (
        <button
          key={grade}
          type="button"
          aria-keyshortcuts={result ? undefined : String(grade)}
          aria-pressed={grade === result?.grade}
          onClick={() => setGrade(grade)}
        >
          {label} <small>{interval}</small>
        </button>
      ))}
    </fieldset>
  );
  return (
    <section
      ref={card}
      className="question-card card"
      tabIndex={-1}
      aria-label={title ?? `Question ${item.position + 1}`}
      aria-busy={isBusy}
    >
      <Header view={view} title={title} position={item.position} onReport={() => setReporting(true)} />
      {view.hasDiagram && !result && !isBesideRun && <RunDiagram item={item} isAnswered={false} />}
      <div className="prompt">
        <Markdown source={view.prompt} />
      </div>
      <div role="status" className="stack">
        {hint && !solution && (
          <div className="callout warning">
            <Lightbulb />
            <p>
              <Markdown source={hint.text} isInline />
            </p>
          </div>
        )}
        {result && <AnswerResult result={result} isDeepDive={view.isDeepDive} />}
        {view.notice && <p className="callout info">{view.notice}</p>}
        {hasGroup && view.pointsNotice && <p className="hint">{view.pointsNotice}</p>}
      </div>
      {view.hasDiagram && result && (
        <RunDiagram
          item={item}
          isAnswered
          onLoad={() => (responseCount > 0 || shouldFocus) && revealFeedback(card.current)}
        />
      )}
      {solution && !isBusy && unsubmittedText?.trim() && (
        <blockquote className="written">
          <span className="hint">Not submitted:</span> {unsubmittedText}
        </blockquote>
      )}
      {solution ? (
        <Solution item={item} view={view} solution={solution} />
      ) : (
        <AnswerInput view={view} draftName={draftName} onRespond={respond}>
          <button
            type="button"
            className="ghost"
            aria-keyshortcuts="H"
            disabled={hint !== undefined}
            onClick={() => update(() => quizApi.call('quiz/hint', item))}
          >
            <Lightbulb /> Hint
          </button>
          {view.isFlashcard && !view.written ? (
            <SkipButton
              aria-keyshortcuts="S"
              draftName={draftName}
              keepsText
              onSkip={() => respond({ type: 'reveal' })}
            >
              Show answer
            </SkipButton>
          ) : (
            skipButton
          )}
        </AnswerInput>
      )}
      {error !== undefined && <ErrorMessage error={error} />}
      {grades && result && !view.isFlashcard ? (
        <details>
          <summary>Change the next review</summary>
          {grades}
        </details>
      ) : (
        grades
      )}
      {result && children && <footer className="toolbar">{children}</footer>}
      {result && onNext && (
        <footer className="toolbar">
          {nextButton}
          {!result.isUndone && (
            <button
              type="button"
              className="ghost"
              onClick={() => update(() => quizApi.call('quiz/undo', item))}
            >
              <Undo2 /> Undo
            </button>
          )}
        </footer>
      )}
      {isReporting && (
        <ReportDialog item={item} onClose={() => setReporting(false)} onHidden={onHidden ?? goNext} />
      )}
    </section>
  );
}

const NAVIGATION_BAR_HEIGHT_PX = 50;

/** Scrolls back to an element whose top edge is out of view. */
export function revealTop(element: Element | null): void {
  if (element && element.getBoundingClientRect().top < NAVIGATION_BAR_HEIGHT_PX) element.scrollIntoView();
}

/** Scrolls as little as it takes to show the explanation, the picture and the verdict. If they don't all fit, the later ones win. */
function revealFeedback(card: Element | null): void {
  for (const selector of ['.options', '.explanation', '.run-diagram', '[role="status"]'])
    card?.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
}

function Header({
  view,
  title,
  position,
  onReport,
}: {
  readonly view: QuestionView;
  readonly title?: string;
  readonly position: number;
  onReport(): void;
}) {
  const { topic, level, outcomes } = view;
  return (
    <header>
      {outcomes.length > 1 && (
        <div className="steps" aria-hidden>
          {outcomes.map((outcome, i) => (
            <span
              key={i}
              className={outcome ? OUTCOME_STYLES[outcome].tone : ''}
              data-current={i === position}
            />
          ))}
        </div>
      )}
      <div className="toolbar">
        {title ? (
          <h2>{title}</h2>
        ) : (
          <strong>
            Question {position + 1} of {outcomes.length}
          </strong>
        )}
        <span className="hint">
          {topic} · Level {level}
        </span>
      </div>
      <button
        type="button"
        className="ghost"
        aria-label="Report this question"
        title="Report this question"
        onClick={onReport}
      >
        <Flag />
      </button>
    </header>
  );
}

interface RunDiagramProps {
  readonly item: QuizItemRef;
  readonly isAnswered: boolean;
  onLoad?(): void;
}

/** Shows the run that a question is about. The server draws it, because the run itself would reveal the answer. */
function RunDiagram({ item, isAnswered, onLoad }: RunDiagramProps) {
  // The server ignores `isAnswered`. It is part of the cache key, because answering changes the image.
  const input = { ...item, theme: useTheme(), isAnswered };
  const { data, error, mutate } = quizApi.useQuery('quiz/diagram', input, {
    revalidateOnFocus: false,
    keepPreviousData: true,
  });
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  if (!data.image) return null;
  return (
    <figure className="run-diagram">
      <DiagramImage src={`data:image/png;base64,${data.image.png}`} alt={data.image.alt} onLoad={onLoad} />
    </figure>
  );
}
