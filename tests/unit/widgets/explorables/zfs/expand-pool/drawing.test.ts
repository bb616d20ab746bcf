import { describe, expect, it } from 'vitest';
import { gameAdapter } from '#course/models/expand-pool/adapter.ts';
import { stepsOf } from '#course/models/expand-pool/commands.ts';
import { positionOf } from '#course/models/expand-pool/game.ts';
import { parseMove } from '#course/models/expand-pool/move.ts';
import { planScript } from '#course/models/expand-pool/plan-script.ts';
import { poolKey } from '#simulator/zfs/planner/state.ts';
import { drop, grab, OUTSIDE } from '#widgets/explorables/zfs/expand-pool/draft.ts';
import { factsOf } from '#widgets/explorables/zfs/expand-pool/facts.ts';
import { failureTestInput, gameViewOf } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { groupsOf } from '#widgets/explorables/zfs/expand-pool/groups.ts';
import { detailsOn, feedbackOn, gameCodec } from './opened-tool.ts';

const drawnDisks = (view) =>
  groupsOf('en', view).flatMap(({ disks }) => disks.map((disk) => ({ sectors: [], ...disk })));
const MIRROR = { disks: '4*hdd4~2*hdd8', vdevs: 'mirror.0-1' };

function plan(command, fields = {}) {
  const game = gameCodec('game', 'free').decode({ level: 'free', ...fields });
  const view = gameViewOf(positionOf(game), {
    draft: { selected: [], move: parseMove(`zpool ${command}`) },
  });
  const disks = Object.fromEntries(drawnDisks(view).map((disk) => [disk.name, disk]));
  return {
    view,
    disks,
    on: (name) => disks[name].sectors.map(({ label }) => label).join(', '),
    facts: factsOf('en', view).map(({ value }) => value.replace(/\s/g, ' ')),
  };
}

describe('a preview', () => {
  it('copies a mirror', () => {
    const { on, facts } = plan('attach tank sda sdc', MIRROR);
    expect(['sda', 'sdc'].map(on)).toEqual(['A, B, C', 'A, B, C']);
    expect(facts).toEqual(['3.86 TB', 'Any 2 disks', 'Yes, with detach']);
  });

  it('leaves a new vdev empty', () => {
    expect(['sda', 'sdc'].map(plan('add tank mirror sdc sdd', MIRROR).on)).toEqual(['A, B, C', '']);
  });

  it('reflows a RAIDZ, and promises the better ratio only for new blocks', () => {
    const { on, facts, view } = plan('attach tank raidz1-0 sdd');
    expect(['sda', 'sdb', 'sdc', 'sdd'].map(on)).toEqual(['P A, B2, C1', 'A1, P B', 'A2, C2', 'B1, P C']);
    expect(facts).toEqual(['7.85 → 10.9 TB', 'Any one disk', 'No']);
    expect(feedbackOn('en', view).body).toMatch(/\(2:1\).*3:1/);
  });

  it('uses larger disks only after the last one', () => {
    const first = plan('replace tank sda sde', MIRROR);
    expect(first.disks.sde.usableBytes).toBe(first.disks.sdb.sizeBytes);
    expect(first.facts).toEqual(['3.86 TB', 'Any one disk', 'Yes, with replace']);
    const last = plan('replace tank sdb sdf', { ...MIRROR, moves: 'replace.tank.sda.sde' });
    expect(last.disks.sde.usableBytes).toBe(last.disks.sde.sizeBytes);
    expect(last.facts).toEqual(['3.86 → 7.85 TB', 'Any one disk', 'No']);
  });

  it.each([
    ['add tank mirror sdc sdd', MIRROR, 'Yes, with remove'],
    ['add -f tank sdd', {}, 'No'],
    ['detach tank sda', MIRROR, 'Yes, with attach'],
    ['detach tank sda', { ...MIRROR, vdevs: 'mirror.0.4' }, 'No'],
    ['remove tank mirror-0', { ...MIRROR, moves: 'add.tank.mirror.sde.sdf' }, 'Yes, with add'],
  ])('shows whether %s can be reversed', (command, fields, answer) => {
    expect(plan(command, fields).facts[2]).toBe(answer);
  });

  it('stays in place during the next drag, until a drop replaces or cancels it', () => {
    const {
      position: { pool },
      draft,
    } = plan('attach tank raidz1-0 sdd').view;
    const [sdd, sde] = ['sdd', 'sde'].map((name) => ({ kind: 'disk', name }));
    const dragged = (disk, target) => drop(pool, grab(pool, draft, disk), disk, target);
    expect(grab(pool, draft, sde).move).toBe(draft.move);
    expect(dragged(sde, { kind: 'bay', name: 'vdev-0' }).move).toEqual({ ...draft.move, disk: 'sde' });
    expect(dragged(sde, sdd).notice).toBe('run-first');
    expect(dragged(sdd, OUTSIDE).move).toBeUndefined();
  });

  it('can be tested with a failure', () => {
    const { view } = plan('add -f tank sdd');
    expect(feedbackOn('en', gameViewOf(view.position, failureTestInput(view))).title).toBe(
      'Test: sdd fails, and the whole pool is lost.',
    );
  });

  it('refuses to widen a RAIDZ on OpenZFS 2.1', () => {
    const { view, on } = plan('attach tank raidz1-0 sdd', { zfs: '2.1' });
    expect(view).toMatchObject({ canRun: false, attempt: { result: { rule: 'no-expansion' } } });
    expect(on('sdd')).toBe('');
  });

  it.each(['attach tank raidz1-0 sdd', 'add tank sdd'])('of %s is not shown in a level', (command) => {
    const { view, on, facts } = plan(command, { level: 'widen' });
    expect(view).toMatchObject({ canRun: true, attempt: undefined });
    expect([on('sdd'), ...facts]).toEqual(['', '7.85 TB', 'Any one disk', '–']);
  });
});

function failing(moves, failed, fields = {}) {
  const game = gameCodec('game', 'free').decode({ level: 'free', moves, ...fields });
  const view = gameViewOf(positionOf(game), { draft: { selected: [] }, failed });
  return { view, facts: factsOf('en', view), feedback: feedbackOn('en', view) };
}

describe('special, log, cache and spare', () => {
  it.each([{}, { level: 'second-raidz' }])(
    'warn of a special vdev beside RAIDZ before it is added',
    (fields) => {
      const { body } = feedbackOn('en', plan('add tank special mirror sdd sde', fields).view);
      expect(body).toMatch(/the whole pool is lost.*never be removed/);
    },
  );

  it('keep that warning when zpool refuses too little redundancy', () => {
    const { view } = plan('add tank special sdd');
    expect(view.attempt.result.message).toContain('pool uses raidz and new vdev is disk');
    expect(feedbackOn('en', view).body).toContain('never be removed');
  });

  it.each([
    ['special mirror sdd sde', {}, 'No'],
    ['special mirror sdc sdd', MIRROR, 'Yes, with remove'],
    ['log sdd', {}, 'Yes, with remove'],
    ['cache sdd sde', {}, 'Yes, with remove'],
    ['spare sdd', {}, 'Yes, with remove'],
  ])('say whether adding %s can be reversed', (words, fields, answer) => {
    expect(plan(`add tank ${words}`, fields).facts.slice(1)).toEqual(['Any one disk', answer]);
  });

  const ALL = 'add.tank.cache.sdg.sdi~add.tank.special.mirror.sdd.sde~add.tank.log.sdf~add.tank.spare.sdh';

  it('are drawn by role, without data', () => {
    const groups = groupsOf('en', failing(ALL).view).slice(1, -1);
    expect(groups.map(({ title, disks }) => `${title}: ${disks.map(({ name }) => name)}`)).toEqual([
      'special mirror-1: sdd,sde',
      'log: sdf',
      'cache: sdg,sdi',
      'spare: sdh',
    ]);
    expect(groups.flatMap(({ disks }) => disks.flatMap(({ sectors }) => sectors))).toEqual([]);
  });

  it('survive the link and the handover', () => {
    const codec = gameCodec('game', 'free');
    const game = codec.decode({ level: 'free', moves: ALL });
    expect(codec.encode(game).moves).toBe(ALL);
    const received = codec.decode(codec.encode(gameAdapter.fromPool(gameAdapter.toPool(game))));
    expect(poolKey(positionOf(received).pool)).toBe(poolKey(positionOf(game).pool));
  });

  it.each([
    [['sda'], 'degraded', 'The spare sdh steps in for sda'],
    [['sdd'], 'degraded', 'No spare steps in'],
    [['sdf'], 'degraded', 'falls back to the log inside the pool'],
    [['sdg'], 'degraded', 'only copies'],
    [['sdd', 'sde'], 'failed', 'metadata'],
  ])('explain the failure of %s', (failed, tone, words) => {
    expect(failing(ALL, failed).feedback).toMatchObject({ tone, body: expect.stringContaining(words) });
  });
});

describe('the figures', () => {
  it('quote zfs list in its own notation', () => {
    const { view } = plan('attach tank raidz1-0 sdd', { disks: '4*3000000000000' });
    expect(detailsOn('de', view)).toMatch(/zfs list zeigt dafür 7\.14T/);
  });

  it.each([
    ['', ['sda', 'sdb']],
    ['add.-f.tank.sdd', ['sdd']],
    ['add.tank.special.mirror.sdd.sde', ['sdd', 'sde']],
  ])('show neither capacity nor redundancy for a lost pool', (moves, failed) => {
    expect(failing(moves, failed).facts).toMatchObject([
      { value: 'Nothing', tone: 'failed' },
      { value: 'Lost', tone: 'failed' },
      { value: 'Only from a backup' },
    ]);
  });

  it('count the failed disks against the redundancy', () => {
    expect(failing('', ['sda']).facts[1]).toMatchObject({ value: 'No disk', tone: 'failed' });
  });

  it('come with the command that makes a default pool grow', () => {
    const { attempt } = plan('replace tank sdb sdf', { ...MIRROR, moves: 'replace.tank.sda.sde' }).view;
    expect(planScript({ pool: 'tank', version: '2.4' }, stepsOf(attempt))).toEqual([
      'zpool replace -w tank sdb sdf &&',
      'zpool online -e tank sdf',
    ]);
  });
});
