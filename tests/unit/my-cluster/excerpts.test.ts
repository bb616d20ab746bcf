/** Short excerpts, as a user pastes them on a first visit. */
import { describe, expect, it } from 'vitest';
import { sitePath } from '#cli/inspect/site-path.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { changesOf, harmText } from '#my-cluster/sentences/fix-text.ts';
import { remedyText } from '#my-cluster/sentences/remedy-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { clusterOf, corosyncConf, importOrThrow, rowsOf } from './support.ts';

const text = myClusterTexts('en');
const TWO_NODE = 'quorum {\n  provider: corosync_votequorum\n  two_node: 1\n  wait_for_all: 0\n}\n';
const storages = (type: string) => `Name         Type     Status       Total        Used   Available        %
local         dir     active        1000         100         900   10.00%
nas    ${type.padStart(10)}   inactive           0           0           0    0.00%
`;
const MEMORY = `               total        used        free      shared  buff/cache   available
Mem:           32000        8000       20000         500        4000       24000
Swap:              0           0           0
`;

function riskIn(pasted: string, code: string) {
  const cluster = clusterOf(pasted);
  const risk = risksOf(cluster).find((each) => each.code === code);
  if (!risk) throw new Error(`${code} was not found`);
  return { cluster, risk };
}

describe('an inactive storage', () => {
  it.each([TWO_NODE, corosyncConf(['elm', 'oak', 'ash'])])(
    'stays a risk if its node is unknown (%#)',
    (conf) => {
      const { cluster, risk } = riskIn(`${conf}\n${storages('iscsi')}`, 'inactiveStorage');
      expect(risk.findings).toMatchObject([{ name: 'nas', node: undefined }]);
      expect(cluster.inventory.flaws?.map(({ kind }) => kind) ?? []).not.toContain('state');
      expect(risksOf(withFix(cluster, risk) ?? cluster).map(({ code }) => code)).not.toContain(risk.code);
    },
  );

  it.each([
    ['iscsi', 'share or target', '#storage-offline'],
    ['nfs', 'share or target', '#storage-offline'],
    ['pbs', '8007', '#backup-server'],
    ['zfspool', 'ZFS pool', '#pool-missing'],
    ['dir', 'mount', ''],
  ])('of type %s has its own advice', (type, advice, anchor) => {
    const { cluster, risk } = riskIn(storages(type), 'inactiveStorage');
    const { fix, page } = remedyText(text, cluster, risk);
    expect(fix).toContain(advice);
    expect(fix.includes('pool')).toBe(type === 'zfspool');
    expect(sitePath('en', page)).toBe(`/en/how-to/error-messages/${anchor}`);
  });
});

it('a service that does not answer stays a risk if its node is unknown', () => {
  const pasted = `${TWO_NODE}ipcc_send_rec[1] failed: Connection refused\n`;
  expect(riskIn(pasted, 'clusterServiceDown').risk.findings).toMatchObject([
    { name: 'pve-cluster', node: undefined },
  ]);
  expect(importOrThrow(pasted).paste.ignored).toEqual([]);
});

it('a split brain ranks below a lost quorum', () => {
  const { cluster, risk } = riskIn(TWO_NODE, 'twoNode');
  const tableOf = (each: typeof cluster) => ({ inventory: each.inventory, rows: rowsOf(each) });
  const [before, after] = [tableOf(cluster), tableOf(withFix(cluster, risk) ?? cluster)];
  const changes = changesOf(text, before, after);
  expect(changes.find(({ id }) => id.startsWith('switch'))).toMatchObject({
    before: { quorum: { tone: 'failed', text: expect.stringContaining('split brain') } },
    after: { quorum: { text: 'lost' } },
  });
  expect(harmText(text, changes)).toBe('');
  expect(harmText(text, changesOf(text, after, before))).toContain('Network switch');
});

it.each([
  'iscsiadm: No portals found',
  'pbs: error fetching datastores - 401 Unauthorized',
  'PBS1: error fetching datastores - 500 read timeout',
])('%j above a table is quoted, and not listed as ignored', (message) => {
  for (const pasted of [`${message}\n${storages('nfs')}`, `root@elm:~# free -m\n${message}\n${MEMORY}`]) {
    const { paste } = importOrThrow(pasted);
    expect([paste.flaws, paste.ignored]).toMatchObject([[{ text: message }], []]);
  }
});

it.each(['see ticket 17', 'foobar'])('%j after the longest line is not blamed on wrapping', (remark) => {
  for (const [command, table] of Object.entries({ 'pvesm status': storages('nfs'), 'free -m': MEMORY })) {
    const lines = `root@elm:~# ${command}\n${table}`.split('\n');
    const { paste } = importOrThrow(lines.toSpliced(3, 0, remark).join('\n'));
    expect(paste.flaws).toMatchObject([{ kind: 'unclear', line: 4 }]);
  }
});
