/** Compares the journal around the loss of a node with the sample in the command reference. */
import { expect, it } from 'vitest';
import { maskVolatileValues, referenceCluster } from '../reference-cluster.ts';

const LOSS = `corosync[1302]:   [KNET  ] link: host: 2 link: 0 is down
corosync[1302]:   [KNET  ] host: host: 2 (passive) best link: 0 (pri: 1)
corosync[1302]:   [KNET  ] host: host: 2 has no active links
corosync[1302]:   [TOTEM ] Token has not been received in 2250 ms
corosync[1302]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3000ms), waiting 3600ms for consensus.
corosync[1302]:   [QUORUM] Sync members[1]: 1
corosync[1302]:   [QUORUM] Sync left[1]: 2
corosync[1302]:   [TOTEM ] A new membership (1.d) was formed. Members left: 2
corosync[1302]:   [TOTEM ] Failed to receive the leave message. failed: 2
pmxcfs[1150]: [dcdb] notice: members: 1/1150
pmxcfs[1150]: [status] notice: node lost quorum
corosync[1302]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
corosync[1302]:   [QUORUM] Members[1]: 1
corosync[1302]:   [MAIN  ] Completed service synchronization, ready to provide service.
pmxcfs[1150]: [dcdb] crit: received write while not quorate - trigger resync
pmxcfs[1150]: [dcdb] crit: leaving CPG group
`;

const RETURN = `corosync[1302]:   [KNET  ] link: Resetting MTU for link 0 because host 2 joined
corosync[1302]:   [QUORUM] This node is within the primary component and will provide service.
pmxcfs[1150]: [status] notice: node has quorum
`;

function linesOf(text: string): string[] {
  return maskVolatileValues(text)
    .split('\n')
    .flatMap((line) => /(?:corosync|pmxcfs)\[.*\S/.exec(line)?.[0] ?? []);
}

/** Checks the order of each daemon's lines separately, because their interleaving is arbitrary. */
function expectInOrder(journal: string, sample: string): void {
  const wanted = linesOf(sample);
  for (const daemon of ['corosync', 'pmxcfs']) {
    const own = (lines: readonly string[]) => lines.filter((line) => line.startsWith(daemon));
    expect(own(linesOf(journal)).filter((line) => wanted.includes(line))).toEqual(own(wanted));
  }
}

it('logs the loss of a node during a write, and its return', () => {
  const { run, fault, advance } = referenceCluster({ nodes: 2 });
  const journal = (since: string) =>
    run('pve1', `journalctl -u corosync -u pve-cluster --no-pager --since ${since}`).text;
  fault({ kind: 'power-off', host: 'pve2' });
  advance(3500);
  run('pve1', 'echo x > /etc/pve/x').text;
  advance(20_000);
  expectInOrder(journal('10:15:31'), LOSS);
  fault({ kind: 'power-on', host: 'pve2' });
  advance(120_000);
  expectInOrder(journal('10:16:00'), RETURN);
});
