import './stored-values.css';
import type { FlowDesign } from '@quorum/judge/notation';
import type { WrongValue } from '@quorum/judge/puzzle-play';
import type { CounterexampleStep, RowChange } from '@quorum/judge/verdict';
import { isEqual } from 'es-toolkit';

type Steps = readonly Pick<CounterexampleStep, 'changes'>[];

/** Scrolls only the list, because `scrollIntoView` would also move the page around it. */
function revealRow(row: HTMLElement | null): void {
  const list = row?.closest('section');
  if (row && list) list.scrollTop = row.offsetTop - Math.max(0, list.clientHeight - row.offsetHeight - 4);
}

interface StoredValuesProps {
  readonly design: FlowDesign;
  /** The steps so far. */
  readonly steps: Steps;
  /** The changes from this index on are marked. The default is the last step. */
  readonly firstNewStep?: number;
  /** It is marked for as long as its row holds it. */
  readonly wrongValue?: WrongValue;
}

/** Returns the last change to each row, by the row's ID. */
export const collectRows = (steps: Steps): Map<number, RowChange> =>
  new Map(steps.flatMap(({ changes = [] }) => changes.map((change) => [change.id, change] as const)));

export function StoredValues({
  design,
  steps,
  firstNewStep = steps.length - 1,
  wrongValue,
}: StoredValuesProps) {
  const after = collectRows(steps);
  // The rows of the first step were there before it.
  const before = collectRows(steps.slice(0, Math.max(1, firstNewStep)));

  function renderRow(change: RowChange) {
    const old = before.get(change.id);
    const values = change.row ?? old?.row;
    if (!values) return [];
    const news = old === change ? undefined : !change.row ? 'gone' : old?.row ? 'changed' : 'new';
    const isWrong = change.id === wrongValue?.change.id && isEqual(change.row, wrongValue.change.row);
    const status = isWrong ? (change.row ? 'wrong' : 'lost') : news;
    const note = change.pending ? `uncommitted ${change.pending}` : status;
    return (
      <li key={change.id} className={status} ref={status ? revealRow : undefined}>
        {note && <span className={`badge ${isWrong ? 'danger' : 'warning'}`}>{note}</span>}
        <dl>
          {Object.entries(values).map(([column, value]) => (
            <div key={column}>
              <dt>{column}</dt>
              <dd>
                {old?.row?.[column] !== undefined && old.row[column] !== value && (
                  <del>{old.row[column]}</del>
                )}{' '}
                {isWrong && wrongValue.columns.includes(column) ? <mark>{value}</mark> : value}
              </dd>
            </div>
          ))}
        </dl>
      </li>
    );
  }

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: A region that scrolls must be reachable by keyboard.
    <section className="stored-values" aria-label="Stored values" tabIndex={0}>
      {[...design.tables, ...design.caches].map(({ name, store }) => {
        const rows = [...after.values()].filter(({ table }) => table === name).flatMap(renderRow);
        return (
          <div key={name}>
            <h3>
              <code>{name}</code> <span className="hint">in {store}</span>
            </h3>
            {rows.length > 0 ? <ul>{rows}</ul> : <p className="hint">No rows</p>}
          </div>
        );
      })}
    </section>
  );
}
