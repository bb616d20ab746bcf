/** A game in the address: `#…?shop=without:ha.bond,moves:pmx1.link0,challenge:missTen`. */
import {
  CHALLENGES,
  type Challenge,
  type Game,
  MOVES_MAX,
  NEW_GAME,
  partsIn,
  SAFEGUARDS,
} from '#course/models/shop-game/game.ts';
import type { SettingsCodec } from '../../ui/frame/useLinkedSettings.ts';

export const GAME_ANCHOR = 'figure-dual-node-finished';

export interface LinkedGame extends Game {
  /** The challenge under which the game is played. Links up to 1.1.0 have none. */
  readonly challenge?: Challenge;
}

const namesIn = (field = ''): readonly string[] => field.toLowerCase().split('.').filter(Boolean);

export const GAME_CODEC: SettingsCodec<LinkedGame> = {
  id: 'shop',
  initial: NEW_GAME,
  encode: ({ without, moves, challenge }) => ({
    ...(without.length > 0 ? { without: without.join('.') } : {}),
    ...(moves.length > 0 ? { moves: moves.join('.') } : {}),
    ...(challenge && { challenge }),
  }),
  decode: (fields) => {
    const [off, names] = [namesIn(fields.without), namesIn(fields.moves)];
    const without = SAFEGUARDS.filter((safeguard) => off.includes(safeguard));
    if (without.length < new Set(off).size || names.length > MOVES_MAX) return null;
    if (without.includes('majority') && !without.includes('qdevice')) return null;
    const parts = partsIn({ without });
    const moves = names.flatMap((name) => parts.filter((part) => part === name));
    const [named] = namesIn(fields.challenge);
    const challenge = CHALLENGES.find((one) => one.toLowerCase() === named);
    if (moves.length < names.length || (named && !challenge)) return null;
    return { without, moves, ...(challenge && { challenge }) };
  },
};
