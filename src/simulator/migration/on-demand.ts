/** The steps of a migration. A page downloads them when the first migration starts. */
import { LazyFunctions } from '../kernel/missing-code.ts';

export const migrationSteps = new LazyFunctions('migration', () => import('./steps.ts'));

export const cancelMigration = migrationSteps.forward('cancelMigration');
export const continueAfterReplication = migrationSteps.forward('continueAfterReplication');
export const runMigrationStep = migrationSteps.forward('runMigrationStep');
export const startMigration = migrationSteps.forward('startMigration');
