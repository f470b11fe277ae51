import { ArrowRight, BookOpen, Code, ListChecks, Network } from 'lucide-react';
import { Link } from 'wouter';

/** What a new user sees instead of empty charts. */
export function FirstSteps({ firstLessonPath }: { readonly firstLessonPath: string }) {
  const steps = [
    {
      href: firstLessonPath,
      Icon: BookOpen,
      title: 'Read your first lesson',
      text: 'Short, illustrated and full of simulations.',
    },
    {
      href: '/quiz?mode=quiz',
      Icon: ListChecks,
      title: 'Take a quick quiz',
      text: 'Five questions start your recall chart.',
    },
    {
      href: '/problems',
      Icon: Network,
      title: 'Solve a design problem',
      text: 'The judge accepts it or shows how it fails.',
    },
    {
      href: '/exercises/leader-election',
      Icon: Code,
      title: 'Code a leader election',
      text: 'See if it survives crashes and partitions.',
    },
  ];
  return (
    <>
      <section className="card hero">
        <div className="stack">
          <h2>What happens when the leader dies?</h2>
          <p>
            Watch a live Raft cluster elect a new one. Then crash any node or cut any link, and see what the
            protocol does.
          </p>
          <p>
            <Link className="button primary" href="/simulate/raft?preset=leader-crash">
              Crash a Raft leader <ArrowRight />
            </Link>
          </p>
        </div>
        <ClusterIllustration />
      </section>
      <ul className="first-steps" aria-label="First steps">
        {steps.map(({ href, Icon, title, text }) => (
          <li key={href}>
            <Link className="card" href={href}>
              <Icon />
              <h3>{title}</h3>
              <p className="hint">{text}</p>
            </Link>
          </li>
        ))}
      </ul>
    </>
  );
}

const NEW_LEADER = { x: 215, y: 78, className: 'leader', label: 'n2' };
const NODES = [
  { x: 130, y: 26, className: 'crashed', label: '✕' },
  NEW_LEADER,
  { x: 184, y: 160, className: 'follower', label: 'n3' },
  { x: 76, y: 160, className: 'follower', label: 'n4' },
  { x: 45, y: 78, className: 'follower', label: 'n5' },
];

function ClusterIllustration() {
  const { x: leaderX, y: leaderY } = NEW_LEADER;
  return (
    <svg className="cluster-illustration" viewBox="0 0 260 186" aria-hidden="true">
      {NODES.filter((node) => node !== NEW_LEADER).map(({ x, y, className, label }) => (
        <g key={label} className={className}>
          <line x1={leaderX} y1={leaderY} x2={x} y2={y} />
          {className === 'follower' && (
            <circle className="packet" cx={(x + leaderX) / 2} cy={(y + leaderY) / 2} r={4} />
          )}
        </g>
      ))}
      {NODES.map(({ x, y, className, label }) => (
        <g key={label} className={className}>
          <circle cx={x} cy={y} r={22} />
          <text x={x} y={y + 5}>
            {label}
          </text>
        </g>
      ))}
    </svg>
  );
}
