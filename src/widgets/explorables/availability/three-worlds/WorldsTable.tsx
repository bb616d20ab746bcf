/** A table with a row for each world. */
import type { ComponentChildren } from 'preact';
import './worlds-table.css';

interface Props {
  readonly caption: string;
  readonly columns: readonly { readonly id: string; readonly heading: ComponentChildren }[];
  /** Its rows. A cell with `data-label` says on a phone what its number is. */
  readonly children: ComponentChildren;
}

export function WorldsTable({ caption, columns, children }: Props) {
  return (
    <table class="worlds-table">
      <caption>{caption}</caption>
      <thead>
        <tr>
          {columns.map(({ id, heading }) => (
            <th key={id} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  );
}
