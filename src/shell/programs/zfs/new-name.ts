/** Checks the name of a dataset that is about to be created. */
import { parentName } from '#simulator/zfs/dataset/names.ts';
import { datasetNameProblem } from '#simulator/zfs/names.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import type { Invocation } from '../openzfs/invocation.ts';
import { nameProblemText } from '../openzfs/name-text.ts';

/** Returns the pool for a new dataset. Ends the command if the name is invalid or the pool does not exist. */
export function poolForNewDataset(call: Invocation, name: string): Pool {
  const refuse = (reason: string): never => call.fail(`cannot create '${name}': ${reason}`);
  const problem = datasetNameProblem(name, ['filesystem', 'volume'], true);
  if (problem) refuse(nameProblemText(problem, 'dataset'));
  if (parentName(name) === undefined) refuse('missing dataset name');
  const pool = poolByName(call.ctx.world, call.host, poolNameOf(name));
  return pool ?? refuse(`no such pool '${poolNameOf(name)}'`);
}

/** The missing ancestors that `-p` creates, topmost first. */
export function missingParents(pool: Pool, name: string): readonly string[] {
  const parent = parentName(name);
  if (parent === undefined || pool.content.datasets[parent]) return [];
  return [...missingParents(pool, parent), parent];
}
