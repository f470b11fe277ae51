import { GraduationCap } from 'lucide-react';
import { Link } from 'wouter';
import type { ProgressOverview } from '../../src/features/plan/api.ts';
import { Panel } from './Panel.tsx';
import { UnitGrid } from './UnitGrid.tsx';

export function ProgressPanel({ percent, caption, units }: ProgressOverview) {
  return (
    <Panel
      title="Your progress"
      action={
        <Link className="button" href="/exam">
          <GraduationCap /> Exam and certificate
        </Link>
      }
    >
      <label className="progress-figure">
        <strong>{percent}%</strong> {caption}
        <progress value={percent} max={100} />
      </label>
      <UnitGrid units={units} />
    </Panel>
  );
}
