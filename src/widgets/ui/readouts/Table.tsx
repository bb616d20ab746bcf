/** A table of results. Its children are the rows. */
import type { ComponentChildren } from 'preact';
import './table.css';

export interface TableProps {
  readonly caption?: string;
  /** Names a table that has no caption. */
  readonly label?: string;
  readonly headings?: readonly ComponentChildren[];
  readonly class?: string;
  readonly children: ComponentChildren;
}

export function Table({ caption, label, headings, class: name = '', children }: TableProps) {
  return (
    <table class={`readout-table ${name}`} aria-label={label}>
      {caption && <caption>{caption}</caption>}
      {headings && (
        <thead>
          <tr>
            {headings.map((heading, at) => (
              <th key={at} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>{children}</tbody>
    </table>
  );
}
