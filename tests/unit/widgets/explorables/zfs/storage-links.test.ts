import { describe, expect, it } from 'vitest';
import {
  MIRROR_PRESETS,
  mirrorCodec,
  TREE_PRESETS,
  treeCodec,
} from '#widgets/explorables/zfs/bit-flip/settings.ts';
import {
  STRIPE_PRESETS,
  stripeCodec,
  TXG_PRESETS,
  txgCodec,
} from '#widgets/explorables/zfs/power-cut/settings.ts';
import { codec, PRESETS } from '#widgets/explorables/zfs/rebuild-risk/settings.ts';
import {
  POOL_PRESETS,
  poolCodec,
  SNAPSHOT_PRESETS,
  snapshotCodec,
} from '#widgets/explorables/zfs/shared-blocks/settings.ts';
import { ACTIONS_MAX } from '#widgets/ui/controls/action-log.ts';
import type { SettingsCodec } from '#widgets/ui/frame/useLinkedSettings.ts';

describe.each<[SettingsCodec<unknown>, object]>([
  [mirrorCodec, MIRROR_PRESETS],
  [treeCodec, TREE_PRESETS],
  [stripeCodec, STRIPE_PRESETS],
  [txgCodec, TXG_PRESETS],
  [codec, PRESETS],
  [snapshotCodec, SNAPSHOT_PRESETS],
  [poolCodec, POOL_PRESETS],
])('the link of a storage explorable (%#)', ({ encode, decode, initial, opening }, presets) => {
  it('restores every preset and the opening state', () => {
    for (const preset of [...Object.values(presets), opening]) expect(decode(encode(preset))).toEqual(preset);
  });

  it('is rejected if any field is damaged', () => {
    const fields = encode(initial);
    for (const name of Object.keys(fields))
      for (const value of ['', '-1', '99', '1.5', 'constructor', `${fields[name]}_x`])
        expect(decode({ ...fields, [name]: value }), `${name}:${value}`).toBeNull();
  });
});

it('a link holds a limited number of actions', () => {
  const reads = (count: number) => mirrorCodec.decode({ do: Array(count).fill('read').join('_') });
  expect(reads(ACTIONS_MAX)).toHaveLength(ACTIONS_MAX);
  expect(reads(ACTIONS_MAX + 1)).toBeNull();
});
