import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rackOf } from '../../../../../src/course/models/faults/rack.ts';
import { shellWorld } from '../../../../../src/shell/simulation.ts';
import { presets } from '../../../../../src/simulator/scenarios/presets.ts';
import {
  type Contact,
  networkWiring,
  segmentsBeside,
  supplyWiring,
} from '../../../../../src/widgets/workbench/rack/lines.ts';

const LINES = ['a', 'b', 'c'] as const;
const UNITS = 6;
const contacts = fc.array(
  fc.record<Contact>({
    line: fc.constantFrom(...LINES),
    unit: fc.nat(UNITS - 1),
    at: fc.constantFrom(0.25, 0.5, 0.75),
  }),
  { maxLength: 12 },
);

describe('the lines of a rack', () => {
  it('reach from the first thing they touch to the last, without a gap', () => {
    fc.assert(
      fc.property(contacts, (all) => {
        for (const line of LINES) {
          const touched = all.filter((contact) => contact.line === line).map(({ unit, at }) => unit + at);
          const pieces = Array.from({ length: UNITS }, (_, unit) =>
            segmentsBeside(unit, LINES, all)
              .filter((piece) => piece.line === line)
              .map(({ from, to }) => [unit + from, unit + to] as const),
          ).flat();
          if (touched.length === 0) {
            expect(pieces).toEqual([]);
            continue;
          }
          expect(pieces.at(0)?.[0]).toBe(Math.min(...touched));
          expect(pieces.at(-1)?.[1]).toBe(Math.max(...touched));
          for (const [at, piece] of pieces.slice(1).entries()) expect(piece[0]).toBe(pieces[at]?.[1]);
        }
      }),
    );
  });

  it.each(Object.entries(presets))('lead from every host of %s to the switches and the UPS', (_, spec) => {
    const rack = rackOf(shellWorld(spec, 1));
    const [networks, supply] = [networkWiring(rack), supplyWiring(rack)];
    for (const [unit, { kind, part, feed }] of rack.entries()) {
      const own = (wiring: typeof networks) => wiring.contacts.filter((contact) => contact.unit === unit);
      const cards = spec.hosts.find(({ name }) => name === part.name)?.addresses;
      if (kind === 'host' || kind === 'witness')
        expect(own(networks).map(({ line }) => line)).toEqual(Object.keys(cards ?? {}));
      expect(own(supply).map(({ line }) => line)).toEqual(kind === 'feed' ? ['ups'] : feed ? [feed] : []);
    }
  });

  it('put the network of the lowest switch innermost, so that none of their lines cross', () => {
    const rack = rackOf(shellWorld(presets.trio, 1));
    const order = rack.filter(({ kind }) => kind === 'switch').map(({ part }) => part.name);
    expect(networkWiring(rack).lines).toEqual(order.toReversed());
  });
});
