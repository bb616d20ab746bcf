import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { diskCatalogue, versions } from '../../../../../../src/course/models/pool-design/design.ts';
import { purposes } from '../../../../../../src/course/models/pool-design/purpose.ts';
import { KINDS_WITHOUT_DRAID } from '../../../../../../src/course/models/pool-design/rows.ts';
import {
  limits,
  presetNames,
  presets,
  type RemoveCase,
  type RemovePreset,
  troubles,
} from '../../../../../../src/course/models/remove-check/case.ts';
import { removeView } from '../../../../../../src/course/models/remove-check/model.ts';
import { samplePool } from '../../../../../../src/course/models/remove-check/sample-pool.ts';
import type { Lang } from '../../../../../../src/i18n/language.ts';
import { poolRawSpace } from '../../../../../../src/simulator/zfs/space/space.ts';
import { removeCodec } from '../../../../../../src/widgets/explorables/zfs/remove-check/settings.ts';
import { summaryText } from '../../../../../../src/widgets/explorables/zfs/remove-check/verdict-text.ts';

const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');

/** Returns the rule that forbids the removal, or else the kind of removal. */
function verdict(preset: RemovePreset, change: Partial<RemoveCase> = {}): string {
  const view = removeView({ ...presets[preset], ...change });
  if (view.kind !== 'pool') return view.kind;
  return view.verdict.isAllowed ? view.verdict.plan.kind : view.verdict.refusal.rule;
}

describe('the vdev removal check', () => {
  it.each([
    ['mirrors', {}, 'evacuation'],
    ['mirrors', { used: 60 }, 'remove.no-space'],
    ['mirrors', { trouble: 'checkpoint' }, 'checkpoint.exists'],
    ['mirrors', { trouble: 'removal' }, 'remove.pool-busy'],
    ['mirrors', { trouble: 'removal', chosen: 'mirror-0' }, 'remove.already-running'],
    ['mirrors', { version: '0.7' }, 'remove.not-removable'],
    ['special', { version: '0.7' }, 'too-old'],
    ['mirrors', { chosen: 'sdb' }, 'remove.not-removable'],
    ['beside-raidz', {}, 'remove.raidz-present'],
    ['special', {}, 'remove.raidz-present'],
    ['mixed-ashift', {}, 'remove.ashift-differs'],
    ['aux', {}, 'log'],
    ['aux', { chosen: 'sdf' }, 'cache'],
    ['aux', { chosen: 'sdg' }, 'spare'],
    ['last', {}, 'remove.no-space'],
  ] as const)('%s %o: %s', (preset, change, expected) => {
    expect(verdict(preset, change)).toBe(expected);
  });

  it.each([
    ['2.3', { kind: 'unclear', refusals: [{ rule: 'spec.unsupported-layout' }] }],
    ['2.4', { kind: 'pool', verdict: { refusal: { rule: 'remove.raidz-present' } } }],
  ] as const)('follows OpenZFS %s on a special vdev that is a RAIDZ', (version, expected) => {
    const rows = presets.special.rows.map((row) => ({ ...row, kind: 'raidz2' as const, count: 4 }));
    expect(removeView({ ...presets.special, rows, version, chosen: 'raidz2-1' })).toMatchObject(expected);
  });

  it('explains its verdict in both languages', () => {
    const summaryIn = (lang: Lang, preset: RemovePreset) =>
      plain(summaryText(lang, removeView(presets[preset])));
    expect(summaryIn('de', 'mirrors')).toMatch(
      /^mirror-1 lässt sich entfernen\. ZFS kopiert 286 GB im laufenden Betrieb/,
    );
    expect(summaryIn('en', 'beside-raidz')).toMatch(
      /^sdd cannot be removed\. If this disk fails.*zpool attach\. The pool contains a RAIDZ/,
    );
    expect(summaryIn('en', 'special')).not.toContain('zpool attach');
    expect(summaryIn('de', 'last')).toMatch(/Es ist das einzige vdev für Daten/);
  });

  it.each([{ used: 90 }, { trouble: 'checkpoint' }] as const)(
    'names the permanent obstacle despite %o',
    (change) => {
      expect(summaryText('en', removeView({ ...presets['beside-raidz'], ...change }))).toMatch(
        /contains a RAIDZ.*first obstacle/,
      );
      expect(summaryText('en', removeView({ ...presets['mixed-ashift'], ...change }))).toMatch(
        /sector sizes.*first obstacle/,
      );
    },
  );

  it('reports impossible pools', () => {
    const row = { purpose: 'data', kind: 'mirror', count: 1, sizes: [1e12], ashift: 12 } as const;
    expect(verdict('mirrors', { rows: [row] })).toBe('unclear');
    expect(verdict('mirrors', { rows: [] })).toBe('unclear');
    expect(verdict('mirrors', { rows: [row, { ...row, purpose: 'log', kind: 'raidz1', count: 3 }] })).toBe(
      'unclear',
    );
  });
});

const anyRow = fc.record({
  purpose: fc.constantFrom(...purposes),
  kind: fc.constantFrom(...KINDS_WITHOUT_DRAID),
  count: fc.integer({ min: 1, max: 8 }),
  sizes: fc.array(fc.constantFrom(...Object.values(diskCatalogue), 6e12), { minLength: 1, maxLength: 2 }),
  ashift: fc.constantFrom(9 as const, 12 as const),
});
const anyCase: fc.Arbitrary<RemoveCase> = fc.record({
  rows: fc.array(anyRow, { maxLength: 6 }),
  version: fc.constantFrom(...versions),
  used: fc.integer({ min: 0, max: limits.used }),
  trouble: fc.constantFrom(...troubles),
  chosen: fc.constantFrom('mirror-0', 'mirror-1', 'raidz1-0', 'sda', 'sdc', 'nothing'),
});

describe('any case', () => {
  const codec = removeCodec('remove-check', presets.mirrors);

  it('has an answer without unfilled placeholders, and round-trips through the link', () => {
    fc.assert(
      fc.property(anyCase, fc.constantFrom<Lang>('de', 'en'), (one, lang) => {
        expect(summaryText(lang, removeView(one))).not.toMatch(/\{\w+\}|undefined|NaN/);
        expect(codec.decode(codec.encode(one))).toEqual(one);
      }),
    );
  });

  it('has a sample pool filled to the stated level', () => {
    // SIZE counts special vdevs as well, which hold no data here.
    for (const name of presetNames.filter((one) => one !== 'special')) {
      const { capacity } = poolRawSpace(samplePool(presets[name]));
      expect(Math.abs(capacity - presets[name].used)).toBeLessThanOrEqual(2);
    }
  });

  it.each([
    ['rows', 'data.mirror.2'],
    ['rows', 'data.mirror.49.12'],
    ['rows', 'data.mirror.48.12~data.stripe.1.12'],
    ['rows', 'data.mirror.2.17'],
    ['rows', 'data.raidz9.2.12'],
    ['used', '-3'],
    ['used', '96'],
    ['zfs', '9'],
    ['trouble', 'ghost'],
  ])('is rejected with %s:%s in the link', (name, value) => {
    expect(codec.decode({ [name]: value })).toBeNull();
  });
});
