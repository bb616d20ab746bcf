/**
 * The presets and the link codec of `<RemoveCheck>`. Besides the pool tool's links, it reads this tag's legacy format:
 * `rows:data.mirror.2.12~log.stripe.1.12,zfs:2.4,used:30,vdev:sdc`.
 */
import { TROUBLES } from '#course/models/expand-pool/apply.ts';
import type { Game } from '#course/models/expand-pool/game.ts';
import { ASHIFT } from '#course/models/expand-pool/levels.ts';
import { MAX_DISKS } from '#course/models/expand-pool/own-pool.ts';
import { diskCatalogue, topLevelsOf, versions } from '#course/models/pool-setup/design.ts';
import type { VdevKind } from '#course/models/pool-setup/edit.ts';
import { byPurpose, isAuxiliary, type Purpose, purposes } from '#course/models/pool-setup/purpose.ts';
import {
  fromRows,
  KINDS_WITHOUT_DRAID,
  MAX_USED,
  type PoolRows,
  type VdevRow,
} from '#course/models/pool-setup/rows.ts';
import {
  anyText,
  type Format,
  linkCodec,
  list,
  oneOf,
  row,
  type SettingsCodec,
  whole,
} from '../../../authoring.ts';
import { diskColumns, placesFormat } from './row-formats.ts';
import { ashiftFormat, type Settings, withLegacyLinks } from './settings.ts';

type Row = Omit<VdevRow, 'draid'> & { readonly purpose: Purpose; readonly ashift: number };

interface Removal extends Pick<PoolRows, 'places'>, Pick<Game, 'version'> {
  readonly rows: readonly Row[];
  readonly used: number;
  readonly trouble: (typeof TROUBLES)[number];
  /** The name of the vdev or disk to remove. */
  readonly chosen: string;
}

const rowOf = (kind: VdevKind, count: number, purpose: Purpose = 'data', ashift = ASHIFT): Row => ({
  purpose,
  kind,
  count,
  sizes: [diskCatalogue.ssd960],
  ashift,
});
const [mirror, raidz] = [rowOf('mirror', 2), rowOf('raidz1', 3)];
const defaults = { version: '2.4', used: 30, trouble: 'none', chosen: 'mirror-1' } as const;

export const REMOVALS = {
  mirrors: { ...defaults, rows: [mirror, mirror] },
  'beside-raidz': { ...defaults, rows: [raidz, rowOf('stripe', 1)], chosen: 'sdd' },
  special: { ...defaults, rows: [rowOf('raidz2', 4), rowOf('mirror', 3, 'special')] },
  'mixed-ashift': { ...defaults, rows: [mirror, rowOf('mirror', 2, 'data', 9)] },
  aux: {
    ...defaults,
    rows: [raidz, rowOf('mirror', 2, 'log'), rowOf('stripe', 1, 'cache'), rowOf('stripe', 1, 'spare')],
  },
  last: { ...defaults, rows: [mirror], used: 0, chosen: 'mirror-0' },
} satisfies Record<string, Removal>;

const columns = row<Row>('.', {
  purpose: oneOf(purposes),
  kind: oneOf(KINDS_WITHOUT_DRAID),
  count: diskColumns.count,
  ashift: ashiftFormat,
  sizes: diskColumns.sizes,
});

/** A row may omit its disk size, which is then 960 GB. */
const rowFormat: Format<Row> = {
  ...columns,
  read: (text) => columns.read(text) ?? columns.read(`${text}.ssd960`),
};

function settingsOf({ rows: given, places, used, version, trouble, chosen }: Removal): Settings {
  const rank = ({ purpose }: Row): number => ['cache', 'spare'].indexOf(purpose);
  const rows = given
    .toSorted((a, b) => rank(a) - rank(b))
    .map((one): Row => (isAuxiliary(one) ? { ...one, kind: 'stripe' } : one));
  const ashifts = rows.map(({ ashift }) => ashift);
  const ashift = rows.toSorted(byPurpose)[0]?.ashift ?? ASHIFT;
  const setup = { ...fromRows({ vdevs: rows, free: [], places }), ashift, used };
  // Such a link numbers the vdevs in the order of its rows, and the tool by their role.
  const sorted = [...topLevelsOf(setup).entries()].sort(([, a], [, b]) => byPurpose(a, b));
  const newId = (id: string): number => sorted.findIndex(([earlier]) => earlier === Number(id));
  return {
    level: 'free',
    setup: { ...setup, ashifts: new Set(ashifts).size > 1 ? ashifts : undefined },
    version,
    trouble,
    moves: [],
    question: 'remove',
    removed: chosen.replace(/(?<=-)\d+$/, (id) => String(newId(id))),
  };
}

export function removalCodec(id: string, initial: Removal): SettingsCodec<Settings> {
  const codec = linkCodec(
    id,
    initial,
    {
      rows: list(rowFormat, '~', MAX_DISKS),
      version: ['zfs', oneOf(versions)],
      trouble: oneOf(TROUBLES),
      used: whole(0, MAX_USED),
      chosen: ['vdev', anyText],
      places: placesFormat,
    },
    {
      check: (read) =>
        read.rows.some((one) => one.purpose === 'log' && one.kind.startsWith('raidz')) ? null : read,
    },
  );
  return withLegacyLinks(codec, { pool: 'rows', required: 'vdev' }, settingsOf);
}
