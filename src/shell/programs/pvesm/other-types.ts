/** Storages whose servers and pools are not in this lab: entering one fails as it does where they are not reached. */
import { resolveName } from '../../../simulator/os/network/names.ts';
import type { StorageProperties } from '../../../simulator/storage/edit.ts';
import { fail } from '../../pve-cli/failure.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { connectTo, webFailure } from '../network/connecting.ts';

/** What they cannot be without. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  cifs: ['server', 'share'],
  iscsi: ['portal', 'target'],
  lvmthin: ['thinpool', 'vgname'],
  nfs: ['export', 'server'],
  pbs: ['datastore', 'server'],
};
const PBS_PORT = '8007';

/** Tries to use such a storage. @throws Failure always; with what is missing, or who does not answer */
export function* refuseOtherType(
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
