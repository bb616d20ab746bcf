/** A table with one row per architecture. On a phone, each cell is labelled with its `data-label`. */
import { Table, type TableProps } from '../../../authoring.ts';
import './architecture-table.css';

export function ArchitectureTable(props: TableProps) {
  return <Table class="worlds-table" {...props} />;
}
