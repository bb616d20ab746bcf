import { expect } from 'vitest';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import {
  type Guest,
  type Inventory,
  inventorySchema,
  type Node,
  type Storage,
} from '#my-cluster/inventory.ts';
import type { RiskCode } from '#my-cluster/risks/codes.ts';
import type { Finding } from '#my-cluster/risks/finding.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import type { Risk } from '#my-cluster/risks/risks.ts';
import { type RemedyText, remedyText } from '#my-cluster/sentences/remedy-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { CLUSTER_TOPICS } from '#my-cluster/topics.ts';

const english = myClusterTexts('en');
const german = myClusterTexts('de');

/** Nodes named a, b, c and so on. A string is a node's release, or empty if that is unknown. */
export function nodesOf(...all: (string | Partial<Node>)[]): Node[] {
  return all.map((each, at) => {
    const [version, minorVersion] = typeof each === 'string' && each ? each.split('.').map(Number) : [];
    const facts = typeof each === 'string' ? { version, minorVersion } : each;
    return { name: String.fromCharCode(97 + at), id: at + 1, votes: 1, addresses: [], ...facts };
  });
}

/** An HA VM on node a with one disk on ZFS. */
export function guestOf(id: number, more: Partial<Guest> = {}, gib = 10): Guest {
  const disks = {
    diskGib: gib,
    storages: ['zfs'],
    diskSizes: [{ storage: more.storages?.[0] ?? 'zfs', gib }],
  };
  return {
    id,
    type: 'vm',
    name: `g${id}`,
    node: 'a',
    memoryMib: 4096,
    replicas: [],
    isHa: true,
    isConfigRead: true,
    ...disks,
    ...more,
  };
}

export function zfsOf(freeGib: Record<string, number>, id = 'zfs', totalGib = 1000): Storage {
  const usage = Object.entries(freeGib).map(([node, gib]) => ({
    node,
    totalMib: totalGib * 1024,
    freeMib: gib * 1024,
  }));
  return { id, kind: 'zfs', type: 'zfspool', pool: 'tank', usage };
}

interface Fix extends RemedyText {
  /** Each command with its prompt. */
  readonly lines: string[];
  readonly trial?: Inventory;
}

export function fixOf(
  code: RiskCode,
  facts: Partial<Inventory> = {},
  places: Omit<Finding, 'code'>[] = [{ guest: 100 }],
): Fix {
  const inventory: Inventory = {
    name: 'test',
    nodes: nodesOf('9.2', '9.2', '9.2'),
    links: 1,
    hasQdevice: false,
    read: [...CLUSTER_TOPICS],
    pools: [],
    storages: [zfsOf({ a: 900, b: 900, c: 900 }), { id: 'nas', kind: 'external', type: 'nfs' }],
    guests: [guestOf(100)],
    ...facts,
  };
  const cluster = { inventory, assumptions: defaultAssumptions(inventory) };
  const findings = places.map((place) => ({ code, ...place }));
  const risk: Risk = { id: code, code, severity: 'warning', rows: [], findings, isAssumed: false };
  const words = remedyText(english, cluster, risk);
  const trial = withFix(cluster, risk)?.inventory;
  expect(words.fix + remedyText(german, cluster, risk).fix).not.toMatch(/[{}]|NaN|undefined/);
  expect(inventorySchema.safeParse(trial ?? inventory).error).toBeUndefined();
  return { ...words, trial, lines: words.commands.map(({ node, line }) => `${node}# ${line}`) };
}

/** Matches a fix that has no command and no trial, and gives this reason. */
export function withheld(reason: RegExp): Partial<Fix> {
  return { lines: [], trial: undefined, fix: expect.stringMatching(reason) };
}
