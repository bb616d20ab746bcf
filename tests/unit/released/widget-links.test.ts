import { expect, test } from 'vitest';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { LEVEL_IDS } from '#course/models/expand-pool/levels.ts';
import { puzzles } from '#course/models/expand-pool/plan-request.ts';
import { diskCatalogue } from '#course/models/pool-setup/design.ts';
import { brokenParts, SAFEGUARDS } from '#course/models/shop-game/game.ts';
import { diagramCodec } from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import { presetDiagrams } from '#widgets/explorables/availability/block-diagram/presets.ts';
import { calculatorCodec, calculatorPresets } from '#widgets/explorables/availability/calculator/settings.ts';
import { plannerCodec } from '#widgets/explorables/availability/cluster-planner/settings.ts';
import { rulerCodec } from '#widgets/explorables/availability/nines-ruler/NinesRuler.tsx';
import {
  timelineCodec,
  timelinePresets,
} from '#widgets/explorables/availability/outage-timeline/settings.ts';
import { yearsCodec } from '#widgets/explorables/availability/thousand-years/settings.ts';
import {
  comparisonCodec,
  presetSettings,
} from '#widgets/explorables/availability/three-architectures/settings.ts';
import { codecFor as cephCodec } from '#widgets/explorables/cluster/ceph/settings.ts';
import { codec as migrationCodec } from '#widgets/explorables/cluster/migration/settings.ts';
import { codecFor as votesCodec } from '#widgets/explorables/cluster/quorum/settings.ts';
import { codec as replicationCodec } from '#widgets/explorables/cluster/replication/settings.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { planCodec } from '#widgets/explorables/zfs/expand-pool/plan-link.ts';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { fillCodec } from '#widgets/explorables/zfs/fill-level/settings.ts';
import { decodePool, encodePool } from '#widgets/explorables/zfs/pool-setup/pool-link.ts';
import { codec as rebuildCodec } from '#widgets/explorables/zfs/rebuild-risk/settings.ts';
import { GAME_ANCHOR, GAME_CODEC } from '#widgets/figures/shop-game/link.ts';
import { gameTexts } from '#widgets/figures/shop-game/texts.ts';
import { type Fields, trimPunctuation } from '#widgets/ui/frame/fragment.ts';
import type { SettingsCodec } from '#widgets/ui/frame/useLinkedSettings.ts';
import { ANCHORS, fieldsOf, linkedWidget, SEVENTH_RELEASE, samplesOf } from '../../released/samples.ts';
import { gameCodec } from '../widgets/explorables/zfs/expand-pool/opened-tool.ts';
import { OPENED } from './opened.ts';

const CODECS: readonly SettingsCodec<unknown>[] = [
  comparisonCodec('arena', presetSettings('F3')),
  diagramCodec('block-builder', presetDiagrams(String).chain),
  calculatorCodec('calculator', calculatorPresets.server),
  fillCodec('fill-level'),
  ...Object.values(puzzles).map((puzzle) => planCodec('from-a-to-b', puzzle)),
  plannerCodec(),
  plannerCodec('storage'),
  rulerCodec('nines-ruler', 'year'),
  ...Object.values(REMOVALS).map((preset) => removalCodec('remove-check', preset)),
  timelineCodec('timeline-scale', timelinePresets.tight),
  capacityCodec('vdev-builder', presetDesigns['six-raidz2']),
  yearsCodec('years'),
  cephCodec('failure'),
  votesCodec('majority'),
  migrationCodec,
  replicationCodec,
  rebuildCodec,
  gameCodec('expansion-game', LEVEL_IDS[0]),
];

const { hdd4, ssd960 } = diskCatalogue;
const times = (count: number, value: unknown) => Array(count).fill(value);
const MIRROR = { type: 'mirror' };
const raidz = (parity: number) => ({ type: 'raidz', parity });
const PLAN = { level: 'free', moves: [], question: 'plan' };

/** The pool tool writes the links of its two predecessors in its own format. This is what they mean, by their pool. */
const MEANINGS = {
  'raidz1.3.hdd4': {
    ...PLAN,
    version: '2.3',
    setup: { rack: times(5, hdd4), vdevs: [{ layout: raidz(1), disks: [0, 1, 2] }], ashift: 12, used: 72 },
    wanted: [{ kind: 'raidz2', count: 6, sizes: [hdd4] }],
  },
  'mirror.3.6000000000000_6000000000000_10000000000000': {
    ...PLAN,
    version: '2.4',
    setup: {
      rack: [6e12, 6e12, 10e12, ...times(6, hdd4)],
      vdevs: [{ layout: MIRROR, disks: [0, 1, 2] }],
      ashift: 12,
      used: 60,
    },
    wanted: times(4, { kind: 'mirror', count: 2, sizes: [hdd4] }),
  },
  'raidz2.4.14000000000000': {
    ...PLAN,
    version: '2.4',
    setup: {
      rack: [...times(4, 14e12), ...times(6, hdd4), 14e12],
      vdevs: [{ layout: raidz(2), disks: [0, 1, 2, 3] }],
      ashift: 12,
      used: 60,
    },
    wanted: [
      { kind: 'raidz2', count: 5, sizes: [14e12] },
      { purpose: 'special', kind: 'mirror', count: 3, sizes: [ssd960] },
      { purpose: 'cache', kind: 'stripe', count: 1, sizes: [ssd960] },
    ],
  },
  'data.mirror.2.9~data.mirror.3.12': {
    level: 'free',
    moves: [],
    question: 'remove',
    version: '2.2',
    setup: {
      rack: times(5, ssd960),
      vdevs: [
        { layout: MIRROR, disks: [0, 1] },
        { layout: MIRROR, disks: [2, 3, 4] },
      ],
      ashift: 9,
      ashifts: [9, 12],
      used: 45,
    },
    trouble: 'checkpoint',
    removed: 'mirror-1',
  },
};

function expectKept(id: string | undefined, fields: Fields): void {
  const codecs = CODECS.filter((codec) => codec.id === id);
  expect(codecs).not.toEqual([]);
  const isRewritten = (id === 'from-a-to-b' || id === 'remove-check') && !fields.level;
  for (const { encode, decode } of codecs) {
    const settings = decode(fields);
    if (isRewritten)
      expect([settings, decode(encode(settings))]).toEqual(times(2, MEANINGS[fields.start ?? fields.rows]));
    else expect(encode(settings)).toMatchObject(fields);
  }
}

test.each(OPENED.explorables)('$name keeps every field', (sample) => {
  // The checksum is not the codec's. `pages.dom.test.tsx` opens each link that has one.
  const { sum: _sum, ...fields } = fieldsOf(sample);
  expectKept(sample.id, fields);
});

test.each(OPENED.pools)('$name keeps the pool', (sample) => {
  const fields = fieldsOf({ ...sample, id: 'pool' });
  const pool = decodePool(fields);
  const { sum: _sum, ...described } = fields;
  expect(pool && encodePool(pool)).toEqual(described);
});

test.each(OPENED.passedPools)(
  '$name keeps the pool and the settings of the tool that passed it',
  (sample) => {
    const fields = fieldsOf({ ...sample, id: 'pool' });
    const pool = decodePool(fields);
    expect(pool && encodePool(pool)).toEqual(fields);
    expectKept(linkedWidget(sample), fieldsOf({ ...sample, id: linkedWidget(sample) }));
  },
);

const BROKEN_IN_GAME = {
  'game: the copied link, with moves and safeguards': ['link1', 'pmx2'],
  'tour: the address of its game': ['lan2b', 'qcable', 'replication'],
  'game: without the majority rule': ['link0', 'link1'],
};

test.each(OPENED.games)('$name keeps its moves and safeguards', (sample) => {
  const fields = fieldsOf({ ...sample, id: GAME_CODEC.id });
  const game = GAME_CODEC.decode(fields);
  expect([sample.id, GAME_CODEC.encode(game)]).toEqual([GAME_ANCHOR, fields]);
  expect(brokenParts(game).toSorted()).toEqual(BROKEN_IN_GAME[sample.name]);
  const labelsOf = (safeguards) => safeguards.map((one) => gameTexts('en')(`safeguard.${one}`));
  // The links of 1.0.0 have no switch for the majority rule, which stays on.
  const unlisted = SEVENTH_RELEASE.includes(sample) ? ['majority'] : [];
  expect(labelsOf(SAFEGUARDS.filter((one) => !game.without.includes(one)))).toEqual(
    sample.expected.kept.settings?.concat(labelsOf(unlisted)) ?? labelsOf(SAFEGUARDS),
  );
});

test.each(OPENED.targets)(
  '$name is among the anchors that the browser tests look for',
  ({ link, expected }) => expect(ANCHORS.get(link.split('#')[0])).toContain(expected.kept.target),
);

test.each(['', '.', ',', ':', ').', '!?', '...', '>', '".', '“', ']'])(
  'a link followed by [%s] is the same link',
  (marks) => {
    for (const link of [...samplesOf('widget'), ...samplesOf('run')].flatMap((sample) => sample.link ?? [])) {
      const { hash } = new URL(link + marks, 'http://localhost');
      expect(trimPunctuation(hash)).toBe(link.slice(link.indexOf('#')));
    }
  },
);

test('a link may end with an empty field', () => {
  expect(trimPunctuation('#terminal?terminal=bench:2.4,type:')).toBe('#terminal?terminal=bench:2.4,type:');
});
