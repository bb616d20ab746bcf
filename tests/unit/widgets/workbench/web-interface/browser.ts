/** A cluster with its terminals, and somebody who looks at its web interface and presses buttons. */
import type { PresetName } from '../../../../../src/simulator/scenarios/presets.ts';
import type { Lang } from '../../../../../src/widgets/ui/frame/texts.ts';
import type {
  Cell,
  Form,
  FormValues,
  Order,
  Tool,
} from '../../../../../src/widgets/workbench/web-interface/panel.ts';
import { clusterPicture, type Place } from '../../../../../src/widgets/workbench/web-interface/picture.ts';
import { terminalOf } from '../../../shell/programs/pvecm-terminal.ts';

const START: Place = { host: 'PMX1', view: 'server', selected: 'datacenter', page: 'summary' };

export function wordsOf(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.text;
}

export function browserOn(scenario: PresetName) {
  const cluster = terminalOf(scenario);
  const look = (place: Partial<Place> = {}, lang: Lang = 'en') => {
    const picture = clusterPicture(cluster.world, { ...START, ...place }, lang);
    if (!picture) throw new Error(`Nobody answers on ${place.host ?? START.host}.`);
    return picture;
  };
  /** The rows of the open page's table of this title, as words. */
  const rows = (title: string, place: Partial<Place> = {}, lang?: Lang) => {
    const { parts } = look(place, lang).panel;
    const table = parts.find((part) => part.kind === 'table' && part.title === title);
    return table?.kind === 'table' ? table.rows.map(({ cells }) => cells.map(wordsOf)) : undefined;
  };
  /** Those above the table of this title, or all. */
  const toolsOf = (place: Partial<Place>, title?: string): readonly Tool[] => {
    const { tools, parts } = look(place).panel;
    const tables = parts.filter((part) => title === undefined || part.title === title);
    return [
      ...(title === undefined ? tools : []),
      ...tables.flatMap((part) => (part.kind === 'table' ? (part.tools ?? []) : [])),
    ];
  };
  const orderOf = (place: Partial<Place>, label: string, row?: string, title?: string): Order => {
    const order = toolsOf(place, title)
      .find((tool) => tool.label === label)
      ?.orderFor(row);
    if (order === undefined) throw new Error(`'${label}' cannot be pressed.`);
    return order;
  };
  const formOf = (place: Partial<Place>, label: string, row?: string): Form => {
    const order = orderOf(place, label, row);
    if (order.kind !== 'ask') throw new Error(`'${label}' asks nothing.`);
    return order.form;
  };
  /** Presses a button and, where it asks, fills in the form and submits it: types what it types. */
  const press = (
    place: Partial<Place>,
    label: string,
    filledIn: FormValues = {},
    row?: string,
    title?: string,
  ) => {
    const order = orderOf(place, label, row, title);
    if (order.kind === 'task') throw new Error(`'${label}' opens a log.`);
    if (order.kind === 'line') return cluster.type(order.host, order.line);
    const { fields, linesFor, hostFor, notesFor } = order.form;
    const values = { ...Object.fromEntries(fields.map(({ name, value }) => [name, value])), ...filledIn };
    const wrong = notesFor?.(values).find(({ mark }) => mark === 'error');
    if (wrong) throw new Error(wrong.text);
    if (!linesFor) throw new Error(`'${label}' only tells something.`);
    return cluster.type(hostFor?.(values) ?? order.host, ...linesFor(values));
  };
  return { ...cluster, look, rows, press, formOf };
}
