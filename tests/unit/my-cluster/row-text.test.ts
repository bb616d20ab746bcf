import { describe, expect, it } from 'vitest';
import type { Inventory } from '#my-cluster/inventory.ts';
import type { Outcome, Row } from '#my-cluster/report/types.ts';
import { changesOf, harmText } from '#my-cluster/sentences/fix-text.ts';
import { groupRows, groupText, mergeKey, rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';

const text = myClusterTexts('en');
const plain = (value: unknown) => JSON.parse(JSON.stringify(value).replace(/[\u00A0\u2009]/g, ' '));

function inventoryOf(nodeCount: number, guestCount = nodeCount): Inventory {
  const nodes = Array.from({ length: nodeCount }, (_, at) => ({
    name: `n${at}`,
    id: at + 1,
    votes: 1,
    addresses: [],
  }));
  const guests = Array.from({ length: guestCount }, (_, at) => ({
    id: 100 + at,
    type: 'vm' as const,
    name: `g${at}`,
    node: `n${at % nodeCount}`,
    memoryMib: 512,
    diskGib: 8,
    storages: [],
    replicas: [],
  }));
  return { name: 'test', nodes, guests, pools: [], storages: [] };
}

function rowOf(node: string, outcomes: Record<number, Outcome>, { failure, impact, unseen = [] } = {}): Row {
  return {
    failure: { id: `${failure?.kind ?? 'node'}:${node}`, kind: 'node', node, ...failure },
    impact: {
      quorum: 'holds',
      withoutQuorum: [],
      fenced: [],
      wasMaster: false,
      pools: [],
      cutOff: [],
      storages: [],
      ...impact,
    },
    guests: Object.entries(outcomes).map(([id, outcome]) => ({ id: Number(id), outcome })),
    unseen,
  };
}

const TRIO = inventoryOf(3);
const BACK = { kind: 'back', node: 'n1', downtimeS: 180, lossS: 300 } as const;
const NOT_HA = { kind: 'down', reason: 'notHa' } as const;
const words = (row: Row) => plain(rowText(text, TRIO, row));
const merged = (inventory: Inventory, rows: Row[]) =>
  groupRows(rows, (row) => mergeKey(text, inventory, row)).map((group) =>
    plain(groupText(text, inventory, group)),
  );

describe('a row', () => {
  it('describes a pause of disk I/O without a restart', () => {
    expect(words(rowOf('n0', { 101: { kind: 'paused', downtimeS: 20 } }))).toMatchObject({
      effects: [{ guests: 'g1 (101)', text: 'No restart; disk I/O pauses for 20 s' }],
      downtime: 'I/O pause of 20 s',
      loss: 'none',
    });
  });

  it('gives no all-clear for a node whose guests are unknown', () => {
    expect(words(rowOf('n0', {})).effects).toEqual([{ tone: 'healthy', text: 'All guests keep running.' }]);
    const unseen = words(rowOf('n0', {}, { unseen: ['n0'] }));
    expect(unseen).toMatchObject({ downtime: 'cannot tell', loss: 'cannot tell' });
    expect(unseen.effects.map(({ tone }) => tone)).toEqual(['unknown', 'unknown']);
    expect(words(rowOf('n0', { 100: BACK }, { unseen: ['n0'] })).loss).toBe(
      'up to 5 min; for some guests, cannot tell',
    );
  });

  it('counts the only copy of a guest as data loss', () => {
    expect(words(rowOf('n0', { 100: { ...NOT_HA, isOnlyCopy: true } })).loss).toBe(
      'everything, unless repaired',
    );
  });

  it('shows the age of a stale replica', () => {
    const stale = words(rowOf('n0', { 100: { ...BACK, isStale: true, lossS: 120 * 86_400 } }));
    expect(stale.effects[0].text).toBe('Back on n1 after 3 min, from a replica that is 120 days old');
    expect(stale.loss).toBe('up to 120 days');
  });

  it('names what a guest lacks', () => {
    const tie = { kind: 'pci', key: 'hostpci0', value: '01:00' } as const;
    const { effects } = words(rowOf('n0', { 100: { kind: 'down', reason: 'tie', tie, node: 'n2' } }));
    expect(effects[0].text).toContain('(hostpci0: 01:00). HA picks n2 as the target node');
  });

  it('says which guests of a lost pool have a replica', () => {
    const guests = inventoryOf(1, 2).guests.map((guest, at) => ({
      ...guest,
      replicas: at ? [] : [{ node: 'n1' }],
    }));
    const lost = { kind: 'down', reason: 'poolLost' } as const;
    const row = rowOf(
      'n0',
      { 100: lost, 101: lost },
      { impact: { pools: [{ name: 'tank', state: 'UNAVAIL' }] } },
    );
    const { effects, loss } = plain(rowText(text, { ...TRIO, guests }, row));
    expect(effects.filter((each) => each.text.includes('A replica')).map((each) => each.guests)).toEqual([
      'g0 (100)',
    ]);
    expect(loss).toBe('whole pool, except what was replicated');
    expect(words(row).loss).toBe('whole pool');
  });

  it('marks assumed hardware, and cannot tell for an unknown layout', () => {
    const failure = { kind: 'disk', pools: ['tank'], disks: ['sda'], isAssumed: true };
    const row = rowOf('n0', {}, { failure, impact: { pools: [{ name: 'tank', state: 'UNKNOWN' }] } });
    expect(words(row)).toMatchObject({
      detail: 'sda (assumed)',
      effects: [{ tone: 'unknown' }],
      loss: 'cannot tell',
      canOpen: false,
    });
  });
});

describe('merging', () => {
  const cable = (node: string, outcomes: Record<number, Outcome>) =>
    rowOf(node, outcomes, { failure: { kind: 'cable' }, impact: { fenced: [node], withoutQuorum: [node] } });

  it('keeps every name, says whose guests are affected, and leaves a different row alone', () => {
    const rows = [
      cable('n0', { 100: BACK }),
      cable('n1', { 101: NOT_HA }),
      cable('n2', { 102: { ...BACK, node: 'n0', downtimeS: 200, lossS: 900 } }),
    ];
    expect(merged(TRIO, rows)).toMatchObject([
      {
        title: 'Network cable on n0 or n2',
        quorum: { text: 'holds, without the affected node' },
        effects: [
          { text: 'Reset by the watchdog: the affected node' },
          {
            guests: 'Only on the affected node: g0 (100) on n0; g2 (102) on n2',
            text: 'Back on another node after 3 min – 3 min 20 s',
          },
        ],
        loss: 'up to 15 min',
      },
      { title: 'Network cable on n1' },
    ]);
  });

  it('keeps the node rows of a small cluster apart', () => {
    const rows = [rowOf('n0', { 100: BACK }), rowOf('n2', { 102: BACK })];
    expect(merged(TRIO, rows).map(({ title }) => title)).toEqual(['Node n0', 'Node n2']);
  });

  it('gives one short row for 32 equal nodes with 1,000 guests', () => {
    const inventory = inventoryOf(32, 1000);
    const outcome = (guest, name) =>
      guest.node === name ? { ...BACK, node: `other${guest.id % 31}` } : { kind: 'paused', downtimeS: 20 };
    const rows = inventory.nodes.map(({ name }) =>
      rowOf(name, Object.fromEntries(inventory.guests.map((guest) => [guest.id, outcome(guest, name)]))),
    );
    const table = merged(inventory, rows);
    expect(table).toHaveLength(1);
    expect(table[0].title).toBe('Any one of 32 nodes');
    expect(table[0].effects[0].guests).toMatch(/^Guests on the affected node \(up to 32\)/);
    expect(table[0].detail.match(/n\d+/g)).toEqual(inventory.nodes.map(({ name }) => name));
    expect(JSON.stringify(table).length).toBeLessThan(1200);
  });
});

it('lists the rows that a fix changes or adds, but not those that differ only in timing', () => {
  const before = [rowOf('n0', { 100: NOT_HA }), rowOf('n2', { 102: BACK })];
  const after = [
    rowOf('n0', { 100: BACK }),
    rowOf('n2', { 102: { ...BACK, downtimeS: 190 } }),
    rowOf('', {}, { failure: { kind: 'qdevice' } }),
  ];
  const changes = changesOf(text, { inventory: TRIO, rows: before }, { inventory: TRIO, rows: after });
  expect(plain(changes.map((change) => [change.before?.downtime, change.after?.downtime]))).toEqual([
    ['until repaired', '3 min'],
    [null, 'none'],
  ]);
});

it('says when a fix makes a failure worse, and not when it makes one better', () => {
  const failure = { kind: 'cable' };
  const fenced = {
    inventory: TRIO,
    rows: [rowOf('n0', { 100: BACK }, { failure, impact: { fenced: ['n0'] } })],
  };
  const cutOff = {
    inventory: TRIO,
    rows: [rowOf('n0', { 100: { kind: 'down', reason: 'unreachable' } }, { failure })],
  };
  expect(plain(harmText(text, changesOf(text, fenced, cutOff)))).toMatch(
    /worse: “Network cable on n0” \(downtime before: 3 min; after: until repaired\).*bond/,
  );
  expect(harmText(text, changesOf(text, cutOff, fenced))).toBe('');
});
