import { ArrowLeft, BookOpen, Code, Mic } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import {
  formatFollowUp,
  formatTargetTitle,
  getWorkspacePath,
  isSolved,
} from '../../src/features/design/browser.ts';
import type { ProblemDetails } from '../../src/features/interview/api.ts';
import { ProblemDifficulty, StatusBadge } from '../components/Badges.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { BriefSection, BriefSummary } from '../judge/BriefSections.tsx';
import { OwnProblemNotes } from '../own-problems/OwnProblemNotes.tsx';

interface StatementProps {
  /** It is absent for a tutorial and for a user's own problem. */
  readonly problem?: ProblemDetails;
  /** It is absent for a problem that the judge doesn't have, and during an interview on the problem. */
  readonly judged?: JudgedProblemDetails;
  /** It appears below the title. */
  readonly notice?: ReactNode;
}

/** A follow-up's brief starts with what has changed. */
const describeChange = ({ brief }: JudgedProblemDetails) =>
  `**What has changed:** ${brief.simplifications[0]}`;

/** The prompt and what the judge requires, with links to the follow-ups, an interview and lessons. */
export function Statement({ problem, judged, notice }: StatementProps) {
  return (
    <div className="problem-text">
      <header className="stack">
        <Link
          href={judged?.followUp ? getWorkspacePath({ ...judged, followUp: 0 }) : '/practice?kind=problem'}
          className="back hint"
        >
          <ArrowLeft /> {judged?.followUp ? 'The original problem' : 'All problems'}
        </Link>
        <h1>{judged ? formatTargetTitle(judged) : problem?.title}</h1>
        {judged?.own ? (
          <OwnProblemNotes problem={judged.problem} own={judged.own} />
        ) : (
          <div className="toolbar">
            {problem ? <ProblemDifficulty problem={problem} /> : <span className="badge">Tutorial</span>}
            {problem && <span className="badge">{problem.levelName}</span>}
            {judged && judged.status !== 'not-started' && <StatusBadge status={judged.status} />}
          </div>
        )}
      </header>
      {notice}
      {judged && judged.followUp > 0 && (
        <div className="callout info">
          <Markdown source={describeChange(judged)} />
        </div>
      )}
      {!judged?.own && <Markdown source={judged?.statement ?? problem?.prompt ?? ''} />}
      {judged ? (
        <Requirements judged={judged} />
      ) : (
        <div className="callout info">
          {problem?.activeInterviewId === undefined ? (
            <p>The judge doesn’t have this problem, but you can take it as a mock interview.</p>
          ) : (
            <p>
              You’re being interviewed on this problem. The rest of this page is available once you finish.
            </p>
          )}
        </div>
      )}
      {problem && <FurtherPractice problem={problem} />}
    </div>
  );
}

function Requirements({ judged }: { readonly judged: JudgedProblemDetails }) {
  const { problem, followUp, brief, deepDives, sizingOnly, followUps, status, own } = judged;
  return (
    <>
      {sizingOnly && (
        <section className="card stack">
          <Markdown
            source={`The judge tests only the sizes in this problem, so it never accepts a design. ${sizingOnly.reason}`}
          />
          {!own && (
            <div className="toolbar">
              <SizingOnlyLink sizingOnly={sizingOnly} />
            </div>
          )}
        </section>
      )}
      <BriefSummary
        brief={followUp > 0 ? { ...brief, simplifications: brief.simplifications.slice(1) } : brief}
        introduction={[followUp > 0 ? describeChange(judged) : '', judged.statement, sizingOnly?.reason].join(
          ' ',
        )}
      >
        {deepDives && <BriefSection {...deepDives} />}
      </BriefSummary>
      {followUps.length > (followUp > 0 ? 1 : 0) && (followUp > 0 || own || isSolved(status)) && (
        <section className="stack">
          <h2>{followUps.length > 1 ? 'Follow-ups' : 'Follow-up'}</h2>
          {followUps.map((one) => (
            <div key={one.name} className="toolbar">
              <Link href={getWorkspacePath({ problem, followUp: one.followUp })} className="button">
                {followUps.length > 1
                  ? `Open ${formatFollowUp(one.followUp)}: ${one.name.replaceAll('-', ' ')}`
                  : 'Open the follow-up'}
              </Link>
              {!own && <StatusBadge status={one.status} />}
            </div>
          ))}
        </section>
      )}
    </>
  );
}

/** Links to the exercise or lesson that covers what the judge can't see. */
export function SizingOnlyLink({ sizingOnly }: Required<Pick<JudgedProblemDetails, 'sizingOnly'>>) {
  return 'exercise' in sizingOnly ? (
    <Link href={`/exercises/${sizingOnly.exercise}`} className="button">
      <Code /> Do the coding exercise
    </Link>
  ) : (
    <Link href={`/learn/${sizingOnly.lesson}`} className="button">
      <BookOpen /> Read the lesson
    </Link>
  );
}

function FurtherPractice({ problem }: { readonly problem: ProblemDetails }) {
  const { id, lessons, activeInterviewId } = problem;
  return (
    <>
      <div className="toolbar">
        <Link
          className="button"
          href={
            activeInterviewId === undefined ? `/interviews?problem=${id}` : `/interviews/${activeInterviewId}`
          }
        >
          <Mic /> {activeInterviewId === undefined ? 'Start a mock interview' : 'Resume your interview'}
        </Link>
      </div>
      {lessons.length > 0 && (
        <details className="related-lessons">
          <summary>Related lessons</summary>
          <ul className="icon-list">
            {lessons.map((lesson) => (
              <li key={lesson.id}>
                <BookOpen /> <Link href={`/learn/${lesson.id}`}>{lesson.title}</Link>
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
