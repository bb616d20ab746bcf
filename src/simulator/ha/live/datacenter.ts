/** The options of `/etc/pve/datacenter.cfg` that concern HA. */
import { memoize } from '../../kernel/memoize.ts';
import { isPveAtLeast } from '../../os/version-order.ts';
import { parseDatacenterConfig } from '../../pmxcfs/datacenter.ts';
import { readProperties } from '../../settings/property-string.ts';
import { isOn } from '../../settings/values.ts';
import type { HaOptions } from '../environment.ts';
import { readText } from './files.ts';
import type { HaWorld } from './types.ts';

function number(value: string | undefined): number | undefined {
  return value === undefined ? undefined : Number(value);
}

function fractionOf(percent: string | undefined): number | undefined {
  const value = number(percent);
  return value === undefined ? undefined : value / 100;
}

const readOptions = memoize((text): HaOptions => {
  const { settings } = parseDatacenterConfig(text);
  const ha = readProperties(settings.ha);
  const crs = readProperties(settings.crs);
  return {
    shutdownPolicy: ha.shutdown_policy,
    scheduler: crs.ha,
    rebalanceOnStart: isOn(crs['ha-rebalance-on-start']),
    autoRebalance: isOn(crs['ha-auto-rebalance']),
    rebalanceThreshold: fractionOf(crs['ha-auto-rebalance-threshold']),
    rebalanceHoldRounds: number(crs['ha-auto-rebalance-hold-duration']),
    rebalanceMargin: fractionOf(crs['ha-auto-rebalance-margin']),
    rebalanceMethod: crs['ha-auto-rebalance-method'],
  };
});

/** The HA options in this host's copy of the file. */
export function haOptions(world: HaWorld, host: string): HaOptions {
  const options = readOptions(readText(world, host, 'datacenter.cfg') ?? '');
  const needsVersion9 = options.autoRebalance || options.scheduler === 'dynamic';
  // An older release cannot parse such a `crs` line and ignores all of it.
  return needsVersion9 && !isPveAtLeast(world.os[host], '9')
    ? { shutdownPolicy: options.shutdownPolicy }
    : options;
}
