import {
  type Architecture,
  architectures,
  downtimeMs,
  type ExerciseCode,
  type FaultPreset,
  missingRecords,
  presetRun,
} from '../../src/authoring.ts';

/** Data losses that differ by fewer seconds than this count as equal. */
const ALIKE_S = 60;

/** The dual node's downtime as seen by a client, in seconds. */
function downtimeS(preset: FaultPreset): number {
  const run = presetRun(preset, 'dual-node');
  return run ? downtimeMs(run.client) / 1000 : 0;
}

/** Seconds of lost data. The client writes one record per second. */
function lostS(preset: FaultPreset, architecture: Architecture): number {
  const run = presetRun(preset, architecture);
  return run ? missingRecords(run.client) : 0;
}

export const results: ExerciseCode['results'] = {
  'master-delay': () => ({ value: downtimeS('F4') - downtimeS('F3'), errors: { whole: downtimeS('F4') } }),
  'stalled-loss': () => ({
    value: lostS('F8', 'dual-node') / 60,
    errors: { working: lostS('F3', 'dual-node') / 60 },
  }),
  'least-loss': () => {
    const losses = architectures.map((architecture) => lostS('F11', architecture));
    const least = Math.min(...losses);
    if (Math.max(...losses) - least < ALIKE_S) return { right: ['same'] };
    return { right: architectures.filter((_, index) => losses[index] === least) };
  },
};
