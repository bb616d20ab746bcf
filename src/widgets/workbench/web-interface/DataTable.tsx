/** A table of the web interface with its buttons; what is too wide scrolls in its place. */
import { useId, useState } from 'preact/hooks';
import { useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { CellView } from './CellView.tsx';
import './tables.css';
import type { Row, Table } from './panel.ts';
import { Toolbar, type ToolbarProps } from './Toolbar.tsx';

interface Props extends Pick<ToolbarProps, 'text' | 'busy' | 'onOrder'> {
  readonly table: Table;
}

interface RowProps extends Pick<Props, 'text' | 'onOrder'> {
  readonly row: Row;
  readonly minor: readonly number[];
  /** Without a head the first cell names the others. */
  readonly hasHead: boolean;
  /** The button with which it is chosen; absent where nothing can be done with a row. */
  readonly choice?: { readonly group: string; readonly isChosen: boolean; readonly choose: () => void };
}

function RowView({ text, onOrder, row, minor, hasHead, choice }: RowProps) {
  const [first = '', ...others] = row.cells;
  const head = <CellView text={text} cell={first} onOrder={onOrder} />;
  return (
    <tr onClick={choice?.choose}>
      {choice ? (
        <td>
          <input
            type="radio"
            name={choice.group}
            aria-label={row.id}
            checked={choice.isChosen}
            onChange={choice.choose}
          />
        </td>
      ) : null}
      {hasHead ? <td>{head}</td> : <th scope="row">{head}</th>}
      {others.map((cell, column) => (
        <td key={column} class={minor.includes(column + 1) ? 'cv-minor' : undefined}>
          <CellView text={text} cell={cell} onOrder={onOrder} />
        </td>
      ))}
    </tr>
  );
}

export function DataTable({ text, busy, onOrder, table }: Props) {
  const { title, head, rows, tools = [], minor = [] } = table;
  const [chosen, setChosen] = useState<string>();
  const group = useId();
  const { ref, tabIndex } = useScrollStop<HTMLElement>();
  const row = rows.find(({ id }) => id === chosen)?.id;
  const isChoosable = rows.length > 0 && tools.some(({ needsRow }) => needsRow);
  const choiceOf = (id: string) => ({ group, isChosen: id === row, choose: () => setChosen(id) });
  return (
    <div class="cv-block">
      <p class="cv-heading">{title}</p>
      <Toolbar text={text} busy={busy} onOrder={onOrder} tools={tools} row={row} label={title} />
      <section class="cv-table" aria-label={title} ref={ref} tabIndex={tabIndex}>
        <table>
          {head ? (
            <thead>
              <tr>
                {isChoosable ? (
                  <th scope="col">
                    <span class="sr-only">{text('choice')}</span>
                  </th>
                ) : null}
                {head.map((name, column) => (
                  <th key={name} scope="col" class={minor.includes(column) ? 'cv-minor' : undefined}>
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
          ) : null}
          <tbody>
            {rows.map((one) => (
              <RowView
                key={one.id}
                text={text}
                onOrder={onOrder}
                row={one}
                minor={minor}
                hasHead={head !== undefined}
                {...(isChoosable ? { choice: choiceOf(one.id) } : {})}
              />
            ))}
          </tbody>
        </table>
        {rows.length === 0 ? <p>{text('empty')}</p> : null}
      </section>
    </div>
  );
}
