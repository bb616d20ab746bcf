/**
 * Storage types whose servers or pools do not exist in the simulation. Adding one fails as it would if they were
 * unreachable.
 */
import { resolveName } from '#simulator/os/network/names.ts';
import type { StorageProperties } from '#simulator/storage/edit.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { connectTo, webFailure } from '../network/connecting.ts';

/** Required properties by storage type. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  cifs: ['server', 'share'],
  iscsi: ['portal', 'target'],
  lvmthin: ['thinpool', 'vgname'],
  nfs: ['export', 'server'],
  pbs: ['datastore', 'server'],
};
const PBS_PORT = '8007';

/**
 * Simulates an attempt to add a storage whose server or pool does not exist.
 * @throws PveError always, naming the missing option or the unreachable backend
 */
export function* failUnavailableStorage(
  process: Process,
  type: string,
  id: string,
  properties: StorageProperties,
): Generator<Wait, never, Resume> {
  const required = REQUIRED[type];
  if (!required || properties.disable === '1') return fail(`storages of type ${type}: not simulated yet`);
  const missing = required.find((name) => properties[name] === undefined);
  if (missing !== undefined) fail(`missing value for required option '${missing}'`);
  const { server = '', portal = '', vgname, thinpool, port = PBS_PORT } = properties;
  if (type === 'lvmthin') fail(`create storage failed: no such logical volume ${vgname}/${thinpool}`);
  if (type === 'pbs') {
    fail(
      `create storage failed: ${id}: error fetching datastores - ${yield* webFailure(process, server, port)}`,
    );
  }
  const name = server || portal.replace(/:\d+$/, '');
  const address = resolveName(process.ctx.world, process.host, name);
  if (address !== undefined) yield* connectTo(process, address);
  return fail(`create storage failed: storage '${id}' is not online`);
}
