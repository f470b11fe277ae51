import './practice-offers.css';
import { ArrowRight, type LucideIcon, Mic, Network, Puzzle } from 'lucide-react';
import { Link } from 'wouter';
import type { SolveHistory } from '../../src/features/practice/api.ts';
import { ALWAYS_RELOAD } from '../lib/api.ts';
import { useHasServer } from '../lib/session.ts';
import { puzzlesApi } from '../puzzles/api.ts';

/** The three ways to meet the judge, with which the app and the demo both open. Without a next item, a card opens its list. */
export function PracticeOffers({ nextDesign }: Pick<SolveHistory, 'nextDesign'>) {
  const hasServer = useHasServer();
  const { data } = puzzlesApi.useQuery('design/puzzles', {}, ALWAYS_RELOAD);
  const puzzle = data?.puzzles.find(({ id }) => id === data.nextId);
  return (
    <ul className="practice-offers" aria-label="What to do next">
      <Offer
        Icon={Puzzle}
        title="Play a puzzle"
        text="Spot a design’s bug, make it happen and fix it, in three minutes."
        href={puzzle ? `/puzzles/${puzzle.id}` : '/puzzles'}
        action={
          puzzle ? `${puzzle.status === 'started' ? 'Resume' : 'Play'}: ${puzzle.title}` : 'Choose a puzzle'
        }
      />
      <Offer
        Icon={Network}
        title="Solve a design problem"
        text="The judge tests your design against races, crashes, load and a budget."
        href={nextDesign ? `/problems/${nextDesign.id}` : '/problems'}
        action={
          nextDesign
            ? `${nextDesign.isTutorial ? 'Tutorial' : 'Next'}: ${nextDesign.title}`
            : 'Choose a problem'
        }
      />
      <Offer
        Icon={Mic}
        title="Take a mock interview"
        text={
          hasServer
            ? 'Talk through a design for 45 minutes, and learn what to practice next.'
            : 'Mock interviews are in the full app. They don’t run in this demo.'
        }
        href={hasServer ? '/interviews' : '/full-app'}
        action={hasServer ? 'Set up an interview' : 'Get the full app'}
      />
    </ul>
  );
}

interface OfferProps {
  readonly Icon: LucideIcon;
  readonly title: string;
  readonly text: string;
  readonly href: string;
  readonly action: string;
}

function Offer({ Icon, title, text, href, action }: OfferProps) {
  return (
    <li>
      <Link className="card" href={href}>
        <h2>
          <Icon /> {title}
        </h2>
        <p>{text}</p>
        <span className="button primary">
          {action} <ArrowRight />
        </span>
      </Link>
    </li>
  );
}
