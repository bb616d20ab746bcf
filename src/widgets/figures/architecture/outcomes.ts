/** What the failure of PMX1 does to the shop in each architecture. */
import { hostsOf } from '#course/models/architecture/ceph-model.ts';
import { SERVER } from '#course/models/architecture/mean-times.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import { CEPH_LAYOUT, cephWithout, isReplicated } from './copies.ts';

/** When each order arrives and when PMX1 fails, in seconds after a replication run. */
const ORDER_SECONDS = [-60, 60, 150];
const FAILURE_S = 180;

export const REPAIR_S = SERVER.repairHours * 3600;

export interface Outcome {
  readonly architecture: Architecture;
  /** Each node with its place in the row, and whether it holds each order. */
  readonly nodes: readonly {
    readonly name: string;
    readonly place: number;
    readonly holds: readonly boolean[];
  }[];
  /** The index of the node on which the shop opens again. With 0, it waits for the repair. */
  readonly host: number;
}

const HOME = { name: 'PMX1', place: 0, holds: ORDER_SECONDS.map(() => true) };
const { holders } = cephWithout([]);

export const OUTCOMES: readonly Outcome[] = [
  { architecture: 'single-node', nodes: [HOME], host: 0 },
  {
    architecture: 'dual-node',
    nodes: [
      HOME,
      { name: 'PMX2', place: 2, holds: ORDER_SECONDS.map((atS) => isReplicated(atS, FAILURE_S)) },
    ],
    host: 1,
  },
  {
    architecture: 'ceph',
    nodes: hostsOf(CEPH_LAYOUT.nodes).map((name, place) => ({
      name,
      place,
      holds: ORDER_SECONDS.map(() => holders.includes(name)),
    })),
    host: 1,
  },
];
