/**
 * A table with single row selection. The focus stays on the table itself, so that it is not lost when rows are added
 * or removed.
 */
import { ChevronDown } from 'lucide-preact';
import { useId } from 'preact/hooks';
import { controlOf } from '#course/web-interface/browser.ts';
import { useControls } from '../controls.ts';
import { useHighlight } from '../highlight.ts';
import { Icon } from '../Icon.tsx';
import { indexAfterKey } from '../list-keys.ts';
import type { Row, Table } from '../panel.ts';
import { useRowWindow } from '../useRowWindow.ts';
import { CellView } from './CellView.tsx';

interface Props {
  readonly table: Table;
  readonly selected: string | undefined;
  /**
   * Handles row selection locally. If omitted, selecting a row updates the simulated browser's state through
   * `onGesture`.
   */
  readonly onSelect?: ((row: string) => void) | undefined;
}

const rowControl = ({ id }: Row) => controlOf({ kind: 'row', row: id });
const taskControl = ({ upid }: Row) => upid && controlOf({ kind: 'task', upid });

/** A spacer for the rows that are not rendered. */
function RowSpacer({ rows }: { readonly rows: number }) {
  return rows > 0 ? <tbody class="pve-gap" style={{ '--rows': rows }} /> : null;
}

function resultOf({ upid, cells }: Row) {
  const status = cells.at(-1);
  return upid !== undefined && typeof status === 'object' ? status.mark : undefined;
}

export function Grid({ table, selected, onSelect }: Props) {
  const { text, onGesture, marked } = useControls();
  const { title, head, rows, open, minor = [] } = table;
  const id = useId();
  const isHighlighted = useHighlight();
  const at = rows.findIndex((row) => row.id === selected);
  const markedAt = marked
    ? rows.findIndex((row) => [rowControl(row), taskControl(row)].includes(marked))
    : -1;
  const scrollTarget = markedAt < 0 ? at : markedAt;
  const { ref, onScroll, from, to, isWindowed } = useRowWindow<HTMLDivElement>(
    rows.length,
    scrollTarget,
    rows[scrollTarget]?.id,
  );
  const select = (row: Row) => (onSelect ? onSelect(row.id) : onGesture({ kind: 'row', row: row.id }));
  const activate = ({ upid }: Row, click?: MouseEvent) => {
    if (upid !== undefined) onGesture({ kind: 'task', upid }, click);
    else if (open) onGesture({ kind: 'button', action: open.id });
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const isSelectKey = event.key === 'Enter' || event.key === ' ';
    const row = rows[isSelectKey ? Math.max(0, at) : (indexAfterKey(event.key, at, rows.length) ?? -1)];
    if (!row) return;
    event.preventDefault();
    if (event.key === 'Enter' && at >= 0) activate(row);
    else select(row);
  };
  const classOf = (column: number) => (minor.includes(column) ? 'pve-minor' : undefined);
  const hasRow = at >= from && at < to;
  const headRows = head ? 1 : 0;
  return (
    <div
      class={isWindowed ? 'pve-grid is-long' : 'pve-grid'}
      data-has-row={hasRow}
      ref={ref}
      onScroll={onScroll}
    >
      <table
        // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: ARIA's grid pattern builds on a table
        role="grid"
        aria-label={title}
        aria-rowcount={rows.length + headRows}
        aria-activedescendant={hasRow ? `${id}-${at}` : undefined}
        tabIndex={0}
        onKeyDown={onKeyDown}
      >
        {head ? (
          <thead>
            <tr aria-rowindex={1}>
              {head.map((name, column) =>
                name === '' ? (
                  <td key={column} />
                ) : (
                  <th key={column} scope="col" class={classOf(column)}>
                    {name}
                  </th>
                ),
              )}
            </tr>
          </thead>
        ) : null}
        <RowSpacer rows={from} />
        <tbody>
          {rows.slice(from, to).map((row, offset) => (
            <tr
              key={row.id}
              id={`${id}-${from + offset}`}
              class={row.upid === undefined ? undefined : 'is-task'}
              aria-rowindex={from + offset + headRows + 1}
              aria-selected={row.id === selected}
              data-row
              data-highlight={(row.upid === undefined && isHighlighted(row)) || undefined}
              data-result={resultOf(row)}
              data-control={onSelect ? taskControl(row) : rowControl(row)}
              style={row.level ? { '--level': row.level } : undefined}
              onClick={(click) => {
                select(row);
                if (click.target instanceof Element && click.target.closest('.pve-open'))
                  activate(row, click);
              }}
              onDblClick={() => activate(row)}
            >
              {row.cells.map((cell, column) => (
                <td key={column} class={classOf(column)}>
                  {row.upid !== undefined && column === 0 ? (
                    <span class="pve-open" data-tip={text('taskViewer')}>
                      <Icon shape={ChevronDown} />
                    </span>
                  ) : null}
                  {typeof cell === 'string' ? cell : <CellView cell={cell} />}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <RowSpacer rows={rows.length - to} />
      </table>
      {rows.length === 0 ? <p class="pve-empty">{text('empty')}</p> : null}
    </div>
  );
}
