/** A simulated node with chosen disks, on which the ZFS families' cases are played. */
import { expect } from 'vitest';
import { copyOf, runFrom } from '#course/judge/baseline.ts';
import { factsOfKey } from '#course/quiz/pictures/entry.ts';
import { CASE_SOURCES } from '#course/quiz/pictures/sources.ts';
import { startSimulation } from '#shell/simulation.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { pictureEntries } from '#site/quizzes/pictures.ts';
import { openShell } from '../../../support/shell.ts';
import { bankCases } from './cases.ts';

export const TB = 1e12;
export const diskName = (slot) => `sd${String.fromCharCode(97 + slot)}`;

/** The facts of the family's examples and of its cases in the bank. */
export const casesAndExamples = (id) => [
  ...pictureEntries('en')
    .filter(({ family }) => family === id)
    .map(({ example }) => factsOfKey(example, CASE_SOURCES[id].family)),
  ...bankCases(id).map(({ facts }) => facts),
];

/** A vdev as `zpool create` takes it. */
export function vdevWords(kind, disks) {
  const isMirror = ['special', 'log'].includes(kind) && disks.length > 1;
  return [kind === 'disk' ? [] : kind, isMirror ? 'mirror' : [], disks].flat().join(' ');
}

export class ZfsHost {
  simulation;

  constructor(simulation) {
    this.simulation = simulation;
  }

  static withDisks(disks, version = '2.4') {
    return new ZfsHost(startSimulation(zfsSandboxName('empty-pair', { version, disks }), 1));
  }

  copy() {
    return new ZfsHost(runFrom(copyOf(this.simulation.world)));
  }

  run(line) {
    return openShell(this.simulation).paste('PMX1', [line]).text;
  }

  succeeds(line) {
    return this.run(`${line} && echo done`).endsWith('done\n');
  }

  must(line) {
    expect(this.run(`${line} && echo done`), line).toMatch(/done\n$/);
  }

  /** Pulls these disks, and waits until ZFS has noticed. */
  pull(...disks) {
    for (const disk of disks)
      this.simulation.apply({ kind: 'hardware.fault', fault: { kind: 'pull-disk', host: 'PMX1', disk } });
    this.simulation.apply({ kind: 'advance', ms: 700 });
  }
}
