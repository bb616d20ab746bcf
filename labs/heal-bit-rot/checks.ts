import { type ExerciseCode, errorCounts, type World } from '../../src/authoring.ts';

const checksumErrors = (world: World): number => errorCounts(world, 'PMX1', 'ztest').checksum;

export const answers: ExerciseCode['answers'] = {
  'checksum-count': (_, world) => ({ value: checksumErrors(world) }),
  // Revision 1. Up to 0.4.0, damage lay four blocks (512 KiB) off, and the counts that learners read then must still pass.
  'checksum-errors': (_, world) => ({ value: checksumErrors(world), tolerance: 4 }),
};
