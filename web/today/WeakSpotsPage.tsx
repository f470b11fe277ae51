import './today.css';
import { Printer } from 'lucide-react';
import { Link } from 'wouter';
import type { ProvedMistake } from '../../src/features/design/api.ts';
import type { WeakProblem, WeakSpots } from '../../src/features/plan/api.ts';
import { todayApi } from '../api/today.ts';
import { InlineCode } from '../components/InlineCode.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { FocusButton } from '../interviews/FocusButton.tsx';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { Prose } from '../problems/Prose.tsx';
import { MissedQuestions } from './MissedQuestions.tsx';
import { Panel } from './Panel.tsx';
import { PracticeButton, Priorities } from './Priorities.tsx';

export default function WeakSpotsPage() {
  const query = todayApi.useQuery('progress/weak-spots', {}, ALWAYS_RELOAD);
  if (!query.data) return <PendingPage query={query} />;
  const { priorities, focus, latestAdvice, problems, topics, missedQuestions, bugs, memory, principles } =
    query.data;
  return (
    <Page
      title="Weak spots"
      description="What you still miss in sketches, interviews and quizzes. Only you can see it."
      actions={
        <button type="button" onClick={() => window.print()}>
          <Printer /> Print
        </button>
      }
      className="today weak-spots"
    >
      {priorities.length > 0 && (
        <Panel title="What matters most">
          <Priorities priorities={priorities} />
        </Panel>
      )}
      {(focus || latestAdvice) && (
        <Panel title="Focus and advice" action={<FocusButton onSaved={() => query.mutate()} />}>
          {focus && <OwnWords title="Your focus" words={focus} />}
          {latestAdvice?.advice.map(({ author, text }, index) => (
            <OwnWords key={index} title={`${author}, after ${latestAdvice.title}`} words={text} />
          ))}
        </Panel>
      )}
      {problems.map((problem) => (
        <ProblemPanel key={problem.id} {...problem} />
      ))}
      {missedQuestions.length > 0 && <MissedQuestions questions={missedQuestions} />}
      <SubjectPanel title="Weak topics" subjects={topics} />
      <SubjectPanel title="Bugs to watch for" subjects={bugs} />
      {principles.length > 0 && (
        <Panel
          title="Principles without a story"
          action={
            <Link className="button" href="/stories">
              My stories
            </Link>
          }
        >
          <p>{principles.join(' · ')}</p>
        </Panel>
      )}
      {memory && <p>{memory}</p>}
    </Page>
  );
}

const OwnWords = ({ title, words }: { readonly title: string; readonly words: string }) => (
  <div>
    <h3>{title}</h3>
    <p className="own-words">{words}</p>
  </div>
);

function Mistake({ name, followUp, words, code, happened, fix, path }: ProvedMistake) {
  return (
    <div className="stack">
      <h3>
        Proved by a run{followUp > 0 && ' of your follow-up'}: {name}
      </h3>
      {words.length > 0 && <p className="own-words">You wrote: “{words.join(' … ')}”</p>}
      {code && (
        <p className="own-words">
          You wrote: <code>{code}</code>
        </p>
      )}
      <p>
        <InlineCode text={happened} />
      </p>
      <p>
        <strong>The fix:</strong> <InlineCode text={fix} />
      </p>
      <div className="entry-actions">
        <Link className="button" href={path} aria-label={`Fix it: ${name}`}>
          Fix it
        </Link>
      </div>
    </div>
  );
}

function ProblemPanel({ id, title, result, mistakes, missedPoints, summary, hasSketch, notes }: WeakProblem) {
  const sketchLabel = hasSketch ? 'Open my sketch' : 'Sketch it';
  return (
    <Panel title={title}>
      {mistakes.map((mistake) => (
        <Mistake key={`${mistake.followUp} ${mistake.name}`} {...mistake} />
      ))}
      <p>{result}.</p>
      {missedPoints.map(({ term, text, advice }, index) => (
        <Markdown key={index} source={`**${term}:** ${text}\n> ${advice}`} />
      ))}
      <div className="entry-actions">
        {missedPoints.length > 0 && <PracticeButton problemId={id} title={title} />}
        <Link className="button" href={`/problems/${id}/sketch`} aria-label={`${sketchLabel}: ${title}`}>
          {sketchLabel}
        </Link>
      </div>
      {summary && (
        <div>
          <h3>Summary of the model answer</h3>
          <Prose markdown={summary} />
        </div>
      )}
      {notes && <OwnWords title="Your notes" words={notes} />}
    </Panel>
  );
}

function SubjectPanel({
  title,
  subjects,
}: {
  readonly title: string;
  readonly subjects: WeakSpots['topics'];
}) {
  if (subjects.length === 0) return null;
  return (
    <Panel title={title}>
      {subjects.map(({ name, detail, path }) => (
        <p key={name}>
          <Link href={path}>{name}</Link>: {detail}
        </p>
      ))}
    </Panel>
  );
}
