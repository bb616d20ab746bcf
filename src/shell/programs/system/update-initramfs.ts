/**
 * `update-initramfs`: regenerates the initial RAM file system from the current configuration (initramfs-tools 0.148).
 */
import { kernelReleaseOf } from '#simulator/os/release.ts';
import { configuredParameters } from '#simulator/zfs/parameters.ts';
import { syncEsps } from '../block/esp-sync.ts';
import { GnuError, gnuProgram } from '../core/gnu.ts';
import { UNSIMULATED } from './unsimulated-options.ts';

const GENERATE_MS = 9000;

export const updateInitramfs = gnuProgram(
  {
    name: 'update-initramfs',
    missing: UNSIMULATED['update-initramfs'],
    synopsis: '{-c|-d|-u} [-k VERSION]',
    summary: {
      de: 'das Start-Dateisystem (initramfs) neu erzeugen',
      en: 'rebuild the initial boot file system (initramfs)',
    },
    options: ['-u', '-k=', '-v'],
    complete: () => [],
  },
  function* (process, options) {
    const os = process.ctx.world.os[process.host];
    if (!options.has('u')) throw new GnuError('You must specify at least one of -c, -u, or -d.');
    if (!process.savedState('begun'))
      process.out(`update-initramfs: Generating /boot/initrd.img-${kernelReleaseOf(os).release}\n`);
    process.ensureState('begun', () => ({ kind: 'begun' }));
    yield { for: 'time', ms: GENERATE_MS };
    if (os?.zfsRoot)
      os.zfsRoot = { ...os.zfsRoot, parameters: configuredParameters(process.ctx.world, process.host) };
    if (os?.pveVersion !== undefined) syncEsps(process);
    return 0;
  },
);
