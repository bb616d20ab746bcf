/** Renders the tables, tiles, logs and messages of a page or window. */
import { useContext, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Context } from '#course/web-interface/action.ts';
import { namedStop, useScrollStop } from '../../../ui/frame/useScrollStop.ts';
import { buttonOf } from '../buttons.ts';
import { HighlightContext, useHighlight } from '../highlight.ts';
import { MarkIcon } from '../MarkIcon.tsx';
import type { Log, Message, Part, Table } from '../panel.ts';
import { scrollWithin } from '../reveal.ts';
import { Toolbar } from '../tools/Toolbar.tsx';
import { CellView } from './CellView.tsx';
import { Grid } from './Grid.tsx';
import './parts.css';
import './highlight.css';
import { TileRow } from './TileRow.tsx';

interface Props {
  readonly context: Context;
  /** Set inside a window, which keeps its own row selection so that the page's selection is unaffected. */
  readonly isInWindow?: boolean;
}

function Facts({ table: { title, rows } }: { readonly table: Table }) {
  const isHighlighted = useHighlight();
  return (
    <table class="pve-facts" aria-label={title}>
      <tbody>
        {rows.map(({ id, cells: [name = '', ...values] }) => (
          <tr key={id} data-highlight={isHighlighted({ id, cells: [name, ...values] }) || undefined}>
            <th scope="row">
              <CellView cell={name} />
            </th>
            {values.map((cell, column) => (
              <td key={column}>
                <CellView cell={cell} />
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function TablePart({ table, context, isInWindow }: Props & { readonly table: Table }) {
  const [localRow, setLocalRow] = useState<string>();
  const { title, head, rows, tools = [], open, hidesTitle } = table;
  // The selected row may have gone, or belong to another table of the page.
  const row = rows.find(({ id }) => id === (isInWindow ? localRow : context.row))?.id;
  const isGrid =
    head !== undefined || open !== undefined || tools.some((tool) => 'id' in tool && tool.needsRow);
  const currentTools = (row !== undefined && table.rowTools?.({ ...context, row })) || tools;
  const buttons = currentTools.map((tool) => buttonOf(tool, isInWindow ? context : { ...context, row }));
  return (
    <div class={hidesTitle ? 'pve-part is-bare' : 'pve-part'} data-page-toolbar={table.hasPageToolbar}>
      {hidesTitle ? null : <p class="pve-heading">{title}</p>}
      {buttons.length > 0 ? <Toolbar label={title} buttons={buttons} /> : null}
      {isGrid ? (
        <Grid table={table} selected={row} onSelect={isInWindow ? setLocalRow : undefined} />
      ) : (
        <Facts table={table} />
      )}
    </div>
  );
}

/** A log that scrolls to its end unless the reader has scrolled up. */
function LogPart({ log: { title, lines } }: { readonly log: Log }) {
  const { ref, tabIndex } = useScrollStop<HTMLDivElement>();
  const isFollowing = useRef(true);
  const isHighlighted = useHighlight();
  const content = lines.join('\n');
  useLayoutEffect(() => {
    if (isFollowing.current) ref.current?.scrollTo({ top: ref.current.scrollHeight });
  }, [content]);
  return (
    <div
      class="pve-log"
      role="log"
      aria-live="off"
      aria-label={title}
      ref={ref}
      tabIndex={tabIndex}
      onScroll={({ currentTarget: { scrollTop, scrollHeight, clientHeight } }) => {
        isFollowing.current = scrollHeight - scrollTop - clientHeight < 4;
      }}
    >
      {lines.some(isHighlighted)
        ? lines.map((line, at) =>
            isHighlighted(line) ? (
              <mark key={at} data-highlight>
                {line}
              </mark>
            ) : (
              `${line}\n`
            ),
          )
        : content}
    </div>
  );
}

function MessagePart({ message, context }: Props & { readonly message: Message }) {
  const { title, mark, tools = [] } = message;
  const buttons = tools.map((tool) => buttonOf(tool, context));
  return (
    <div class="pve-message">
      {mark ? <MarkIcon mark={mark} /> : null}
      {title}
      {buttons.length > 0 ? <Toolbar label={title} buttons={buttons} /> : null}
    </div>
  );
}

function PartView({ part, ...shared }: Props & { readonly part: Part }) {
  switch (part.kind) {
    case 'table':
      return <TablePart table={part} {...shared} />;
    case 'tiles':
      return <TileRow part={part} />;
    case 'log':
      return <LogPart log={part} />;
    case 'message':
      return <MessagePart message={part} context={shared.context} />;
  }
}

export function Parts({ parts, ...shared }: Props & { readonly parts: readonly Part[] }) {
  const { ref, tabIndex } = useScrollStop<HTMLDivElement>();
  const highlight = useContext(HighlightContext);
  useEffect(() => {
    if (!highlight) return;
    for (const line of ref.current?.querySelectorAll('[data-highlight]') ?? [])
      scrollWithin(line, line.closest('.pve'));
  }, [highlight, highlight && parts]);
  const [first] = parts;
  const fillsPage =
    parts.length === 1 && (first?.kind === 'table' ? first.hidesTitle : first?.kind !== 'tiles');
  // Key by index, because a title may contain the uptime. Memoise, so that a new `tabIndex` rerenders no part.
  const views = useMemo(
    () => parts.map((part, at) => <PartView key={`${part.kind}:${at}`} part={part} {...shared} />),
    [parts, shared.context],
  );
  return (
    <div
      class={fillsPage ? 'pve-parts is-filled' : 'pve-parts'}
      ref={ref}
      {...namedStop(tabIndex, shared.context.text('pageContent'))}
    >
      {views}
    </div>
  );
}
