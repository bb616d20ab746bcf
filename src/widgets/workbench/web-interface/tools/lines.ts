/** Buttons that type one line, at once or after a question. */
import { shellQuoted } from '../../../../shell/programs/core/shell-quote.ts';
import type { FormValues, Option, Order, Tool } from '../panel.ts';
import type { ClusterViewTexts } from '../texts.ts';
import type { Viewer } from '../viewer.ts';

/** Types a line without asking. */
export function lineOrder(host: string, line: string): Order {
  return { kind: 'line', host, line };
}

/** Asks first whether it is meant, as the web interface does with everything that ends or removes something. */
export function confirmOrder(text: ClusterViewTexts, host: string, question: string, line: string): Order {
  const form = { title: text('confirm'), question, fields: [], submit: text('yes') };
  return { kind: 'ask', host, form: { ...form, linesFor: () => [line] } };
}

/** A button that is grey as long as there is nothing to do. */
export function toolOf(label: string, order: Order | undefined): Tool {
  return { label, orderFor: () => order };
}

/** A button about the chosen row; grey without one. */
export function rowTool(label: string, orderFor: (row: string) => Order | undefined): Tool {
  return { label, needsRow: true, orderFor: (row) => (row === undefined ? undefined : orderFor(row)) };
}

/** Removes the chosen row after a question: `command` with the row's id behind it. */
export function removeTool({ text, host }: Viewer, command: string): Tool {
  return rowTool(text('remove'), (entry) =>
    confirmOrder(text, host, text('removeEntry', { entry }), `${command} ${entry}`),
  );
}

/** Names to choose from, each its own label. */
export function optionsFor(names: readonly string[]): Option[] {
  return names.map((name) => ({ value: name, label: name }));
}

/** `prefix` with the first number, from `first` on, that is not taken. */
export function freeId(prefix: string, first: number, taken: readonly (string | undefined)[]): string {
  let number = first;
  while (taken.includes(`${prefix}-${number}`)) number += 1;
  return `${prefix}-${number}`;
}

/** `--state started --max_restart 2`: the settings that differ from those before; `--delete` names the emptied ones. */
export function optionsText(values: FormValues, before: FormValues = {}): string {
  const changed = Object.entries(values).filter(([name, value]) => value !== (before[name] ?? ''));
  const emptied = changed.filter(([, value]) => value === '').map(([name]) => name);
  const options = changed.filter(([, value]) => value !== '');
  return [
    ...options.map(([name, value]) => ` --${name} ${shellQuoted(value)}`),
    ...(emptied.length > 0 ? [` --delete ${emptied.join(',')}`] : []),
  ].join('');
}
