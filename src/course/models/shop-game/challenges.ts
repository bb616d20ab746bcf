/** Judges the game's challenges on what its picture shows at the end of a round. */
import { brokenParts, type Challenge, type Game, NODES, partOf } from './game.ts';
import { isOpenTwice, openNodeOf, type Round } from './rounds.ts';

/** Whether the round of the game's last move meets the challenge. */
export function isWon(
  challenge: Challenge,
  game: Game,
  { end, reason }: Pick<Round, 'end' | 'reason'>,
): boolean {
  const broken = brokenParts(game).map(partOf);
  const isWith = (safeguardsOff: number, brokenMax: number): boolean =>
    game.without.length === safeguardsOff && broken.length <= brokenMax;
  const isClosed = openNodeOf(end) === undefined;
  switch (challenge) {
    case 'loseOrder': {
      // While all disks are whole, only the replication run after a repair can destroy an order.
      const hasBrokenDisk = game.moves.some((move) => partOf(move).kind === 'disk');
      return game.without.length === 0 && !hasBrokenDisk && end.lost.length > 0;
    }
    case 'closeShop':
      return isWith(0, 2) && isClosed && NODES.every((node) => end.nodes[node].state !== 'off');
    case 'spareServer': {
      // The shop needs nothing of the spare server but its vote. Any other reason is left over from an earlier fault.
      const lacksVote = reason === 'reset' || reason === 'noQuorum';
      return (
        isWith(1, 1) && lacksVote && broken.some(({ kind, node }) => kind === 'node' && node !== end.owner)
      );
    }
    case 'missTen':
      return isWith(0, 2) && end.missing.length >= 10;
    case 'sellTwice':
      return isOpenTwice(end);
  }
}
