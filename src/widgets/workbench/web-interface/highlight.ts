/** Patterns for the table rows and log lines that the web interface highlights during a step of the demo. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { Row } from './panel.ts';

export const HighlightContext = createContext<readonly RegExp[] | undefined>(undefined);

/** The text that patterns are matched against: the row's cells, separated by spaces. */
export function rowText({ cells }: Row): string {
  return cells.map((cell) => (typeof cell === 'string' ? cell : (cell.label ?? cell.text))).join(' ');
}

export function useHighlight(): (line: string | Row) => boolean {
  const patterns = useContext(HighlightContext) ?? [];
  return (line) => patterns.some((pattern) => pattern.test(typeof line === 'string' ? line : rowText(line)));
}
