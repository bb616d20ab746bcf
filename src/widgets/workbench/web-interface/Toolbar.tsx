/** Buttons of a panel or a table. */
import type { Order, Tool } from './panel.ts';
import type { ClusterViewTexts } from './texts.ts';

export interface ToolbarProps {
  readonly text: ClusterViewTexts;
  readonly tools: readonly Tool[];
  /** Hosts whose terminals take no command now. */
  readonly busy: readonly string[];
  readonly onOrder: (order: Order) => void;
  /** The row that is chosen in the table below. */
  readonly row?: string | undefined;
  readonly label: string;
}

/** They stay in the tab order while they are grey, so that the focus is not lost when something changes. */
export function Toolbar({ text, tools, busy, onOrder, row, label }: ToolbarProps) {
  if (tools.length === 0) return null;
  const orders = tools.map((tool) => ({ name: tool.label, order: tool.orderFor(row) }));
  const hostOf = (order?: Order) =>
    order?.kind === 'line' || order?.kind === 'ask' ? order.host : undefined;
  const waitsFor = orders.map(({ order }) => hostOf(order)).find((host) => host && busy.includes(host));
  return (
    <>
      <fieldset class="cv-buttons">
        <legend class="sr-only">{label}</legend>
        {orders.map(({ name, order }) => {
          const isOff = order === undefined || busy.includes(hostOf(order) ?? '');
          return (
            <button
              key={name}
              type="button"
              class="button"
              aria-disabled={isOff}
              onClick={() => {
                if (order && !isOff) onOrder(order);
              }}
            >
              {name}
            </button>
          );
        })}
      </fieldset>
      {waitsFor ? <p class="cv-note">{text('busy', { host: waitsFor })}</p> : null}
    </>
  );
}
