/**
 * Encodes the expansion game's state in the URL:
 * `level:larger,zfs:2.4,moves:replace.tank.sda.sdc~detach.tank.sdb`. Free play adds its pool in the vdev builder's notation: `level:free,disks:4*hdd4,vdevs:mirror.0-1,ashift:12,used:75`.
 */
import { GAME_VERSIONS, type Game, replayGame } from '../../../../course/models/expansion/game.ts';
import { LEVEL_IDS } from '../../../../course/models/expansion/levels.ts';
import { formatMove, parseMove } from '../../../../course/models/expansion/move.ts';
import {
  EXAMPLE_IDS,
  EXAMPLES,
  type ExampleId,
  MAX_USED,
  setupProblem,
} from '../../../../course/models/expansion/own-pool.ts';
import { ashiftRange } from '../../../../course/models/pool-design/design.ts';
import {
  readRack,
  readVdevs,
  writeRack,
  writeVdevs,
} from '../../../../course/models/pool-design/notation.ts';
import type { PoolSetup } from '../../../../course/models/pool-design/setup.ts';
import { type Format, linkCodec, list, oneOf, whole } from '../../../ui/controls/link-fields.ts';
import { encodeFields, type Fields } from '../../../ui/frame/fragment.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

const move: Format<Game['moves'][number]> = {
  read: (text) => parseMove(`zpool ${text.replaceAll('.', ' ')}`) ?? null,
  write: (one) => formatMove(one).split(' ').slice(1).join('.'),
};

const setupCodec = linkCodec('', EXAMPLES.raidz, {
  rack: ['disks', { read: readRack, write: writeRack }],
  ashift: whole(ashiftRange.minimum, ashiftRange.maximum),
  used: whole(0, MAX_USED),
});

const writeSetup = (setup: PoolSetup): Fields => ({
  ...setupCodec.encode(setup),
  vdevs: writeVdevs(setup.vdevs),
});

function readSetup(fields: Fields): PoolSetup | null {
  const setup = setupCodec.decode(fields);
  const vdevs = setup && readVdevs(fields.vdevs ?? writeVdevs(setup.vdevs), setup.rack);
  return vdevs && !setupProblem({ ...setup, vdevs }) ? { ...setup, vdevs } : null;
}

export function exampleOf(setup: PoolSetup): ExampleId | undefined {
  return EXAMPLE_IDS.find((id) => encodeFields(writeSetup(EXAMPLES[id])) === encodeFields(writeSetup(setup)));
}

export function gameCodec(id: string, firstLevel: Game['level']): SettingsCodec<Game> {
  const initial: Game = { level: firstLevel, setup: EXAMPLES.raidz, version: '2.4', moves: [] };
  const codec = linkCodec(
    id,
    initial,
    { level: oneOf([...LEVEL_IDS, 'free']), version: ['zfs', oneOf(GAME_VERSIONS)], moves: list(move, '~') },
    // Links from earlier releases that name no level must still open the first level.
    { defaults: { ...initial, level: firstLevel === 'free' ? LEVEL_IDS[0] : firstLevel } },
  );
  return {
    ...codec,
    encode: (game) => ({ ...codec.encode(game), ...(game.level === 'free' && writeSetup(game.setup)) }),
    decode: (fields) => {
      const [game, setup] = [codec.decode(fields), readSetup(fields)];
      return game && setup && replayGame({ ...game, setup }).isValid ? { ...game, setup } : null;
    },
  };
}
