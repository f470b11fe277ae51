import './filtered-table.css';
import type { ChangeEvent, ReactNode } from 'react';
import { Link, useLocation, useSearchParams } from 'wouter';

interface TableFilter<Item> {
  /** The menu's name. In lowercase, it is also the query parameter. */
  readonly label: string;
  /** The menu's options, keyed by the values that `read` returns. */
  readonly options: Readonly<Record<string, { readonly label: string }>>;
  read(item: Item): string;
}

interface FilteredTableProps<Item> {
  /** The plural name of the items, such as `exercises`. */
  readonly itemNoun: string;
  readonly items: readonly Item[];
  readonly filters: readonly TableFilter<NoInfer<Item>>[];
  getSearchText(item: Item): string;
  /** The header cells. */
  readonly header: ReactNode;
  /** Returns a `<tr>` with a key. */
  renderRow(item: Item): ReactNode;
}

/** A table with a search box and filter menus, whose values are kept in the URL. */
export function FilteredTable<Item>({
  itemNoun,
  items,
  filters,
  getSearchText,
  header,
  renderRow,
}: FilteredTableProps<Item>) {
  const [path] = useLocation();
  const [params, setParams] = useSearchParams();
  const getParam = (name: string) => params.get(name.toLowerCase()) ?? '';
  const bindParam = (name: string) => ({
    value: getParam(name),
    onChange({ target: { value } }: ChangeEvent<HTMLInputElement | HTMLSelectElement>) {
      const next = new URLSearchParams(params);
      if (value) next.set(name.toLowerCase(), value);
      else next.delete(name.toLowerCase());
      setParams(next, { replace: true });
    },
  });
  const search = getParam('q').trim().toLowerCase();
  const matches = items.filter(
    (item) =>
      getSearchText(item).toLowerCase().includes(search) &&
      filters.every(({ label, read }) => ['', read(item)].includes(getParam(label))),
  );
  return (
    <div className="filtered-table">
      <search className="toolbar">
        <input
          type="search"
          aria-label={`Search ${itemNoun}`}
          placeholder={`Search ${itemNoun}`}
          {...bindParam('q')}
        />
        {filters.map(({ label, options }) => (
          <select key={label} aria-label={label} {...bindParam(label)}>
            <option value="">Any {label.toLowerCase()}</option>
            {Object.entries(options).map(([value, option]) => (
              <option key={value} value={value}>
                {option.label}
              </option>
            ))}
          </select>
        ))}
        <span className="hint" role="status">
          {matches.length} of {items.length}
        </span>
      </search>
      <div className="card">
        {matches.length === 0 ? (
          <p className="no-matches">
            No {itemNoun} match these filters. <Link href={path}>Show all {itemNoun}</Link>
          </p>
        ) : (
          <table>
            <thead>
              <tr>{header}</tr>
            </thead>
            <tbody>{matches.map(renderRow)}</tbody>
          </table>
        )}
      </div>
    </div>
  );
}
