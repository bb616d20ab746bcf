/** The state of the dual node in the figures on HA, and the ways in which the shop changes its node. */
import { eased, linear, type Setting } from '../authoring.ts';
import { failoverAt, LAPSE } from '../pulled-plug.tsx';

export interface Cluster {
  readonly first: 'on' | 'off' | 'maintenance';
  /** Where the shop and its customers are: 0 on PMX1, 1 on PMX2, and between them on the way. */
  readonly shopAt: number;
  readonly customersAt: number;
  /** How far the shop's shutter is up. */
  readonly open: number;
  readonly status: 'open' | 'closed' | 'starting';
  readonly opacity: number;
  /** 1 if the shop is an HA resource. Below it, the mark is on its way from the list. */
  readonly managed: number;
  /** Whether the shop moves, or has moved, by live migration. */
  readonly isLive?: boolean;
  /** The real time since the power cut. */
  readonly seconds?: number;
}

export const RUNNING: Cluster = {
  first: 'on',
  shopAt: 0,
  customersAt: 0,
  open: 1,
  status: 'open',
  opacity: 1,
  managed: 1,
};

/** PMX1 lost power `age` seconds of playback ago, and nothing has started the shop. */
export function powerCut(age: number): Cluster {
  return { ...RUNNING, first: 'off', status: 'closed', open: 1 - eased(age, 0, LAPSE.closed) };
}

/** Seconds in which the stopped shop fades from PMX1, and then appears on PMX2. */
const FADE = 0.3;

/** The same with HA. The shop does not travel, because a restart takes nothing along from PMX1. */
export function failover(setting: Setting, age: number): Cluster {
  const { seconds, open } = failoverAt(setting, age);
  const recovered = LAPSE.started - FADE;
  const down = {
    ...powerCut(age),
    seconds,
    shopAt: age < recovered ? 0 : 1,
    customersAt: eased(age, LAPSE.open, 1),
    opacity: linear(Math.abs(age - recovered), 0, FADE),
  };
  return age < LAPSE.started ? down : { ...down, open, status: age < LAPSE.open ? 'starting' : 'open' };
}

/** Seconds of playback from the cause of a live migration. */
export const MIGRATION = { start: 0.9, end: 3.9 } as const;

/** The open shop moves to this node, and its customers go with it. */
export function migration(to: 'PMX1' | 'PMX2', age: number): Cluster {
  const share = eased(age, MIGRATION.start, MIGRATION.end - MIGRATION.start);
  const shopAt = to === 'PMX2' ? share : 1 - share;
  return { ...RUNNING, shopAt, customersAt: shopAt, isLive: true };
}
