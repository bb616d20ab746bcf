import { describe, expect, it } from 'vitest';
import { NEW_GAME, partsIn, withSafeguard } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import { openNodeOf } from '#course/models/shop-game/rounds.ts';

const words = (text) => text.split(' ').filter(Boolean);
const play = (without, moves) => playGame({ without: words(without), moves: words(moves) });

describe('a round', () => {
  it.each([
    ['', 'disk1a', 'PMX1', 'mirror'],
    ['', 'lan1a', 'PMX1', 'bond'],
    ['', 'link0', 'PMX1', 'link'],
    ['', 'link0 link1', 'PMX1', 'tie'],
    ['', 'qcable', 'PMX1', 'twoVotes'],
    ['', 'pmx2', 'PMX1', 'thirdVote'],
    ['', 'replication', 'PMX1', 'replicaAges'],
    ['', 'disk2a', 'PMX1', 'notNeeded'],
    ['', 'link0 link0', 'PMX1', 'repaired'],
    ['', 'pmx1', 'PMX2', 'failover'],
    ['', 'pmx1 pmx1', 'PMX2', 'overwritten'],
    ['', 'pmx1 pmx1 link0 link1', 'PMX1', 'fenced'],
    ['', 'pmx2 pmx1 pmx2 pmx1', 'PMX1', 'diverged'],
    ['', 'disk1a disk1a', 'PMX1', 'newDisk'],
    ['', 'disk2a disk2b', 'PMX1', 'replicaGone'],
    ['mirror replication', 'disk2a', 'PMX1', 'notNeeded'],
    ['', 'disk1a disk1b disk1b', undefined, 'gaveUp'],
    ['mirror link', 'disk1a link0 disk1a', 'PMX2', 'reopened'],
    ['mirror', 'disk2a pmx1', undefined, 'noReplica'],
    ['qdevice majority', 'pmx2', 'PMX1', 'twoNode'],
    ['qdevice ha majority', 'link0 link1', 'PMX1', 'twoNode'],
    ['qdevice majority', 'link0 link1', 'PMX1', 'splitBrain'],
    ['qdevice majority', 'link0 link1 pmx1', 'PMX2', 'splitOver'],
    ['', 'lan1a lan1b lan1a', 'PMX1', 'reopened'],
    ['', 'pmx1 pmx2', undefined, 'allOff'],
    ['', 'pmx1 qdevice', undefined, 'reset'],
    ['qdevice ha', 'pmx2', 'PMX1', 'notFenced'],
    ['mirror', 'disk1a', undefined, 'disks'],
    ['bond', 'lan1a', undefined, 'lan'],
    ['qdevice', 'pmx1', undefined, 'noQuorum'],
    ['qdevice', 'pmx2', undefined, 'reset'],
    ['ha', 'pmx1', undefined, 'noHa'],
    ['replication', 'pmx1', undefined, 'noReplica'],
    ['mirror ha', 'disk1a pmx1 pmx1 disk1a', undefined, 'emptyDisk'],
  ])('without "%s" after "%s" leaves the shop on %s because of %s', (without, moves, node, reason) => {
    const round = play(without, moves);
    expect([openNodeOf(round.end), round.reason]).toEqual([node, reason]);
  });

  it('misses the orders since the last run, and turns customers away until the failover is done', () => {
    const { end, closedS } = play('', 'pmx1');
    expect(end).toMatchObject({ missing: [6, 7, 8], lost: [], turnedAway: 4 });
    expect(closedS / 60).toBeGreaterThan(3);
    expect(closedS / 60).toBeLessThan(4);
  });

  it.each([
    ['a returning node keeps them while nothing is copied', '', 'pmx1 replication pmx1', [6, 7, 8], []],
    ['replication overwrites them', '', 'pmx1 replication pmx1 replication', [], [6, 7, 8]],
    ['they go with the dead node’s disks', 'mirror', 'pmx1 disk1a', [], [6, 7, 8]],
    ['a new disk brings nothing back', 'mirror', 'disk1a disk1a', [], [6, 7, 8]],
    ['the replica is no loss', 'mirror', 'disk2a', [], []],
    ['a resilvered disk has them all', '', 'disk1a disk1a disk1b', [], []],
    [
      'a disk replaced without power has none',
      'replication ha',
      'pmx1 disk1a disk1a disk1b',
      [],
      [1, 2, 3, 4, 5, 6, 7, 8],
    ],
    ['a split-brain overwrites a running shop', 'link qdevice majority', 'link0', [], [11, 12]],
  ])('tells missing from lost orders: %s', (_, without, moves, missing, lost) => {
    expect(play(without, moves).end).toMatchObject({ missing, lost });
  });

  it.each([
    ['', 'disk1a disk1b pmx1'],
    ['', 'disk2a disk2b disk2b disk2a disk2b pmx1'],
  ])('reopens from the replica without "%s" after "%s"', (without, moves) => {
    expect(openNodeOf(play(without, moves).end)).toBe('PMX2');
  });

  it.each([
    ['', 'pmx1', 'master'],
    ['link', 'link0 pmx1', undefined],
    ['', 'pmx1 pmx1 link0 link1', undefined],
    ['mirror', 'disk1a', 'onlyReplica'],
    ['mirror', 'disk1a disk2a', 'onlyBackup'],
    ['mirror replication', 'disk1a disk1a', 'onlyBackup'],
    ['replication', 'pmx1', undefined],
    ['link qdevice majority', 'link0', 'overwritten'],
    ['link qdevice majority', 'replication link0', undefined],
  ])('without "%s" after "%s" has the note %s', (without, moves, note) => {
    expect(play(without, moves).note).toBe(note);
  });

  it('leaves the closed shop on the node that ran it last', () => {
    expect(play('', 'pmx1 qdevice')).toMatchObject({
      node: 'PMX2',
      end: { nodes: { PMX2: { shop: 'stopped' } } },
    });
  });

  it('does not depend on the games that were played before', () => {
    play('', 'replication');
    const continued = play('', 'replication pmx1');
    play('ha', 'pmx2');
    expect(play('', 'replication pmx1')).toEqual(continued);
  });

  it('never ends with a closed shop after one fault, if all safeguards are on', () => {
    expect(partsIn(NEW_GAME).filter((part) => !openNodeOf(play('', part).end))).toEqual([]);
  });
});

describe('the challenges', () => {
  it.each([
    ['', 'pmx1', []],
    ['', 'pmx1 disk1a disk1b disk1a disk1b pmx1', []],
    ['', 'link0 link0 pmx1 pmx1', ['loseOrder']],
    ['', 'lan1a lan1b', ['closeShop']],
    ['', 'disk1b disk1a', ['closeShop']],
    ['qdevice', 'pmx2', ['spareServer']],
    ['mirror', 'pmx1', []],
    ['', 'replication pmx1', ['missTen']],
    ['', 'lan2a pmx1', []],
    ['', 'link0 pmx1 pmx1', ['loseOrder']],
    ['bond', 'pmx1 pmx1', []],
    ['', 'pmx2 pmx1 pmx2', ['missTen']],
    ['', 'link0 replication pmx1', []],
    ['', 'link0 replication pmx1 link0', ['missTen']],
    ['', 'link0 lan1a lan1b', []],
    ['qdevice', 'link0 pmx2 link0', ['spareServer']],
    ['qdevice', 'pmx1', []],
    ['replication', 'pmx1', []],
    ['mirror', 'disk1a disk1a pmx2', []],
    ['qdevice majority', 'link0 link1', ['sellTwice']],
    ['qdevice majority', 'lan1a lan1b link0 link1', []],
    ['qdevice', 'link0 link1', []],
    ['', 'qdevice pmx2', []],
    ['bond', 'lan1a link0', []],
    ['ha', 'pmx1', []],
    ['qdevice link', 'pmx2', []],
    ['replication', 'pmx1 link0 link0', []],
  ])('without "%s", "%s" wins %j', (without, moves, won) => expect(play(without, moves).won).toEqual(won));
});

it('keeps the moves when a safeguard goes, except those on its own parts', () => {
  const game = withSafeguard({ without: ['ha'], moves: ['disk1b', 'disk1a'] }, 'mirror', false);
  expect(game).toEqual({ without: ['mirror', 'ha'], moves: ['disk1a'] });
  expect(withSafeguard(game, 'ha', true).without).toEqual(['mirror']);
});

it('never combines two_node with a QDevice', () => {
  const twoNode = withSafeguard(NEW_GAME, 'majority', false);
  expect(twoNode.without).toEqual(['qdevice', 'majority']);
  expect(withSafeguard(twoNode, 'qdevice', true).without).toEqual([]);
  expect(withSafeguard(twoNode, 'majority', true).without).toEqual(['qdevice']);
});
