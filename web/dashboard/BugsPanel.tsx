import { formatCountWithNoun } from '@quorum/util';
import { Link } from 'wouter';
import type { BugProfile } from '../../src/features/practice/api.ts';
import { Panel } from './Panel.tsx';

export function BugsPanel({ rows, basis }: BugProfile) {
  return (
    <Panel title="Bugs you spot and write" action={<Link href="/puzzles">Play a puzzle</Link>}>
      <table className="bugs">
        <thead>
          <tr>
            <th>Kind of bug</th>
            <th>Spotted</th>
            <th>Written in</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, lessonId, pageId, playedCount, spottedCount, writtenCount }) => (
            <tr key={name}>
              <th scope="row">
                <Link href={`/learn/${lessonId}#${pageId}`}>{name}</Link>
              </th>
              <td>{playedCount > 0 ? `${spottedCount} of ${playedCount}` : '–'}</td>
              <td>{writtenCount > 0 ? formatCountWithNoun(writtenCount, 'problem') : '–'}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="hint">{basis}</p>
    </Panel>
  );
}
