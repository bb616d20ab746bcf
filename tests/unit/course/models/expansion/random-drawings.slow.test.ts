/** Checks the drawing of the expansion game after random moves. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { contentsOf } from '../../../../../src/course/models/expansion/contents.ts';
import { isVdevLost, poolSurvival } from '../../../../../src/course/models/expansion/failure.ts';
import { replayGame } from '../../../../../src/course/models/expansion/game.ts';
import { allDisks } from '../../../../../src/course/models/expansion/pool.ts';
import { lostBlocks } from '../../../../../src/course/models/pool-design/blocks.ts';
import { isData } from '../../../../../src/course/models/pool-design/purpose.ts';
import { factsOf } from '../../../../../src/widgets/explorables/zfs/pool-tool/facts.ts';
import { feedbackOf } from '../../../../../src/widgets/explorables/zfs/pool-tool/feedback.ts';
import { groupsOf } from '../../../../../src/widgets/explorables/zfs/pool-tool/groups.ts';
import { games, gestures, playGestures } from './random-play.ts';

const drawnDisks = (scene) =>
  groupsOf('en', scene).flatMap(({ disks }) => disks.map((disk) => ({ sectors: [], ...disk })));
const namesOf = (disks) => disks.map(({ name }) => name).sort();
const storedSectors = (disks) =>
  new Set(
    disks.flatMap(({ sectors }) => sectors.filter(({ block }) => !block.isNew).map(({ label }) => label)),
  );
const subsets = ([first, ...rest]) =>
  first ? subsets(rest).flatMap((some) => [some, [first, ...some]]) : [[]];

it('draws every disk once, loses no block, and survives exactly the failures that the model predicts', () => {
  fc.assert(
    fc.property(games, gestures, (game, played) => {
      const start = replayGame(game).pool;
      for (const { scene } of playGestures(game, played)) {
        const disks = drawnDisks(scene);
        expect(namesOf(disks)).toEqual(namesOf(allDisks(start)));
        expect(storedSectors(disks)).toEqual(storedSectors(contentsOf(start).flat()));

        const vdevs = scene.pool.vdevs.filter(isData);
        const failures = [
          ...vdevs.flatMap((vdev) => subsets(namesOf(vdev.disks))),
          vdevs.map((vdev) => vdev.disks[0].name),
        ];
        const fatal = failures.filter((failed) => lostBlocks(disks, failed).length > 0);
        expect(fatal).toEqual(failures.filter((failed) => vdevs.some((vdev) => isVdevLost(vdev, failed))));
        expect(Math.min(...fatal.map(({ length }) => length))).toBe(poolSurvival(vdevs).guaranteed + 1);

        expect(feedbackOf('de', scene).body).toMatch(/^[^{]+\.$/);
        expect(factsOf('de', scene)).toHaveLength(scene.isPreview ? 3 : 2);
      }
    }),
    { seed: 63, numRuns: 100 },
  );
}, 60_000);
