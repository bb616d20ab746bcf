import { describe, expect, it } from 'vitest';
import { type Game, positionOf, withSetup } from '#course/models/expand-pool/game.ts';
import { requirementsOf } from '#course/models/expand-pool/goal.ts';
import { LEVEL_IDS, LEVELS, type LevelId } from '#course/models/expand-pool/levels.ts';
import { gameViewOf, initialInput } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { groupsOf } from '#widgets/explorables/zfs/expand-pool/groups.ts';
import { feedbackOn, gameCodec } from '../../../widgets/explorables/zfs/expand-pool/opened-tool.ts';

const codec = gameCodec('game', 'protect');

function open(level: string, moves = '', zfs = '2.4'): Game {
  const game = codec.decode({ level, moves, zfs });
  if (!game) throw new Error(`Invalid game: ${moves}`);
  return game;
}

const viewAfter = (game: Game) => gameViewOf(positionOf(game), initialInput(positionOf(game)));

describe('the expansion game', () => {
  it.each(LEVEL_IDS)('solves %s in par by following the hints', (level) => {
    let game = open(level);
    const { par = 0 } = positionOf(game);
    for (let count = 0; count < par; count++) {
      const { hint } = positionOf(game);
      if (hint) game = { ...game, moves: [...game.moves, hint] };
    }
    expect(positionOf(game)).toMatchObject({ status: 'solved', accepted: { length: par } });
    expect(codec.decode(codec.encode(game))).toEqual(game);
  });

  it.each(LEVEL_IDS)('shows a healthy pool during and after the solution of %s', (level) => {
    let game = open(level);
    for (let { hint } = positionOf(game); hint; { hint } = positionOf(game)) {
      game = { ...game, moves: [...game.moves, hint] };
      const groups = groupsOf('en', viewAfter(game));
      expect(groups.filter(({ tone, disks }) => tone || disks.some(({ state }) => state))).toEqual([]);
    }
    expect(feedbackOn('en', viewAfter(game))).toMatchObject({ tone: 'healthy' });
  });

  it('keeps the released number of moves for each level', () => {
    expect(LEVEL_IDS.map((level) => positionOf(open(level)).par)).toEqual([
      1, 1, 2, 1, 2, 1, 1, 3, 3, 3, 3, 4,
    ]);
  });

  it('stores a custom pool in the link, and reads a link without a level as the first level', () => {
    const tool = gameCodec('game', 'free');
    const fields = {
      level: 'free',
      zfs: '2.1',
      moves: 'detach.tank.sdc',
      disks: '3*hdd8',
      ashift: '13',
      used: '5',
      vdevs: 'mirror.1-2',
    };
    expect(tool.encode(tool.decode(fields))).toEqual({ sum: expect.any(String), ...fields });
    expect(tool.decode({ moves: 'add.tank.sdb' }).level).toBe('protect');
    for (const bad of [
      { vdevs: '' },
      { vdevs: 'mirror.2' },
      { disks: '49*hdd4', vdevs: 'mirror.0-48' },
      { used: '96' },
    ])
      expect(tool.decode({ ...fields, moves: '', ...bad })).toBeNull();
  });

  it('keeps the moves when a free disk is added, but not when the pool is changed', () => {
    const game = open('free', 'attach.tank.raidz1-0.sdd');
    const { rack } = game.setup;
    expect(withSetup(game, { ...game.setup, rack: [...rack, 12e12] }).moves).toEqual(game.moves);
    expect(withSetup(game, { ...game.setup, rack: rack.map(() => 12e12) }).moves).toEqual([]);
  });

  const MISTAKES: Readonly<Record<LevelId, readonly [moves: string, disk: string, wayBack: string]>> = {
    protect: ['add.tank.sdb', 'sdb', 'zpool remove tank sdb'],
    'second-mirror': ['add.-f.tank.sdc.sdd', 'sdd', 'zpool remove tank sdd'],
    larger: ['add.-f.tank.sdc', 'sdc', 'zpool remove tank sdc'],
    widen: ['add.-f.tank.sdd', 'sdd', 'can never be removed'],
    stray: ['remove.tank.sdc~add.-f.tank.sdc', 'sdc', 'zpool remove tank sdc'],
    'second-raidz': ['add.-f.tank.sdd.sde.sdf', 'sdf', 'can never be removed'],
    contain: ['add.tank.sde', 'sde', 'can never be removed'],
    regroup: ['detach.tank.sdc~add.-f.tank.sdc', 'sdc', 'zpool remove tank sdc'],
    consolidate: ['add.-f.tank.sde', 'sde', 'zpool remove tank sde'],
    smaller: ['add.-f.tank.sdc.sdd', 'sdd', 'zpool remove tank sdd'],
    sort: ['detach.tank.sdb~add.tank.sdb', 'sdb', 'zpool remove tank sdb'],
    reuse: ['add.-f.tank.sdf.sdg', 'sdg', 'can never be removed'],
  };

  it.each(LEVEL_IDS)(
    'loses the pool of %s after adding a single disk, and explains how to undo it',
    (level) => {
      const [moves, disk, wayBack] = MISTAKES[level];
      const position = positionOf(open(level, moves));
      expect(position.status).not.toBe('solved');
      const feedback = feedbackOn('en', viewAfter(open(level, moves)));
      expect(feedback).toMatchObject({
        tone: 'failed',
        title: `Test: ${disk} fails, and the whole pool is lost.`,
      });
      expect(feedback.body).toContain('no redundancy');
      expect(feedback.body).toContain(wayBack);
    },
  );

  it.each([
    ['protect', 'add.tank.sdb~remove.tank.sdb~attach.tank.sda.sdb'],
    ['larger', 'add.tank.mirror.sdc.sdd~remove.tank.mirror-0'],
    ['second-raidz', 'attach.tank.raidz1-0.sdd~add.tank.mirror.sde.sdf'],
    ['second-mirror', 'add.tank.raidz1.sdc.sdd'],
  ])('accepts an alternative solution of %s', (level, moves) => {
    expect(positionOf(open(level, moves)).status).toBe('solved');
  });

  it.each([
    ['protect', '', ['failures']],
    ['larger', 'add.tank.mirror.sdc.sdd', ['freedBytes']],
    ['stray', 'remove.tank.sdc', ['failures']],
    ['second-raidz', 'attach.tank.raidz1-0.sdd~attach.tank.raidz1-0.sde', ['vdevs']],
    ['second-mirror', 'attach.tank.sda.sdc', ['usableBytes']],
  ])('lists the unmet requirements of %s after "%s"', (level, moves, kinds) => {
    const game = open(level, moves);
    const unmet = requirementsOf(LEVELS[game.level].goal, positionOf(game).pool).filter(
      ({ isMet }) => !isMet,
    );
    expect(unmet.map(({ kind }) => kind)).toEqual(kinds);
  });

  it.each([
    ['second-mirror', 'add.tank.cache.sdc.sdd', 'playing'],
    ['second-mirror', 'add.tank.special.mirror.sdc.sdd', 'playing'],
    ['smaller', 'add.tank.log.sdc~add.tank.cache.sdd~add.tank.spare.sde', 'playing'],
    ['larger', 'add.tank.spare.sdc.sdd', 'playing'],
    ['second-raidz', 'add.tank.special.mirror.sdd.sde', 'dead-end'],
  ])('finds the way back in %s after %s, if there is one', (level, moves, status) => {
    let game = open(level, moves);
    expect(positionOf(game).status).toBe(status);
    for (let { hint } = positionOf(game); hint; { hint } = positionOf(game))
      game = { ...game, moves: [...game.moves, hint] };
    expect(positionOf(game).status).toBe(status === 'playing' ? 'solved' : status);
  });

  it('needs a newer OpenZFS only where a RAIDZ gets wider', () => {
    const unsolvable = LEVEL_IDS.filter(
      (level) => positionOf(open(level, '', '2.1')).status === 'unsolvable',
    );
    expect(unsolvable).toEqual(['widen', 'reuse']);
  });

  it('refuses a single disk next to RAIDZ, and makes it permanent with -f', () => {
    expect(positionOf(open('widen', 'add.tank.sdd'))).toMatchObject({
      status: 'playing',
      accepted: [],
      last: { result: { rule: 'redundancy' } },
    });
    expect(positionOf(open('widen', 'add.-f.tank.sdd~remove.tank.sdd'))).toMatchObject({
      status: 'dead-end',
      last: { result: { rule: 'raidz-present' } },
    });
  });

  it.each([
    'destroy.tank.sda',
    'add.tank.sda',
    'add.tank.sdb.sdb',
    'add.tank.mirror',
    'attach.tank.sda',
    'detach.tank.sdz',
    '~',
  ])('rejects a link with the moves %s', (moves) => {
    expect(codec.decode({ moves })).toBeNull();
  });
});
