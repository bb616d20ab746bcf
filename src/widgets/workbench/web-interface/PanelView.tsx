/** What is selected: its title, its buttons, its menu and the page that is open. */
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { isSelected, useTabStops } from '../../ui/frame/useTabStops.ts';
import { DataTable } from './DataTable.tsx';
import type { Panel } from './panel.ts';
import { TileRow } from './TileRow.tsx';
import { Toolbar, type ToolbarProps } from './Toolbar.tsx';

interface Props extends Pick<ToolbarProps, 'text' | 'busy' | 'onOrder'> {
  /** Begins the ids of its elements. */
  readonly id: string;
  readonly panel: Panel;
  /** What was chosen of the menu; the panel follows a moment later. */
  readonly page: string;
  readonly onPage: (page: string) => void;
  /** What became of the button that was pressed last. */
  readonly note: ComponentChildren;
}

/** Where the arrow keys lead in a row of tabs. */
const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export function PanelView({ text, busy, onOrder, id, panel, page, onPage, note }: Props) {
  const { title, tools, menu, parts } = panel;
  const tabs = useRef<HTMLDivElement>(null);
  useTabStops(tabs, '[role="tab"]', isSelected);
  const pages = menu.filter(({ isOff }) => !isOff);
  const open = pages.some(({ value }) => value === page) ? page : panel.open;
  const onKeyDown = (event: KeyboardEvent) => {
    const step = STEPS[event.key];
    const at = pages.findIndex(({ value }) => value === open);
    const next = step === undefined ? undefined : pages[(at + step + pages.length) % pages.length];
    if (next === undefined) return;
    event.preventDefault();
    document.getElementById(`${id}-tab-${next.value}`)?.focus();
    onPage(next.value);
  };
  return (
    <div class="cv-panel">
      <p class="cv-title">{title}</p>
      <Toolbar text={text} busy={busy} onOrder={onOrder} tools={tools} label={title} />
      {note}
      <div class="cv-pages">
        <div class="cv-menu" role="tablist" aria-label={title} ref={tabs}>
          {menu.map(({ value, label, isOff }) => (
            <button
              key={value}
              type="button"
              role="tab"
              id={`${id}-tab-${value}`}
              aria-selected={value === open}
              aria-disabled={isOff}
              aria-controls={`${id}-page`}
              tabIndex={-1}
              onClick={() => {
                if (!isOff) onPage(value);
              }}
              onKeyDown={onKeyDown}
            >
              {label}
            </button>
          ))}
        </div>
        <div class="cv-page" role="tabpanel" id={`${id}-page`} aria-labelledby={`${id}-tab-${open}`}>
          {parts.map((part) =>
            part.kind === 'tiles' ? (
              <TileRow key={part.title} text={text} part={part} />
            ) : (
              <DataTable key={part.title} text={text} busy={busy} onOrder={onOrder} table={part} />
            ),
          )}
        </div>
      </div>
    </div>
  );
}
