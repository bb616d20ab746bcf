/** Compares the game's verdicts with the simulator's own client, on a cluster that gets its faults from this file. */
import { describe, expect, it } from 'vitest';
import { startEngine } from '#course/models/shop-game/cluster.ts';
import { partsIn } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import { openNodeOf, ROUND_S } from '#course/models/shop-game/rounds.ts';
import { clientView, missingRecords } from '#simulator/experiments/client-view.ts';
import { mirrorsAnother, SETS } from './equivalents.ts';

const unplug = (host, nic) => ({ kind: 'unplug', host, nic });
const pull = (host, disk) => ({ kind: 'pull-disk', host, disk });
// The game cuts the cables between the nodes at PMX1, so this cuts them at their other end.
const FAULTS = {
  pmx1: { kind: 'power-off', host: 'PMX1' },
  pmx2: { kind: 'power-off', host: 'PMX2' },
  qdevice: { kind: 'power-off', host: 'zeuge' },
  qcable: unplug('zeuge', 'eno1'),
  link0: unplug('PMX2', 'eno2'),
  link1: unplug('PMX2', 'eno3'),
  replication: unplug('PMX2', 'eno4'),
  disk1a: pull('PMX1', 'nvme0n1'),
  disk1b: pull('PMX1', 'nvme1n1'),
  disk2a: pull('PMX2', 'nvme0n1'),
  disk2b: pull('PMX2', 'nvme1n1'),
};

/** A bond hides the loss of one of its cables. The last one is the loss of the node's LAN card. */
function faultsOf({ without, moves }) {
  return moves.map((move, at) => {
    if (!move.startsWith('lan')) return FAULTS[move];
    const isLast =
      without.includes('bond') || moves.slice(0, at).some((one) => one.startsWith(move.slice(0, 4)));
    return isLast ? unplug(`PMX${move[3]}`, 'eno1') : null;
  });
}

const known = new Map();

/** Waits a second round after the last fault, so that a verdict which was not final shows. */
function simulate(game) {
  const faults = faultsOf(game);
  const key = JSON.stringify([game.without.filter((one) => one !== 'bond'), faults]);
  if (known.has(key)) return known.get(key);
  const engine = startEngine(game);
  const { world } = engine;
  for (const fault of [...faults, null]) {
    if (fault) engine.apply({ kind: 'hardware.fault', fault });
    engine.runUntil(world.kernel.nowMs + ROUND_S * 1000);
  }
  const client = clientView(world, '100', { sinceMs: 0, untilMs: world.kernel.nowMs });
  const openOn = client.isAnswered ? world.guests.answering[100].at(-1).host : undefined;
  known.set(key, { openOn, lost: openOn ? Math.round(missingRecords(client) / 60) : 0 });
  return known.get(key);
}

function expectAgreement(game) {
  const { end, reason } = playGame(game);
  const name = game.moves.join();
  expect(
    { openOn: openNodeOf(end), lost: openNodeOf(end) ? end.missing.length + end.lost.length : 0 },
    name,
  ).toEqual(simulate(game));
  expect(reason, name).not.toBe('starting');
}

// The simulator's client follows only one of two shops, so the majority rule stays on.
const WITH_MAJORITY = SETS.filter((without) => !without.includes('majority'));
const ALL_PARTS = partsIn({ without: [] });

describe('the game agrees with the simulator', () => {
  it.each(WITH_MAJORITY.map((without) => [without]))('on each single fault without %j', (without) => {
    for (const part of partsIn({ without })) expectAgreement({ without, moves: [part] });
  });

  it.each(ALL_PARTS.filter((first) => !mirrorsAnother(first, '')))(
    'on each second fault after %s, with all safeguards',
    (first) => {
      for (const second of ALL_PARTS)
        if (second !== first && !mirrorsAnother(first, second))
          expectAgreement({ without: [], moves: [first, second] });
    },
  );
});
