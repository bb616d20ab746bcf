/** The game's part of the link: `level:larger,zfs:2.4,moves:replace.tank.sda.sdc~detach.tank.sdb`. */
import { GAME_VERSIONS, type Game, replayGame } from '../../../../course/models/expansion/game.ts';
import { LEVEL_IDS, type LevelId } from '../../../../course/models/expansion/levels.ts';
import { formatMove, parseMove } from '../../../../course/models/expansion/move.ts';
import { type Format, linkCodec, list, oneOf } from '../../../ui/controls/link-fields.ts';

const move: Format<Game['moves'][number]> = {
  read: (text) => parseMove(`zpool ${text.replaceAll('.', ' ')}`) ?? null,
  write: (one) => formatMove(one).split(' ').slice(1).join('.'),
};

export function gameCodec(id: string, firstLevel: LevelId) {
  return linkCodec<Game>(
    id,
    { level: firstLevel, version: '2.4', moves: [] },
    { level: oneOf(LEVEL_IDS), version: ['zfs', oneOf(GAME_VERSIONS)], moves: list(move, '~') },
    { check: (game) => (replayGame(game).isValid ? game : null) },
  );
}
