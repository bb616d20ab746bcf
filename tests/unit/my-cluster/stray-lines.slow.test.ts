/** A remark, a blank line or a wrapped line must not erase facts, and a line that was not read rules out "ok". */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Inventory } from '#my-cluster/inventory.ts';
import { assess } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { factsIn, NO_REPLICA, PASTES, REMARKS, wrapped } from './altered-pastes.ts';
import { reportOf, soundText } from './fields/sound-clusters.ts';
import { clusterOf, facts, importOrThrow } from './support.ts';

/** Everything that was read, without the record of what is in doubt. */
function settingsOf({ guests, storages, pools, nodes, ceph, links, hasQdevice }: Inventory): string {
  return JSON.stringify({ guests, storages, pools, nodes, ceph, links, hasQdevice }, (key, value) =>
    /^(?:read|isConfigRead|backups|uplinks|bridges|vlans|unplacedStorages|hasSparePath)$/.test(key)
      ? undefined
      : value,
  );
}

/** Any paste, divided before any line between its first prompt and its end marker. */
const places = fc
  .tuple(fc.constantFrom(...Object.values(PASTES)), fc.noBias(fc.nat()))
  .map(([text, number]) => {
    const lines = text.split('\n');
    const at = 2 + (number % (lines.length - 3));
    return { text, above: lines.slice(0, at).join('\n'), below: lines.slice(at).join('\n') };
  });

const insertAfter = (text: string, line: RegExp, remark: string) =>
  text.replace(new RegExp(`${line.source}.*\n`), `$&${remark}\n`);

describe('at any line of a sound or a risky cluster', () => {
  it('a remark keeps the facts', async () => {
    await fc.assert(
      fc.property(places, fc.constantFrom(...REMARKS), ({ text, above, below }, remark) => {
        const changed = `${above}\n${remark}\n${below}`;
        expect(settingsOf(importOrThrow(changed).inventory)).toBe(settingsOf(importOrThrow(text).inventory));
      }),
      { numRuns: 15 },
    );
  });

  it('a blank line or a comment changes nothing', async () => {
    await fc.assert(
      fc.property(places, fc.constantFrom('', '# since May'), ({ text, above, below }, line) => {
        expect(factsIn(`${above}\n${line}\n${below}`)).toEqual(factsIn(text));
      }),
      { numRuns: 10 },
    );
  });
});

describe('a remark', () => {
  it.each(['(the database)', '# the database', 'one\n  two\nthree'])(
    '%j leaves a guest its disks',
    (remark) => {
      const { inventory } = importOrThrow(insertAfter(NO_REPLICA, /100\.conf:scsi0/, remark));
      expect(inventory.guests[0]).toMatchObject({ id: 100, storages: ['guests'], replicas: [] });
    },
  );

  it('does not let a guest without a replica restart', () => {
    const { verdict, rows } = reportOf(insertAfter(NO_REPLICA, /100\.conf:scsi0/, '(the database)'));
    const row = rows.find(({ failure }) => failure.kind === 'node' && failure.node === 'pve1');
    expect([verdict, row?.guests.find(({ id }) => id === 100)?.outcome.kind]).toEqual(['risks', 'down']);
  });

  it.each([
    ['pair', /local: 100-0/, 'to the other room'],
    ['pair', /pool tank/, 'todo: check'],
    ['pair', /pool tank/, '\tsee ticket 12'],
    ['pair', /nodeid: 1/, '<- this one'],
    ['pair', /LINK ID 0/, 'the fast one'],
    ['pair', /state: ONLINE/, 'looks fine'],
    ['pair', /nvme-rpool_A/, 'the left bay'],
    ['pair', /Name +Type +Status/, 'all there'],
    ['ceph', /HEALTH_OK/, '    as always'],
    ['ceph', /host pve2/, 'the new node'],
    ['ceph', /\[global\]/, 'from the wizard'],
  ] as const)('in the cluster "%s" after %s is reported, even without the markers', (name, line, remark) => {
    const text = soundText(name).replace(/^====.*\n/gm, '');
    const { inventory } = importOrThrow(insertAfter(text, line, remark));
    expect(inventory.flaws).toMatchObject([{ kind: 'unclear' }]);
    expect(settingsOf(inventory)).toBe(settingsOf(importOrThrow(text).inventory));
  });

  it('keeps the settings below it in an excerpt without prompts', () => {
    const { paste } = importOrThrow('zfspool: fast\n\tpool tank\n(only on one node)\n\tnodes elm\n');
    expect([paste.storages.get('fast')?.nodes, paste.ignored]).toMatchObject([['elm'], [{ from: 3, to: 3 }]]);
  });

  it('does not join the two outputs that it separates', () => {
    const config = (id: number) => `boot: c\ncores: 1\nscsi0: fast:vm-${id}-disk-0\n`;
    const text = `root@elm:~# qm config 100\n${config(100)}And the other one:\n${config(101)}`;
    expect(facts(text).guests).toMatchObject([{ id: 100 }, { id: 101 }]);
  });

  it('does not give a storage the settings of the next one, whose head it spoils', () => {
    const text = 'zfspool: fast\n\tpool tank\nzfspool: slow <- this one\n\tnodes elm\n\tpool pond\n';
    const { paste } = importOrThrow(`root@elm:~# cat /etc/pve/storage.cfg\n${text}`);
    expect(paste.storages.get('fast')).toMatchObject({ pool: 'tank', nodes: undefined });
  });
});

describe('a remark at the end of a line', () => {
  it.each([
    ['pinnedGuests', /restricted 1/],
    ['pinnedGuests', /replicate=0,size=32G/],
    ['staleReplicas', /\tdisable/],
    ['resilver', /zfspool: guests/],
    ['resilver', /pool tank/],
    ['resilver', /pool: tank/],
    ['oneSided', /tag=20/],
    ['oneSided', /iface vmbr0 inet static/],
    ['oneSided', /bridge-ports bond0/],
    ['twoCopies', /host pve2/],
    ['localResources', /lock: create/],
  ])(
    'in the cluster "%s" after %s keeps the facts, and is reported unless a sign sets it off',
    (name, line) => {
      const text = PASTES[name] ?? '';
      const { inventory } = importOrThrow(text.replace(line, '$& bitte prüfen'));
      expect(settingsOf(inventory)).toBe(settingsOf(importOrThrow(text).inventory));
      expect(inventory.flaws).toContainEqual(expect.objectContaining({ kind: 'unclear' }));
      expect(factsIn(text.replace(line, '$& <-- this one'))).toEqual(factsIn(text));
    },
  );
});

describe('a wrapped text', () => {
  it.each([
    ['staleReplicas', 'terminal', 80],
    ['pinnedGuests', 'cut', 47],
    ['twoCopies', 'terminal', 132],
  ] as const)('of the cluster "%s" is rejoined if it was cut (%s, %i)', (name, how, width) => {
    const text = PASTES[name] ?? '';
    expect(factsIn(wrapped(text, how, width))).toEqual(factsIn(text));
  });

  it.each([
    ['resilver', 'mail', 72],
    ['osdDown', 'editor', 76],
    ['oneSided', 'trimmed', 60],
    ['localTpm', 'fold', 72],
    ['staleReplicas', 'fold', 56],
    ['localTpm', 'hyphens', 72],
    ['pinnedGuests', 'hyphens', 44],
    ['staleReplicas', 'fold', 97],
    ['resilver', 'hyphens', 71],
  ] as const)(
    'of the cluster "%s" keeps its facts, and the report names the cause (%s, %i)',
    (name, how, width) => {
      const text = PASTES[name] ?? '';
      const cluster = clusterOf(wrapped(text, how, width));
      expect(settingsOf(cluster.inventory)).toBe(settingsOf(clusterOf(text).inventory));
      expect(assess(myClusterTexts('en'), cluster).notChecked[0]).toContain('wrapped');
    },
  );

  it('that stays unread says so first, and only once', () => {
    const text = wrapped(soundText('ceph'), 'mail', 24);
    const { lines, notChecked } = assess(myClusterTexts('en'), clusterOf(text));
    expect(lines[0].text).toMatch(
      /^cannot tell, because long lines were wrapped\. Load the output as a file/,
    );
    expect(notChecked[0]).toMatch(/wrapped.*could not be read in full/);
    expect(notChecked.join()).not.toMatch(/not understood|could not be used/);
  });

  it('is not seen in the output of another program', () => {
    const table = ['Model: a', 'one', 'two', 'three', 'four'].map((row) => `${row.padEnd(110)} x\n`).join('');
    const pair = soundText('pair');
    expect(factsIn(`${pair}root@pve1:~# smartctl -a /dev/sda\n${table}`)).toEqual(factsIn(pair));
  });
});

it.each([
  /100\.conf:scsi0: gue/,
  /100\.con(?=f:sockets)/,
  /nodes pve1,pv/,
  /schedule \*/,
  /ring1_addr: 192/,
  /service vm:100 \(pve1, sta/,
  /nvme-rpool_A +ONLINE +0/,
])('a line that is wrapped after %s is reported, and the guests keep their settings', (start) => {
  const text = soundText('pair').replace(/^====.*\n/gm, '');
  const { flaws = [], guests } = importOrThrow(text.replace(start, '$&\n')).inventory;
  expect(flaws).not.toEqual([]);
  expect(guests.map(({ memoryMib }) => memoryMib)).toEqual([8192, 4096, 2048]);
});
