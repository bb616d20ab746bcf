/** A table with a row for each world. A cell with `data-label` says on a phone what its number is. */
import { Table, type TableProps } from '../../../ui/readouts/Table.tsx';
import './worlds-table.css';

export function WorldsTable(props: TableProps) {
  return <Table class="worlds-table" {...props} />;
}
