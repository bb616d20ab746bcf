/**
 * The block palette and the preset diagrams of the reliability block diagram editor. The presets are the lesson's
 * worked examples.
 */
import type { Block, Diagram, Rating, Redundant } from '#availability/diagram.ts';
import { type Group, withNewIds } from '#course/models/block-diagram/tree.ts';
import type { Texts } from '../../../authoring.ts';
import type { BlockDiagramText } from './texts.ts';

export const palette = ['ups', 'switch', 'server', 'hypervisor', 'guest'] as const;
export type PaletteItem = (typeof palette)[number];

export type BlockDiagramPreset = keyof ReturnType<typeof presetDiagrams>;

/** Values of the lesson's example chain; the server fails every 3 years and is repaired in 8 hours. */
const ratings: Readonly<Record<PaletteItem, Rating>> = {
  ups: { by: 'availability', availability: 0.9999 },
  switch: { by: 'availability', availability: 0.9995 },
  server: { by: 'repair', mttfHours: 26_280, mttrHours: 8 },
  hypervisor: { by: 'availability', availability: 0.9998 },
  guest: { by: 'availability', availability: 0.999 },
};

/**
 * Creates a block for a palette item, named in the reader's language. Its id is a placeholder until it is added to a
 * diagram.
 */
export function paletteBlock(item: PaletteItem, text: Texts<BlockDiagramText>): Block {
  return { kind: 'block', id: 'n0', name: text(`block.${item}`), rating: ratings[item] };
}

const series = (...members: Diagram[]): Group => ({ kind: 'series', id: 'n0', members });
const redundant = (required: number, beta: number, ...members: Diagram[]): Redundant => ({
  kind: 'redundant',
  id: 'n0',
  required,
  beta,
  members,
});

export function presetDiagrams(text: Texts<BlockDiagramText>) {
  const block = (item: PaletteItem) => paletteBlock(item, text);
  const diagram = (...members: Diagram[]) => withNewIds(series(...members), 0);
  const server = block('server');
  const switches = redundant(1, 0, block('switch'), block('switch'));
  const node = series(server, block('hypervisor'));
  return {
    chain: diagram(...palette.map(block)),
    'second-switch': diagram(block('ups'), switches, server, block('hypervisor'), block('guest')),
    'dual-node': diagram(block('ups'), switches, redundant(1, 0.05, node, node), block('guest')),
    pair: diagram(redundant(1, 0, server, server)),
    'pair-beta': diagram(redundant(1, 0.05, server, server)),
    quorum: diagram(redundant(2, 0, server, server, server)),
  };
}
