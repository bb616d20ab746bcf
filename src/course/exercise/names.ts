/** Finds hosts, guests, pools and units that an exercise names but that never exist when it is played. */

import { fillShellText } from '#i18n/placeholders.ts';
import { validateHardwareFault } from '#simulator/hardware/faults.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { unitDefinition, unitName } from '#simulator/os/unit-table.ts';
import type { ScriptLine } from '../script/script.ts';
import { leavesOf, readCheck, type WrittenCheck } from './check.ts';
import { kindOf, listOf, vmidOf } from './checks/define.ts';
import type { Values, World } from './exercise.ts';
import type { Path, Problem } from './problem.ts';
import { suggestion } from './suggestion.ts';

/** A check and its path in the exercise file. */
export interface PlacedCheck {
  readonly check: WrittenCheck;
  readonly path: Path;
}

function* referencedNames(
  checks: readonly PlacedCheck[],
  wanted: 'host' | 'guest' | 'pool' | 'unit',
  values: Values,
) {
  for (const { check, path } of checks)
    for (const leaf of leavesOf(readCheck(check))) {
      if (leaf.kind === 'own') continue;
      for (const [parameter, kind] of Object.entries(leaf.definition.parameters))
        if (
          (kindOf(kind).startsWith(wanted) || (parameter === wanted && !leaf.name.startsWith('ceph-'))) &&
          leaf.args[parameter] !== undefined
        )
          for (const name of listOf(leaf.args[parameter]))
            yield { name: fillShellText(name, values), path: [...path, leaf.name] };
    }
}

function whyNoHost({ hardware }: World, host: string): string | undefined {
  const hosts = Object.keys(hardware.hosts);
  return hosts.includes(host)
    ? undefined
    : `There is no host '${host}'. The cluster has ${hosts.join(', ')}.`;
}

export function unknownHosts(
  checks: readonly PlacedCheck[],
  world: World,
  values: Values,
): readonly Problem[] {
  return [...referencedNames(checks, 'host', values)].flatMap(({ name, path }) => {
    const message = whyNoHost(world, name);
    return message ? [{ path, message }] : [];
  });
}

/**
 * Reports the guests that checks name but that never exist. `existing` holds the service ids, such as `vm:100`, of
 * all guests seen while playing.
 */
export function unknownGuests(
  checks: readonly PlacedCheck[],
  existing: ReadonlySet<string>,
  values: Values,
): readonly Problem[] {
  const known = [...existing, ...[...existing].map(vmidOf)];
  const others = existing.size > 0 ? `They create ${[...existing].join(', ')}.` : 'They create no guest.';
  return [...referencedNames(checks, 'guest', values)]
    .filter(({ name }) => !known.includes(name))
    .map(({ name, path }) => ({
      path,
      message: `There is no guest ${name} after the setup or any solution. ${others}`,
    }));
}

export function unknownPools(
  checks: readonly PlacedCheck[],
  existing: ReadonlySet<string>,
  values: Values,
): readonly Problem[] {
  return [...referencedNames(checks, 'pool', values)]
    .filter(({ name }) => !existing.has(name))
    .map(({ name, path }) => ({
      path,
      message: `There is no pool '${name}' after the setup or any solution.${suggestion(name, [...existing])}`,
    }));
}

export function unknownUnits(checks: readonly PlacedCheck[], values: Values): readonly Problem[] {
  return [...referencedNames(checks, 'unit', values)]
    .filter(({ name }) => !unitDefinition(unitName(name)))
    .map(({ name, path }) => ({ path, message: `The simulator has no service '${name}'.` }));
}

/** Returns the reason why a fault cannot be applied to this cluster, if there is one. */
export function whyNoFault(world: World, fault: Fault): string | undefined {
  return ('host' in fault ? whyNoHost(world, fault.host) : undefined) ?? validateHardwareFault(world, fault);
}

/** Reports the hosts, network cards, switches and disks that a script names but that do not exist. */
export function unknownParts(lines: readonly ScriptLine[], world: World, path: Path): readonly Problem[] {
  return lines.flatMap((line) => {
    const named = line.kind === 'input' ? line.input : line;
    const host = 'session' in named ? named.session : 'host' in named ? named.host : undefined;
    const message = line.kind === 'fault' ? whyNoFault(world, line.fault) : host && whyNoHost(world, host);
    return message ? [{ path, row: line.row, message }] : [];
  });
}
