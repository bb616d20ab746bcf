/** `sshd -t` and `-T`: checks and shows the configuration of the SSH server. */

import { readSshdConfig } from '#simulator/os/network/sshd.ts';
import { printIgnored } from '../../ignored-settings.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { declareOptions, parseOptions } from '../options.ts';

function run(process: Process): number {
  const parsed = parseOptions(declareOptions('-t', '-T'), process.args, { missing: '-46CDEGVcdefghiopqu' });
  if (!parsed.ok) {
    process.err(`sshd: ${parsed.message}\n`);
    return 1;
  }
  if (!parsed.options.last('t', 'T')) throw new NotSimulated('without -t or -T');
  const { settings, errors, ignored } = readSshdConfig(process.ctx.world, process.host);
  for (const error of errors) process.err(`${error}\n`);
  if (errors.length > 0) return 255;
  printIgnored(process, ignored);
  if (!parsed.options.has('T')) return 0;
  for (const [keyword, values] of Object.entries(settings)) {
    for (const value of keyword === 'authorizedkeysfile' ? [values.join(' ')] : values)
      process.out(`${keyword} ${value}\n`);
  }
  return 0;
}

export const sshd: Program = {
  name: 'sshd',
  directory: '/usr/sbin',
  summary: { de: 'Konfiguration des SSH-Servers prüfen', en: 'check the configuration of the SSH server' },
  run: (process) => syncProgram(() => run(process)),
};
