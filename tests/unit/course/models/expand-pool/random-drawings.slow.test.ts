/** Checks the drawing of the expansion game after random moves. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { contentsOf } from '#course/models/expand-pool/contents.ts';
import { isVdevLost, poolSurvival } from '#course/models/expand-pool/failure.ts';
import { replayGame } from '#course/models/expand-pool/game.ts';
import { allDisks, isWidened } from '#course/models/expand-pool/pool.ts';
import { lostBlocks } from '#course/models/pool-setup/blocks.ts';
import { isData } from '#course/models/pool-setup/purpose.ts';
import { factsOf } from '#widgets/explorables/zfs/expand-pool/facts.ts';
import { groupsOf } from '#widgets/explorables/zfs/expand-pool/groups.ts';
import { testSeed } from '../../../../seed.ts';
import { feedbackOn } from '../../../widgets/explorables/zfs/expand-pool/opened-tool.ts';
import { games, gestures, playGestures } from './random-play.ts';

const drawnDisks = (view) =>
  groupsOf('en', view).flatMap(({ disks }) => disks.map((disk) => ({ sectors: [], ...disk })));
const namesOf = (disks) => disks.map(({ name }) => name).sort();
const storedSectors = (disks) => new Set(disks.flatMap(({ sectors }) => sectors.map(({ label }) => label)));
const subsets = ([first, ...rest]) =>
  first ? subsets(rest).flatMap((some) => [some, [first, ...some]]) : [[]];

it('draws every disk once, loses no block, and survives exactly the failures that the model predicts', async () => {
  await fc.assert(
    fc.property(games, gestures, (game, played) => {
      const start = replayGame(game).pool;
      for (const { view } of playGestures(game, played)) {
        const disks = drawnDisks(view);
        expect(namesOf(disks)).toEqual(namesOf(allDisks(start)));
        expect(storedSectors(disks)).toEqual(storedSectors(contentsOf(start).flat()));

        const vdevs = view.pool.vdevs.filter(isData);
        const failures = [
          ...vdevs.flatMap((vdev) => subsets(namesOf(vdev.disks))),
          vdevs.map((vdev) => vdev.disks[0].name),
        ];
        const fatalTo = (some) => failures.filter((failed) => some.some((vdev) => isVdevLost(vdev, failed)));
        const losing = failures.filter((failed) => lostBlocks(disks, failed).length > 0);
        expect(losing.filter((failed) => !fatalTo(vdevs).includes(failed))).toEqual([]);
        // An added vdev holds no blocks yet, and the old blocks of a widened RAIDZ do not span all of its disks.
        const filled = vdevs.filter(
          (vdev) => (vdev.id < start.nextId || vdev.blocks.length > 0) && !isWidened(vdev),
        );
        expect(fatalTo(filled).filter((failed) => !losing.includes(failed))).toEqual([]);
        expect(Math.min(...fatalTo(vdevs).map(({ length }) => length))).toBe(
          poolSurvival(vdevs).guaranteed + 1,
        );

        expect(feedbackOn('de', view).body).toMatch(/^[^{]+\.$/);
        expect(factsOf('de', view).filter(({ value }) => value !== '–')).toHaveLength(view.isPreview ? 3 : 2);
      }
    }),
    { seed: testSeed(63), numRuns: 100 },
  );
});
