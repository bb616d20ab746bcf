/**
 * Memberships that cannot form at the first attempt. Three nodes lose the token after 3125 ms and wait 3750 ms for
 * consensus; four nodes take 3250 and 3900 ms.
 */
import { describe, expect, test } from 'vitest';
import type { WorldDriver } from '#tools/conformance/world-driver.ts';
import { startCluster, viewOf } from './cluster.ts';
import { between, cut, observe, plug, ringsOf, stop, unplug } from './observe.ts';

const phasesOf = ({ world }: WorldDriver) =>
  ['n1', 'n2', 'n3'].map((host) => world.quorum.corosync[host]?.phase);

describe('a commit token that node 2 cannot pass on to node 3', () => {
  /** Runs until just after node 1 has sent the token. */
  function stuck(): WorldDriver {
    const actor = startCluster(3);
    observe(actor, cut('n2', 'n3'), 3025);
    return actor;
  }

  test('commits only the nodes that it reached, and forms no membership', () => {
    const actor = stuck();
    expect(phasesOf(actor)).toEqual(['commit', 'commit', 'gather']);
    expect(ringsOf(observe(actor, () => {}, 5000))).toEqual([]);
  });

  test('is waited for a whole token timeout, and then sent again', () => {
    const { times } = observe(stuck(), () => {}, 6000);
    const [firstMs = 0] = times('quorum.token-late');
    expect(times('quorum.token-late')).toEqual([between(2143, 2343), firstMs + 3125]);
  });

  test('uses up one ring id for each attempt', () => {
    const actor = stuck();
    const { counter } = viewOf(actor, 1).ringId;
    const [formed] = observe(actor, () => {}, 7000).data('quorum.membership');
    expect(formed?.ring).toMatchObject({ members: [1, 3], counter: counter + 3 * 4 });
  });

  test('completes its round when the path is restored', () => {
    const actor = stuck();
    const seen = observe(actor, { kind: 'heal' });
    expect(['n1', 'n2', 'n3'].map((host) => ringsOf(seen, host))).toEqual([['123'], ['123'], ['123']]);
  });

  test('makes a committed node put off a leave message until the token times out', () => {
    const actor = stuck();
    observe(actor, stop('n3'), 100);
    expect(phasesOf(actor)).toEqual(['commit', 'commit', undefined]);
    const seen = observe(actor, () => {});
    expect(ringsOf(seen)).toEqual(['12']);
    expect(seen.times('quorum.membership')).toEqual([between(2825, 3025)]);
  });

  test('makes a committed node put off another ring until the token times out', () => {
    const actor = startCluster(4);
    observe(actor, unplug('n4'));
    observe(actor, cut('n2', 'n3'), 2000);
    observe(actor, cut('n3', 'n4'), 0);
    const { times } = observe(actor, plug('n4'), 3900);
    expect(times('quorum.link-up')).toHaveLength(1);
    expect(actor.world.quorum.corosync.n1).toMatchObject({ phase: 'commit', procList: [1, 2, 3] });
  });

  test('stops the consensus timeout of the nodes that it reaches late', () => {
    const actor = startCluster(3, { config: { consensusMs: 6000 } });
    observe(actor, cut('n2', 'n3'), 0);
    observe(actor, cut('n1', 'n3'), 4000);
    expect(phasesOf(actor)).toEqual(['gather', 'gather', 'gather']);
    observe(actor, { kind: 'restore-path', from: 'n1', to: 'n3', network: 'net' }, 2700);
    expect(phasesOf(actor)).toEqual(['commit', 'commit', 'gather']);
    expect(actor.world.quorum.corosync.n1?.consensus).toBeUndefined();
  });
});

describe('a node that hears a failed list from another ring', () => {
  /** Node 1 returns to node 2, which has seen node 3 leave and is still waiting for node 4. */
  function heldUp(): WorldDriver {
    const actor = startCluster(4);
    observe(actor, unplug('n1'));
    observe(actor, unplug('n4'), 0);
    observe(actor, stop('n3'), 0);
    observe(actor, plug('n1'), 3200);
    return actor;
  }

  test('is held up: it gives up on nobody when the sender does', () => {
    const seen = observe(heldUp(), () => {});
    const [senderMs = 0] = seen.times('quorum.membership', 'n2');
    expect(seen.times('quorum.membership')[0]).toBeGreaterThanOrEqual(senderMs + 3900);
    expect(ringsOf(seen).at(-1)).toBe('12');
  });

  test('is held up no longer once the sender is out of reach', () => {
    const seen = observe(heldUp(), unplug('n2'));
    expect(ringsOf(seen)).toEqual(['1']);
    expect(seen.times('quorum.membership')).toEqual([between(2600, 3900)]);
  });
});
