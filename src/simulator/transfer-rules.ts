/** Importing this module loads the steps of replication and migration, which otherwise load on demand. */
import { migrationSteps } from './migration/on-demand.ts';
import * as migration from './migration/steps.ts';
import { replicationSteps } from './replication/on-demand.ts';
import * as replication from './replication/steps.ts';

replicationSteps.provide(replication);
migrationSteps.provide(migration);
