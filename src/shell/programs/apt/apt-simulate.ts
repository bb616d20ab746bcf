/** The steps that `apt -s` prints instead of taking them. */
import { localText } from '#simulator/os/files/config-files.ts';
import type { Process } from '../../types.ts';
import { candidateOf } from './apt-archive.ts';

/** The version, archive and architecture of a package, as in `(3.0.3-2 Debian:13.1/stable [amd64])`. */
function source(process: Process, name: string): string {
  const facts = candidateOf(process, name);
  const release = localText(process.ctx.world, process.host, '/etc/debian_version')?.trim();
  const archive = facts?.origin === 'ceph' ? 'Proxmox:stable' : `Debian:${release}/stable`;
  return `(${facts?.version} ${archive} [${facts?.architecture}])`;
}

export function simulateInstall(
  process: Process,
  names: readonly string[],
  reinstalled: readonly string[],
): number {
  for (const name of names) {
    const old = reinstalled.includes(name) ? ` [${candidateOf(process, name)?.version}]` : '';
    process.out(`Inst ${name}${old} ${source(process, name)}\n`);
  }
  for (const name of names) process.out(`Conf ${name} ${source(process, name)}\n`);
  return 0;
}

export function simulateRemoval(process: Process, names: readonly string[], isPurge: boolean): number {
  const packages = process.ctx.world.os[process.host]?.packages ?? {};
  for (const name of names) {
    const version = packages[name] ?? candidateOf(process, name)?.version;
    process.out(`${isPurge ? 'Purg' : 'Remv'} ${name} [${version}]\n`);
  }
  return 0;
}
