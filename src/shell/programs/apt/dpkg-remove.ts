/** Removes packages, with dpkg's output. */
import { REMOVE_MS, TRIGGERS_MS } from '#simulator/os/durations.ts';
import { removePackage } from '#simulator/os/packages.ts';
import { QNETD_STORE } from '#simulator/quorum/qdevice-requirements.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { deleteStore } from '../pvecm/qdevice-certificates.ts';
import { databaseSize, displayName } from './dpkg-install.ts';
import { packageCatalogue } from './package-catalogue.ts';

/** Removes installed packages, dependants first. `isPurge` also removes their configuration. */
export function* removeAll(process: Process, names: readonly string[], isPurge: boolean): ProgramRun {
  const os = process.ctx.world.os[process.host];
  if (!os) return 1;
  const count = Object.keys(os.packages).length;
  process.out(`(Reading database ... ${databaseSize(count)} files and directories currently installed.)\n`);
  for (const name of names) {
    const version = os.packages[name] ?? '';
    process.out(`Removing ${displayName(name, packageCatalogue[name])} (${version}) ...\n`);
    yield { for: 'time', ms: REMOVE_MS };
    removePackage(process.ctx, process.host, name);
    if (isPurge && !packageCatalogue[name]?.isLibrary) {
      process.out(`Purging configuration files for ${name} (${version}) ...\n`);
      if (name === 'corosync-qnetd') deleteStore(process.ctx, process.host, QNETD_STORE);
    }
  }
  yield { for: 'time', ms: TRIGGERS_MS };
  process.out('Processing triggers for man-db (2.13.1-1) ...\n');
  return 0;
}
