import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TROUBLES } from '#course/models/expand-pool/apply.ts';
import { obstructionOf } from '#course/models/expand-pool/options.ts';
import { otherChangesOf } from '#course/models/expand-pool/other-changes.ts';
import { diskCatalogue, versions } from '#course/models/pool-setup/design.ts';
import { purposes } from '#course/models/pool-setup/purpose.ts';
import { KINDS_WITHOUT_DRAID, MAX_USED } from '#course/models/pool-setup/rows.ts';
import type { Lang } from '#i18n/language.ts';
import { feedbackOf } from '#widgets/explorables/zfs/expand-pool/feedback.ts';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { ifValid, type Settings } from '#widgets/explorables/zfs/expand-pool/settings.ts';
import { toolOf } from './opened-tool.ts';

type Preset = keyof typeof REMOVALS;

const settingsOf = (preset: Preset, change = {}): Settings =>
  removalCodec('', { ...REMOVALS[preset], ...change }).initial;

/** Returns the rule that forbids the removal, or else its effect. */
function verdict(preset: Preset, change = {}): string {
  const settings = settingsOf(preset, change);
  const [{ result }] = otherChangesOf(settings, settings.removed).at(-1).attempts;
  return result.ok ? result.effect : result.rule;
}

function sentence(lang: Lang, settings: Settings): string {
  const { title, body } = feedbackOf(toolOf(lang, settings));
  return `${title} ${body}`;
}

describe('the removal of a vdev', () => {
  it.each([
    ['mirrors', {}, 'remove'],
    ['mirrors', { used: 60 }, 'no-space'],
    ['mirrors', { trouble: 'checkpoint' }, 'checkpoint'],
    ['mirrors', { trouble: 'removal' }, 'busy'],
    ['mirrors', { trouble: 'removal', chosen: 'mirror-0' }, 'busy'],
    ['mirrors', { version: '0.7' }, 'no-removal'],
    ['mirrors', { chosen: 'sdb' }, 'not-top-level'],
    ['beside-raidz', {}, 'raidz-present'],
    ['special', {}, 'raidz-present'],
    ['mixed-ashift', {}, 'ashift-differs'],
    ['aux', {}, 'release'],
    ['aux', { chosen: 'sdf' }, 'release'],
    ['aux', { chosen: 'sdg' }, 'release'],
    ['last', {}, 'last-vdev'],
  ] as const)('%s %o: %s', (preset, change, expected) => {
    expect(verdict(preset, change)).toBe(expected);
  });

  it('knows since when a pool can have a special vdev, and one that is a RAIDZ', () => {
    expect(obstructionOf(settingsOf('special', { version: '0.7' }))).toBe('version');
    const rows = REMOVALS.special.rows.map((row) => ({ ...row, kind: 'raidz2', count: 4 }));
    const change = { rows, chosen: 'raidz2-1' };
    expect(obstructionOf(settingsOf('special', { ...change, version: '2.3' }))).toBe('version');
    expect(obstructionOf(settingsOf('special', change))).toBeUndefined();
    expect(verdict('special', change)).toBe('raidz-present');
  });

  it('explains its verdict in both languages', () => {
    expect(sentence('de', settingsOf('mirrors'))).toMatch(/^Ja, .*im laufenden Betrieb/);
    expect(sentence('en', settingsOf('beside-raidz'))).toMatch(
      /^No, the vdev cannot be removed\..*pool with RAIDZ.*If the single disk fails.*mirror it/,
    );
    expect(sentence('en', settingsOf('special'))).not.toContain('mirror it');
    expect(sentence('de', settingsOf('last'))).toMatch(/das letzte vdev/);
  });

  it.each([{ used: 90 }, { trouble: 'checkpoint' }] as const)(
    'names the permanent obstacle despite %o',
    (change) => {
      expect(sentence('en', settingsOf('beside-raidz', change))).toMatch(/pool with RAIDZ.*first obstacle/);
      expect(sentence('en', settingsOf('mixed-ashift', change))).toMatch(/sector sizes.*first obstacle/);
    },
  );
});

const anyRow = fc.record({
  purpose: fc.constantFrom(...purposes),
  kind: fc.constantFrom(...KINDS_WITHOUT_DRAID),
  count: fc.integer({ min: 1, max: 8 }),
  sizes: fc.array(fc.constantFrom(...Object.values(diskCatalogue), 6e12), { minLength: 1, maxLength: 2 }),
  ashift: fc.constantFrom(9 as const, 12 as const),
});
const anyCase = fc
  .record({
    rows: fc.array(
      anyRow.filter(({ purpose, kind }) => purpose !== 'log' || !kind.startsWith('raidz')),
      { maxLength: 6 },
    ),
    version: fc.constantFrom(...versions),
    used: fc.integer({ min: 0, max: MAX_USED }),
    trouble: fc.constantFrom(...TROUBLES),
    chosen: fc.constantFrom('mirror-0', 'mirror-1', 'raidz1-0', 'sda', 'sdc', 'nothing'),
  })
  .map((one) => settingsOf('mirrors', one))
  .filter((one) => ifValid(one) !== null);

describe('any case', () => {
  const codec = removalCodec('remove-check', REMOVALS.mirrors);

  it('has an answer without unfilled placeholders, and round-trips through the link', async () => {
    await fc.assert(
      fc.property(anyCase, fc.constantFrom<Lang>('de', 'en'), (one, lang) => {
        expect(sentence(lang, one)).not.toMatch(/\{\w+\}|undefined|NaN/);
        expect(codec.decode(codec.encode(one))).toEqual(one);
      }),
    );
  });

  it.each([
    ['rows', 'data.mirror.2'],
    ['rows', 'data.mirror.49.12'],
    ['rows', 'data.mirror.48.12~data.stripe.1.12'],
    ['rows', 'data.mirror.2.17'],
    ['rows', 'data.raidz9.2.12'],
    ['rows', 'data.mirror.1.12'],
    ['rows', ''],
    ['rows', 'data.mirror.2.12~log.raidz1.3.12'],
    ['used', '-3'],
    ['used', '96'],
    ['zfs', '9'],
    ['trouble', 'ghost'],
  ])('is rejected with %s:%s in the link', (name, value) => {
    expect(codec.decode({ [name]: value })).toBeNull();
  });
});
