/** The untouched pool and the three ways in which it grows, as moves on the RAIDZ example of free play. */
import type { Game } from './game.ts';
import type { Move } from './move.ts';
import { EXAMPLES } from './own-pool.ts';

export const WAY_IDS = ['start', 'add', 'replace', 'attach'] as const;
type WayId = (typeof WAY_IDS)[number];

const WAYS: Readonly<Record<WayId, readonly Move[]>> = {
  start: [],
  add: [{ verb: 'add', type: 'raidz1', disks: ['sdd', 'sde', 'sdf'], isForced: false }],
  replace: [
    { verb: 'replace', target: 'sda', disk: 'sdg' },
    { verb: 'replace', target: 'sdb', disk: 'sdh' },
    { verb: 'replace', target: 'sdc', disk: 'sdi' },
  ],
  attach: [{ verb: 'attach', target: 'raidz1-0', disk: 'sdd' }],
};

export function gameOfWay(way: WayId): Game {
  return { level: 'free', setup: EXAMPLES.raidz, version: '2.4', moves: WAYS[way] };
}
