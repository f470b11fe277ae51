import { ArrowLeft, BookOpen, Code, Lock, Mic } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { JudgedProblemDetails } from '../../src/features/design/api.ts';
import type { ProblemDetails } from '../../src/features/interview/api.ts';
import { FullAppLink } from '../components/FullAppLink.tsx';
import { Markdown } from '../components/Markdown.tsx';
import { BriefSections } from '../judge/BriefSections.tsx';
import { useHasServer } from '../lib/session.ts';
import { EarlierDraftNotice } from '../saved-designs/links.tsx';
import { ProblemDifficulty, StatusBadge } from './Badges.tsx';

export const getFollowUpPath = (problemId: string): string => `/problems/${problemId}?follow-up`;

interface StatementProps {
  /** It is absent for a tutorial. */
  readonly problem?: ProblemDetails;
  /** It is absent for a problem that the judge doesn't have, and during an interview on the problem. */
  readonly judged?: JudgedProblemDetails;
  /** It appears below the title. */
  readonly notice?: ReactNode;
}

/** The prompt and what the judge requires, with links to the follow-up, an interview and lessons. */
export function Statement({ problem, judged, notice }: StatementProps) {
  const hasServer = useHasServer();
  return (
    <div className="problem-text">
      <header className="stack">
        <Link href={judged?.isFollowUp ? `/problems/${judged.problem}` : '/problems'} className="back hint">
          <ArrowLeft /> {judged?.isFollowUp ? 'The original problem' : 'All problems'}
        </Link>
        <h1>
          {(judged ?? problem)?.title}
          {judged?.isFollowUp && ': follow-up'}
        </h1>
        <div className="toolbar">
          {problem ? <ProblemDifficulty problem={problem} /> : <span className="badge">Tutorial</span>}
          {problem && <span className="badge">{problem.levelName}</span>}
          {judged && <StatusBadge status={judged.status} />}
        </div>
      </header>
      {notice}
      {problem && hasServer && <EarlierDraftNotice problemId={problem.id} />}
      {judged?.isFollowUp && (
        <div className="callout info">
          {/* A follow-up's brief starts with what has changed. */}
          <Markdown source={`**What has changed:** ${judged.brief.simplifications[0]}`} />
        </div>
      )}
      <Markdown source={judged?.statement ?? problem?.prompt ?? ''} />
      {judged ? (
        <Requirements judged={judged} />
      ) : (
        <div className="callout info">
          {!hasServer ? (
            <p>The judge doesn’t have this problem, but you can read its model answer.</p>
          ) : problem?.activeInterviewId === undefined ? (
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
  const { problem, isFollowUp, brief, sizingOnly, followUp } = judged;
  return (
    <>
      {sizingOnly && (
        <section className="card stack">
          <Markdown
            source={`The judge tests only the sizes in this problem, so it never accepts a design. ${sizingOnly.reason}`}
          />
          <div className="toolbar">
            <SizingOnlyLink sizingOnly={sizingOnly} />
          </div>
        </section>
      )}
      <BriefSections
        brief={isFollowUp ? { ...brief, simplifications: brief.simplifications.slice(1) } : brief}
      />
      {followUp && (
        <section className="card stack">
          <h2>Follow-up</h2>
          {followUp.isLocked ? (
            <p className="locked hint">
              <Lock /> Solve this problem to unlock a changed requirement.
            </p>
          ) : (
            <div className="toolbar">
              <Link href={getFollowUpPath(problem)} className="button">
                Open the follow-up
              </Link>
              <StatusBadge status={followUp.status} />
            </div>
          )}
        </section>
      )}
    </>
  );
}

/** Links to the exercise or lesson that covers what the judge can't see. */
export function SizingOnlyLink({ sizingOnly }: Required<Pick<JudgedProblemDetails, 'sizingOnly'>>) {
  const hasServer = useHasServer();
  if ('exercise' in sizingOnly && !hasServer)
    return (
      <p>
        A coding exercise in <FullAppLink /> covers the rest.
      </p>
    );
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
  const { id, lessons, bestScore, activeInterviewId } = problem;
  const hasServer = useHasServer();
  return (
    <>
      <section className="card stack">
        <p>In an interview, you have to ask for the requirements, make estimates and defend your design.</p>
        {hasServer ? (
          <div className="toolbar">
            <Link
              className="button"
              href={
                activeInterviewId === undefined
                  ? `/interviews?problem=${id}`
                  : `/interviews/${activeInterviewId}`
              }
            >
              <Mic /> {activeInterviewId === undefined ? 'Start a mock interview' : 'Resume your interview'}
            </Link>
            {bestScore !== undefined && (
              <span className="badge info">Best score: {bestScore} out of 100</span>
            )}
          </div>
        ) : (
          <p>
            Mock interviews need <FullAppLink />.
          </p>
        )}
      </section>
      {lessons.length > 0 && (
        <section className="stack">
          <h2>Related lessons</h2>
          <ul className="icon-list">
            {lessons.map((lesson) => (
              <li key={lesson.id}>
                <BookOpen /> <Link href={`/learn/${lesson.id}`}>{lesson.title}</Link>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}
