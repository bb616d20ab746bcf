/** What must be true when PMX1 and the guests are where they belong: asked for by several parts of the demo and by its lab. */

import type { DemoStep } from '../../src/course/demo/screenplay.ts';
import { answersOn, isUp, votes } from '../../src/course/exercise/facts/cluster.ts';

type Check = DemoStep['checks'][number];

export const isBack: Check = {
  id: 'back',
  isMet: (world) => isUp(world, 'PMX1') && votes(world, 'PMX1')?.total === 3,
  reason: {
    de: 'PMX1 ist noch nicht mit drei Stimmen zurück im Cluster.',
    en: 'PMX1 is not back in the cluster with three votes yet.',
  },
};

export const areHome: Check = {
  id: 'home',
  isMet: (world) => ['100', '101'].every((vmid) => answersOn(world, 'PMX1', vmid)),
  reason: {
    de: 'Mindestens ein Gast läuft nicht wieder auf PMX1.',
    en: 'At least one guest is not back on PMX1.',
  },
};
