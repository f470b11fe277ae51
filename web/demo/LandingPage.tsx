import { ChartGantt, Mic, Network, Puzzle } from 'lucide-react';
import { FullAppLink } from '../components/FullAppLink.tsx';
import { Shortcuts } from '../components/Shortcuts.tsx';
import { Welcome } from '../shell/Welcome.tsx';

const SHORTCUTS = [
  { Icon: ChartGantt, label: 'Run a simulation', href: '/simulate' },
  { Icon: Puzzle, label: 'Solve a puzzle', href: '/puzzles/next' },
  { Icon: Network, label: 'Get a design judged', href: '/practice?kind=problem' },
  { Icon: Mic, label: 'Start an interview', href: '/full-app' },
];

export default function LandingPage() {
  return (
    <Welcome>
      <Shortcuts links={SHORTCUTS} />
      <p className="hint">
        This demo keeps your progress in your browser. The daily question, interviews, the leaderboard and the
        bot need <FullAppLink />.
      </p>
    </Welcome>
  );
}
