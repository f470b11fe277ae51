/** The parts that the rooms of system design interviews and behavioral rounds share. */
import { ArrowLeft, MessagesSquare } from 'lucide-react';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { BehavioralRoom, InterviewVenue } from '../../src/features/interview/api.ts';
import { Loading, useDocumentTitle } from '../components/Page.tsx';
import { type Seat, Transcript } from './Transcript.tsx';

interface RoomHeaderProps {
  readonly title: string;
  readonly details: string;
  readonly children?: ReactNode;
}

export function RoomHeader({ title, details, children }: RoomHeaderProps) {
  useDocumentTitle(title);
  return (
    <header className="room-header">
      <Link href="/interviews" className="button ghost" aria-label="All interviews">
        <ArrowLeft />
      </Link>
      <div className="room-title">
        <h1>{title}</h1>
        <p className="hint">{details}</p>
      </div>
      {children}
    </header>
  );
}

export function StoryProgress({ stages, stageIndex }: Pick<BehavioralRoom, 'stages' | 'stageIndex'>) {
  return (
    <ol className="stages" aria-label="Sections">
      {stages.map((stage, i) => (
        <li
          key={i}
          title={stage}
          aria-current={i === stageIndex ? 'step' : undefined}
          data-distance={Math.abs(i - stageIndex)}
          data-done={i < stageIndex}
        >
          <span className="marker">{i + 1}</span>
          <span className="name">{stage}</span>
        </li>
      ))}
    </ol>
  );
}

interface VenuePaneProps {
  readonly venue: InterviewVenue;
  readonly seat: Seat;
}

/** Shows the interview's thread, or says where it is if that is on another platform. */
export function VenuePane({ venue, seat }: VenuePaneProps) {
  // The thread opens a moment after the interview is created.
  if ('channel' in venue)
    return venue.thread ? <Transcript {...venue} thread={venue.thread} {...seat} /> : <Loading />;
  return (
    <div className="elsewhere stack">
      <MessagesSquare />
      <h2>The conversation is in {venue.platformName}</h2>
      <p className="hint">
        {seat.status !== 'over'
          ? 'Keep talking there. This room follows the interview as it goes.'
          : 'The interview is over.'}
      </p>
      {venue.url && (
        <a className="button" href={venue.url} target="_blank" rel="noreferrer">
          Open {venue.platformName}
        </a>
      )}
    </div>
  );
}
