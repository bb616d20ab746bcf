/** Judges the game's challenges on the parts that are broken, and on what the simulator made of that. */
import { brokenParts, type Challenge, type Game, NODES, partOf } from './game.ts';
import { isOpenTwice, openNodeOf, otherNode, type Snapshot } from './rounds.ts';

/** Whether the game's last move, which led from `before` to `end`, wins the challenge. */
export function isWon(challenge: Challenge, game: Game, before: Snapshot, end: Snapshot): boolean {
  const broken = brokenParts(game).map(partOf);
  const isWith = (safeguardsOff: number, faults: number): boolean =>
    game.without.length === safeguardsOff && broken.length === faults;
  const [wasOpenOn, isClosed] = [openNodeOf(before), openNodeOf(end) === undefined];
  switch (challenge) {
    case 'loseOrder':
      return isWith(0, 0) && !game.moves.some((move) => partOf(move).kind === 'disk') && end.lost.length > 0;
    case 'closeShop':
      return isWith(0, 2) && isClosed && NODES.every((node) => end.nodes[node].state !== 'off');
    case 'spareServer':
      return isWith(1, 1) && isClosed && wasOpenOn !== undefined && broken[0]?.node === otherNode(wasOpenOn);
    case 'missTen':
      return isWith(0, 2) && end.missing.length >= 10;
    case 'sellTwice':
      return isOpenTwice(end);
  }
}
