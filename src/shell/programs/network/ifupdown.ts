/** `ifreload`, `ifup` and `ifdown` of ifupdown2. */

import { setNicUp } from '#simulator/hardware/power.ts';
import { setAddress } from '#simulator/hardware/reachability.ts';
import { readInterfaces } from '#simulator/os/network/interfaces-file.ts';
import {
  applyInterfaces,
  ignoredInterfaceSettings,
  interfaceErrors,
} from '#simulator/os/network/networking.ts';
import { printIgnored } from '../../ignored-settings.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import type { Options } from '../options.ts';
import { declareOptions, parseOptions } from '../options.ts';
import { interfacesOf } from './interfaces.ts';

type Tool = 'ifreload' | 'ifup' | 'ifdown';

const OPTIONS = declareOptions('-a/--all', '-s/--syntax-check', '-n/--no-act', '-f/--force');
const UNSIMULATED =
  '-CVXcdhilmptuv --{help,version,verbose,debug,currently-up,allow,exclude,interfaces,with-depends,syslog,use-current-config,diff}';

function takeDown({ ctx, host }: Process, names: readonly string[] | undefined): void {
  for (const { name, card, nic } of interfacesOf(ctx.world, host)) {
    if (!card || (names && !names.includes(name))) continue;
    setNicUp(ctx, host, card.name, false);
    if (nic) setAddress(ctx, host, nic, '');
  }
}

function apply(process: Process, tool: Tool, options: Options): number {
  const { ctx, host } = process;
  const names = options.has('all') ? undefined : options.operands;
  const configs = readInterfaces(ctx.world, host);
  const unsupported = names?.find(
    (name) => name === 'lo' || configs.some((one) => one.name === name && one.isUnsupported),
  );
  if (unsupported) throw new NotSimulated(unsupported);
  const unknown = names?.filter((name) => !configs.some((config) => config.name === name)) ?? [];
  if (unknown.length > 0) {
    process.err(`error: main exception: cannot find interfaces: ${unknown.join(' ')}\n`);
    return 1;
  }
  const isDryRun = options.has('syntax-check') || options.has('no-act');
  if (tool === 'ifdown') {
    if (!isDryRun) takeDown(process, names);
    return 0;
  }
  const errors = interfaceErrors(ctx.world, host, configs, names);
  for (const error of errors) process.err(`${error}\n`);
  printIgnored(process, ignoredInterfaceSettings(ctx.world, host, configs));
  if (!isDryRun) applyInterfaces(ctx, host, configs, names);
  return errors.some((line) => line.startsWith('error')) ? 1 : 0;
}

function run(process: Process, tool: Tool): number {
  const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED });
  const takesNames = tool !== 'ifreload';
  if (takesNames && parsed.ok && parsed.options.has('all') && parsed.options.operands.length > 0) {
    process.err("error: '-a' option and interface list are mutually exclusive\n");
    return 1;
  }
  if (parsed.ok && (parsed.options.has('all') || (takesNames && parsed.options.operands.length > 0)))
    return apply(process, tool, parsed.options);
  const required = takesNames
    ? "'-a' option or interface list are required"
    : 'one of the arguments -a/--all -c/--currently-up --allow is required';
  process.err(`${tool}: error: ${parsed.ok ? required : parsed.message}\n`);
  return 2;
}

function program(name: Tool, summary: Program['summary']): Program {
  return {
    name,
    summary,
    directory: '/usr/sbin',
    ...(name === 'ifreload' ? { availability: { role: 'pve' } } : {}),
    run: (process) => syncProgram(() => run(process, name)),
  };
}

export const ifupdown: readonly Program[] = [
  program('ifdown', { de: 'Netzwerkschnittstellen deaktivieren', en: 'take network interfaces down' }),
  program('ifreload', { de: 'Netzwerkkonfiguration anwenden', en: 'apply the network configuration' }),
  program('ifup', { de: 'Netzwerkschnittstellen aktivieren', en: 'bring network interfaces up' }),
];
