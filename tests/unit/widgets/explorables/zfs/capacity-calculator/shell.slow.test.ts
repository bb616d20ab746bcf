/** The command of a random design must do in the simulated shell what the capacity tool says. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { writeCommand } from '#course/models/capacity-calculator/command-line.ts';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { versions } from '#course/models/pool-setup/design.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import { overridableText } from '#shell/programs/zpool/spec-text.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { vdevName } from '#widgets/explorables/zfs/capacity-calculator/labels.ts';
import { zfsSizeText } from '#widgets/ui/text/zfs-size-text.ts';
import { openShell } from '../../../../support/shell.ts';
import { anyDesign } from './designs.ts';

const designs = fc
  .tuple(
    anyDesign.filter(({ vdevs }) => vdevs.some(isData)),
    fc.record({
      version: fc.oneof(fc.constant('2.4'), fc.constantFrom(...versions)),
      ashift: fc.constantFrom(12, 13),
    }),
  )
  .map(([design, settings]) => ({ ...design, ...settings }));

it('agrees with zpool on refusals, vdev names and capacity, to the byte', async () => {
  const created = new Set<string>();
  await fc.assert(
    fc.property(fc.noBias(designs), (design) => {
      const shell = openShell(zfsSandboxName('pair', { version: design.version, disks: design.rack }));
      const run = (line: string): string => shell.run('PMX1', line).text.trim();
      const view = capacityViewOf(design);
      const forced = writeCommand({ ...design, isForced: true });
      if (view.kind !== 'result') {
        run(forced);
        expect(run('zpool list')).toBe('no pools available');
        return;
      }
      const { overridable } = view.problems;
      expect(run(writeCommand(design))).toBe(
        overridable.length > 0 ? overridableText(overridable).trim() : '',
      );
      if (overridable.length > 0) expect(run(forced)).toBe('');

      const { sizeBytes, usableBytes } = view.capacity.space;
      const [used, available] = run('zfs list -Hp -o used,avail tank').split('\t').map(Number);
      expect(usableBytes).toBe(used + available);
      expect(String(sizeBytes)).toBe(run('zpool list -Hp -o size tank'));
      expect(zfsSizeText(sizeBytes)).toBe(run('zpool list -H -o size tank'));
      const status = run('zpool status tank');
      for (const [at, { layout, purpose = 'data' }] of design.vdevs.entries()) {
        created.add(purpose);
        if (layout.type !== 'disk') expect(status).toContain(vdevName('en', design, at).split(' ').at(-1));
      }
    }),
    { numRuns: 200 },
  );
  expect([...created].sort()).toEqual(['cache', 'data', 'log', 'spare', 'special']);
});
