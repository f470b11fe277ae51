/** One topic or story of a debrief: what the candidate said, the strong answer and its points. */
import { ChevronRight } from 'lucide-react';
import { useState } from 'react';
import type { DebriefPoint, DebriefRef, DebriefRow as Row } from '../../src/features/interview/api.ts';
import { interviewApi } from '../api/interviews.ts';
import { DiagramImage } from '../components/DiagramImage.tsx';
import { ErrorMessage } from '../components/ErrorMessage.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { LOAD_ONCE } from '../lib/api.ts';
import { SaveStoryButton } from '../stories/SaveStoryButton.tsx';
import { LateQuestion } from './LateQuestion.tsx';

const OUTCOMES = {
  made: { label: 'Made', mark: '✓', tone: 'success' },
  prompted: { label: 'Made with help', mark: '✓', tone: 'warning' },
  missed: { label: 'Missed', mark: '✗', tone: 'danger' },
};

interface RowProps {
  readonly round: DebriefRef;
  readonly row: Row;
}

const getElementId = (rowId: string) => `row-${rowId}`;
const isMade = ({ outcome }: DebriefPoint) => outcome === 'made' || outcome === 'prompted';

export function openRow(rowId: string): void {
  const element = document.getElementById(getElementId(rowId));
  element?.setAttribute('open', '');
  element?.querySelector('summary')?.focus();
  element?.scrollIntoView();
}

export function DebriefRow({ round, row, startsOpen }: RowProps & { readonly startsOpen: boolean }) {
  // Answering ends `canAnswer`, which must not take the result away.
  const [isAsking, setAsking] = useState(row.canAnswer === true);
  // An interviewer can still tick the topic while this page is open.
  const isAssessed = row.points.some(({ assessor }) => assessor);
  return (
    <details id={getElementId(row.id)} open={startsOpen}>
      <summary>
        <ChevronRight />
        <strong>
          <Markdown source={row.title} isInline />
        </strong>
        <span className="toolbar">
          <Outcomes {...row} />
        </span>
      </summary>
      <div className="stack">
        {isAsking && !isAssessed && 'interviewId' in round ? (
          <LateQuestion {...round} row={row} onShowAnswer={() => setAsking(false)} />
        ) : (
          <Review round={round} row={row} />
        )}
      </div>
    </details>
  );
}

function Review({ round, row }: RowProps) {
  const [showsTrace, setShowsTrace] = useState(false);
  const showsAnswer = row.trace !== 'unseen' || showsTrace;
  return (
    <>
      {row.story && (
        <div className="toolbar">
          <SaveStoryButton roundId={row.story.roundId} page={row.story.index} />
        </div>
      )}
      {row.feedback && <Markdown source={row.feedback} />}
      <Comparison exchanges={row.exchanges} references={showsAnswer ? row.references : []} />
      {row.trace && !showsTrace && (
        <p>
          <button type="button" onClick={() => setShowsTrace(true)}>
            Show the trace
          </button>
        </p>
      )}
      {showsTrace && 'interviewId' in round && <ColleagueTrace {...round} />}
      {showsAnswer && row.points.length > 0 && <Points round={round} row={row} />}
    </>
  );
}

/** Names the points instead of counting them, because a count would read as a score. */
function Outcomes({ points, story, wasAsked }: Row) {
  if (points.length === 0) return null;
  if (points.every(({ assessor }) => !assessor))
    return <span className="badge">{wasAsked ? 'Not assessed' : 'Not asked'}</span>;
  if (story)
    return points.every(isMade) ? (
      <span className="badge success">✓ Ready</span>
    ) : (
      <span className="badge warning">Needs work</span>
    );
  return points.map(
    ({ id, term, outcome }) =>
      outcome !== 'unassessed' && (
        <span key={id} className={`badge ${OUTCOMES[outcome].tone}`}>
          {OUTCOMES[outcome].mark} {term}
          {outcome === 'prompted' && ', with help'}
        </span>
      ),
  );
}

function Comparison({ exchanges, references }: Pick<Row, 'exchanges' | 'references'>) {
  return (
    <div className="columns">
      <div className="stack">
        <h3>{exchanges.every(({ answer }) => answer === undefined) ? 'The question' : 'What you said'}</h3>
        {exchanges.map(({ question, answer }, index) => (
          <div key={index} className="exchange">
            <Markdown source={question} />
            {answer !== undefined && (
              <blockquote dir="auto">{answer || <em>You gave no written answer.</em>}</blockquote>
            )}
          </div>
        ))}
      </div>
      {references.length > 0 && (
        <div className="stack">
          {references.map(({ label, text }) => (
            <div key={label} className="stack">
              <h3>{label}</h3>
              <Markdown source={text} />
            </div>
          ))}
        </div>
      )}
    </div>
  );
}

function ColleagueTrace({ interviewId }: { readonly interviewId: number }) {
  const { data, error, mutate } = interviewApi.useQuery('mock/colleague-trace', { interviewId }, LOAD_ONCE);
  if (!data) return <LoadingOrError error={error} onRetry={() => mutate()} />;
  const { text, diagram } = data;
  return (
    <>
      <Markdown source={text} />
      {diagram && (
        <DiagramImage src={diagram.url} width={diagram.width} height={diagram.height} alt={diagram.alt} />
      )}
    </>
  );
}

/** The rows share one queue, because each response replaces the whole debrief. */
let tickQueue = Promise.resolve();

/** Shows a tick at once, and saves ticks one request at a time, so that an earlier one can't overwrite a later one. */
function useTicks({ round, row }: RowProps) {
  const [state, setState] = useState<{ unsavedIds?: string[]; isSaved?: boolean; error?: unknown }>({});
  const { mutate } = interviewApi.useQuery('mock/debrief', round, LOAD_ONCE);
  function save(pointIds: string[]) {
    const settle = (result: typeof state) =>
      setState((latest) => (latest.unsavedIds === pointIds ? result : latest));
    setState({ unsavedIds: pointIds });
    tickQueue = tickQueue
      .then(() => interviewApi.call('mock/assess', { ...round, rowId: row.id, pointIds }))
      .then((debrief) => mutate(debrief, { revalidate: false }))
      .then(
        () => settle({ isSaved: true }),
        (error) => settle({ unsavedIds: pointIds, error }),
      );
  }
  const savedIds = row.points.flatMap((point) => (point.canTick && isMade(point) ? point.id : []));
  return { ...state, tickedIds: state.unsavedIds ?? savedIds, save };
}

function Points({ round, row }: RowProps) {
  const { tickedIds, unsavedIds, isSaved, error, save } = useTicks({ round, row });
  const own = row.points.filter(({ canTick }) => canTick);
  return (
    <fieldset className="points">
      <legend>{own.length > 0 ? 'Tick the points that you made' : 'The points'}</legend>
      {row.tickHint && <p className="hint">{row.tickHint}</p>}
      {row.points.map((point) => (
        <label key={point.id}>
          <input
            type="checkbox"
            disabled={!point.canTick}
            checked={point.canTick ? tickedIds.includes(point.id) : isMade(point)}
            onChange={({ target }) =>
              save(target.checked ? [...tickedIds, point.id] : tickedIds.filter((id) => id !== point.id))
            }
          />
          <span className="prose">
            <Markdown source={point.text} isInline />{' '}
            {!point.canTick && <span className="hint">{describeAssessment(point)}</span>}
          </span>
        </label>
      ))}
      {own.length > 0 && (
        <div className="toolbar">
          {tickedIds.length === 0 && (
            <button type="button" onClick={() => save([])}>
              None of these
            </button>
          )}
          <span className="hint" role="status">
            {error ? 'Not saved' : unsavedIds ? 'Saving…' : isSaved && 'Saved'}
          </span>
        </div>
      )}
      {error !== undefined && <ErrorMessage error={error} onRetry={() => save([...tickedIds])} />}
    </fieldset>
  );
}

const describeAssessment = ({ outcome, assessor, quote }: DebriefPoint): string =>
  outcome === 'unassessed'
    ? 'Not assessed.'
    : `${OUTCOMES[outcome].label}, according to ${assessor}.${quote ? ` You said, “${quote}”` : ''}`;
