/** The game's part of the link: `level:larger,zfs:2.4,moves:replace.tank.sda.sdc~detach.tank.sdb`. */
import { GAME_VERSIONS, type Game, replayGame } from '../../../../course/models/expansion/game.ts';
import { LEVEL_IDS, type LevelId } from '../../../../course/models/expansion/levels.ts';
import { formatMove, parseMove } from '../../../../course/models/expansion/move.ts';
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

export function gameCodec(id: string, firstLevel: LevelId): SettingsCodec<Game> {
  const initial: Game = { level: firstLevel, version: '2.4', moves: [] };
  return {
    id,
    initial,
    encode: ({ level, version, moves }) => ({
      level,
      zfs: version,
      moves: moves.map((move) => formatMove(move).split(' ').slice(1).join('.')).join('~'),
    }),
    decode: (fields) => {
      const level = wordIn(fields, 'level', initial.level, LEVEL_IDS);
      const version = wordIn(fields, 'zfs', initial.version, GAME_VERSIONS);
      const tokens = fields.moves ? fields.moves.split('~') : [];
      const moves = tokens.map((token) => parseMove(`zpool ${token.replaceAll('.', ' ')}`));
      if (!level || !version || !moves.every((move) => move !== undefined)) return null;
      const game = { level, version, moves };
      return replayGame(game).isValid ? game : null;
    },
  };
}
