/** The regular lines of `ha-manager status` about nodes that were removed or do not report. */
import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { clusterOf, corosyncConf } from './support.ts';

const NOW = 'Tue Mar  3 09:00:00 2026';
const OLD = 'old timestamp - dead?, watchdog standby, Sun Feb  1 09:00:00 2026';
const WARNING = "unable to read file '/etc/pve/nodes/yew/lrm_status'";
const UNREADABLE = 'lrm yew (unable to read lrm status)';
const PROMPT = 'root@elm:~# ha-manager status\n';
const NAMES = ['ash', 'elm', 'oak'];
const STATUS = `quorum OK
master elm (active, ${NOW})
${NAMES.map((name) => `lrm ${name} (active, ${NOW})`).join('\n')}`;
const SERVICE = 'service vm:100 (elm, started)';
const VOTES = `Expected votes: 3\nTotal votes: 3\nNodeid Votes Name
${NAMES.map((name, at) => `0x0000000${at + 1} 1 ${name}`).join('\n')}\n`;

describe('a node that HA still lists', () => {
  it.each([
    `${PROMPT}${WARNING}\n${STATUS}\n${UNREADABLE}\n${SERVICE}`,
    `${PROMPT}${STATUS}\n${UNREADABLE}\n${WARNING}\n${SERVICE}`,
    `${corosyncConf(NAMES)}${PROMPT}${WARNING}`,
    `${corosyncConf(NAMES)}${PROMPT}${STATUS}\nlrm yew (${OLD})\n${SERVICE}`,
    `${VOTES}${PROMPT}${STATUS}\nlrm yew (${OLD})\n${SERVICE}`,
    `${corosyncConf(NAMES)}quorum OK\nmaster yew (idle, ${NOW})\n${UNREADABLE}`,
  ])('gets a note and no vote (%#)', (text) => {
    const cluster = clusterOf(text);
    const { nodes, flaws } = cluster.inventory;
    expect([nodes.map(({ name }) => name), flaws]).toEqual([NAMES, undefined]);
    expect(risksOf(cluster)).toContainEqual(
      expect.objectContaining({
        code: 'formerNode',
        severity: 'note',
        findings: [{ code: 'formerNode', name: 'yew' }],
      }),
    );
    expect(JSON.stringify(anonymise(cluster.inventory))).not.toContain('yew');
  });

  it('stays a node if corosync.conf lists it', () => {
    const { inventory } = clusterOf(`${corosyncConf([...NAMES, 'yew'])}${PROMPT}${STATUS}\n${UNREADABLE}`);
    expect(inventory).toMatchObject({
      nodes: { 3: { name: 'yew', lrm: 'unknown' } },
      flaws: [{ kind: 'state' }],
    });
    expect(inventory.formerNodes).toBeUndefined();
  });
});

it.each([
  ['lrm oak (active', 'lrm oak (detected time drift!'],
  ['lrm oak (active', 'lrm oak (wait_for_agent_lock'],
  ['lrm oak (active', 'lrm oak (unknown'],
  ['master elm (active', 'master elm (detected time drift!'],
  ['quorum OK\nmaster elm (active', "quorum No quorum on node 'elm'!\nmaster elm (old timestamp - dead?"],
])('quotes a regular but doubtful state instead of calling it unclear (%#)', (from, to) => {
  const { flaws } = clusterOf(`${PROMPT}${STATUS.replace(from, to)}\n${SERVICE}`).inventory;
  expect(flaws).toMatchObject([{ kind: 'state', text: expect.stringContaining(to.split('(')[1] ?? '') }]);
});
