/** What happens to the shop's disk in the snapshot figures: an order, ransomware and a rollback. */
import {
  applyToPool,
  type BlockAction,
  type BlockPool,
  NEW_POOL,
} from '#course/models/storage/shared-blocks.ts';
import { eased, type Moment, timeOf } from '../authoring.ts';

export const ENTRIES = ['prices', 'orders', 'invoices'] as const;
export const ORDERS = ENTRIES.indexOf('orders');
export const NEW_ORDER = 6;
export const WRITING_S = 1.4;
export const SWITCHING_S = 1.4;
/** The order arrives by itself, so long after the snapshot. */
const ORDER_DELAY_S = 2.5;

const START: BlockPool = { ...NEW_POOL, dataset: NEW_POOL.dataset.slice(0, ENTRIES.length) };
const ORDER: BlockAction = ['write', ORDERS];
const ATTACK = ENTRIES.map((_, entry): BlockAction => ['write', entry]);
const ORDERED = applyToPool(START, ORDER);
const VERSIONS = { first: START, ordered: ORDERED, encrypted: ATTACK.reduce(applyToPool, ORDERED) };

export interface Slot {
  readonly entry: number;
  readonly birth: number | undefined;
  readonly version: keyof typeof VERSIONS;
}

/** A place in the pool for each block that is ever written. An entry's blocks lie side by side, so no arrows cross. */
export const SLOTS: readonly Slot[] = ENTRIES.flatMap((_, entry) =>
  (['first', 'ordered', 'encrypted'] as const)
    .filter((version) => version !== 'ordered' || entry === ORDERS)
    .map((version) => ({ entry, version, birth: VERSIONS[version].dataset[entry] })),
);

export const isIn = ({ entry, birth }: Slot, births: readonly number[] = []): boolean =>
  births[entry] === birth;

export interface Story {
  readonly takenAt: number;
  readonly orderAt: number;
  /** When the list turns to the order's block. Without a snapshot, it waits for the reader. */
  readonly storedAt: number;
  readonly attackAt: number;
  readonly rollbackAt: number;
  readonly isCutOff: boolean;
  /** The pool before and after the latest change, and the one of them that is valid now. */
  readonly before: BlockPool;
  readonly after: BlockPool;
  readonly pool: BlockPool;
  /** How far that change has written its blocks, and how far the list has turned to them, from 0 to 1. */
  readonly written: number;
  readonly switched: number;
}

export function storyAt(moment: Moment): Story {
  const { time } = moment;
  const takenAt = timeOf(moment, 'snapshot');
  const orderAt = Math.min(timeOf(moment, 'order'), takenAt + ORDER_DELAY_S);
  const storedAt = time >= takenAt ? orderAt + WRITING_S : timeOf(moment, 'finish');
  const [attackAt, rollbackAt] = [timeOf(moment, 'attack'), timeOf(moment, 'rollback')];
  const changes: { at: number; switchAt: number; steps: readonly BlockAction[] }[] = [
    { at: takenAt, switchAt: takenAt, steps: [['snapshot']] },
    { at: orderAt, switchAt: storedAt, steps: [ORDER] },
    { at: attackAt, switchAt: attackAt + WRITING_S, steps: ATTACK },
    { at: rollbackAt, switchAt: rollbackAt, steps: [['rollback']] },
  ];
  const begun = changes.filter(({ at }) => at <= time);
  const latest = begun.pop();
  const before = begun.flatMap(({ steps }) => steps).reduce(applyToPool, START);
  const after = latest?.steps.reduce(applyToPool, before) ?? before;
  const switched = latest ? eased(time, latest.switchAt, SWITCHING_S) : 1;
  return {
    takenAt,
    orderAt,
    storedAt,
    attackAt,
    rollbackAt,
    isCutOff: time >= timeOf(moment, 'cut'),
    before,
    after,
    pool: switched === 1 ? after : before,
    written: latest ? eased(time, latest.at, WRITING_S) : 1,
    switched,
  };
}
