/** Lists one kind of practice at a time. The kind, the search and the filters are kept in the URL. */
import './practice.css';
import { groupBy } from 'es-toolkit/array';
import { Plus } from 'lucide-react';
import type { ChangeEvent } from 'react';
import { Link, useSearchParams } from 'wouter';
import { DIFFICULTIES, DifficultyBadge } from '../components/DifficultyBadge.tsx';
import { InlineCode } from '../components/InlineCode.tsx';
import { ListPage, ListRow, ListSection } from '../components/ListPage.tsx';
import { LoadingOrError } from '../components/Page.tsx';
import { STATUSES } from '../exercises/labels.tsx';
import { getEditorPath } from '../own-problems/paths.ts';
import { PRACTICE_KINDS, type PracticeItem, type PracticeKind, usePracticeItems } from './items.ts';

const MENUS = { difficulty: DIFFICULTIES, status: STATUSES };
const KINDS: readonly PracticeKind[] = ['problem', 'puzzle', 'quiz', 'exercise'];

export default function PracticePage() {
  const [params] = useSearchParams();
  const kind = KINDS.find((id) => id === params.get('kind')) ?? 'problem';
  return (
    <ListPage
      title="Practice"
      className="practice"
      description={PRACTICE_KINDS[kind].description}
      actions={
        kind === 'problem' && (
          <Link href={getEditorPath()} className="button">
            <Plus /> New problem
          </Link>
        )
      }
    >
      <nav className="link-tabs" aria-label="Kinds of practice">
        {KINDS.map((id) => (
          <Link key={id} href={`/practice?kind=${id}`} aria-current={id === kind ? 'page' : undefined}>
            {PRACTICE_KINDS[id].title}
          </Link>
        ))}
      </nav>
      <Filters />
      <Matches kind={kind} />
    </ListPage>
  );
}

function Filters() {
  const [params, setParams] = useSearchParams();
  const bindParam = (name: string) => ({
    value: params.get(name) ?? '',
    onChange({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement>) {
      const changed = new URLSearchParams(params);
      if (target.value) changed.set(name, target.value);
      else changed.delete(name);
      setParams(changed, { replace: true });
    },
  });
  return (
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
    </search>
  );
}

function isMatch(item: PracticeItem, params: URLSearchParams): boolean {
  const words = (params.get('q') ?? '').toLowerCase().split(/\s+/);
  const text = [item.title, item.section, item.summary, item.keywords].join(' ').toLowerCase();
  return (
    (['difficulty', 'status'] as const).every(
      (name) => !params.get(name) || params.get(name) === item[name],
    ) && words.every((word) => text.includes(word))
  );
}

function Matches({ kind }: { readonly kind: PracticeKind }) {
  const [params] = useSearchParams();
  const { items, pendingQuery } = usePracticeItems(kind);
  if (pendingQuery)
    return <LoadingOrError error={pendingQuery.error} onRetry={() => pendingQuery.mutate()} />;
  const matches = items.filter((item) => isMatch(item, params));
  return (
    <>
      <span className="sr-only" role="status">
        {matches.length} found
      </span>
      {matches.length === 0 && (
        <p>
          Nothing matches. <Link href={`/practice?kind=${kind}`}>Clear the filters</Link>
        </p>
      )}
      {Object.entries(groupBy(matches, ({ section }) => section)).map(([section, rows]) => (
        <ListSection key={section} title={section}>
          {rows.map((item) => (
            <PracticeRow key={item.path} {...item} />
          ))}
        </ListSection>
      ))}
    </>
  );
}

function PracticeRow({ title, path, links, summary, difficulty, status, notes = [] }: PracticeItem) {
  const { Icon, label } = STATUSES[status];
  return (
    <ListRow
      title={title}
      path={links ? undefined : path}
      icon={<Icon role="img" aria-label={label} data-status={status} />}
      badges={
        <>
          {difficulty && <DifficultyBadge difficulty={difficulty} />}
          {notes.map((note) => (
            <span key={note} className="badge">
              {note}
            </span>
          ))}
        </>
      }
      detail={summary && <InlineCode text={summary} />}
    >
      {links?.map((link) => (
        <Link key={link.label} className="button" href={link.path} aria-label={`${link.label}: ${title}`}>
          {link.label}
        </Link>
      ))}
    </ListRow>
  );
}
