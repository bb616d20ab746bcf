import { expect, test } from 'vitest';
import { flag, linkCodec, list, oneOf, optional, row, whole } from '#widgets/ui/controls/link-fields.ts';

const initial = { used: 20, isForced: false, vdevs: [{ kind: 'mirror', count: 2 }] as readonly object[] };
const fields = {
  used: whole(0, 100, 10),
  isForced: ['force', optional(flag('yes', 'no'))],
  vdevs: list(row('.', { kind: oneOf(['mirror', 'raidz']), count: whole(1, 8) }), '~', 2),
} as const;
const codec = linkCodec('pool', initial, fields);

test('a link names its fields and leaves out an optional default', () => {
  expect(codec.encode(initial)).toEqual({ used: '20', vdevs: 'mirror.2' });
  const changed = { used: 0, isForced: true, vdevs: [] };
  expect(codec.encode(changed)).toEqual({ used: '0', force: 'yes', vdevs: '' });
  expect(codec.decode(codec.encode(changed))).toEqual(changed);
});

test('a missing field takes its default, and is required without one', () => {
  expect(codec.decode({})).toEqual(initial);
  const strict = linkCodec('pool', initial, fields, { defaults: { used: 50, isForced: false } });
  expect(strict.decode({})).toBeNull();
  expect(strict.decode({ vdevs: 'mirror.2' })).toEqual({ ...initial, used: 50 });
});

test.each([
  { used: '' },
  { used: '15' },
  { used: '110' },
  { used: '1e1' },
  { force: '' },
  { vdevs: 'mirror' },
  { vdevs: 'mirror.2.2' },
  { vdevs: 'stripe.2' },
  { vdevs: 'mirror.2~mirror.2~mirror.2' },
])('%j is damaged', (damaged) => expect(codec.decode(damaged)).toBeNull());

test('a rule between fields can refuse a link', () => {
  const checked = linkCodec('pool', initial, fields, {
    check: (one) => (one.used > 0 && one.vdevs.length === 0 ? null : one),
  });
  expect(checked.decode({ vdevs: '' })).toBeNull();
  expect(checked.decode({ vdevs: '', used: '0' })).not.toBeNull();
});
