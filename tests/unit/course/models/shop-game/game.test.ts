import { describe, expect, it } from 'vitest';
import { NEW_GAME, partsIn, withSafeguard } from '../../../../../src/course/models/shop-game/game.ts';
import { playGame } from '../../../../../src/course/models/shop-game/play.ts';
import { openNodeOf } from '../../../../../src/course/models/shop-game/rounds.ts';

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
    ['', 'disk1a disk1b disk1b', 'PMX1', 'reopened'],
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
    ['mirror ha', 'disk1a pmx1 pmx1 disk1a', undefined, 'notStarted'],
  ])('without "%s" after "%s" leaves the shop on %s because of %s', (without, moves, node, reason) => {
    const round = play(without, moves);
    expect([openNodeOf(round.end), round.reason]).toEqual([node, reason]);
  });

  it('loses the orders since the last run, and turns customers away until the failover is done', () => {
    const { end, closedS } = play('', 'pmx1');
    expect(end).toMatchObject({ lost: [6, 7, 8], turnedAway: 4 });
    expect(closedS / 60).toBeGreaterThan(3);
    expect(closedS / 60).toBeLessThan(4);
  });

  it('keeps the lost orders on the failed node until replication overwrites them', () => {
    expect(play('', 'pmx1').end.nodes.PMX1.orders).toContain(8);
    expect(play('', 'pmx1 replication pmx1').end.nodes.PMX1.orders).toContain(8);
    expect(play('', 'pmx1 replication pmx1 replication').end.nodes.PMX1.orders).not.toContain(8);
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
    ['', 'pmx1', ['loseOrder']],
    ['', 'link0 link0 pmx1 pmx1', ['loseOrder']],
    ['', 'lan1a lan1b', ['closeShop']],
    ['', 'disk1b disk1a', ['closeShop']],
    ['qdevice', 'pmx2', ['spareServer']],
    ['mirror', 'pmx1', []],
    ['', 'replication pmx1', []],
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
