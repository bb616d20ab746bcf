import { expect, it } from 'vitest';
import * as spof from '#widgets/explorables/availability/failure-points/settings.ts';
import * as ceph from '#widgets/explorables/cluster/ceph/settings.ts';
import * as layers from '#widgets/explorables/zfs/storage-layers/StorageLayers.tsx';
import type { SettingsCodec } from '#widgets/ui/frame/useLinkedSettings.ts';

function expectRoundTrip<Settings>(codec: SettingsCodec<Settings>, examples: readonly Settings[]) {
  for (const settings of [codec.initial, ...examples])
    expect(codec.decode(codec.encode(settings))).toEqual(settings);
}

it('every example round-trips through its link', async () => {
  for (const topic of ['stages', 'dual-node'] as const)
    await expectRoundTrip(
      spof.codecFor(topic),
      spof.TOPICS[topic].examples.map((name) => spof.EXAMPLES[name]),
    );
  await expectRoundTrip(ceph.codecFor('failure'), Object.values(ceph.EXAMPLES));
  await expectRoundTrip(ceph.codecFor('write'), [
    { ...ceph.TOPICS.write.initial, nodes: 4, object: 16, step: 4 },
  ]);
  await expectRoundTrip(layers.codec, ['cache']);
});

it.each([
  [spof.codecFor('stages'), { failed: 'node3' }],
  [spof.codecFor('stages'), { failed: 'node1-node1' }],
  [spof.codecFor('stages'), { backup: 'on' }],
  [spof.codecFor('dual-node'), { stage: 'ceph' }],
  [ceph.codecFor('failure'), { events: 'PMX4' }],
  [ceph.codecFor('failure'), { min: '0' }],
  [ceph.codecFor('failure'), { events: `${'wait-'.repeat(ceph.EVENTS_MAX)}wait` }],
  [ceph.codecFor('write'), { step: '6' }],
  [layers.codec, { fault: 'fire' }],
])('damaged link %# is refused', (codec, fields) => expect(codec.decode(fields)).toBeNull());
