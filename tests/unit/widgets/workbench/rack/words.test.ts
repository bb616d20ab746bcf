import { describe, expect, it } from 'vitest';
import { findPart } from '../../../../../src/course/models/faults/parts.ts';
import { rackView, toggleInputs } from '../../../../../src/widgets/workbench/rack/rack-view.ts';
import { faultsTexts } from '../../../../../src/widgets/workbench/rack/texts.ts';
import { rackWords } from '../../../../../src/widgets/workbench/rack/words.ts';
import { Console } from '../../../shell/programs/system/console.ts';

describe('the picture in words', () => {
  it('names every unit and part, and what is broken', () => {
    const { simulation, world } = new Console('pair-qdevice');
    const rack = () => rackView(world, 'en').rack;
    const pulled = findPart(rack(), 'port PMX2 eno2');
    const [cable] = pulled?.harms ?? [];
    if (!pulled || !cable) throw new Error('There is no such cable.');
    for (const input of toggleInputs(world, pulled, cable)) simulation.apply(input);
    const said = new Map(
      rackWords(faultsTexts('en'), rack(), (ms) => `${ms} ms`).map(({ name, words }) => [name, words]),
    );
    expect([...said.keys()]).toEqual([
      'zeuge',
      'Switch LAN',
      'Switch Corosync 1',
      'Switch Corosync 2',
      'PMX1',
      'PMX2',
      'UPS',
    ]);
    expect(said.get('PMX2')).toContain('LAN connected, Corosync 1 Cable unplugged, Corosync 2 connected');
    expect(said.get('PMX2')).toContain('sda inserted');
    expect(said.get('UPS')).toBe(
      'Power: on. Supplies Switch LAN, Switch Corosync 1, Switch Corosync 2, PMX1, PMX2.',
    );
  });
});
