/** One searchable list of everything that can be practiced. The search and the filters are kept in the URL. */
import './practice.css';
import { mapValues } from 'es-toolkit/object';
import { Circle, CircleCheck, CircleDotDashed, Plus } from 'lucide-react';
import type { ChangeEvent } from 'react';
import { Link, useSearchParams } from 'wouter';
import { DIFFICULTIES, DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { Page, PendingPage } from '../components/Page.tsx';
import { getEditorPath } from '../own-problems/paths.ts';
import { PRACTICE_KINDS, type PracticeItem, usePracticeItems } from './items.ts';

const STATUSES = {
  'not-started': { label: 'Not started', Icon: Circle },
  attempted: { label: 'Attempted', Icon: CircleDotDashed },
  solved: { label: 'Solved', Icon: CircleCheck },
};
const MENUS = { difficulty: DIFFICULTIES, status: STATUSES };

export default function PracticePage() {
  const { items, pendingQuery } = usePracticeItems();
  const [params, setParams] = useSearchParams();
  if (pendingQuery) return <PendingPage query={pendingQuery} />;

  const changeParam = (name: string, value: string) => {
    const changed = new URLSearchParams(params);
    if (value) changed.set(name, value);
    else changed.delete(name);
    return changed;
  };
  const bindParam = (name: string) => ({
    value: params.get(name) ?? '',
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
      setParams(changeParam(name, target.value), { replace: true }),
  });
  const kinds = Object.entries(PRACTICE_KINDS).filter(([id]) => items.some(({ kind }) => kind === id));
  const [kind = '', selected] = kinds.find(([id]) => id === params.get('kind')) ?? [];
  const tabs = { '': 'All', ...mapValues(Object.fromEntries(kinds), ({ title }) => title) };
  const words = (params.get('q') ?? '').toLowerCase().split(/\s+/);
  const matches = items.filter((item) => {
    const text = [item.title, item.label, item.summary, item.keywords].join(' ').toLowerCase();
    return (
      [item.kind, ''].includes(kind) &&
      (['difficulty', 'status'] as const).every(
        (name) => !params.get(name) || params.get(name) === item[name],
      ) &&
      words.every((word) => text.includes(word))
    );
  });
  return (
    <Page
      title="Practice"
      className="practice"
      description={selected?.description ?? 'Puzzles take three minutes, and design problems about forty.'}
      actions={
        kind === 'problem' && (
          <Link href={getEditorPath()} className="button">
            <Plus /> New problem
          </Link>
        )
      }
    >
      <nav className="link-tabs" aria-label="Kinds of practice">
        {Object.entries(tabs).map(([id, title]) => (
          <Link
            key={id}
            href={`/practice?${changeParam('kind', id)}`}
            aria-current={id === kind ? 'page' : undefined}
          >
            {title}
          </Link>
        ))}
      </nav>
      <search className="toolbar">
        <input type="search" aria-label="Search" placeholder="Search" {...bindParam('q')} />
        {Object.entries(MENUS).map(([name, options]) => (
          <select key={name} aria-label={`Filter by ${name}`} {...bindParam(name)}>
            <option value="">Any {name}</option>
            {Object.entries(options).map(([value, { label }]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        ))}
        <span className="sr-only" role="status">
          {matches.length} found
        </span>
      </search>
      {matches.length === 0 ? (
        <p>
          Nothing matches. <Link href="/practice">Show everything</Link>
        </p>
      ) : (
        <ul className="card" aria-label="Things to practice">
          {matches.map((item) => (
            <PracticeRow key={item.path} {...item} />
          ))}
        </ul>
      )}
    </Page>
  );
}

function PracticeRow({ label, title, path, summary, difficulty, status, notes = [] }: PracticeItem) {
  const { Icon, label: statusLabel } = STATUSES[status];
  return (
    <li data-status={status}>
      <Icon role="img" aria-label={statusLabel} />
      <div>
        <Link href={path}>{title}</Link>{' '}
        {notes.map((note) => (
          <span key={note} className="badge">
            {note}
          </span>
        ))}
        <p className="hint">
          {label}
          {summary && <InlineCode text={` · ${summary}`} />}
        </p>
      </div>
      {difficulty && <DifficultyBadge difficulty={difficulty} />}
    </li>
  );
}
