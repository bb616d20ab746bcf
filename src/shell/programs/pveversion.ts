import { kernelReleaseOf } from '#simulator/os/release.ts';
import { versionInfo } from '../api/version.ts';
import { syncProgram } from '../sync-program.ts';
import type { Process, Program } from '../types.ts';

function packageLines(process: Process, kernel: string): string {
  const os = process.ctx.world.os[process.host];
  const { version, repoid } = versionInfo(process.ctx.world, process.host);
  const packages = Object.entries(os?.packages ?? {})
    .filter(([name]) => name !== 'proxmox-ve' && name !== 'pve-manager')
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, installed]) => `${name}: ${installed}\n`);
  return (
    `proxmox-ve: ${os?.packages['proxmox-ve']} (running kernel: ${kernel})\n` +
    `pve-manager: ${version} (running version: ${version}/${repoid})\n${packages.join('')}`
  );
}

function run(process: Process): number {
  const os = process.ctx.world.os[process.host];
  const [option] = process.args;
  const isVerbose = option !== undefined && /^--?v(e(r(b(o(se?)?)?)?)?)?$/.test(option);
  if (process.args.length > (isVerbose ? 1 : 0)) {
    process.err('USAGE: pveversion [--verbose]\n');
    return 255;
  }
  const kernel = kernelReleaseOf(os).release;
  const { version, repoid } = versionInfo(process.ctx.world, process.host);
  process.out(
    isVerbose
      ? packageLines(process, kernel)
      : `pve-manager/${version}/${repoid} (running kernel: ${kernel})\n`,
  );
  return 0;
}

export const pveversion: Program = {
  name: 'pveversion',
  availability: { role: 'pve' },
  summary: {
    de: 'Versionen von Proxmox VE und Kernel zeigen',
    en: 'show the Proxmox VE and kernel versions',
  },
  run: (process) => syncProgram(() => run(process)),
  complete: () => [{ text: '--verbose', isFinal: true }],
};
