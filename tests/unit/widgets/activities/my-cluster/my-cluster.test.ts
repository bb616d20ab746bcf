import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { assess, dateText, tableOf } from '#my-cluster/sentences/report-text.ts';
import { rowText } from '#my-cluster/sentences/row-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { withGuestNames } from '#widgets/activities/my-cluster/named-guests.ts';
import { decodeCluster, encodeCluster } from '#widgets/activities/my-cluster/share-link.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { clusterOf, rowsOf } from '../../../my-cluster/support.ts';

const text = myClusterTexts('en');
const cluster = clusterOf(EXAMPLE);

describe('share links', () => {
  it('replace every name and address, and keep the risks and outcomes', () => {
    const shared = decodeCluster(encodeCluster(cluster, false));
    if (!shared) throw new Error('The link does not open.');
    expect(JSON.stringify(shared)).not.toMatch(
      /atlas|boreas|office|tank|rpool|vmdata|nas|vault|erp|wiki|mail|files|sd[abc]|nvme|eno1|vmbr|192\.0/,
    );
    const summary = (each: typeof cluster) => {
      const rows = rowsOf(each);
      return [
        risksOf(each, rows).map(({ code, severity }) => [code, severity]),
        gapsOf(each, rows),
        rows.map(({ impact, guests }) => [impact.quorum, guests.map(({ outcome }) => outcome.kind)]),
      ];
    };
    expect(summary(shared)).toEqual(summary(cluster));
  });

  it('keep the names on request', () => {
    expect(decodeCluster(encodeCluster(cluster, true))).toEqual(cluster);
  });

  it('are refused when damaged, newer, or with a name that is not plain', () => {
    const { data = '' } = encodeCluster(cluster, true);
    const unsafe = encodeCluster(
      { ...cluster, inventory: { ...cluster.inventory, master: 'a; reboot' } },
      true,
    );
    for (const fields of [
      { v: '3', data: data.slice(0, 200) },
      { v: '2', data },
      { v: '4', data },
      {},
      unsafe,
    ])
      expect(decodeCluster(fields)).toBeUndefined();
  });

  it('never open as another cluster when one character is changed', () => {
    const { data = '', ...fields } = encodeCluster(cluster, true);
    const opened = [...data].flatMap((character, at) => {
      const changed = data.slice(0, at) + (character === 'A' ? 'B' : 'A') + data.slice(at + 1);
      return decodeCluster({ ...fields, data: changed }) ?? [];
    });
    // A few characters, such as the time in the gzip header, carry no data.
    expect(opened).toEqual(opened.map(() => cluster));
    expect(opened.length).toBeLessThan(data.length / 50);
  });

  it('of version 2 still open', () => {
    const data = deflateRawSync(JSON.stringify(cluster)).toString('base64url');
    expect(decodeCluster({ v: '2', data })).toEqual(cluster);
  });

  it('are reported as too large rather than damaged', () => {
    const huge = { ...cluster, inventory: { ...cluster.inventory, name: 'a'.repeat(4_000_000) } };
    expect(decodeCluster(encodeCluster(huge, true))).toBe('too-large');
    expect(decodeCluster({ v: '2', data: 'a'.repeat(200_001) })).toBe('too-large');
  });
});

it('shows a few risks in the example, and nothing unchecked', () => {
  const rows = rowsOf(cluster);
  const { verdict, findings, notChecked } = assess(text, cluster, rows);
  expect([verdict, notChecked]).toEqual(['risks', []]);
  const [atlas, boreas] = tableOf(text, cluster, rows, findings);
  expect(atlas).toMatchObject({ title: 'Node atlas', quorum: { text: 'holds' }, loss: 'up to 15\u00A0min' });
  expect(boreas).toMatchObject({
    detail: 'HA master',
    downtime: 'until repaired',
    loss: 'since the last backup, unless repaired',
    findings: [{ risk: { code: 'noReplica' } }],
  });
});

it('gives no verdict before the table is finished', () => {
  expect(assess(text, cluster).verdict).toBe('provisional');
});

it('dates the report and its data', () => {
  expect(dateText(text, 'en', '2026-04-01', cluster.inventory.date)).toBe(
    'Report of 1 April 2026. The data is from 2 March 2026.',
  );
  expect(dateText(text, 'en', '2026-04-01')).toContain('does not show its date');
  expect(dateText(text, 'en', '2026-04-01', '2026-99-99')).toContain('2026-99-99');
});

it('cannot tell what a disk failure does to a pool without a layout', () => {
  const listed = clusterOf('NAME SIZE USED AVAIL CAP HEALTH ALTROOT\nlake 2T 1T 1T 50% ONLINE -');
  const [row] = rowsOf(listed).map((each) => rowText(text, listed.inventory, each));
  expect(row).toMatchObject({ downtime: 'cannot tell', loss: 'cannot tell' });
  expect(row.effects[0].text).toContain('layout is missing');
});

it('labels guests, replicas and counters in the picture with their names', () => {
  const view = withGuestNames(clusterView(simulationOf(DUAL_NODE).world, 'en'), [
    cluster.inventory.guests[0],
  ]);
  const labels = view.nodes.map(({ guests }) => guests.map(({ label }) => label.replace('\u00A0', ' ')));
  expect(labels).toEqual([
    ['erp (100)', 'CT 101'],
    ['erp (100)', 'CT 101'],
  ]);
  expect(view.summary?.counters[0]?.label).toMatch(/^erp/);
});

it.each([
  ['erp-production-01', 'erp-production-01'],
  ['erp-production-database-frankfurt-replica-01', 'erp-production-datab…plica-01'],
])('shortens only a very long guest name, and never the accessible name: %s', (full, shown) => {
  const guest = { ...cluster.inventory.guests[0], name: full };
  const view = withGuestNames(clusterView(simulationOf(DUAL_NODE).world, 'en'), [guest]);
  const { label, name } = view.nodes[0].guests[0];
  expect(label).toBe(`${shown}\u00A0(100)`);
  expect(name).toContain(full);
});

it('says what it assumes', () => {
  const oneNode = clusterOf(EXAMPLE.slice(0, EXAMPLE.indexOf('root@boreas')));
  expect(assumedSentences(text, oneNode).join()).toMatch(/copied from another node: .*tank on boreas/);
  expect(assumedSentences(text, cluster).join()).not.toMatch(/QDevice\.|corosync links/);
  expect(assumedSentences(text, clusterOf('lrm a (idle)\nlrm b (idle)'))).toContain('There is no QDevice.');
});
