/** The pool tool has its own rules for `zpool remove`. They must answer as the simulated shell does. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyMove, TROUBLES } from '#course/models/expand-pool/apply.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { sandboxStart } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { testSeed } from '../../../../seed.ts';
import { openShell, type Shell } from '../../../support/shell.ts';
import { removalPools } from './removal-pools.ts';

const HOST = 'PMX1';

function removalOf(game: Game, target: string) {
  const { pool, conditions } = replayGame(game);
  return applyMove(pool, { verb: 'remove', target }, conditions);
}

/** Whether a working pool can get into this trouble. */
function canHave(game: Game, trouble: Game['trouble']): boolean {
  const { vdevs } = replayGame(game).pool;
  const [first] = vdevs;
  if (trouble === 'checkpoint') return game.version !== '0.7';
  // A spare would step in, which is a state that the tool does not have.
  if (trouble === 'missing-disk')
    return first.disks.length > 1 && vdevs.every(({ purpose }) => purpose !== 'spare');
  return trouble === 'none' || removalOf(game, vdevName(first)).ok;
}

function shellWith(game: Game): Shell {
  const { bench, lines } = sandboxStart(game);
  const { pool, conditions } = replayGame(game);
  const [first] = pool.vdevs;
  const shell = openShell(zfsSandboxName('pair', bench));
  const run = (...commands: string[]) => expect(shell.run(HOST, commands).text, commands.join('; ')).toBe('');
  run(...lines, `zfs create -o reservation=${conditions.usedBytes} tank/data`);
  // A disk falls behind only once something is written, and a removal takes time only if there is data to copy.
  const write = 'dd if=/dev/urandom of=/tank/data/file bs=1M count=200 status=none; zpool sync';
  if (game.trouble === 'missing-disk') {
    shell.fault({ kind: 'pull-disk', host: HOST, disk: first.disks[0].name });
    shell.advance(30_000);
    run(write);
  }
  if (game.trouble === 'removal') run(write, `zpool remove tank ${vdevName(first)}`);
  return shell;
}

it('gives the verdict and the message of zpool remove for every vdev and disk of random pools', async () => {
  const seen = new Set<string>();
  const differences: string[] = [];
  const cases = fc.tuple(removalPools, fc.constantFrom('none', ...TROUBLES), fc.nat());
  for (const [healthy, trouble, pick] of await fc.sample(cases, { seed: testSeed(12), numRuns: 150 })) {
    const game = canHave(healthy, trouble) ? { ...healthy, trouble } : healthy;
    const shell = shellWith(game);
    const names = replayGame(game).pool.vdevs.flatMap((vdev) => [vdevName(vdev), vdev.disks.at(-1).name]);
    const verdicts = [...new Set(names)].map((target) => ({ target, result: removalOf(game, target) }));
    // A refusal leaves the pool as it is, so all of them can be tried before one removal that succeeds.
    const allowed = verdicts.filter(({ result }) => result.ok);
    const tried = [
      ...verdicts.filter(({ result }) => !result.ok),
      allowed[pick % allowed.length] ?? [],
    ].flat();
    for (const { target, result } of tried) {
      seen.add(result.ok ? result.effect : result.rule === 'busy' ? `busy: ${game.trouble}` : result.rule);
      const [said, shown] = [
        shell.run(HOST, `zpool remove tank ${target}`).text.trim(),
        result.ok ? '' : result.message,
      ];
      if (said === shown) continue;
      const pool = `${sandboxStart(game).lines.join('; ')} (${game.version}, ${game.setup.used} %, ${game.trouble})`;
      differences.push(`${pool}: the tool says "${shown}", and zpool "${said}"`);
      break;
    }
  }
  expect(differences).toEqual([]);
  const outcomes =
    'remove remove-special release not-top-level last-vdev no-space raidz-present ashift-differs no-removal checkpoint';
  expect(seen).toEqual(new Set([...outcomes.split(' '), 'busy: missing-disk', 'busy: removal']));
});
