import { assert, expect, it } from 'vitest';
import { usableBytes } from '#course/models/expand-pool/capacity.ts';
import { positionOf } from '#course/models/expand-pool/game.ts';
import { parseMove } from '#course/models/expand-pool/move.ts';
import { factsOf } from '#widgets/explorables/zfs/expand-pool/facts.ts';
import { gameViewOf } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { detailsOn, feedbackOn, gameCodec, toolOf } from './opened-tool.ts';

function viewOf(fields: Record<string, string>, planned?: string) {
  const game = gameCodec('game', 'free').decode({ level: 'free', ...fields });
  assert(game);
  const move = planned ? (parseMove(`zpool ${planned}`) ?? undefined) : undefined;
  return gameViewOf(positionOf(game), { draft: { selected: [], move } });
}

it('has enough large disks to grow the RAIDZ after the opening move', () => {
  const moves = 'attach.tank.raidz1-0.sdd~replace.tank.sda.sdg~replace.tank.sdb.sdh~replace.tank.sdc.sdi';
  const { attempt, pool } = viewOf({ moves }, 'replace tank sdd sdj');
  assert(attempt);
  expect(usableBytes(pool.vdevs)).toBeGreaterThan(2 * usableBytes(attempt.before.vdevs));
});

it('offers a free disk to drag when the pool has none', () => {
  const game = gameCodec('game', 'free').decode({ level: 'free', disks: '2*hdd4', vdevs: 'mirror.0-1' });
  expect(toolOf('en', game).view.pool.free).toEqual([{ name: 'sdc', sizeBytes: game.setup.rack[0] }]);
});

it.each([
  ['raidz1.0-2', 'add tank sdg', 'Drop a second disk on “add”.'],
  ['raidz1.0-2', 'add tank special sdg', 'Drop a second disk on “add”.'],
  ['raidz2.0-3', 'add tank special mirror sdg sdh', 'Drop more disks on “add”.'],
  ['raidz2.0-3', 'add tank sdg', 'Drop more disks on “add”.'],
])('asks for the missing disk beside %s for "%s"', (vdevs, move, advice) => {
  expect(feedbackOn('en', viewOf({ vdevs }, move)).body).toContain(advice);
});

it('explains why a special vdev changes the capacity', () => {
  const view = viewOf({ moves: 'add.tank.raidz1.sdd.sde.sdf' }, 'add tank special mirror sdg sdh');
  expect(factsOf('de', view)[0].value).toMatch(/15,8 → 15,9.TB/);
  expect(detailsOn('de', view)).toMatch(/weniger Reserve/);
});
